/**
 * Some tasks are generated from the name in a file's `tag`. If the student has corrected her name since, the file has
 * the new one as `corrected_name`. Only a small correction counts, or anyone could put her name on a classmate's work.
 */
import type { Judgement } from '../engine/protocol/exercise-protocol';
import { keyOfName } from './class/names/names';

const MAX_CHANGED_LETTERS = 2;

/** As for `tag`. */
const MAX_NAME_LENGTH = 200;

/** One word with a digit or an "@", as in " 20260011", ", ID s123" or " (ann@example.edu)". */
const ADDED_ID = /^(?:[\s,;:(<#/_-]+(?:id[\s:#]+)?(?=\S*[\d@])|(?=\d))\S+$/;

const numbersIn = (text: string): string => text.match(/\p{N}+/gu)?.join() ?? '';

/** Whether `corrected` adds an ID after the name, changes up to two letters, or does both. No digit may change. */
export function isSmallCorrection(earlier: string, corrected: string): boolean {
  const [before, after] = [Array.from(keyOfName(earlier)), Array.from(keyOfName(corrected))];
  if (before.length === 0 || after.length === 0 || after.length > MAX_NAME_LENGTH) return false;

  const shortest = Math.max(1, before.length - MAX_CHANGED_LETTERS);
  const longest = Math.min(after.length, before.length + MAX_CHANGED_LETTERS);
  for (let length = shortest; length <= longest; length++) {
    const name = after.slice(0, length);
    const added = after.slice(length).join('');

    const splitsNumber = /\d/.test(name.at(-1)!) && /^\d/.test(added);
    if (added !== '' && (splitsNumber || !ADDED_ID.test(added))) continue;
    if (numbersIn(name.join('')) !== numbersIn(before.join(''))) continue;
    if (editDistance(before, name) <= MAX_CHANGED_LETTERS) return true;
  }
  return false;
}

/** How many letters have to be added, removed or replaced. */
function editDistance(one: readonly string[], other: readonly string[]): number {
  let row = Array.from({ length: other.length + 1 }, (_, nth) => nth);
  for (const [done, letter] of one.entries()) {
    const next = [done + 1];
    for (const [nth, otherLetter] of other.entries())
      next.push(Math.min(next[nth]! + 1, row[nth + 1]! + 1, row[nth]! + Number(letter !== otherLetter)));
    row = next;
  }
  return row.at(-1)!;
}

export function correctedNameIn(submission: string): string | undefined {
  if (!submission.includes('"corrected_name"')) return undefined;

  try {
    const { corrected_name: name } = JSON.parse(submission) as { corrected_name?: unknown };
    return typeof name === 'string' ? name.slice(0, MAX_NAME_LENGTH) : undefined;
  } catch {
    // The grader reports the damage.
    return undefined;
  }
}

/** Gives the result to the corrected name. After a larger change, the file answers another student's task. */
export function withCorrectedName<Judged extends Pick<Judgement, 'studentName'>>(
  judged: Judged,
  submission: string,
): Judged & { generated_for?: string } {
  const corrected = correctedNameIn(submission);
  const earlier = judged.studentName;
  if (corrected === undefined || earlier === '') return judged;
  if (isSmallCorrection(earlier, corrected))
    return { ...judged, studentName: corrected, generated_for: earlier };

  const reason = `its task was generated for the name “${earlier}”, which is too different from “${corrected}”`;
  const ungraded = { score: 0, parts: [], part_scores: undefined, items: undefined };
  return { ...judged, ...ungraded, studentName: corrected, verdict: 'wrong-seed', reason };
}
