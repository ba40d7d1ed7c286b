/** What the page knows about the current exercise's goal, and the result of the last check. */
import { batch, signal } from '@preact/signals';
import type { AttemptProgress, Judgement } from '../../engine/protocol/exercise-protocol';
import { readOnly } from '../../state/read-only';
import type { CurrentExercise } from '../state/current';
import { solvedMoment } from './solved-moment';

interface Advice {
  text: string;
  /** The run's time when it was checked. */
  at: number;
}

const state = {
  /** Progress towards the goal, or null while another run is on the stage. */
  goalProgress: signal<AttemptProgress | null>(null),
  judgement: signal<Judgement | null>(null),
  /** What the last Check found in a run that does not solve the exercise. */
  advice: signal<Advice | null>(null),
};

export const { goalProgress, judgement, advice } = readOnly(state);

export function showProgress(progress: AttemptProgress | null): void {
  state.goalProgress.value = progress;
}

/** Shows what a press of Check has found. A practice run gets advice, but no verdict. */
export function showCheck(judged: Judgement | null, found: Advice | null): void {
  batch(() => {
    state.judgement.value = judged;
    state.advice.value = found;
  });
}

/** Shows a verdict that the page has asked for by itself. */
export function showSolved(judged: Judgement): void {
  state.judgement.value = judged;
}

/** For when another exercise opens. */
export function forgetResults(): void {
  state.goalProgress.value = null;
  showCheck(null, null);
}

/** Whether a part of the goal is met. Some parts are unknown until a full check. */
export const isMet = (nth: number): boolean | undefined =>
  goalProgress.value?.met[nth] ?? judgement.value?.parts[nth]?.met;

/** Increases with each check and each edit. */
let checkId = 0;

/** Returns a test for whether a verdict that is asked for now is still wanted. */
export function expectVerdict(): () => boolean {
  const mine = ++checkId;
  return () => checkId === mine;
}

/** Drops the current verdict and any pending one. */
export function clearVerdict(): void {
  checkId += 1;
  state.judgement.value = null;
  state.advice.value = null;
}

/** Beside questions, the verdict is about the whole task, and the goal is one of its items. */
export function meetsGoal({ verdict, items }: Judgement): boolean {
  return items?.length
    ? items.some(({ kind, share }) => kind === 'goal' && share === 1)
    : verdict === 'solved';
}

// A goal part that holds without any action is a condition, not an achievement.

/** A condition holds or fails until the whole goal is met. Some parts are unknown until a full check. */
export type PartStatus = 'met' | 'unmet' | 'holds' | 'fails' | undefined;

export function partsOf(at: CurrentExercise): PartStatus[] {
  const { goal } = at;
  if (goalProgress.value !== null && solvedMoment(at) !== undefined) return goal.map(() => 'met');

  const parts = goal.map((_, nth) => ({ met: isMet(nth), idle: goalProgress.value?.idle[nth] === true }));
  const isDone = parts.some(({ met, idle }) => met && !idle) && parts.every(({ met }) => met !== false);
  return parts.map(({ met, idle }) => {
    if (met === undefined) return undefined;
    if (idle && !isDone) return met ? 'holds' : 'fails';
    return met ? 'met' : 'unmet';
  });
}
