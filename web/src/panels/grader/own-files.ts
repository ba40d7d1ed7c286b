/** Test files of a person's own. What is wrong with one is said where she put it. */
import { signal } from '@preact/signals';
import { textOf } from '../../engine/decoded';
import { add, type CourseTest } from '../../state/grader';
import { Passing } from '../../state/notices';
import { keepShared, removeTest } from '../../state/own-tests';
import { LARGEST } from '../open-text';

/** Why some of the last files were refused; null if none was. */
export const refused = signal<string | null>(null);

/** The files that were taken last. */
export const taken = signal<string | null>(null);

export async function addFiles(files: readonly File[]): Promise<void> {
  const wrong: string[] = [];
  const good: string[] = [];
  for (const file of files) {
    const why = await problemWith(file);
    if (why === null) good.push(file.name);
    else wrong.push(`${file.name}: ${why}`);
  }
  refused.value = wrong.join('; ') || null;
  taken.value = good.join(', ') || null;
}

const removed = new Passing();

/** Takes a file off the list. It can be had back, and takes the place of none that has its name by then. */
export function remove({ id, name, text }: CourseTest): void {
  removeTest(id);
  const back = { text: 'Undo', press: () => keepShared(name, text) };
  removed.tell(`“${name}” was removed from the list.`, 'info', back);
}

/** Who leaves the list has meant it. */
export const leaveRemoved = (): void => removed.end();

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
