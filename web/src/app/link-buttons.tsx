/** A link opens after its actions, so the reader has seen none of them. These buttons play them and list them. */
import { computed } from '@preact/signals';
import { adopt } from '../adopt';
import { hasTask } from '../panels/view';
import { hidesAnswers, isReplaying } from '../stage/guide/narration';
import { endsAtQuestions } from '../state/limits';
import { isLinkUnchanged, linkedRun } from '../state/linked-run';
import { goTo } from '../state/moment';
import { ask, changes, frame, pause, play, playing, transport } from '../state/run';
import { embedded } from '../state/storage';
import { ActionMenu } from './action-menu';
import css from './link-buttons.css?inline';

adopt(css);

const hasButtons = computed(() => {
  if (embedded || hasTask.value || hidesAnswers.value || endsAtQuestions.value) return false;
  return linkedRun.value !== null && linkedRun.value.moment.now > 0 && !playing.value && !isReplaying.value;
});

export const canWatchFromStart = computed(() => hasButtons.value && isLinkUnchanged.value);

/** The recording that plays to the link's moment, as counted by `changes`. */
let watched: number | null = null;

export async function watchFromStart(): Promise<void> {
  const recording = changes.peek();
  await goTo(0);
  if (changes.peek() !== recording) return;

  watched = recording;
  transport.stopsAt = linkedRun.peek()!.moment.now;
  play();
}

frame.subscribe((shown) => {
  if (watched === null || !shown) return;

  const isSameRun = watched === changes.peek();
  if (isSameRun && shown.now < transport.stopsAt) return;

  watched = null;
  transport.stopsAt = Infinity;
  // In a paused run, the reader has gone past the moment by hand.
  if (!isSameRun || !playing.peek()) return;

  pause();

  // A playback hurries between its events, and a link's moment may lie between two events of the same time.
  const { now, processed } = linkedRun.peek()!.moment;
  if (shown.now > now) void goTo(now);
  else if (shown.counters.processed > processed) void ask({ type: 'go', processed });
});

export function LinkButtons() {
  if (!hasButtons.value) return null;

  return (
    <div class="link-buttons">
      <WatchFromStart />
      <ActionMenu />
    </div>
  );
}

function WatchFromStart() {
  if (!canWatchFromStart.value) return null;

  function watch({ detail }: MouseEvent): void {
    void watchFromStart();
    // The button disappears, so keyboard users need the focus somewhere else.
    if (detail === 0) document.getElementById('stage')?.focus();
  }

  return <button onClick={watch}>Watch from the start</button>;
}
