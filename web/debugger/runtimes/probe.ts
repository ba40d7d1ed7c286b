/**
 * Asks a run which lines ran. Runs repeat exactly, so the run on the stage keeps no such record: a replay with a probe
 * finds it on demand.
 */
import type { SourceLocation, VariableChange } from '../../src/engine/playback/events';
import {
  CHANGE,
  either,
  FLAG,
  listOf,
  mistakeInFields,
  NULL,
  objectOf,
  pairOf,
  PLACE,
  TEXT,
  WHOLE,
} from '../../src/engine/playback/rules';
import type { Guest } from './guest';

/** Asks one step for all its lines, or whether the statement at a line runs. */
export type Probe = 'lines' | { file: string; line: number };

/** A step records this many statements at most. `python/_playground/lines.py` has the same limit. */
export const MAX_LINES = 2000;

/** A statement that ran, with the values after it. One that calls a function comes again if it then changes something. */
export interface Line {
  place: SourceLocation;
  /** The last line of the statement, or of its head if it has a body. */
  last: number;
  /** The same for all lines of one call of a function. */
  call: number;
  locals: [name: string, text: string][];
  changes: VariableChange[];
  /** How many datagrams the step had sent by then. */
  sent: number;
}

export interface Probed {
  /** The variables before the step. */
  before: VariableChange[];
  /** If one line was asked for, only its statement, without values. */
  lines: Line[];
  /** Whether more than `MAX_LINES` ran. */
  isCut: boolean;
}

/** The lines of a process's steps at one time, or the steps of all processes in which a line ran. */
export type Query = { member: string; at: number } | Exclude<Probe, 'lines'>;

export interface ProbedStep extends Probed {
  member: string;
  at: number;
  /** How many steps the process had taken at the same time. */
  nth: number;
  isFirst: boolean;
  received: string | null;
  sends: string[];
}

const LINE = objectOf({
  place: PLACE,
  last: WHOLE,
  call: WHOLE,
  locals: listOf(pairOf(TEXT, TEXT)),
  changes: listOf(CHANGE),
  sent: WHOLE,
});

export const mistakeInStep = (step: unknown): string | null =>
  mistakeInFields(step, {
    ...{
      member: TEXT,
      at: WHOLE,
      nth: WHOLE,
      isFirst: FLAG,
      received: either(TEXT, NULL),
      sends: listOf(TEXT),
    },
    ...{ before: listOf(CHANGE), lines: listOf(LINE), isCut: FLAG },
  });

export class Prober {
  #query: Query | null = null;
  #found: ProbedStep[] = [];

  ask(query: Query): ProbedStep[] {
    this.#query = query;
    return this.#found.splice(0);
  }

  #probeFor(member: string, at: number): Probe | undefined {
    const query = this.#query;
    if (query === null || 'line' in query) return query ?? undefined;
    return query.member === member && query.at === at ? 'lines' : undefined;
  }

  wrap(guest: Guest): Guest {
    return {
      start: (launch) => {
        const process = guest.start({ ...launch, probes: true, traces: false });
        const member = launch.id;
        let [before, nth] = [-1, 0];
        return {
          kill: (slowDisk) => process.kill(slowDisk),
          step: async (at, received) => {
            const isFirst = before < 0;
            [before, nth] = [at, at === before ? nth + 1 : 0];
            const probe = this.#probeFor(member, at);
            const { probed, ...step } = await process.step(at, received, probe);
            if (probed && (probe === 'lines' || probed.lines.length > 0)) {
              const sends = step.output.flatMap((one) =>
                one[0] === 'send' && probe === 'lines' ? one[1] : [],
              );
              this.#found.push({ ...probed, member, at, nth, isFirst, received, sends });
            }
            return step;
          },
        };
      },
    };
  }
}
