import type { CheckState, CheckPart } from '../grading/check/check';
import type { Program } from '../../src/files/program';
import type { SharedProgram } from '../../src/share/shared-program';
import type { Pool } from '../../src/workers/pool';
import type { ProgramRecord } from './record/programs';
import type { Printing } from './search/bug-text';
import type { ProgramKind } from './search/kind';
import type { Thread } from '../../cli/threads';

/** A row of the table in `protocols.ts`: how to recognize a submission, and what to do with it. */
export interface Protocol {
  matches(path: string): Promise<boolean>;
  /** The path to search if the current folder holds such code. Nobody named that folder, so this is stricter. */
  here?(): Promise<string | undefined>;
  search: ProgramKind;
  check: Checker;
  /** Reads the folder for `open`, which only takes Go. */
  open?(path: string, variables: Record<string, string>): Promise<Project>;
}

/** What `check` needs of a protocol. */
export interface Checker {
  /** The options that it takes, of those that not every protocol does. */
  options: readonly CheckOption[];
  /** A text that changes with the code, for `--watch`. It never throws. */
  stateOf(path: string): Promise<string>;
  /** The parts only work until `use` has ended. Throws a `Failure` if the program cannot be tried. */
  prepare<T>(path: string, call: CheckCall, use: (prepared: PreparedCheck) => Promise<T>): Promise<T>;
}

export type CheckOption = 'run' | 'minutes' | 'variables';

export interface CheckCall {
  /** The pattern of `--run`. */
  run: string | undefined;
  /** Of processor time. */
  minutes: number;
  /** The text of `--variables`. */
  variables: string | undefined;
  pool: Pool<Thread>;
  /** Aborted by a save during `--watch`. */
  signal: AbortSignal;
  reportActivity(activity: string): void;
  /** Makes `--watch` also notice saves in these folders of Go. */
  watchAlso?: ((folders: string[]) => Promise<void>) | undefined;
}

export interface PreparedCheck {
  /** The file or folder that is checked. */
  main: string;
  pathOf: Printing['pathOf'];
  parts: CheckPart[];
  stored: ProgramRecord;
  /** What a user should know before the first row. */
  intro?: string[];
  /** Adds what is only known once all parts have run. */
  conclude?(state: CheckState): CheckState;
  /** What follows the rows, if that is more than `check/text.ts` knows about. */
  outcomeText?(state: CheckState, printing: Printing): string;
  /** Stores a failing run for `show`, and returns its folder unless that fails. */
  remember?(replay: SharedProgram): Promise<string | undefined> | string | undefined;
  /** Further keys for `--json`. */
  json?(): object;
}

/** What a folder of Go holds at one moment. */
export interface Project {
  name: 'Raft' | 'service';
  folder: string;
  watched: string[];
  /** The Raft's sources, by name. */
  sources: Record<string, string>;
  /** All that is built, as one text. */
  code: string;
  build(): Promise<Required<Program>>;
}

export const hereIf = (holds: (path: string) => Promise<boolean>) => async () =>
  (await holds('.')) ? '.' : undefined;
