/** The log puzzles that close three chapters, and how far the learner is with each. */
import type { Refusable } from '../../engine/core/core';
import { objectIn } from '../../state/browser/saved-work';
import { noteProgress, readProgress, writeProgress } from '../../state/learner/progress';
import type { GeneratedPuzzle, PuzzleAnswer, PuzzleSpec } from '../logs/types';

interface PuzzleKind {
  /** The generator's version. */
  version: number;
  fits(generated: GeneratedPuzzle): boolean;
}

interface ClosingPuzzle extends Pick<PuzzleSpec, 'question' | 'difficulty'> {
  /** A chapter needs a right answer for each kind, in a row. Stored progress refers to their names. */
  kinds: Record<string, PuzzleKind>;
}

const logsOf = ({ puzzle }: GeneratedPuzzle): number[][] => puzzle.replicas.map(({ log }) => log!);

/** How many entries after the safe ones a majority shares. */
export function unsafeOnMajority(generated: GeneratedPuzzle): number {
  const logs = logsOf(generated);
  const isOnMajority = (term: number, offset: number): boolean =>
    2 * logs.filter((log) => log[offset] === term).length > logs.length;

  const last = Math.max(...logs.map((log) => log.findLastIndex(isOnMajority) + 1));
  return generated.answer.question === 'safe' ? last - generated.answer.index : 0;
}

/** The longest log wins. So do two equal logs, each only with the other's vote. */
function hasLongestAndTiedWinners(generated: GeneratedPuzzle): boolean {
  if (generated.answer.question !== 'winners') return false;

  const { winners } = generated.answer;
  const lengths = logsOf(generated).map(({ length }) => length);
  const hasTie = winners.length > Math.ceil(lengths.length / 2);
  return hasTie && winners.includes(lengths.indexOf(Math.max(...lengths)));
}

const withReason = (reason: string | null): PuzzleKind => ({
  version: 2,
  fits: ({ answer }) => answer.question === 'possible' && answer.reason === reason,
});

export const CLOSING_PUZZLES: Record<string, ClosingPuzzle> = {
  log: {
    question: 'possible',
    // Harder logs of this kind need the election restriction.
    difficulty: 'easy',
    kinds: {
      'log-matching': withReason('log_matching'),
      possible: withReason(null),
      'terms-decrease': withReason('terms_decrease'),
    },
  },
  'election-restriction': {
    question: 'winners',
    difficulty: 'medium',
    kinds: {
      // In version 1, a longer log always loses to a later term, and length always decides between equal terms.
      'longer-loses': { version: 1, fits: () => true },
      'longest-wins': { version: 2, fits: hasLongestAndTiedWinners },
    },
  },
  'figure-8': {
    question: 'safe',
    difficulty: 'medium',
    kinds: {
      'none-unsafe': { version: 2, fits: (generated) => unsafeOnMajority(generated) === 0 },
      'one-unsafe': { version: 2, fits: (generated) => unsafeOnMajority(generated) === 1 },
      'more-unsafe': { version: 2, fits: (generated) => unsafeOnMajority(generated) > 1 },
    },
  },
};

const kindsOf = (chapter: string): string[] => Object.keys(CLOSING_PUZZLES[chapter]!.kinds);

/** Holds an object such as `{"figure-8": {"kinds": ["one-unsafe"], "needed": 1, "lastAnswer": "3"}}`. */
const STORED_AS = 'closing-puzzles';

/** Version 1.5 stored only `needed`, up to this number. */
const MAX_NEEDED_IN_1_5 = 3;

const stored = (): Record<string, unknown> => objectIn(readProgress(STORED_AS));

const storedFor = (chapter: string) => (stored()[chapter] ?? {}) as Record<string, unknown>;

/** One kind for each right answer that the chapter still needs. */
function kindsLeftIn(chapter: string, progress: unknown = storedFor(chapter)): string[] {
  const all = kindsOf(chapter);
  const { kinds, needed } = (progress ?? {}) as Record<string, unknown>;
  if (Array.isArray(kinds) && kinds.every((kind: string) => all.includes(kind))) return kinds as string[];

  const isCount = Number.isInteger(needed) && Number(needed) >= 0 && Number(needed) <= MAX_NEEDED_IN_1_5;
  return isCount ? [...all, ...all].slice(0, Number(needed)) : all;
}

export const puzzlesLeftIn = (chapter: string): number => kindsLeftIn(chapter).length;

export const hasTriedPuzzle = (chapter: string): boolean => chapter in stored();

export interface DrawnPuzzle {
  kind: string;
  spec: PuzzleSpec;
  generated: GeneratedPuzzle;
}

/** Draws one of the kinds that are left, or any kind once the chapter's puzzle is solved. */
export async function drawClosingPuzzle(
  chapter: string,
  generate: (spec: PuzzleSpec) => Promise<Refusable<GeneratedPuzzle>>,
  randomSeed: () => number,
): Promise<Refusable<DrawnPuzzle>> {
  const { question, difficulty, kinds } = CLOSING_PUZZLES[chapter]!;
  const wanted = puzzlesLeftIn(chapter) > 0 ? kindsLeftIn(chapter) : kindsOf(chapter);
  const kind = wanted[randomSeed() % wanted.length]!;

  for (;;) {
    const spec = { version: kinds[kind]!.version, question, difficulty, seed: randomSeed() };
    const result = await generate(spec);
    if ('refused' in result) return result;

    const generated = result.answer;
    if (kinds[kind]!.fits(generated) && !repeatsLastAnswer(chapter, generated.answer))
      return { answer: { kind, spec, generated } };
  }
}

/** Null for "Can these logs occur?", whose kinds have different answers anyway. */
function keyOf(answer: PuzzleAnswer): string | null {
  if (answer.question === 'possible') return null;
  return answer.question === 'winners' ? answer.winners.join() : String(answer.index);
}

/** Each right answer must differ from the one before, so that no fixed answer passes. */
const repeatsLastAnswer = (chapter: string, answer: PuzzleAnswer): boolean =>
  keyOf(answer) !== null && storedFor(chapter)['lastAnswer'] === keyOf(answer);

export function recordPuzzle(chapter: string, kind: string, answer: PuzzleAnswer, isRight: boolean): void {
  const left = kindsLeftIn(chapter);
  if (left.length === 0) return;

  // Another tab may have answered in the meantime.
  if (isRight && (!left.includes(kind) || repeatsLastAnswer(chapter, answer))) return;

  // A miss starts over, and asks for its kind twice.
  const kinds = isRight ? left.filter((_, nth) => nth !== left.indexOf(kind)) : [...kindsOf(chapter), kind];
  const progress = { kinds, needed: kinds.length, lastAnswer: isRight ? keyOf(answer) : null };
  writeProgress(STORED_AS, JSON.stringify({ ...stored(), [chapter]: progress }));
}

/** Joins a chapter's progress in two browsers. A kind that is solved in either is solved. */
export function joinClosingPuzzles(chapter: string, ours: unknown, theirs: unknown): unknown {
  if (ours === undefined || !Object.hasOwn(CLOSING_PUZZLES, chapter)) return ours ?? theirs;

  const [ourKinds, theirKinds] = [kindsLeftIn(chapter, ours), [...kindsLeftIn(chapter, theirs)]];
  const kinds = ourKinds.filter((kind) => {
    const index = theirKinds.indexOf(kind);
    if (index >= 0) theirKinds.splice(index, 1);
    return index >= 0;
  });
  return kinds.length === ourKinds.length ? ours : { ...(ours as object), kinds, needed: kinds.length };
}

export const resetClosingPuzzles = (): void => noteProgress(STORED_AS, null);
