/**
 * Grades an answer, and turns the result into a score from 0 to 1 that counts only what a student may see. The page
 * stores and compares nothing else. Otherwise, a label such as "Solved", or a warning that a new answer is worse,
 * would reveal the right answer to a task that only the teacher may grade.
 */
import type { Judgement } from '../../engine/protocol/exercise-protocol';
import { objectIn } from '../../state/browser/saved-work';
import { examine } from '../exercise/examiner';
import type { Answer } from './store';
import { hidesRule, type Answerable } from './task';

/**
 * The stages of a bug hunt whose missing rule is hidden. A later stage never earns fewer points. `breaksAnyRaft` is a
 * run that breaks correct Raft too, and `namesRule` means that the student has named a rule, right or wrong.
 */
export const HUNT_SCORES = { nothing: 0, breaksAnyRaft: 0.25, showsBug: 0.5, namesRule: 1 } as const;

export function judgeAnswer({ exercise, key = '' }: Answerable, text: string): Promise<Judgement | null> {
  const own = exercise.startsWith('{') ? [exercise] : [];
  return examine({ ask: 'judge', submission: text, key, own });
}

/** Null if the grader would reject the file. */
export function scored(task: Answerable, text: string, judged: Judgement | null): Answer | null {
  if (judged?.verdict !== 'solved' && judged?.verdict !== 'unsolved') return null;
  return { text, score: visibleScore(task, text, judged), at: Date.now() };
}

function visibleScore(task: Answerable, text: string, { parts, score, items }: Judgement): number {
  // Students do not learn which puzzles they got right.
  if (task.kind === 'puzzles') return 0;

  if (task.kind === 'what-if') {
    const [, losesData] = parts;
    return losesData?.met ? 1 : 0;
  }

  // In a task with a teacher's questions, only the goal of the run counts.
  if (items?.length) return items.find(({ kind }) => kind === 'goal')?.share ?? 0;
  if (!hidesRule(task)) return score;

  const [breaksInvariant, sparesCorrectRaft] = parts;
  if (!breaksInvariant?.met) return HUNT_SCORES.nothing;
  if (!sparesCorrectRaft?.met) return HUNT_SCORES.breaksAnyRaft;
  return objectIn(text)['rule'] ? HUNT_SCORES.namesRule : HUNT_SCORES.showsBug;
}
