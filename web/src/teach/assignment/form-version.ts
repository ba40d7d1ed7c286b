/** The form's place in its assignment's history. */
import { digest } from '../../share/digest';
import { canonicalJson } from '../../share/same-json';
import type { CourseForm, FormVersion } from './course-form';

function digestOf(form: CourseForm): string {
  const { title, due, lessons, exercises, budgets, own, earlier = [], steps, points = {}, counts } = form;
  const texts = own.map(({ text }) => text);
  return digest(
    canonicalJson([title, due, lessons, exercises, budgets, texts, earlier, steps, points, counts]),
  );
}

/** Whether the form differs from the last version in its history. */
export const isEdited = (form: CourseForm): boolean => form.version?.digest !== digestOf(form);

/** Makes the form as it is now the last version of this history. */
export const versionOf = (form: CourseForm, history: readonly string[] = []): FormVersion => ({
  history: [...history],
  digest: digestOf(form),
  declined: form.version?.declined ?? [],
});

/** No file can descend from edits that have never left the form. */
export function historyOf(form: CourseForm): string[] {
  return [...(form.version?.history ?? []), ...(isEdited(form) ? ['not saved'] : [])];
}
