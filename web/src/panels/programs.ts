/** Opens students' programs. That code is a layer above the panels, so `main.tsx` says how to load it. */
import type { Step } from '../grading/steps';
import type { Language, Program } from '../../debugger/runtimes/guest';
import type { CourseStep } from '../share/course';
import { fetched } from '../state/parts';
import type { Owner } from '../state/student';

interface Programs {
  openSources(files: readonly File[], environments: readonly string[]): Promise<void>;
  openProgramFile(text: string, name?: string): Promise<boolean>;
  openProgramLink(fragment: string): Promise<boolean>;
  openServed(secret: string): void;
  explainGo(): void;
  openProgram(): void;
  openOwn(): Promise<void>;
  openSteps(): void;
  openBundledStep(step: Step, language: Language): Promise<void>;
  codeOfStep(
    step: string | Pick<Step, 'id' | 'title'>,
    owner: Owner,
  ): Promise<(Program & { changedAt?: number }) | null>;
  storeCodeOfStep(step: CourseStep, code: Program, owner: Owner): Promise<void>;
  removeCodeOf(student: string): Promise<boolean>;
}

let load: () => Promise<Programs>;

export const setProgramLoader = (loader: typeof load): void => void (load = loader);

/** Null if the code could not be fetched, which is reported. */
export const programs = (): Promise<Programs | null> => fetched(load);
