/** A link opens after its actions, so the reader has seen none of them. These buttons play them and list them. */
import { computed } from '@preact/signals';
import { addStyles } from '../../add-styles';
import { hasTask } from '../../state/places/activity-card';
import { hidesAnswers, isReplaying } from '../../stage/guide/narration';
import { endsAtQuestions } from '../../state/run/limits';
import { isLinkUnchanged, linkedRun, noteArrival } from '../../state/run/linked-run';
import { goTo } from '../../state/run/moment';
import { actions, ask, changes, frame, play, playing, playControls } from '../../state/run/run';
import { embedded } from '../../state/browser/storage';
import { ActionMenu } from './action-menu';
import css from './link-buttons.css?inline';

addStyles(css);

const hasButtons = computed(() => {
  if (embedded || hasTask.value || hidesAnswers.value || endsAtQuestions.value) return false;
  if (linkedRun.value === null || linkedRun.value.moment.now === 0 || isReplaying.value) return false;
  return !playing.value || isLinkUnchanged.value;
});

export const canWatchFromStart = computed(() => hasButtons.value && isLinkUnchanged.value && !playing.value);

const canSkip = computed(() => playing.value && (frame.value?.now ?? 0) < (linkedRun.value?.moment.now ?? 0));

/** The recording that plays to the link's moment, as counted by `changes`. */
let watched: number | null = null;

export const watchFromStart = (): Promise<void> => watchFrom(0);

async function watchFrom(at: number): Promise<void> {
  const recording = changes.peek();
  await goTo(at);
  if (changes.peek() !== recording) return;

  watched = recording;
  playControls.stopAt(linkedRun.peek()!.moment.now);
  play();
}

/** The link's run is the first branch, whatever the reader has done since. */
export async function goToLink(): Promise<void> {
  const link = linkedRun.peek()!;
  const { now, processed } = link.moment;
  await goTo(now, 0);
  if (linkedRun.peek() !== link || frame.peek()?.now !== now) return;

  // A link's moment may lie between two events of the same time.
  if (frame.peek()!.counters.processed > processed) await ask({ type: 'go', processed });
  noteArrival();
}

/** A replay goes on from there. */
function goToAction(at: number): Promise<void> {
  return playing.peek() && at < linkedRun.peek()!.moment.now ? watchFrom(at) : goTo(at);
}

/** The time of the next action before the link's moment. */
const nextAction = computed(() => {
  const now = frame.value?.now ?? 0;
  return actions.value.find(({ at }) => at > now && at < (linkedRun.value?.moment.now ?? 0))?.at;
});

export function skipAhead(): Promise<void> {
  const at = nextAction.peek();
  return at === undefined ? goToLink() : watchFrom(at);
}

frame.subscribe((shown) => {
  if (watched === null || !shown) return;

  const isSameRun = watched === changes.peek();
  if (isSameRun && shown.now < playControls.stopsAt) return;

  watched = null;
  playControls.removeStop();
  // In a paused run, the reader has gone past the moment by hand.
  if (!isSameRun || !playing.peek()) return;

  // A playback hurries between its events, so it may have passed the moment.
  void goToLink();
});

export function LinkButtons() {
  if (!hasButtons.value) return null;

  return (
    <div class="link-buttons">
      <WatchButton />
      <ActionMenu goToAction={(at) => void goToAction(at)} goToLink={() => void goToLink()} />
    </div>
  );
}

/** One button starts the replay and moves through it, so that it keeps the focus. */
function WatchButton() {
  if (canSkip.value) {
    const name = nextAction.value === undefined ? 'Skip to the end' : 'Skip to next action';
    return <button onClick={() => void skipAhead()}>{name}</button>;
  }
  if (!canWatchFromStart.value) return null;

  return <button onClick={() => void watchFromStart()}>Watch from the start</button>;
}
