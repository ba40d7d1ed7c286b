/** Adds the user's test files. Errors appear in the dialog. */
import { signal } from '@preact/signals';
import { textOf } from '../../files/decoded';
import { add, type Cs3700Test } from '../../state/controls/grader';
import { ScopedNotices } from '../../state/browser/notices';
import { storeSharedTest, removeTest } from '../../state/learner/own-tests';
import { readOnly } from '../../state/read-only';
import { LARGEST } from '../../state/run/open-text';

const state = {
  /** What was wrong with the last chosen files. */
  refused: signal<string | null>(null),
  /** The names of the last added files. */
  taken: signal<string | null>(null),
};

export const { refused, taken } = readOnly(state);

export async function addFiles(files: readonly File[]): Promise<void> {
  const wrong: string[] = [];
  const good: string[] = [];
  for (const file of files) {
    const why = await problemWith(file);
    if (why === null) good.push(file.name);
    else wrong.push(`${file.name}: ${why}`);
  }
  state.refused.value = wrong.join('; ') || null;
  state.taken.value = good.join(', ') || null;
}

const removed = new ScopedNotices();

/** Removes a file from the list. Undo restores it without overwriting a newer file of the same name. */
export function remove({ id, name, text }: Cs3700Test): void {
  removeTest(id);
  const back = { text: 'Undo', press: () => storeSharedTest(name, text) };
  removed.notify(`“${name}” was removed from the list.`, 'info', back);
}

/** Closing the list ends the chance to undo. */
export const dismissUndo = (): void => removed.end();

async function problemWith(file: File): Promise<string | null> {
  let text: string;
  try {
    text = await textOf(file, LARGEST);
  } catch (failure) {
    return (failure as Error).message;
  }
  const why = await add(file.name.replace(/\.json$/, ''), text);
  return why && `${why.place}: ${why.message}`;
}
