/** Reads the texts that a program has put into its link. They change nothing in the run, so a damaged one is left out. */
import { RUN_LIMITS } from './shared-run';
import { textAt, ValidationError } from './untrusted';

/** The most characters that the page quotes. */
const MAX_QUOTATION = 200;

/** One short line, without characters that would hide or reorder the page's own words. */
export function quotationOf(value: unknown, limit = MAX_QUOTATION): string {
  const text = textAt(value, 'text', RUN_LIMITS.bytes);
  const line = text.replaceAll(/[\s\p{Cc}\p{Bidi_Control}]+/gu, ' ').trim();

  const characters = Array.from(line);
  return characters.length > limit ? `${characters.slice(0, limit).join('')}…` : line;
}

export function unlessInvalid<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (thrown) {
    if (thrown instanceof ValidationError) return undefined;
    throw thrown;
  }
}
