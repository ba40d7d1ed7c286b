/** Opens the steps of "Write Raft" from Learn. The workbench stores the language and what is solved. */
import { signal } from '@preact/signals';
import { STEPS } from '../grading/steps';
import type { Language, Program } from '../guests/guest';
import { programs } from '../panels/programs';
import { idOfStep, nameOfStep, type CourseStep } from '../share/course';
import { keep, kept } from '../state/kept';
import { openDialog } from '../ui/dialogs';
import { digest } from './progress';

const LANGUAGE_KEY = 'raft-playground.language';
const SOLVED_KEY = 'raft-playground.steps-solved';

export const LANGUAGES: [Language, string][] = [
  ['python', 'Python'],
  ['javascript', 'JavaScript'],
];

export const solvedCodeSteps = (): string[] => kept(SOLVED_KEY)?.split(' ') ?? [];

const passedKey = (id: string): string => `raft-playground.step-passed ${id}`;
const digestOf = ({ files }: Pick<Program, 'files'>): string => digest(JSON.stringify(files));

export const keepPassedCode = (id: string, code: Pick<Program, 'files'>): void =>
  keep(passedKey(id), digestOf(code));

/** A step stays solved after an edit, but the edited code is what gets graded. */
export function hasPassedCheck(id: string, code: Program): boolean {
  const passed = kept(passedKey(id));
  // Earlier releases stored only that the step was solved.
  return passed === null ? solvedCodeSteps().includes(id) : passed === digestOf(code);
}

/** The code that goes into a submission. */
export async function latestCodeFor(step: CourseStep): Promise<Program | null> {
  const id = idOfStep(step);
  const named = 'id' in step ? id : { id, title: nameOfStep(step.text)?.title ?? id };
  return (await (await programs())?.codeOfStep(named)) ?? null;
}

/** The step that waits for the student's choice of language. */
export const awaitsLanguage = signal<string | null>(null);

export async function openCodeStep(id: string, chosen?: Language): Promise<void> {
  const language = chosen ?? LANGUAGES.find(([one]) => one === kept(LANGUAGE_KEY))?.[0];
  awaitsLanguage.value = language ? null : id;
  if (!language) return;
  keep(LANGUAGE_KEY, language);
  const workbench = await programs();
  if (workbench === null) return;
  openDialog.value = null;
  await workbench.openBundledStep(
    STEPS.find((step) => step.id === id)!,
    language,
  );
}
