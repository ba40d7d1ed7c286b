/** The open tab of the teachers' place. An address can name it before the place has loaded. */
import { signal } from '@preact/signals';
import { readOnly } from '../read-only';

/** Each tab's address. Addresses never change, because people have stored them. */
export const TEACH_ADDRESSES = {
  ready: '#teach.ready',
  'set-up': '#teach.set-up',
  submissions: '#teach.hand-ins',
  write: '#teach.write',
  exam: '#teach.exam',
} as const;

export type TeachPart = keyof typeof TEACH_ADDRESSES;

const state = {
  /** Null if the address names none. The place then chooses one. */
  teachPart: signal<TeachPart | null>(null),
  /** A salt's file that was dropped elsewhere, with the files beside it. The place takes them once it has loaded. */
  filesForTeach: signal<readonly File[]>([]),
};

export const { teachPart, filesForTeach } = readOnly(state);

export function chooseTeachPart(chosen: TeachPart | null): void {
  state.teachPart.value = chosen;
}

export function passFilesToTeach(files: readonly File[]): void {
  state.filesForTeach.value = files;
}

/** Returns the files that were passed, only once. */
export function takeFilesForTeach(): readonly File[] {
  const files = filesForTeach.peek();
  if (files.length > 0) state.filesForTeach.value = [];
  return files;
}
