/** The lesson or exercise at hand outlasts a reload: what the page keeps of it when it is left, and how it is taken up again. */
import { batch } from '@preact/signals';
import type { ForWhom } from '../engine/exercise-protocol';
import { openText } from '../panels/open-text';
import { standsAt } from '../panels/share/opening';
import type { SharedMoment } from '../share/shared-run';
import { keepAtHand } from '../state/learning';
import { tell } from '../state/notices';
import { fetched } from '../state/parts';
import { actions, ask, frame, scenarioText, settings, transport, type At } from '../state/run';
import { besideNow, putBack, type Beside } from './as-left';
import { exercise, lesson, step } from './at-hand';
import { examine } from './examiner';
import { check, revealed, stage } from './exercise-at-hand';
import { loadLesson } from './lesson';

/** Of another shape is another version: one page may keep what the next one reads. */
const VERSION = 2;

interface KeptLesson {
  lesson: string;
  step: number;
}

interface KeptExercise {
  exercise: ForWhom;
  beside: Beside;
}

interface Kept {
  version: number;
  of: KeptLesson | KeptExercise;
  /** Where its run stood, if that was on the stage: the address does not hold every run. */
  run: KeptRun | null;
}

interface KeptRun {
  at: At;
  moment: SharedMoment;
}

/** Keeps what is at hand whenever the page is left. Returns how to end that. */
export function keepForReload(): () => void {
  const keep = (): void => {
    const of = atHand();
    const kept: Kept | null = of && { version: VERSION, of, run: runOf(stageNow()) };
    keepAtHand(kept && JSON.stringify(kept));
  };
  addEventListener('pagehide', keep);
  return () => removeEventListener('pagehide', keep);
}

function atHand(): Kept['of'] | null {
  const [learnt, worked] = [lesson.peek(), exercise.peek()];
  if (learnt) return { lesson: learnt.id, step: step.peek() };
  // Who tries an exercise that she writes goes on writing.
  if (!worked || worked.back) return null;
  return { exercise: worked.of, beside: besideNow() };
}

const stageNow = (): string => lesson.peek()?.scenario ?? stage.peek();

function runOf(text: string): KeptRun | null {
  const [there, opened] = [frame.peek(), settings.peek()];
  if (scenarioText.peek() !== text || there === null || opened === null) return null;
  const { now, hash, counters } = there;
  return {
    at: { seed: opened.seed, actions: [...actions.peek()], to: now },
    moment: { now, processed: counters.processed, hash },
  };
}

/** Takes up what was kept. The run of the address is on the stage by now, but may lack what was done last. */
export async function takeUp(kept: string): Promise<void> {
  const { version, of, run } = JSON.parse(kept) as Kept;
  if (version !== VERSION || hasBegun()) return;
  if (!('lesson' in of ? await takeUpLesson(of) : await takeUpExercise(of))) return;
  if (run !== null) await takeUpRun(run);
  const worked = exercise.peek();
  if (worked?.predict && revealed.peek()) await check(worked);
}

/** She may be quicker than what is loaded: what she has begun stays. */
const hasBegun = (): boolean => lesson.peek() !== null || exercise.peek() !== null;

async function takeUpRun(run: KeptRun): Promise<void> {
  const text = stageNow();
  // What she did before the exercise was there is done by then, and goes.
  await ask({ type: 'advance', to: 0 });
  if (stageNow() !== text) return;
  if (JSON.stringify(runOf(text)?.at) === JSON.stringify(run.at)) return;
  if ((await openText(text, null, run.at)) !== null || (await standsAt(run.moment))) return;
  tell('Your run differs from before, because the page was updated.');
}

async function takeUpLesson({ lesson: id, step: at }: KeptLesson): Promise<boolean> {
  const found = await fetched(() => loadLesson(id));
  if (!found?.steps[at] || hasBegun()) return false;
  batch(() => {
    lesson.value = found;
    step.value = at;
  });
  return true;
}

async function takeUpExercise(kept: KeptExercise): Promise<boolean> {
  const opened = await examine({ ask: 'open', ...kept.exercise });
  if (!opened || hasBegun()) return false;
  putBack({ ...opened, of: kept.exercise }, kept.beside);
  // Until it was there its run was one like others, and may have slowed down.
  if (transport.chosen === null) transport.leaveToRule();
  return true;
}
