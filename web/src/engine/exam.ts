import { Exam as Core } from './pkg/raft_playground.js';
import type { GradeReport } from './grading';
import type { Action, BadInput } from './protocol';

/** A datagram to a replica. */
export interface Letter {
  /** The replica's address. */
  to: string;
  text: string;
}

/** What the host has to do. */
export interface Orders {
  /** The replica that just said hello: send its datagrams to where this one came from. */
  hello?: string;
  /** Datagrams to send. */
  letters: Letter[];
  /** Replicas whose programs the host must kill. */
  kill: string[];
  /** If the datagram counts as incorrect: where in it the mistake is, and what is allowed there. */
  incorrect?: BadInput;
  /** What is odd in the datagram, although it counts. */
  odd?: BadInput;
  /** When to call `tick`, in ms; `null` once the exam is over. */
  deadline: number | null;
}

/**
 * A test of the course for programs in any language: the course's grader and its clients. The host owns the
 * processes, the sockets and the clock. It starts a program for each of `replicas`, then reports what happens, with
 * the time since that start in ms.
 */
export class Exam {
  readonly #core: Core;
  /** The addresses of the replicas. */
  readonly replicas: readonly string[];

  /** Takes the text of a test file. Throws a BadInput. `loadWasm` must have returned an instance before. */
  constructor(test: string, seed = 1) {
    this.#core = new Core(test, seed);
    this.replicas = this.#told('replicas') as string[];
  }

  /**
   * Call this when a datagram arrives. The course's grader has one socket per replica and so knows which one speaks;
   * a host that does the same passes `replica`. Otherwise the replica is the one that the datagram names as `src`.
   */
  receive(datagram: string, now: number, replica?: string): Orders {
    return this.#told('receive', datagram, now, replica) as Orders;
  }

  /**
   * Call this when a replica's program has ended by itself, or has sent a datagram that is empty or not UTF-8. It
   * counts as died, and the host must kill what is left of the program.
   */
  ended(replica: string, now: number): Orders {
    return this.#told('ended', '', now, replica) as Orders;
  }

  /**
   * Does what is due by now. Call it also when a program prints something, since that
   * wakes up the course's grader, too.
   */
  tick(now: number): Orders {
    return this.#told('tick', '', now) as Orders;
  }

  /** Does a request, a crash, a restart or an event of a test file by hand. If it is wrong, `incorrect` says why. */
  act(action: Action, now: number): Orders {
    return this.#told('act', JSON.stringify(action), now) as Orders;
  }

  /** The replicas on one side of the test's partition; none if there is no partition. */
  partition(): string[] {
    return this.#told('partition') as string[];
  }

  /** Frees its memory. Do not use it afterwards. */
  free(): void {
    this.#core.free();
  }

  /** The course's verdict so far. Nobody sees into the programs, so it is unknown whether an invariant broke. */
  report(): GradeReport {
    return this.#told('report') as GradeReport;
  }

  #told(
    what: 'replicas' | 'partition' | 'act' | 'receive' | 'ended' | 'tick' | 'report',
    datagram = '',
    now = 0,
    replica?: string,
  ): unknown {
    return JSON.parse(this.#core.call(what, datagram, now, replica));
  }
}
