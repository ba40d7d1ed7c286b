/** Keeps old links working. If you rename or remove a heading, add its anchor and its new place to `moved.json`. */
import moved from './moved.json' with { type: 'json' };

const MOVED: Partial<Record<string, Record<string, string>>> = moved;

/** The anchors that this page once had, each with the link that replaces it. */
export function movedFrom(file: string): Map<string, string> {
  return new Map(Object.entries(MOVED[file] ?? {}));
}
