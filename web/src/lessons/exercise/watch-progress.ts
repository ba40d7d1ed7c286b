/** Tracks progress in an exercise by replaying the student's actions in a worker and judging them. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { AttemptProgress, ForWhom, TimedAction } from '../../engine/protocol/exercise-protocol';
import { ownSeed } from '../../files/test-file';
import type { Action, Stamped } from '../../engine/protocol/protocol';
import { poll } from '../../state/run/poll';
import { actions, frame, runsSeen, scenarioText, settings } from '../../state/run/run';
import { examine } from './examiner';

/** The interval between checks while the run plays, in ms. */
const CHECK_INTERVAL_MS = 300;

/** The max length of an exercise, in µs. No goal looks past it. */
const MAX_TIME_US = 600e6;

interface WatchOptions {
  /** The exercise to judge the run by, at the time of each check. */
  of(): ForWhom;
  /** The text of the scenario that has to be on the stage. */
  stage: ReadonlySignal<string>;
  /** Selects the actions that count, from those taken so far. */
  done(upToNow: TimedAction[]): TimedAction[];
  /** Called after each check, and with null while another run is on the stage. */
  onProgress(progress: AttemptProgress | null): void;
}

/** Whether this scenario's run is on the stage. The same scenario with another seed is another run. */
export const isRunOf = (text: string): boolean =>
  scenarioText.value === text && settings.value?.seed === ownSeed(text);

/** Returns a function that stops following. */
export function watchProgress({ of, stage, done, onProgress }: WatchOptions): () => void {
  const isOnStage = computed(() => isRunOf(stage.value));
  let seen = '';
  return poll({
    pace: CHECK_INTERVAL_MS,
    query: () => {
      const [now, all, isThere] = [frame.value, actions.value, isOnStage.value];
      if (!isThere) {
        seen = '';
        onProgress(null);
      }
      if (now === null || now.now > MAX_TIME_US || !isThere) return null;
      const here = `${runsSeen.value} ${now.hash} ${now.now}`;
      return here === seen ? null : { here, now, all };
    },
    ask: async ({ here, now: { now, counters }, all }, ended) => {
      const run = runsSeen.peek();
      const answer = await examine({
        ask: 'progress',
        ...of(),
        actions: done(timed(all, now)),
        now_ms: now / 1000,
        processed: counters.processed,
      });
      if (ended()) return false;
      seen = here;
      // Drop the answer if the run has restarted in the meantime.
      if (runsSeen.value === run && isOnStage.value) onProgress(answer);
      return answer !== null;
    },
  });
}

/** The actions up to a time in µs, in scenario format. */
export const timed = (all: readonly Stamped[], now: number): TimedAction[] =>
  all.filter(({ at }) => at <= now).map(({ at, action }) => ({ at_ms: at / 1000, ...action }));

/** The inverse of `timed`. */
export const stamped = (all: readonly TimedAction[]): Stamped[] =>
  all.map(({ at_ms, ...action }) => ({ at: Math.round(at_ms * 1000), action: action as Action }));
