/** Tracks the form's place in its assignment's history, which lists the IDs of all versions, oldest first. */
import { digest } from '../../share/digest';
import { canonicalJson } from '../../share/same-json';
import type { AssignmentForm, FormVersion } from './form';

function digestOf(form: AssignmentForm): string {
  const { title, due, lessons, exercises, budgets, own, earlier = [], steps, points = {}, counts } = form;
  const texts = own.map(({ text }) => text);
  return digest(
    canonicalJson([title, due, lessons, exercises, budgets, texts, earlier, steps, points, counts]),
  );
}

/** Whether the form differs from the last version in its history. */
export const isEdited = (form: AssignmentForm): boolean => form.version?.digest !== digestOf(form);

/** Makes the form as it is now the last version of this history. */
export const versionOf = (form: AssignmentForm, history: readonly string[] = []): FormVersion => ({
  history: [...history],
  digest: digestOf(form),
  declined: form.version?.declined ?? [],
});

/** Unsaved edits add an ID that no file has, so a dropped file never counts as newer than them. */
export function historyOf(form: AssignmentForm): string[] {
  return [...(form.version?.history ?? []), ...(isEdited(form) ? ['not saved'] : [])];
}
