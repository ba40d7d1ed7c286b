/**
 * Chooses what counts when a student submits a task several times. The page, `verify` and the autograder share this.
 *
 * Normally the best result counts. But where an answer can be guessed, such as a multiple choice, the worst one counts,
 * or a student could submit every option. The teacher can choose to count the latest guess instead.
 */
import { kindOfSet } from '../../../share/generated-set';
import type { Result } from '../../results';
import { isAnswered, withItems, type Item } from '../marks/items';
import { overrideOfAll, withoutOverride, withOverride } from '../marks/overrides';

/** Verdicts that say nothing about the student's work: the file is damaged, or needs another salt or release. */
const NOT_JUDGED: readonly Result['verdict'][] = [
  'unjudged',
  'unknown-exercise',
  'other-version',
  'wrong-seed',
  'unreadable',
  'truncated',
  'oversized',
];

export const wasJudged = ({ verdict }: Pick<Result, 'verdict'>): boolean => !NOT_JUDGED.includes(verdict);

/** The kinds of task whose answers can be guessed. */
const GUESSED: readonly string[] = ['bug', 'predict', 'puzzles', 'what-if'];

const isGuess = ({ kind, verdict }: Result): boolean =>
  GUESSED.includes(kind) && (verdict === 'solved' || verdict === 'unsolved');

/** Whether a "What if?" answer's second part, a run that loses data, is valid. Nobody can guess such a run. */
const showsLoss = ({ kind, parts }: Result): boolean => kind === 'what-if' && parts[1]?.met === true;

/** Null if the part has no answer. */
const scoreOfPart = ({ part_scores }: Result, nth: number): number | null => part_scores?.[nth] ?? null;

const lacksVerdict = (result: Result): boolean =>
  result.kind === 'what-if' && scoreOfPart(result, 0) === null;

export const rounded = (points: number): number => Number(points.toFixed(2));

/** Each task is rounded by itself, so that the points shown add up to the total. */
export const pointsEarned = ({ score }: Result, maxPoints: number): number => rounded(score * maxPoints);

const RULE_TEXTS = {
  best: 'The best one counts.',
  worst: 'The worst answer counts.',
  mix: 'The worse choice or number counts, and the best goal and written answer.',
  latest: 'Where answers differ, the latest upload counts.',
};

export const partNameOf = ({ exercise }: Result): string => kindOfSet(exercise).noun;

/** How a student's several files for a task count. */
export function ruleText({ rule, result }: Counted<Result>): string {
  if (result.override) return 'The teacher’s points count for all of them.';
  if (rule === 'latest' && result.items)
    return 'The latest choice or number counts, and the best goal and written answer.';
  if (rule === 'combination')
    return `They are combined. If two answers to a ${partNameOf(result)} differ, the worse one counts.`;
  return RULE_TEXTS[rule];
}

export interface Counted<File extends Result> {
  /** One of the files, or for puzzles and a teacher's questions their combination. */
  result: File;
  rule: keyof typeof RULE_TEXTS | 'combination';
  /** For puzzles, the file whose answer counts for each. */
  sources: File[];
  /** Whether two guesses at one question have different scores. */
  hasConflict: boolean;
}

const bestFirst = (one: Result, other: Result): number =>
  other.score - one.score ||
  Number(wasJudged(other)) - Number(wasJudged(one)) ||
  one.verdict.localeCompare(other.verdict, 'en') ||
  // The order in which the files were dropped must not decide which answer the teacher sees.
  (one.digest ?? '').localeCompare(other.digest ?? '', 'en');

/** Higher for a later upload; undefined if that is unknown. */
type UploadOrder<File> = (file: File) => number | undefined;

/** Chooses among guesses at one question: the worst of the latest upload, or of all if their order is unknown. */
function chosenGuess<File>(
  guesses: readonly File[],
  scoreOf: (file: File) => number,
  orderOf?: UploadOrder<File>,
) {
  const worstFirst = guesses.toSorted((one, other) => scoreOf(one) - scoreOf(other));
  const differ = (files: readonly File[]): boolean => new Set(files.map(scoreOf)).size > 1;

  let latest = worstFirst;
  if (orderOf && guesses.every((file) => orderOf(file) !== undefined)) {
    const last = guesses.reduce((highest, file) => Math.max(highest, orderOf(file)!), -Infinity);
    latest = worstFirst.filter((file) => orderOf(file) === last);
  }

  const hasConflict = differ(guesses);
  return { file: latest[0], hasConflict, isByOrder: hasConflict && !differ(latest) };
}

/** Takes one student's files for one task, at least one, in any order. With `orderOf`, the latest guess counts. */
export function counted<File extends Result>(
  files: readonly File[],
  orderOf?: UploadOrder<File>,
): Counted<File> {
  const chosen = countedByRule(files.map(withoutOverride), orderOf);
  const override = overrideOfAll(files);
  return override ? { ...chosen, result: withOverride(chosen.result, override), hasConflict: false } : chosen;
}

