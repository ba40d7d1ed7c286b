/** Tells the page's own scenarios from a user's files, without loading the list of scenarios. */

const loadedTexts = new Set<string | null>();

export function noteBundledText(text: string): void {
  loadedTexts.add(text);
}

/** Whether the page loaded this text as one of its scenarios. A user's file may have the same title. */
export const isBundledText = (text: string | null): boolean => loadedTexts.has(text);
