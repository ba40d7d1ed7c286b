/**
 * The part of the core's verdict that a student may see. Nothing else is stored or compared, so neither a label nor
 * a question nor the choice between two answers can give a hidden answer away.
 */
import type { Judgement } from '../../engine/protocol/exercise-protocol';
import { objectIn } from '../../state/browser/saved-work';
import { examine } from '../exercise/examiner';
import type { Answer } from './store';
import { hidesRule, type Answerable } from './task';

/** The stages of a bug hunt whose rule only the teacher judges. A later stage never earns fewer points. */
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
  if (task.kind === 'puzzles') return 0;

  if (task.kind === 'what-if') {
    const [, losesData] = parts;
    return losesData?.met ? 1 : 0;
  }

  if (items?.length) return items.find(({ kind }) => kind === 'goal')?.share ?? 0;
  if (!hidesRule(task)) return score;

  const [breaksInvariant, sparesCorrectRaft] = parts;
  if (!breaksInvariant?.met) return HUNT_SCORES.nothing;
  if (!sparesCorrectRaft?.met) return HUNT_SCORES.breaksAnyRaft;
  return objectIn(text)['rule'] ? HUNT_SCORES.namesRule : HUNT_SCORES.showsBug;
}
