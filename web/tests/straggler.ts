/** A teacher's own task with every kind of question, and submissions for it. The core must be loaded. */
import { askExercise } from '../src/engine/jobs/ask-exercise';
import type { AnswerKeys } from '../src/engine/protocol/exercise-protocol';
import { assignmentFileOf } from '../src/share/assignment-link';

export const SALT = 'between us';

const replicas = ['S1', 'S2', 'S3'].map((says) => ({ id: says.toLowerCase(), says }));

export const STRAGGLER = {
  id: 'straggler',
  title: 'The straggler',
  section: '',
  kind: 'schedule',
  text: 'S1 is down.',
  scenario: { replicas: 3, seed: 1, actions: [{ at_ms: 10, do: 'crash', replica: 'S1' }] },
  start_ms: 1000,
  allowed: [{ do: 'restart' }, { do: 'crash' }],
  budget: { actions: 4, time_ms: 3000 },
  goal: [{ says: 'S1 comes back.', holds: 'ever(S1.up)' }],
  goal_points: 3,
  goal_position: 2,
  asks: [
    { id: 'who', says: 'Who can win?', points: 2, choices: replicas, several: true },
    { id: 'when', says: 'When is x=1 committed?', points: 1, number: true, unit: 'ms' },
    { id: 'why', says: 'Why can S1 win later, but not at once?', points: 4, written: true },
  ],
};

export const SOLUTION = { actions: [{ at_ms: 1100, do: 'restart', replica: 'S1' }], until_ms: 1200 };

export const KEYS: AnswerKeys = {
  asks: [
    { id: 'who', choices: ['s2', 's3'] },
    { id: 'when', value: 1165, tolerance: 5 },
    { id: 'why', notes: 'Voters compare logs.' },
  ],
  solution: SOLUTION,
  editor: { ticks: [{ replica: null }] },
};

export const RIGHT = { who: 's3 s2', when: '1165' };

export const sealed = (changes: object = {}, salt = SALT, keys = KEYS): string =>
  askExercise({ ask: 'seal', exercise: JSON.stringify({ ...STRAGGLER, ...changes }), keys, salt });

export function submission(
  given: Record<string, string>,
  {
    studentName = 'Ana',
    exercise = sealed(),
    run = SOLUTION,
  }: { studentName?: string; exercise?: string; run?: object } = {},
): string {
  const answers = Object.entries(given).map(([question, answer]) => ({ question, answer }));
  return askExercise({ ask: 'submission', exercise, studentName, answers, ...run });
}

export const assignmentFile = (exercise = sealed()): string =>
  assignmentFileOf({
    identity: 'homework-3',
    title: 'Homework 3',
    key: askExercise({ ask: 'key', salt: SALT }),
    lessons: [],
    exercises: [{ text: exercise }],
    points: { straggler: 10 },
  });
