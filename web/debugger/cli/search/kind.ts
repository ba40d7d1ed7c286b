import type { ProgramResult, SearchPlan } from '../../grading/search-program';
import type { Program } from '../../../src/files/program';
import type { MilestoneResult } from '../../runtimes/service';
import type { Descriptor } from '../../protocols/descriptor';
import type { SharedProgram } from '../../../src/share/shared-program';
import type { Thread } from '../../../cli/threads';
import type { KindOption, SearchValues } from './options';
import type { SavedSchedule } from './text';

/** What differs between the protocols. */
export interface ProgramKind {
  /** For the line that says whose code ran. */
  title: string;
  /** The options that it takes, of those that not every kind does. */
  options: readonly KindOption[];
  protocol: Descriptor;
  needsGo?: true;
  /** A run that takes longer in real time has an operation that never returns. */
  secondsPerRun: number;
  /** The folder or the main file whose code runs. */
  codeAt(path: string, program: Program): Promise<string>;
  /** The folders that hold the program's files, unless they lie in or beside `path`. */
  foldersOf?(path: string): Promise<string[]>;
  /** Throws a `Failure` if the program cannot be tried. */
  read(path: string, variables: Record<string, string>): Promise<Program>;
  plan(
    values: SearchValues,
    seeds: number,
    savedSchedule: SavedSchedule | undefined,
    variables: Record<string, string>,
  ): SearchPlan;
  /** Notes that name options of the command line. */
  notes?(result: ProgramResult, plan: SearchPlan, path: string): string[] | Promise<string[]>;
  /** Checks the milestones that need no fault. A search says little about a program that fails one. */
  basics?: (program: Program, thread: Thread) => Promise<MilestoneResult>;
  /** Stores a bug's run for `show`, and returns its folder unless that fails. */
  remember?(path: string, replay: SharedProgram): Promise<string | undefined> | string | undefined;
  /** The last line of a bug's report. */
  afterBug?(out: string | undefined): string;
  /** Whether `--again` prints "Fixed." without notes. Scripts may compare the output with that. */
  fixedStandsAlone?: boolean;
}
