/**
 * Recognizes a teacher's coding step under a new title. Its ID is not enough, because teachers reuse the form's
 * default. So work is stored under the first title that this browser saw with the same ID and starter code.
 */
import { fingerprintOf } from '../../files/program';
import { readWork, writeWork } from '../browser/saved-work';

interface StepName {
  id: string;
  title: string;
}

const titleKey = ({ id, title }: StepName) => `raft-playground.step-title ${id} ${title}` as const;

export const firstTitleOf = (step: StepName): string => readWork(titleKey(step)) ?? step.title;

/** Takes over what another browser knows of a step. */
export function rememberFirstTitle(step: StepName, firstTitle: string): void {
  if (readWork(titleKey(step)) === null) writeWork(titleKey(step), firstTitle, { asksBeforeClosing: false });
}

/** A known title is never reassigned, because work may be stored under it. */
export function rememberStep(step: StepName, starterFiles: Readonly<Record<string, string>>): void {
  const starter = fingerprintOf(starterFiles);
  const starterKey = `raft-playground.step-starter ${step.id} ${starter}` as const;
  const firstTitle = readWork(titleKey(step)) ?? readWork(starterKey) ?? step.title;

  for (const key of [titleKey(step), starterKey]) {
    if (readWork(key) === null) writeWork(key, firstTitle, { asksBeforeClosing: false });
  }
}
