/** The submissions that a student has saved, and the reminder to save again once an answer changes. */
import { computed, signal, untracked } from '@preact/signals';
import { dismiss, notices, notify } from '../../state/browser/notices';
import { objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { learnerKey, studentName } from '../../state/learner/student';

export const SAVE_AGAIN = 'The saved file lacks your latest change, so save your submission again.';

const SUBMIT_NEWEST =
  'Submit the newest file: if you saved before, your browser may add a number to its name.';

export const savedMessage = (file: string): string => `Saved as ${file}. ${SUBMIT_NEWEST}`;

/** What a saved file holds, in digests. It is stored, so that the reminder outlasts a reload. */
interface SavedContent {
  name: string;
  digests: Record<string, unknown>;
}

const contentKey = (key: string) => learnerKey(`saved-file ${key}`);

export function noteSavedFile(key: string, digests: Record<string, string | null>): void {
  const content: SavedContent = { name: studentName.peek().trim(), digests };
  writeWork(contentKey(key), JSON.stringify(content), { asksBeforeClosing: false });
}

/** Null if the current student has saved no such file. */
export function savedContentOf(key: string): SavedContent | null {
  const { name, digests } = objectIn(readWork(contentKey(key)));
  return typeof name === 'string' && typeof digests === 'object' ? { name, digests: { ...digests } } : null;
}

interface SavedFile {
  /** Reads signals. False while another student or other work is open. */
  isOutdated(): boolean;
  /** Looks at the editor's code, which no signal of the playground follows. */
  compareCode?(): Promise<void>;
}

/** The key is an assignment's owner, or else it names a single task. */
const savedFiles = signal<ReadonlyMap<string, SavedFile>>(new Map());

export function watchSavedFile(key: string, file: SavedFile): void {
  savedFiles.value = new Map(savedFiles.peek()).set(key, file);
}

export const isFileOutdated = (key: string): boolean => savedFiles.value.get(key)?.isOutdated() ?? false;

export function compareSavedCode(): void {
  for (const file of savedFiles.peek().values()) void untracked(() => file.compareCode?.());
}

const outdatedKeys = computed(() => [...savedFiles.value.keys()].filter(isFileOutdated).join());
let reminder = 0;

// The student may change an answer far from the button that saves it.
outdatedKeys.subscribe((keys) => {
  dismiss(reminder);
  if (keys === '') return;

  for (const { id, text } of notices.peek()) {
    if (text.includes(SUBMIT_NEWEST)) dismiss(id);
  }
  reminder = notify(SAVE_AGAIN);
});
