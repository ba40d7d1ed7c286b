/** A task that asks every student the same question. An assignment holds its text, which `exercise/single_question.rs` checks. */
import type {
  PuzzleQuestion,
  WhatIfGame,
  WhatIfResponse,
  WhatIfTask,
  WhatIfVerdict,
} from '../engine/pkg/raft_playground';
import type { TaskName } from './assignment';

const FORMAT = 1;

export type SingleQuestion = TaskName &
  ({ kind: 'puzzles'; question: PuzzleQuestion; logs: string } | { kind: 'what-if'; task: WhatIfTask });

export const textOfQuestion = (question: SingleQuestion): string =>
  JSON.stringify({ ...question, version: FORMAT });

/** Takes the text of an assignment's exercise. Null if it is of another kind. */
export function questionIn(text: string): SingleQuestion | null {
  const task = JSON.parse(text) as { kind?: unknown };
  return task.kind === 'puzzles' || task.kind === 'what-if' ? (task as SingleQuestion) : null;
}

/** Any other text gives an empty task, which the core refuses. */
export const whatIfTaskIn = (text = '{}'): WhatIfTask =>
  (JSON.parse(text) as { task?: WhatIfTask }).task ?? {};

export const VERDICT_LABELS: Record<WhatIfVerdict, string> = {
  unsafe: 'Loses data',
  stalls: 'Gets stuck with everyone up',
  fragile: 'Gets stuck only with a minority down',
  'nothing found': 'Nothing breaks',
};

/** The answer in a file that the core has written or graded. */
export const whatIfResponseIn = (submission = '{}'): WhatIfResponse =>
  (JSON.parse(submission) as { answers?: (WhatIfResponse | null)[] }).answers?.[0] ?? {};

/** The run with which a student backs the verdict "Loses data". */
export function submittedGame(
  change: string,
  { verdict, replicas, moves }: WhatIfResponse,
): WhatIfGame | null {
  return verdict === 'unsafe' && replicas && moves?.length ? { change, replicas, moves } : null;
}
