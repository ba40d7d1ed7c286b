/** Remembers which story a scenario with other rules, another cluster or another seed was made from. */
import { embedded, writeStorage, readStorage } from '../browser/storage';

/** The sessionStorage keys of the latest variation and its story, for after a reload. */
const VARIATION = 'raft-playground.variation';
const STORY = 'raft-playground.variation-of';

const stories = new Map<string | null, string>();

export function storeVariation(text: string, story: string): void {
  stories.set(text, story);
  if (embedded) return;
  writeStorage(VARIATION, text, 'sessionStorage');
  writeStorage(STORY, story, 'sessionStorage');
}

/** The text of the story that this scenario varies, or null. */
export function storyOf(text: string | null): string | null {
  const known = stories.get(text);
  if (known !== undefined) return known;
  return text === readStorage(VARIATION, 'sessionStorage') ? readStorage(STORY, 'sessionStorage') : null;
}
