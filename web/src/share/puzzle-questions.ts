/** The questions and difficulties of generated puzzles, with their names on the page. */

export const QUESTION_TITLES = {
  possible: 'Can it occur?',
  winners: 'Who can win?',
  safe: 'Which entries are safe?',
};

export type QuestionId = keyof typeof QUESTION_TITLES;

export const QUESTION_SUMMARIES: Record<QuestionId, string> = {
  possible: 'Look at the logs of a cluster, and decide whether Raft could have produced them.',
  winners: 'Compare the logs of a cluster, and find every replica that could become leader.',
  safe: 'Find the entries that no future leader can overwrite.',
};

export const QUESTIONS = Object.entries(QUESTION_TITLES) as [id: QuestionId, title: string][];

export const DIFFICULTY_TITLES = { easy: 'Easy', medium: 'Medium', hard: 'Hard' };

export type DifficultyId = keyof typeof DIFFICULTY_TITLES;

export const DIFFICULTIES = Object.entries(DIFFICULTY_TITLES) as [id: DifficultyId, title: string][];

/** A question about a teacher's own logs, which are given as text. */
export interface DrawnQuestion {
  question: QuestionId;
  logs: string;
}