function countedByRule<File extends Result>(
  files: readonly File[],
  orderOf?: UploadOrder<File>,
): Counted<File> {
  const sorted = files.toSorted(bestFirst);
  const withQuestions = sorted.filter(({ items }) => items);
  if (withQuestions.length > 0) return combineQuestions(withQuestions, orderOf);

  const guesses = sorted.some(showsLoss) ? [] : sorted.filter((file) => isGuess(file) && !lacksVerdict(file));
  const worst = guesses.at(-1);
  if (!worst) return { result: sorted[0]!, rule: 'best', sources: [], hasConflict: false };
  if (worst.kind === 'puzzles') return combinePuzzles(guesses.toReversed(), orderOf);

  // After the teacher edits a prediction task, a right answer still counts, and a wrong one gets "other-version". A
  // student who submitted both must not gain from that, so the wrong ones are compared as guesses too.
  if (worst.kind === 'predict' && guesses.every(({ edited }) => edited)) {
    const voided = sorted.filter(({ verdict }) => verdict === 'other-version');
    const { file: chosen = worst } = chosenGuess([...voided, ...guesses], ({ score }) => score, orderOf);
    if (voided.includes(chosen)) return { result: chosen, rule: 'worst', sources: [], hasConflict: false };
  }

  const {
    file = worst,
    hasConflict,
    isByOrder,
  } = chosenGuess(guesses.toReversed(), ({ score }) => score, orderOf);
  return { result: file, rule: isByOrder ? 'latest' : 'worst', sources: [], hasConflict };
}

export const hasUnansweredPuzzle = (result: Result): boolean =>
  result.kind === 'puzzles' && result.parts.some((_, nth) => scoreOfPart(result, nth) === null);

/** Chooses an answer for each puzzle by itself. An unanswered puzzle is no guess. */
function combinePuzzles<File extends Result>(
  worstFirst: readonly File[],
  orderOf?: UploadOrder<File>,
): Counted<File> {
  const first = worstFirst[0]!;
  const choices = first.parts.map((_, nth) => {
    const answered = worstFirst.filter((file) => scoreOfPart(file, nth) !== null);
    return chosenGuess(answered, (file) => scoreOfPart(file, nth)!, orderOf);
  });
  const sources = choices.map(({ file }) => file ?? first);
  const hasConflict = choices.some((choice) => choice.hasConflict);
  const rule = choices.some(({ isByOrder }) => isByOrder) ? 'latest' : 'combination';

  const scores = sources.map((file, nth) => scoreOfPart(file, nth));
  // If one file already has all the chosen scores, no combined result has to be built.
  const complete = worstFirst.find((file) => scores.every((score, nth) => score === scoreOfPart(file, nth)));
  if (complete) return { result: complete, rule, sources, hasConflict };

  const parts = sources.map((file, nth) => file.parts[nth]!);
  const right = parts.filter(({ met }) => met).length;
  const isSolved = right === parts.length;
  const result: File = {
    ...first,
    parts,
    part_scores: scores,
    score: scores.reduce((sum: number, score) => sum + (score ?? 0), 0) / parts.length,
    verdict: isSolved ? 'solved' : 'unsolved',
    reason: isSolved ? '' : `fully correct answers: ${right} of ${parts.length}`,
  };
  return { result, rule, sources, hasConflict };
}

/** Chooses an answer for each of a teacher's questions by itself. */
function combineQuestions<File extends Result>(
  files: readonly File[],
  orderOf?: UploadOrder<File>,
): Counted<File> {
  const first = files[0]!;
  const choices = first.items!.map((item) => chosenItem(item, files, orderOf));

  const withBestRun = choices.find(({ item }) => item.kind === 'goal')?.file ?? first;
  const items = choices.map(({ item }) => item);
  const hasConflict = choices.some((choice) => choice.hasConflict);
  const isOrdered =
    orderOf !== undefined && files.length > 1 && files.every((file) => orderOf(file) !== undefined);
  return {
    result: withItems(withBestRun, items),
    rule: choices.some(({ isByOrder }) => isByOrder) || (isOrdered && !hasConflict) ? 'latest' : 'mix',
    sources: [],
    hasConflict,
  };
}

/** Chooses the answer that counts for one question or goal. At least the first file must have that item. */
function chosenItem<File extends Result>(
  { id, kind }: Item,
  files: readonly File[],
  orderOf?: UploadOrder<File>,
) {
  const all = files.flatMap((file) =>
    file.items!.filter((item) => item.id === id).map((item) => ({ file, item })),
  );

  // An empty answer is no guess. An answer that can be graded replaces one that waits after an edit.
  const answered = preferred(all, ({ item }) => isAnswered(item));
  const graded = preferred(answered, ({ item }) => !item.changed);

  // Only answers to the question's newest version count. Goals are exempt: a run may also be valid in a version that
  // the student never saw, so its version does not show which file is newer.
  const versionOf = ({ item }: { item: Item }): number => item.earlier ?? Infinity;
  const newest = graded.reduce((highest, one) => Math.max(highest, versionOf(one)), 0);
  const candidates = kind === 'goal' ? graded : graded.filter((one) => versionOf(one) === newest);
  const shareOf = ({ item }: { item: Item }): number => item.share ?? 0;

  // If an answer has no points yet, nobody knows which is best or worst. Return that one, so that the total waits.
  const unmarked = candidates.find(({ item }) => item.share === undefined);
  if (unmarked) return { ...unmarked, hasConflict: false, isByOrder: false };

  switch (kind) {
    case 'choice':
    case 'number': {
      const { file: chosen, ...conflict } = chosenGuess(
        candidates,
        shareOf,
        orderOf && (({ file }) => orderOf(file)),
      );
      return { ...chosen!, ...conflict };
    }
    case 'goal':
    case 'written': {
      const [best] = candidates.toSorted((one, other) => shareOf(other) - shareOf(one));
      return { ...best!, hasConflict: false, isByOrder: false };
    }
  }
}

/** Those that fit, or all if none does. */
function preferred<One>(all: readonly One[], fits: (one: One) => boolean): readonly One[] {
  return all.some(fits) ? all.filter(fits) : all;
}
