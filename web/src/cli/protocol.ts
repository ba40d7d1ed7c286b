import type { Part } from '../grading/check/check';
import type { Program } from '../guests/guest';
import type { Pool } from '../workers/pool';
import type { ProgramKind } from './search/kind';
import type { Thread } from './threads';

/** A row of the table in `protocols.ts`: how to recognize a submission, and what to do with it. */
export interface Protocol {
  matches(path: string): Promise<boolean>;
  /** The path to search if the current folder holds such code. Nobody named that folder, so this is stricter. */
  here?(): Promise<string | undefined>;
  search: ProgramKind;
  /** Without it, `check` points to `test` and `search`. */
  check?: Checker;
  /** Reads the folder for `open`, which only takes Go. */
  open?(path: string, variables: Record<string, string>): Promise<Project>;
}

/** What `check` needs of a protocol. */
export interface Checker {
  /** Throws a `Failure` if the program cannot be tried. */
  read(path: string): Promise<Program>;
  /** A text that changes with the code, for `--watch`. It never throws. */
  stateOf(path: string): Promise<string>;
  parts(program: Program, pool: Pool<Thread>): Part[];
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
