/** The current student's progress on the learning path, by name. */
import { computed, effect, untracked } from '@preact/signals';
import { dismiss, notify } from '../browser/notices';
import { askForPersistence } from '../browser/persistence';
import { keysAtRisk, readWork, writeWork } from '../browser/saved-work';
import type { LearnerKey, LearnerName } from '../browser/stored-keys';
import { saveProgress } from './progress-file';
import { learnerKey, readLearnerKey } from './student';

export const readProgress = (name: LearnerName): string | null => readWork(learnerKey(name));

/** For what the learner has achieved. If the browser refuses it, the page says so, and asks before closing. */
export function storeAchievement(key: LearnerKey, text: string): void {
  writeWork(key, text);
  askForPersistence();
}

export const writeProgress = (name: LearnerName, text: string): void =>
  storeAchievement(learnerKey(name), text);

/** For what the page notes by itself, such as the last activity. Null removes it. */
export function noteProgress(name: LearnerName, text: string | null): void {
  writeWork(learnerKey(name), text, { asksBeforeClosing: false });
}

/** Whether some progress is neither in the browser's storage nor in a file. */
export const isProgressUnsaved = computed(() =>
  keysAtRisk.value.some((key) => {
    const travels = readLearnerKey(key)?.row.travels;
    // A task warns of its own answer and draft.
    return travels !== undefined && travels !== 'answer' && travels !== 'draft';
  }),
);

// The essay shows no notices, and has a warning of its own.
effect(() => {
  if (!isProgressUnsaved.value) return undefined;

  const text = 'This browser cannot save your progress, because its storage is full or blocked.';
  const remedy = { text: 'Save my progress', press: () => void saveProgress() };
  const warning = untracked(() => notify(text, 'info', remedy));
  return () => dismiss(warning);
});
