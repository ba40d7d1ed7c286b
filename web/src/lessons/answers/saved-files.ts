/** Remembers what each saved submission contains, and reminds the student to save again if an answer changes. */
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
  /** Compares the editor's code with the file's. This needs a call, because no signal changes when the code does. */
  compareCode?(): Promise<void>;
}

/** For an assignment's file, the key is "STUDENT/ASSIGNMENT". For a single task's file, it is its `answerKey`. */
const savedFiles = signal<ReadonlyMap<string, SavedFile>>(new Map());

export function watchSavedFile(key: string, file: SavedFile): void {
  savedFiles.value = new Map(savedFiles.peek()).set(key, file);
}

export const isFileOutdated = (key: string): boolean => savedFiles.value.get(key)?.isOutdated() ?? false;

export function compareSavedCode(): void {
  for (const file of savedFiles.peek().values()) void untracked(() => file.compareCode?.());
}

/** A string and not a list, so that subscribers run only when the keys change. */
const outdatedKeys = computed(() => [...savedFiles.value.keys()].filter(isFileOutdated).join());
let reminderId = 0;

// The reminder is a notice, because the button that saves may be out of sight when the student changes an answer.
outdatedKeys.subscribe((keys) => {
  dismiss(reminderId);
  if (keys === '') return;

  // A notice that still says "Submit the newest file" would contradict the reminder.
  for (const { id, text } of notices.peek()) {
    if (text.includes(SUBMIT_NEWEST)) dismiss(id);
  }
  reminderId = notify(SAVE_AGAIN);
});
