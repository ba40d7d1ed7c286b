/** The open tab of the teachers' place. An address can name it before the place has loaded. */
import { signal } from '@preact/signals';

export const TEACH_PARTS = ['ready', 'set-up', 'hand-ins', 'write', 'exam'] as const;

export type TeachPart = (typeof TEACH_PARTS)[number];

/** Null if the address names none. The place then chooses one. */
export const teachPart = signal<TeachPart | null>(null);

/** A salt's file that was dropped elsewhere, with the files beside it. The place takes them once it has loaded. */
export const filesForTeach = signal<readonly File[]>([]);
