/** The student's answer to each exercise, kept in the browser so that one file can hold a whole assignment. */
import { signal } from '@preact/signals';
import type { ForWhom, Judgement } from '../engine/exercise-protocol';
import type { PuzzleAnswer } from '../engine/pkg/raft_playground';
import type { Course } from '../share/course';
import { keep, kept } from '../state/kept';
import { solvedKey } from './progress';

export type TaskKind = Exclude<Judgement['kind'], ''>;

/** An exercise as one student gets it. */
export interface Answerable extends ForWhom {
  kind: TaskKind;
}

export interface KeptAnswer {
  /** The text of the answer's file, as the grader reads it. */
  text: string;
  /** From 0 to 1; null if only the teacher can tell. */
  score: number | null;
}

const PERSONAL_KINDS = ['predict', 'bug', 'puzzles'] as const;

/** Whether each student gets a different task, which depends on their name. */
export const variesByStudent = (kind: string): boolean => PERSONAL_KINDS.some((one) => one === kind);

/** A teacher's drawing is a puzzle too, but everyone gets the same one. */
export const needsName = ({ kind, exercise }: Pick<Answerable, 'kind' | 'exercise'>): boolean =>
  variesByStudent(kind) && !(kind === 'puzzles' && exercise.startsWith('{'));

/** Each answer has its own key, so two tabs cannot overwrite each other's other answers. */
function storageKey({ kind, tag = '', ...task }: Answerable): string {
  const exercise = kind === 'puzzles' ? `${task.key ?? ''} ${task.exercise}` : solvedKey({ ...task, kind });
  const student = needsName({ ...task, kind }) ? tag.trim().toLowerCase() : '';
  return `raft-playground.answer ${exercise} ${student}`;
}

/** The answers that the browser refused to store. Each new answer replaces the map, which updates the page. */
const unstored = signal<ReadonlyMap<string, KeptAnswer>>(new Map());

/** Reads the storage each time, because another tab may have a newer answer. */
export function keptAnswer(task: Answerable): KeptAnswer | null {
  const name = storageKey(task);
  return unstored.value.get(name) ?? readAnswer(kept(name));
}

function readAnswer(stored: string | null): KeptAnswer | null {
  try {
    const { text, score } = JSON.parse(stored ?? '') as Partial<KeptAnswer>;
    if (typeof text !== 'string' || !('hand_in' in (JSON.parse(text) as object))) return null;
    return { text, score: typeof score === 'number' ? score : null };
  } catch {
    return null;
  }
}

export function keepAnswer(task: Answerable, answer: KeptAnswer): void {
  const name = storageKey(task);
  const json = JSON.stringify(answer);
  keep(name, json);
  const refused = new Map(unstored.peek());
  if (kept(name) === json) refused.delete(name);
  else refused.set(name, answer);
  unstored.value = refused;
}

/** Counts the submissions that were dropped on the page, so that open tasks show their answers. */
export const loadedSubmissions = signal(0);

/** Whether two names get the same tasks. */
export const isSameTag = (one: string, other: string): boolean =>
  one.trim().toLowerCase() === other.trim().toLowerCase();

function storedKeys(): string[] {
  try {
    return Array.from({ length: localStorage.length }, (_, nth) => localStorage.key(nth) ?? '');
  } catch {
    // Storage is denied.
    return [];
  }
}

/** The other names under which this browser has answers to an assignment's personal tasks. */
export function otherNamesIn({ exercises, key = '' }: Course, tag: string): string[] {
  const prefixes = exercises.flatMap((one) => {
    const exercise = 'id' in one ? one.id : one.text;
    return PERSONAL_KINDS.map((kind) => storageKey({ exercise, key, kind }));
  });
  const names = new Map<string, string>();
  for (const stored of [...storedKeys(), ...unstored.value.keys()]) {
    const prefix = prefixes.find((one) => stored.startsWith(one));
    const student = prefix === undefined ? '' : stored.slice(prefix.length);
    if (student === '' || isSameTag(student, tag)) continue;
    const answer = unstored.value.get(stored) ?? readAnswer(kept(stored));
    if (answer === null) continue;
    // The key has the name in lower case, and the file has it as typed.
    const { tag: typed } = JSON.parse(answer.text) as { tag?: unknown };
    names.set(student, typeof typed === 'string' ? typed : student);
  }
  return [...names.values()];
}

/** Keeps a checked answer only if it is better than the kept one, so that experimenting never costs points. */
export function keepIfBest(task: Answerable, text: string, { verdict, score }: Judgement): void {
  if (verdict !== 'solved' && verdict !== 'unsolved') return;
  const before = keptAnswer(task);
  if (before === null || score > (before.score ?? 0)) keepAnswer(task, { text, score });
}

/** A student sees whether their "What if?" run loses data. Whether their verdict is right stays hidden. */
export const whatIfScore = (judged: Judgement | null): KeptAnswer['score'] =>
  judged?.parts[1]?.met === false ? 0 : null;

/** The answers in the file for a set of puzzles, with null for each unanswered puzzle. */
export function puzzleAnswersIn(text = '{}'): (PuzzleAnswer | null)[] {
  const { answers } = JSON.parse(text) as { answers?: (PuzzleAnswer | null)[] };
  return Array.isArray(answers) ? answers : [];
}
