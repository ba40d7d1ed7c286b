/** A teacher's answer keys in words, for the feedback from the page and from `verify`. */
import { describeAction } from '../engine/words/describe-action';
import type { AnswerKeys, TeacherQuestion } from '../engine/protocol/exercise-protocol';
import { rightAnswerOf } from './right-answer';

export interface Explanation {
  /** Absent for the goal. */
  question?: TeacherQuestion;
  /** The right answer, or a written question's model answer. */
  answer?: string | undefined;
  reason?: string | undefined;
  /** For a goal, the actions of the teacher's solution. */
  steps?: string[] | undefined;
  /** For a goal, a link to the task with its solution. */
  link?: string | undefined;
}

/** By the item's ID, in the order in which students see them. A task without questions has only the goal. */
export type Explanations = ReadonlyMap<string, Explanation>;

export const GOAL_ID = 'goal';

interface Questions {
  list: readonly TeacherQuestion[];
  goalPosition: number;
}

const NO_QUESTIONS: Questions = { list: [], goalPosition: 0 };

export function explanationsIn(keys: AnswerKeys, questions?: Questions | null): Map<string, Explanation> {
  const { list, goalPosition } = questions ?? NO_QUESTIONS;
  const keyOf = (id: string) => keys.asks.find((key) => key.id === id);

  const items = list.map((question): [string, Explanation] => {
    const key = keyOf(question.id);
    return [question.id, { question, answer: key && rightAnswerOf(question, key), reason: key?.reason }];
  });

  const goal = { reason: keyOf(GOAL_ID)?.reason, steps: keys.solution && stepsOf(keys.solution) };
  if (goal.reason || goal.steps) items.splice(goalPosition, 0, [GOAL_ID, goal]);
  return new Map(items);
}

export const answerLabel = ({ question }: Explanation): string =>
  question?.kind === 'written' ? 'Model answer' : 'Right answer';

const time = (ms: number): string => `${ms.toLocaleString('en-US')} ms`;

function stepsOf({ actions, until_ms }: NonNullable<AnswerKeys['solution']>): string[] {
  const steps = actions.map((action) => `At ${time(Math.round(action.at_ms))}: ${describeAction(action)}`);
  return [...steps, `Play until ${time(Math.ceil(until_ms))}`];
}
