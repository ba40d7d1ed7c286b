/** Generates the variants of an exam. The same plan gives the same variants in every release. */
import type { Refusable } from '../../engine/core/core';
import { readJson, integerAt, objectAt } from '../../share/untrusted';
import { DIFFICULTIES, QUESTIONS, type DrawnQuestion } from '../../share/puzzle-questions';
import type { GeneratedPuzzle, PuzzleSpec } from '../logs/types';

export type ExamQuestion = (Pick<PuzzleSpec, 'question' | 'difficulty'> | DrawnQuestion) & {
  points?: number;
};

export interface ExamPlan {
  seed: number;
  variants: number;
  questions: ExamQuestion[];
  /** Ruled lines for reasoning, under each question. */
  lines?: number;
}

export const EXAM_LIMITS = { variants: 200, questions: 10, seed: 1_999_999, points: 100, lines: 15 };

/** Printed keys name only the seed, so each version of the generator has its own range of seeds. */
const SEEDS_PER_VERSION = 1_000_000;

export const generatorOf = (seed: number): number => 1 + Math.floor(seed / SEEDS_PER_VERSION);

/** The seed of the newest generator that ends in the same six digits. */
export const newestSeed = (seed: number): number =>
  EXAM_LIMITS.seed + 1 - SEEDS_PER_VERSION + (seed % SEEDS_PER_VERSION);

export const totalPoints = ({ questions }: ExamPlan): number =>
  Number(questions.reduce((sum, { points = 0 }) => sum + points, 0).toFixed(2));

/** Null if the text is not a plan. */
export function readPlan(json: string): ExamPlan | null {
  const read = readJson(json, 'exam', 20_000, (value, place): ExamPlan | null => {
    const stored = objectAt(value, place);
    const seed = integerAt(stored['seed'], place, EXAM_LIMITS.seed);
    const variants = integerAt(stored['variants'], place, EXAM_LIMITS.variants);
    const lines = integerAt(stored['lines'] ?? 0, place, EXAM_LIMITS.lines);
    const questions: unknown = stored['questions'];
    if (variants === 0 || !Array.isArray(questions) || !questions.every(isQuestion)) return null;
    return questions.length >= 1 && questions.length <= EXAM_LIMITS.questions
      ? { seed, variants, questions, ...(lines > 0 && { lines }) }
      : null;
  });
  return read === null || 'place' in read ? null : read;
}

function isQuestion(value: unknown): value is ExamQuestion {
  const { question, difficulty, logs, points = 0 } = objectAt(value, 'question');
  if (typeof points !== 'number' || points < 0 || points > EXAM_LIMITS.points) return false;
  const hasLogs =
    logs === undefined ? DIFFICULTIES.some(([id]) => id === difficulty) : typeof logs === 'string';
  return QUESTIONS.some(([id]) => id === question) && hasLogs;
}

/** Three digits that tell whether a key belongs to an exam. They are too few to give away the seed. */
export function codeOf({ seed, questions }: ExamPlan): string {
  let code = seed % 997;
  for (const letter of questions
    .map((one) => one.question + ('logs' in one ? one.logs : one.difficulty))
    .join()) {
    code = (code * 31 + letter.charCodeAt(0)) % 997;
  }
  return String(code).padStart(3, '0');
}

/** How many seeds a question tries before it repeats a puzzle. */
const ATTEMPTS = 20;

/** A variant's questions, in order. */
export type Variant = GeneratedPuzzle[];

export interface Exam {
  variants: Variant[];
  /** How many puzzles are the same as an earlier one. Easy questions have few different puzzles. */
  repeats: number;
}

export interface PuzzleSource {
  generate: (spec: PuzzleSpec) => Promise<Refusable<GeneratedPuzzle>>;
  pose: (drawn: DrawnQuestion) => Promise<Refusable<GeneratedPuzzle>>;
}

/** Multiplying by a large odd number keeps the seeds of exams 1 and 2 far apart. */
function seedOf(exam: number, variant: number, question: number, attempt: number): number {
  const position = (variant * EXAM_LIMITS.questions + question) * ATTEMPTS + attempt;
  return (Math.imul(exam, 0x9e3779b1) + position) >>> 0;
}

/**
 * More variants leave the earlier ones as they were. `goesOn` hears how many variants are done; if it returns false, the
 * result is null.
 */
export async function makeExam(
  plan: ExamPlan,
  { generate, pose }: PuzzleSource,
  goesOn: (done: number) => boolean = () => true,
): Promise<Refusable<Exam> | null> {
  const exam: Exam = { variants: [], repeats: 0 };
  const seen = new Set<string>();
  for (let variant = 0; variant < plan.variants; variant++) {
    const puzzles: Variant = [];
    for (const [position, question] of plan.questions.entries()) {
      if ('logs' in question) {
        const earlier = exam.variants[0]?.[position];
        const posed = earlier ? { answer: earlier } : await pose(question);
        if ('refused' in posed) return posed;
        puzzles.push(posed.answer);
        continue;
      }
      for (let attempt = 0; puzzles.length === position; attempt++) {
        const made = await generate({
          question: question.question,
          difficulty: question.difficulty,
          version: generatorOf(plan.seed),
          seed: seedOf(plan.seed, variant, position, attempt),
        });
        if ('refused' in made) return made;
        const key = JSON.stringify([question.question, made.answer.puzzle]);
        if (seen.has(key) && attempt + 1 < ATTEMPTS) continue;
        if (seen.has(key)) exam.repeats += 1;
        seen.add(key);
        puzzles.push(made.answer);
      }
    }
    exam.variants.push(puzzles);
    if (!goesOn(variant + 1)) return null;
  }
  return { answer: exam };
}
