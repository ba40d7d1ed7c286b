/** Brings the results that earlier releases have stored up to date. Those state some facts only in their texts. */
import type { Result } from '../../src/grading/results';

/** A puzzle's partial credit is a fraction whose denominator is at most this. */
const LARGEST_DENOMINATOR = 12;

export const migratedResult = (result: Result): Result => withPartScores(withoutClockVerdict(result));

/** Release 1.0.0 blamed the program when a clock limit ended its run. */
function withoutClockVerdict(result: Result): Result {
  const isByClock =
    result.verdict === 'too-much-work' && /^(it|one run) took more than \d+ s$/.test(result.reason);
  return isByClock ? { ...result, verdict: 'unjudged' } : result;
}

/** Results up to release 1.1.0 have no `part_scores`. */
function withPartScores(result: Result): Result {
  const { kind, parts, part_scores } = result;
  if (part_scores !== undefined || parts.length === 0) return result;

  if (kind === 'puzzles')
    return { ...result, part_scores: parts.map(({ measured }) => fractionOf(measured)) };
  if (kind !== 'what-if') return result;

  const scores = parts.map(({ met, measured }) => (measured === 'no answer' ? null : Number(met)));
  return { ...result, part_scores: scores };
}

/** Recovers the exact score from a rounded percentage, such as 1/3 from "33 %". Null if there is no number. */
function fractionOf(percentage = ''): number | null {
  const percent = Number.parseInt(percentage, 10);
  if (Number.isNaN(percent)) return null;

  for (let denominator = 1; denominator <= LARGEST_DENOMINATOR; denominator++) {
    const fraction = Math.round((percent * denominator) / 100) / denominator;
    if (Math.round(fraction * 100) === percent) return fraction;
  }
  return percent / 100;
}
