/** What a teacher should know before assigning a task: its time, and how students can get around the work. */
import type { ExerciseKind } from '../../engine/protocol/exercise-protocol';
import type { PuzzleSet } from '../../share/puzzle-set';
import type { ReplicaSet } from '../../share/replica-set';

export interface TaskFacts {
  /** Our guess. Nobody has timed students. */
  minutes: number;
  varies: boolean;
  /** Whether a student can get the page to show the solution. */
  reveals: boolean;
  /** The reasons for `varies` and `reveals`, in full sentences. */
  details: string;
}

const COPYABLE =
  'All students get the same task, so a copied answer passes under another name. The class table points out answers with similar actions.';

const MINUTES_BY_KIND = { predict: 5, schedule: 15, tune: 20, bug: 30, shrink: 15 };

/** Tasks that differ from the usual time of their kind. */
const MINUTES_BY_ID = new Map([
  ['stop-the-cluster', 5],
  ['split-vote', 10],
  ['two-leaders', 10],
  ['figure-8', 40],
  ['forgotten-vote', 20],
  ['wiped-disk', 20],
  ['write-vote', 20],
  ['write-heartbeats', 20],
  ['write-append', 45],
  ['write-all', 90],
]);

const MINUTES_OF_STEP = 30;

const MINUTES_OF_PUZZLE = { easy: 2, medium: 4, hard: 7 };

const MINUTES_OF_CASE = 1.5;

export const factsOfLesson = (minutes: number): TaskFacts => ({
  minutes,
  varies: false,
  reveals: true,
  details: 'A lesson explains its own answers. It is not graded, and it is not part of the submission.',
});

export function factsOfExercise(id: string, kind: ExerciseKind, hasSalt: boolean): TaskFacts {
  const minutes = MINUTES_BY_ID.get(id) ?? MINUTES_BY_KIND[kind];
  switch (kind) {
    case 'predict':
      return {
        minutes,
        varies: true,
        reveals: false,
        details:
          'Each attempt has a new run, and the page shows what happens only after the answers are final. A student can try again until a guess is right.',
      };
    case 'bug':
      return {
        minutes,
        varies: true,
        reveals: !hasSalt,
        details: `The student’s name decides which of a few rules is missing, so some students share one. ${
          hasSalt
            ? 'The page does not say whether the named rule is right.'
            : 'Without a salt, the page says whether the named rule is right, so a student can try each one.'
        }`,
      };
    case 'tune':
      return {
        minutes,
        varies: false,
        reveals: false,
        details: `All students get the same task, so copied settings pass under another name. ${
          hasSalt
            ? 'Your salt hides the runs that grade them.'
            : 'Without a salt, the runs that grade them are known.'
        }`,
      };
    case 'shrink':
      return {
        minutes,
        varies: false,
        reveals: true,
        details: `${COPYABLE} The page says at once whether a shorter run still fails, so trial and error finds a solution.`,
      };
    case 'schedule':
      return {
        minutes,
        varies: false,
        reveals: false,
        details: `${COPYABLE} The page gives hints, and its gallery may have a similar run. The project’s source has solutions to the bundled exercises.`,
      };
  }
}

const MINUTES_OF_QUESTION = 3;

/** For a task from "Write questions for students". */
export function factsOfOwnTask(text: string): TaskFacts {
  const {
    asks = [],
    goal,
    scenario,
  } = JSON.parse(text) as { asks?: unknown[]; goal?: unknown; scenario?: unknown };

  return {
    minutes: asks.length * MINUTES_OF_QUESTION + (goal ? MINUTES_BY_KIND.schedule : 0),
    varies: false,
    reveals: asks.length > 0 && scenario !== undefined,
    details:
      'All students get the same task, so answers can be copied. Your salt encrypts your answers and your solution, but students can inspect a run, and solve logs as a puzzle.',
  };
}

export const factsOfStep = (id: string): TaskFacts => ({
  minutes: MINUTES_BY_ID.get(id) ?? MINUTES_OF_STEP,
  varies: false,
  reveals: true,
  details:
    'All students get the same task, and the page does not look for copied code. The “Complete Raft” starter solves every bundled step.',
});

export const factsOfPuzzles = ({ difficulty, count }: PuzzleSet): TaskFacts => ({
  minutes: count * MINUTES_OF_PUZZLE[difficulty],
  varies: true,
  reveals: true,
  details:
    'Each student gets different puzzles of the same difficulty, so a copy under another name earns nothing. A friend’s unchanged file passes under the friend’s name: compare it with the uploader’s. A student who draws a puzzle’s logs under “Log puzzles” gets its solution. For an exam, print the puzzles instead.',
});

export const factsOfCases = ({ count }: ReplicaSet): TaskFacts => ({
  minutes: count * MINUTES_OF_CASE,
  varies: true,
  reveals: false,
  details:
    'All students are asked about the same rules, but each gets different cases, so a copy under another name earns nothing. A case counts only if its whole answer is right, and the page does not say whether it is. A programmer can compute the answers, so use this for homework, not for an exam.',
});

export const FACTS_OF_DRAWING: TaskFacts = {
  minutes: 5,
  varies: false,
  reveals: true,
  details:
    'All students get the same logs, so a copied answer passes under another name. A student who draws the logs under “Log puzzles” gets the solution.',
};

export const FACTS_OF_WHAT_IF: TaskFacts = {
  minutes: 15,
  varies: false,
  reveals: true,
  details:
    'Students choose a verdict. Where data can be lost, half of the points are for any run that shows it. All students get the same task, and “What if?” shows anyone the verdict and a run.',
};
