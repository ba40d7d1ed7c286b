/**
 * Some lessons have election timeouts of minutes, so that no election interrupts their story. The stage says so, and
 * the timers run once the reader leaves the story. That takes recorded actions: another scenario would change saved runs.
 */
import { computed } from '@preact/signals';
import type { Action } from '../../engine/protocol/protocol';
import { showRunNote } from '../../panels/layout/workbench';
import { undo } from '../../state/run/moment';
import { act, actions, frame, lastMove, play } from '../../state/run/run';
import { lesson as openLesson, step } from '../state/current';
import { departureOf } from './departure';
import type { Lesson } from './lesson';
import { position } from './play-task';
import { isRunOf } from '../exercise/watch-progress';

const HELD_TIMEOUT_MS = 60_000;

interface Timing {
  election_timeout_ms?: [number, number];
  heartbeat_ms: number;
}

const timingOf = ({ scenario }: Lesson): Timing => (JSON.parse(scenario) as { raft: Timing }).raft;

const holdsTimers = (lesson: Lesson): boolean =>
  (timingOf(lesson).election_timeout_ms?.[0] ?? 0) >= HELD_TIMEOUT_MS;

const setsTimeouts = (action: Action | undefined): boolean =>
  action?.do === 'tune' && action.raft?.election_timeout_ms !== undefined;

const areReleased = computed(() => {
  const now = frame.value?.now ?? 0;
  return actions.value.some(({ at, action }) => at <= now && setsTimeouts(action));
});

let isReleasing = false;

/** Does nothing unless the lesson's run is on the stage, with its timers held. */
export async function releaseTimers(lesson: Lesson): Promise<void> {
  if (isReleasing || !holdsTimers(lesson) || !isRunOf(lesson.scenario) || areReleased.peek()) return;

  const { heartbeat_ms } = timingOf(lesson);
  isReleasing = true;
  await Promise.all([
    act({ do: 'tune', raft: { election_timeout_ms: [2 * heartbeat_ms, 4 * heartbeat_ms] } }),
    // A new timeout applies only when a timer is set again.
    act({ do: 'spread_timers' }),
  ]);
  isReleasing = false;
}

/** Returns a function that stops watching. */
export function watchHeldTimers(lesson: Lesson): (() => void) | undefined {
  if (!holdsTimers(lesson)) return undefined;

  const hasLeftStory = (): boolean => departureOf(lesson, step.peek(), position().actions) === 'actions';

  // The reader made one move, so one Undo takes back both the release and the move that caused it.
  async function undoRestOfMove(): Promise<void> {
    await undo();
    if (hasLeftStory()) await undo();
  }

  const earlierMove = lastMove.peek();
  const stopWatching = lastMove.subscribe((move) => {
    if (move === earlierMove) return;
    if (move?.by === 'act' && hasLeftStory()) void releaseTimers(lesson);
    if (move?.by === 'undo' && setsTimeouts(position().actions.at(-1)?.action)) void undoRestOfMove();
  });

  const restoreNote = showRunNote(TimersNote);

  return () => {
    stopWatching();
    restoreNote();
  };
}

function TimersNote() {
  const lesson = openLesson.value;
  if (!lesson) return null;
  if (areReleased.value)
    return <p class="lesson-timers">You left the story, so election timers run again.</p>;

  return (
    <p class="lesson-timers">
      <span>This story holds the election timers.</span>{' '}
      <button class="go" onClick={() => void releaseTimers(lesson).then(play)}>
        Release them
      </button>
    </p>
  );
}
