/** An activity is anything that a learner can open and finish. */
import type { ExerciseKind } from '../engine/protocol/exercise-protocol';
import type { ChapterId } from '../state/learner/essay';

export const KIND_NAMES = {
  read: 'Reading',
  lesson: 'Lesson',
  replica: 'You are the replica',
  repair: 'Repair game',
  exercise: 'Exercise',
  puzzle: 'Log puzzles',
  'what-if': 'What if?',
  code: 'Coding step',
  scenario: 'Tour',
};

export type ActivityKind = keyof typeof KIND_NAMES;

/** IDs are unique only within a kind. Stored progress refers to these keys, so they must not change. */
export type ActivityKey = `${ActivityKind} ${string}`;

export interface ChapterTask {
  kind: 'question' | 'level';
  id: string;
}

export interface Activity {
  key: ActivityKey;
  kind: ActivityKind;
  id: string;
  title: string;
  /** A sentence or two of plain text. A task's summary never gives away its answer. */
  summary: string;
  topic: ChapterId;
  /** An estimate. */
  minutes: number;
  /** A fragment of the playground's address, or another page. */
  address: string;
  /** Further words that the search finds it by. */
  keywords: string;
  /** Whether it is a chapter, a level that its chapter asks for, practice, or only in the gallery and the search. */
  track: 'core' | 'required' | 'optional' | 'unlisted';
  /** Whether it is one of the few pieces of practice with which its chapter's list starts. */
  isSuggested?: boolean;
  /** The questions and levels that a chapter asks for, in reading order. */
  tasks?: ChapterTask[];
  /** Whether it is one of the essay's levels, which may be optional. */
  isLevel?: boolean;
  /** The number of a lesson's steps. */
  steps?: number;
  /** A coding step's place among the coding steps, from 1. */
  stepNumber?: number;
  exerciseKind?: ExerciseKind;
  /** The sections of the paper that it is about. */
  section?: string;
  /** Where Play's gallery shows a scenario. */
  gallery?: { heading: string; position: number };
  /** Whether a teacher can put it into an assignment. */
  isAssignable?: boolean;
  /** Whether it is a scenario that opens with a comparison. */
  isExperiment?: boolean;
}

export function kindNameOf({ kind, isExperiment, isLevel }: Activity): string {
  if (isLevel) return 'Level';
  return isExperiment ? 'Experiment' : KIND_NAMES[kind];
}

export const PRACTICE_VERBS = ['Watch', 'Predict', 'Decide', 'Steer', 'Code'] as const;

/** What the learner does in an activity. */
export type Verb = 'Read' | (typeof PRACTICE_VERBS)[number];

const VERBS: Record<ActivityKind, Verb> = {
  read: 'Read',
  lesson: 'Watch',
  scenario: 'Watch',
  puzzle: 'Predict',
  'what-if': 'Predict',
  replica: 'Decide',
  repair: 'Decide',
  exercise: 'Steer',
  code: 'Code',
};

export function verbOf({ kind, isLevel, exerciseKind }: Activity): Verb {
  if (isLevel) return 'Steer';
  return exerciseKind === 'predict' ? 'Predict' : VERBS[kind];
}

const ADDRESS_PREFIXES: Record<ActivityKind, string> = {
  read: 'raft.html#',
  lesson: '#lesson.',
  replica: '#replica.',
  repair: '#repair.',
  exercise: '#exercise.',
  puzzle: '#practice.',
  'what-if': '#what-if.',
  code: '#step.',
  scenario: '#scenario.',
};

export const addressOf = (kind: ActivityKind, id: string): string => ADDRESS_PREFIXES[kind] + id;

/** Learn opens a chapter's practice at `#learn.`, this prefix, and the chapter's ID. */
export const PRACTICE_PREFIX = 'practice.';

/** An address as the site's other pages link to it. */
export const withPage = (address: string): string =>
  address.startsWith('#') ? `index.html${address}` : address;
