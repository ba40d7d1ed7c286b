/** The open tab of the teachers' place. An address can name it before the place has loaded. */
import { signal } from '@preact/signals';

/** Each tab's address. Addresses never change, because people have stored them. */
export const TEACH_ADDRESSES = {
  ready: '#teach.ready',
  'set-up': '#teach.set-up',
  submissions: '#teach.hand-ins',
  write: '#teach.write',
  exam: '#teach.exam',
} as const;

export type TeachPart = keyof typeof TEACH_ADDRESSES;

/** Null if the address names none. The place then chooses one. */
export const teachPart = signal<TeachPart | null>(null);

/** A salt's file that was dropped elsewhere, with the files beside it. The place takes them once it has loaded. */
export const filesForTeach = signal<readonly File[]>([]);

export function chooseTeachPart(chosen: TeachPart | null): void {
  teachPart.value = chosen;
}

export function passFilesToTeach(files: readonly File[]): void {
  filesForTeach.value = files;
}

/** Returns the files that were passed, only once. */
export function takeFilesForTeach(): readonly File[] {
  const files = filesForTeach.peek();
  if (files.length > 0) filesForTeach.value = [];
  return files;
}
