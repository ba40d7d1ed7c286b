/** The current student's progress on the learning path, by name. */
import { computed, effect, untracked } from '@preact/signals';
import { dismiss, notify } from '../browser/notices';
import { askForPersistence } from '../browser/persistence';
import { keysAtRisk, readWork, writeWork } from '../browser/saved-work';
import { saveProgress } from './progress-file';
import { isProgressName, progressKey } from './student';

export const readProgress = (name: string): string | null => readWork(progressKey(name));

/** For what the learner has achieved. If the browser refuses it, the page says so, and asks before closing. */
export function storeAchievement(key: string, text: string): void {
  writeWork(key, text);
  askForPersistence();
}

export const writeProgress = (name: string, text: string): void => storeAchievement(progressKey(name), text);

/** For what the page notes by itself, such as the last activity. Null removes it. */
export function noteProgress(name: string, text: string | null): void {
  writeWork(progressKey(name), text, { asksBeforeClosing: false });
}

/** Whether some progress is neither in the browser's storage nor in a file. */
export const isProgressUnsaved = computed(() =>
  keysAtRisk.value
    .map((key) => key.replace(/^raft-playground\.(student \w+ )?/, ''))
    .some((name) => isProgressName(name) || name === 'lessons' || name === 'steps-solved'),
);

// The essay shows no notices, and has a warning of its own.
effect(() => {
  if (!isProgressUnsaved.value) return undefined;

  const text = 'This browser cannot save your progress, because its storage is full or blocked.';
  const remedy = { text: 'Save my progress', press: () => void saveProgress() };
  const warning = untracked(() => notify(text, 'info', remedy));
  return () => dismiss(warning);
});
