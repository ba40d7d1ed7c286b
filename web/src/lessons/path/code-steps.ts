/** Opens the steps of "Write Raft" from Learn. The workbench stores the language and what is solved. */
import { signal } from '@preact/signals';
import { STEPS } from '../../grading/steps';
import type { Language } from '../../files/program';
import { programs } from '../../panels/programs';
import { storeCodingLanguage, storedCodingLanguage } from '../../state/learner/coding-language';
import { readWork } from '../../state/browser/saved-work';
import { storeAchievement } from '../../state/learner/progress';
import { closeDialog } from '../../ui/dialogs';
import { leaveActivity } from '../../state/learner/learning';
import { learnerKey, student } from '../../state/learner/student';
import { readOnly } from '../../state/read-only';

const solvedKeyOf = (who: string) => learnerKey('steps-solved', who);

export const solvedCodeSteps = (who = student.value): string[] =>
  readWork(solvedKeyOf(who))?.split(' ') ?? [];

export function solveCodeStep(id: string, who = student.peek()): void {
  const solved = new Set([...solvedCodeSteps(who), id]);
  storeAchievement(solvedKeyOf(who), [...solved].join(' '));
}

const state = {
  /** The step that waits for the student's choice of language. */
  awaitsLanguage: signal<string | null>(null),
};

export const { awaitsLanguage } = readOnly(state);

export function stopAwaitingLanguage(): void {
  state.awaitsLanguage.value = null;
}

export async function openCodeStep(id: string, chosen?: Language): Promise<void> {
  const language = chosen ?? storedCodingLanguage();
  state.awaitsLanguage.value = language ? null : id;
  if (!language) return;
  storeCodingLanguage(language);
  const workbench = await programs();
  if (workbench === null) return;

  // An open exercise would keep the address, and a reload would return to it.
  await leaveActivity();
  closeDialog();
  await workbench.openBundledStep(
    STEPS.find((step) => step.id === id)!,
    language,
  );
}
