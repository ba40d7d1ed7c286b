/** What the page needs to know about a test file of CS 3700 before the core reads it. */

/** The version of the CS 3700 grader for test files that are opened now (`GraderVersion` in the core). */
export const GRADER = 2;

/**
 * Whether a text, which opened without an error, is a test file: no scenario has this key. Pasted text
 * may begin with a byte order mark.
 */
export function isTestFile(text: string): boolean {
  return 'lifetime' in (JSON.parse(text.replace(/^\ufeff/, '')) as object);
}

/**
 * The text with which to open a shared run. A stored run must replay with the grader that it had, so a test file from
 * an earlier version gets that version's number. Links that name no version are from the first one.
 */
export function withGrader(text: string, grader = 1): string {
  return grader < GRADER && /"lifetime"\s*:/.test(text) ? text.replace('{', `{"grader": ${grader}, `) : text;
}

/** The seed with which a test file begins: its own, else 1. The core reports a seed that is wrong. */
export function ownSeed(text: string): number {
  try {
    const { seed } = JSON.parse(text) as { seed?: unknown };
    return typeof seed === 'number' && Number.isSafeInteger(seed) && seed >= 0 ? seed : 1;
  } catch {
    return 1;
  }
}

/** The number of messages at which the run of a test file ends. The core must have accepted the file. */
export function maxPackets(text: string): number {
  return (JSON.parse(text.replace(/^\ufeff/, '')) as { max_packets?: number }).max_packets ?? 20_000;
}
