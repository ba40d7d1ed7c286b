/** The essay and the manual pass a dropped progress file on to Learn, through the tab's storage. */
import { textOf } from '../files/decoded.ts';
import { isProgressFile, LARGEST_PROGRESS_FILE } from '../files/progress-file.ts';
import { readStorage, writeStorage } from '../state/browser/storage.ts';

const NAME_KEY = 'raft-playground.dropped-progress-name';
const TEXT_KEY = 'raft-playground.dropped-progress';

/** Keeps the browser from opening dropped files itself, and hands them to `take`. */
export function takeDroppedFiles(take: (files: File[]) => void): void {
  const hasFiles = (event: DragEvent): boolean => event.dataTransfer?.types.includes('Files') ?? false;

  addEventListener('dragover', (event) => {
    if (hasFiles(event)) event.preventDefault();
  });
  addEventListener('drop', (event) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    take([...event.dataTransfer!.files]);
  });
}

export function passDroppedProgress(addressOfLearn: string): void {
  async function pass(files: File[]): Promise<void> {
    const areProgress = await Promise.all(files.map(isProgressFile));
    const file = files[areProgress.indexOf(true)];
    if (!file) return;

    const text = await textOf(file, LARGEST_PROGRESS_FILE).catch(() => null);
    writeStorage(NAME_KEY, file.name, 'sessionStorage');
    writeStorage(TEXT_KEY, text, 'sessionStorage');
    location.assign(addressOfLearn);
  }

  takeDroppedFiles((files) => void pass(files));
}

/** The text is null if the file was unreadable, or too large for the tab's storage. */
export function takePassedProgress(): { name: string; text: string | null } | null {
  const [name, text] = [NAME_KEY, TEXT_KEY].map((key) => readStorage(key, 'sessionStorage'));
  for (const key of [NAME_KEY, TEXT_KEY] as const) writeStorage(key, null, 'sessionStorage');
  return name ? { name, text: text ?? null } : null;
}
