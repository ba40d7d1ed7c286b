/** Keeps old links working. If you rename or remove a heading, add its anchor and its new place to `moved.json`. */
import moved from './moved.json' with { type: 'json' };

const MOVED: Partial<Record<string, Record<string, string>>> = moved;

/** In `moved.json`, the empty anchor says where a removed page has gone. */
const WHOLE_PAGE = '';

/** The anchors that this page once had, each with the link that replaces it. */
export function movedFrom(file: string): Map<string, string> {
  const places = Object.entries(MOVED[file] ?? {});
  return new Map(places.filter(([anchor]) => anchor !== WHOLE_PAGE));
}

/** The pages that no longer exist, each with the link that replaces it. */
export function removedPages(): Map<string, string> {
  const pages = new Map<string, string>();
  for (const [file, places] of Object.entries(MOVED)) {
    const target = places?.[WHOLE_PAGE];
    if (target !== undefined) pages.set(file, target);
  }
  return pages;
}
