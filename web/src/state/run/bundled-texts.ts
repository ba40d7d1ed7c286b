/** Tells the page's own scenarios from a user's files, without loading the list of scenarios. */
import { withRevision } from '../../engine/run/revision';

/** All with one revision, because a link may open them with another. */
const loadedTexts = new Set<string>();

export function noteBundledText(text: string): void {
  loadedTexts.add(withRevision(text, 1));
}

/** Whether the page loaded this text as one of its scenarios. A user's file may have the same title. */
export const isBundledText = (text: string | null): boolean =>
  text !== null && loadedTexts.has(withRevision(text, 1));
