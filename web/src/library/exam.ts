import { Exam as Core } from '../engine/pkg/raft_playground.js';
import type { Action, ExamOutput, GradeReport } from '../engine/pkg/raft_playground.js';
import './core';
import { refusing } from './refused';

/**
 * A test of CS 3700 for programs in any language: the CS 3700 grader and its clients. The host owns the
 * processes, the sockets and the clock. It starts a program for each of `replicas`, then reports what happens, with
 * the time since that start in ms.
 */
export class Exam {
  readonly #core: Core;
  /** The addresses of the replicas. */
  readonly replicas: readonly string[];

  /** Takes the text of a test file. Throws a `Refused` if something is wrong with it. */
  constructor(test: string, seed = 1) {
    this.#core = refusing(() => new Core(test, seed));
    this.replicas = this.#core.replicas;
  }

  /**
   * Call this when a datagram arrives. The CS 3700 grader has one socket per replica and so knows which one speaks;
   * a host that does the same passes `replica`. Otherwise the replica is the one that the datagram names as `src`.
   */
  receive(datagram: string, now: number, replica?: string): ExamOutput {
    return this.#core.receive(datagram, now, replica);
  }

  /**
   * Call this when a replica's program has ended by itself, or has sent a datagram that is empty or not UTF-8. It
   * counts as died, and the host must kill what is left of the program.
   */
  ended(replica: string, now: number): ExamOutput {
    return this.#core.ended(replica, now);
  }

  /**
   * Does what is due by now. Call it also when a program prints something, since that
   * wakes up the CS 3700 grader, too.
   */
  tick(now: number): ExamOutput {
    return this.#core.tick(now);
  }

  /** Applies a request, a crash, a restart or a test file's event by hand. If it is invalid, `incorrect` says why. */
  act(action: Action, now: number): ExamOutput {
    return this.#core.act(action, now);
  }

  /** The replicas on one side of the test's partition; none if there is no partition. */
  partition(): string[] {
    return this.#core.partition();
  }

  /** Frees its memory. Do not use it afterwards. */
  free(): void {
    this.#core.free();
  }

  /** CS 3700's verdict so far. The grader cannot see inside the programs, so invariants are not checked. */
  report(): GradeReport {
    return this.#core.report();
  }
}
