/** Opens the gallery from other dialogs, without loading it beforehand. */
import { showPlace } from '../../ui/dialogs';

export const REAL_BUGS = 'Bugs that really happened';

/** The chapters that have an address, by its last part. */
export const LINKED_CHAPTERS = new Map([
  ['real-bugs', REAL_BUGS],
  ['experiments', 'Experiments'],
]);

let wanted: string | undefined;

export function openGallery(chapter?: string): void {
  wanted = chapter;
  showPlace('gallery');
}

/** The chapter to open at. It counts once, so that `Q` opens the gallery at its top again. */
export function takeWantedChapter(): string | undefined {
  const chapter = wanted;
  wanted = undefined;
  return chapter;
}
