/** A teacher's answer keys in words, for the feedback from the page and from `verify`. */
import { describeAction } from '../engine/words/describe-action';
import type { AnswerKeys, AskView } from '../engine/protocol/exercise-protocol';
import { rightAnswerOf } from './right-answer';

export interface Explanation {
  /** Absent for the goal. */
  ask?: AskView;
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
  asks: readonly AskView[];
  goalPosition: number;
}

const NO_QUESTIONS: Questions = { asks: [], goalPosition: 0 };

export function explanationsIn(keys: AnswerKeys, sheet?: Questions | null): Map<string, Explanation> {
  const { asks, goalPosition } = sheet ?? NO_QUESTIONS;
  const keyOf = (id: string) => keys.asks.find((key) => key.id === id);

  const items = asks.map((ask): [string, Explanation] => {
    const key = keyOf(ask.id);
    return [ask.id, { ask, answer: key && rightAnswerOf(ask, key), reason: key?.reason }];
  });

  const goal = { reason: keyOf(GOAL_ID)?.reason, steps: keys.solution && stepsOf(keys.solution) };
  if (goal.reason || goal.steps) items.splice(goalPosition, 0, [GOAL_ID, goal]);
  return new Map(items);
}

export const answerLabel = ({ ask }: Explanation): string =>
  ask?.kind === 'written' ? 'Model answer' : 'Right answer';

const time = (ms: number): string => `${ms.toLocaleString('en-US')} ms`;

function stepsOf({ actions, until_ms }: NonNullable<AnswerKeys['solution']>): string[] {
  const steps = actions.map((action) => `At ${time(Math.round(action.at_ms))}: ${describeAction(action)}`);
  return [...steps, `Play until ${time(Math.ceil(until_ms))}`];
}
