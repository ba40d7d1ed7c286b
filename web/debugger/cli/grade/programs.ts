import { basename } from 'node:path';
import { observe_exam } from '../../core/pkg/raft_debugger.js';
import type { GradeReport } from '../../../src/engine/jobs/cs3700-tests';
import type { BadInput } from '../../../src/engine/protocol/protocol';
import type { Playback } from '../../../src/engine/playback/events';
import type { Cs3700Test } from '../../../cli/cs3700-tests';
import { LiveExam } from './live-exam';
import { plain } from '../../../cli/output';

/** Max kinds of incorrect and odd datagrams to report. */
const MAX_KINDS = 10;
/** Max characters of a datagram to print. */
const SHOWN = 200;

/** We cannot see inside these programs, so this only lists the usual causes. */
const NO_HELLO =
  'No replica said hello over UDP. Programs for the course’s Unix socket (2021 and earlier) cannot run here. For a Python file, --virtual tells you whether it is one of those, or Python 2.';

/** The result of testing a program. */
export interface Examined {
  report: GradeReport;
  /** Incorrect or odd datagrams, and processes that exited. */
  remarks: string[];
  /** False if the run failed on what virtual time lacks, and so says nothing about the program's Raft. */
  isTried?: boolean;
  /** Whether the run broke one of Raft’s rules. Only virtual time sees inside a program. */
  hasBrokenRule?: boolean;
  /** Without events unless they were asked for. */
  playback: Playback;
}

/** Receives progress and the program's output. */
export interface Observer {
  /** Whether to record events for a playback. */
  records: boolean;
  passed(ms: number): void;
  onOutput(line: string): void;
}

/** Runs a test on a program in real time. */
export async function examine(
  { name, text }: Cs3700Test,
  call: readonly string[],
  seed: number,
  observer: Observer,
): Promise<Examined> {
  const errors = new DatagramErrors();
  const live: LiveExam = new LiveExam({ name, text }, seed, {
    records: observer.records,
    passed: (ms) => observer.passed(ms),
    printed: (id, line) =>
      observer.onOutput(`[${(live.now() / 1000).toFixed(4)}  Replica ${id}]: ${plain(line)}`),
    onError: (...error) => errors.add(...error),
  });
  await live.run(call);

  const { exam, notes, exits, longestDelay } = live;
  if (longestDelay > MAX_DELAY_MS) {
    observer.onOutput(
      `${name}: the grader was held up for ${(longestDelay / 1000).toFixed(1)} s, so this result is unreliable. Run it again on an idle computer`,
    );
  }

  const { names, verdict, events } = observe_exam(text, seed, notes, observer.records, exits.length > 0);
  const remarks = live.hasHeardHello ? verdict.remarks : [NO_HELLO];
  return {
    report: { ...exam.report(), figures: verdict.report.figures },
    remarks: [...errors.describe(), ...exits, ...remarks.map(plain)],
    playback: { header: { title: basename(call.at(-1) ?? ''), ...names, seed }, events },
  };
}

/** A computer that keeps the grader waiting this long also makes replicas miss their timeouts. */
const MAX_DELAY_MS = 1000;

/** Groups incorrect and odd datagrams by the place of the error, and reports the first of each group. */
export class DatagramErrors {
  readonly #kinds = new Map<string, { what: string; first: string; times: number }>();

  add(what: 'incorrect' | 'odd', { place, message }: BadInput, datagram: string): void {
    const kind = this.#kinds.get(what + place);
    if (kind !== undefined) kind.times += 1;
    else {
      const shown = datagram.length > SHOWN ? `${datagram.slice(0, SHOWN)}…` : datagram;
      const first = `${plain(`${place}: ${message}`)}\n    ${plain(shown)}`;
      this.#kinds.set(what + place, { what, first, times: 1 });
    }
  }

  describe(): string[] {
    // Incorrect ones first, since they affect the grade.
    const kinds = [...this.#kinds.values()].sort((one, other) => one.what.localeCompare(other.what));
    const lines = kinds
      .slice(0, MAX_KINDS)
      .map(
        ({ what, first, times }) => `${what}${times > 1 ? `, the first of ${times} like it` : ''}: ${first}`,
      );
    return kinds.length > MAX_KINDS ? [...lines, `and ${kinds.length - MAX_KINDS} other kinds`] : lines;
  }
}
