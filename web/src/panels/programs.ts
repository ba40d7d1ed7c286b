/** All that the page asks of the debugger. The playground must not import it, so `main.tsx` says how to load it. */
import type { ComponentType } from 'preact';
import type { Playback } from '../engine/playback/events';
import type { GradedFile } from '../grading/class/class-table/class-table';
import type { Result } from '../grading/results';
import type { CodingStep } from '../grading/steps';
import type { Language, Program } from '../files/program';
import type { AssignmentStep } from '../share/assignment';
import { importOrNotify } from '../state/browser/parts';
import type { WorkRecord } from '../state/learner/program-records';
import type { Owner } from '../state/learner/student';

interface Programs {
  openSources(files: readonly File[], environments: readonly string[]): Promise<void>;
  openProgramFile(text: string, name?: string): Promise<boolean>;
  openProgramLink(fragment: string): Promise<boolean>;
  openServed(secret: string): void;
  explainGo(): void;
  openProgram(): void;
  openOwn(): Promise<void>;
  openSteps(): void;
  openBundledStep(step: CodingStep, language: Language): Promise<void>;
  codeOfStep(
    step: string | Pick<CodingStep, 'id' | 'title'>,
    owner: Owner,
  ): Promise<(Program & { changedAt?: number }) | null>;
  storeCodeOfStep(step: AssignmentStep, code: Program, owner: Owner): Promise<void>;
  removeCodeOf(student: string): Promise<boolean>;
  allRecords(): Promise<WorkRecord[]>;
  addSavedPrograms(saved: readonly { file: string; changedAt: number; owner: Owner }[]): Promise<boolean>;
}

interface Parts {
  programs: Programs;
  /** Only loaded ahead of its use. */
  workbench: object;
  recordedTest: { openRecordedTest(file: Playback): Promise<boolean> };
  servedTest: { openServedTest(secret: string): Promise<void> };
  labReport: { openLabReport(file: Playback): Promise<void> };
  stepForm: { StepForm: ComponentType; openStepFile(text: string): boolean };
  codeDetails: { CodeDetails: ComponentType<{ row: GradedFile; program: Program }> };
  codeJudge: {
    judgeOnPage(
      text: string,
      known: { salt: string; own: readonly string[]; cancel: AbortSignal },
    ): Promise<Omit<Result, 'file'>>;
  };
}

export type DebuggerParts = { [Name in keyof Parts]: () => Promise<Parts[Name]> };

let load: () => Promise<{ parts: DebuggerParts }>;

export const setDebuggerLoader = (loader: typeof load): void => void (load = loader);

/** Fails if the code could not be fetched. */
export async function debuggerPart<Name extends keyof Parts>(name: Name): Promise<Parts[Name]> {
  const { parts } = await load();
  return parts[name]();
}

/** Null if the code could not be fetched, which is reported. */
export const programs = (): Promise<Programs | null> => importOrNotify(() => debuggerPart('programs'));
