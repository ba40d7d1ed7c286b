/**
 * Reads and writes the current student's progress on the learning path, and warns if the browser cannot store it.
 *
 * Progress is a set of stored items, such as "essay" or "last-activity". A `LearnerName` names an item, not a student.
 * A `LearnerKey` is the storage key of that item for one student.
 */
import { computed, effect, untracked } from '@preact/signals';
import { dismiss, notify } from '../browser/notices';
import { askForPersistence } from '../browser/persistence';
import { keysAtRisk, readWork, writeWork } from '../browser/saved-work';
import type { LearnerKey, LearnerName } from '../browser/stored-keys';
import { saveProgress } from './progress-file';
import { learnerKey, readLearnerKey } from './student';

export const readProgress = (item: LearnerName): string | null => readWork(learnerKey(item));

/** Stores something that a student has achieved. If the browser cannot store it, the page warns and asks before closing. */
export function storeAchievement(key: LearnerKey, text: string): void {
  writeWork(key, text);
  askForPersistence();
}

/** `storeAchievement` for an item of the current student. */
export const writeProgress = (item: LearnerName, text: string): void =>
  storeAchievement(learnerKey(item), text);

/**
 * Stores what the page notes by itself, such as the last activity. Losing that costs no work, so a failed write causes
 * no warning. Null removes the item.
 */
export function noteProgress(item: LearnerName, text: string | null): void {
  writeWork(learnerKey(item), text, { asksBeforeClosing: false });
}

/** Whether the warning below is about this key: its item goes into a progress file, and has no warning of its own. */
function needsProgressWarning(key: string): boolean {
  // `travels` says how an item goes into a progress file. It is undefined for an item that stays in this browser.
  const travels = readLearnerKey(key)?.row.travels;
  // A task warns about its own answer and draft.
  return travels !== undefined && travels !== 'answer' && travels !== 'draft';
}

/** Whether some progress is neither in the browser's storage nor in a file. */
export const isProgressUnsaved = computed(() => keysAtRisk.value.some(needsProgressWarning));

// While progress is unsaved, show a notice that offers to save it as a file.
// The essay's page shows no notices, so it has a warning of its own.
effect(() => {
  if (!isProgressUnsaved.value) return undefined;

  const text = 'This browser cannot save your progress, because its storage is full or blocked.';
  const remedy = { text: 'Save my progress', press: () => void saveProgress() };
  const warning = untracked(() => notify(text, 'info', remedy));
  return () => dismiss(warning);
});
