/** Goes to other moments of the run on screen, and to its other branches. */
import { signal } from '@preact/signals';
import type { Landmark, EntryView } from '../../engine/protocol/protocol';
import {
  ask,
  changes,
  frame,
  pause,
  settings,
  notifyAboutMoment,
  showUndrawnFrame,
  undrawnFrame,
} from './run';
import { readOnly } from '../read-only';

const state = {
  /** The target of the current seek, in µs of virtual time; null if there is none. */
  goingTo: signal<number | null>(null),
  /** What the jump buttons and keys jump to. */
  landmark: signal<Landmark>('election'),
};

export const { goingTo, landmark } = readOnly(state);

/** How many seeks have begun. Two of them may have the same target. */
let seeks = 0;

/**
 * Goes to a moment, back or ahead, and pauses there. The recording keeps what was done later: the run plays on as it
 * did, until a person does something else, which starts a branch.
 *
 * If the run was never that far and getting there takes long, the page draws only its progress. Going to another moment or
 * opening another run cancels it.
 */
export async function goTo(at: number, branch?: number): Promise<void> {
  pause();
  state.goingTo.value = at;
  const [run, seek] = [changes.value, ++seeks];
  await ask({ type: 'go', to: at, ...(branch === undefined ? {} : { branch }) });

  for (let before = -1; seek === seeks && onTheWay(at, run) && now() > before;) {
    before = now();
    await ask({ type: 'advance', to: at, isSeeking: true });
  }

  // A later seek is still on its way.
  if (seek !== seeks) return;

  showUndrawnFrame();
  if (goingTo.value === at) state.goingTo.value = null;
}

export function stopSeeking(): void {
  state.goingTo.value = null;
}

/** How far ahead to search for something that has not happened yet, in µs of virtual time. */
export const FAR = 60_000_000;

/** Pauses, and steps back one event. */
export async function stepBack(): Promise<void> {
  pause();
  await ask({ type: 'back' });
}

/**
 * Goes to the next landmark of a kind, or to the previous one. Returns false if there is none. To find the next one,
 * the run may go further than ever before, up to its end. Meanwhile the page draws only the progress.
 */
export async function jump(to: Landmark, back = false): Promise<boolean> {
  pause();
  const [run, start] = [changes.value, now()];
  const limit = Math.min(start + FAR, (settings.value?.end_ms ?? Infinity) * 1000);

  const search = async (): Promise<boolean> => {
    const answer = await ask({ type: 'jump', to, back });
    return answer?.type === 'frame' && answer.reached === true;
  };

  let isFound = await search();
  let isStopped = false;
  if (!isFound && changes.value === run && now() > start) {
    state.goingTo.value = limit;
    for (let before = start; !isFound && onTheWay(limit, run) && now() > before;) {
      before = now();
      isFound = await search();
    }

    isStopped = goingTo.value !== limit;
    if (!isStopped) stopSeeking();

    // If another run has replaced this one meanwhile, leave it where it is.
    if (!isFound && !isStopped && changes.value === run) await goTo(start);
  }

  showUndrawnFrame();
  return isFound || isStopped;
}

export const undo = (): Promise<void> => change('undo', 'There is nothing to undo before this moment.');

export const redo = (): Promise<void> => change('redo', 'There is nothing to redo after this moment.');

async function change(type: 'undo' | 'redo', otherwise: string): Promise<void> {
  pause();
  const answer = await ask({ type });
  if (answer?.type === 'frame' && answer.reached === false) notifyAboutMoment(otherwise);
}

const now = (): number => (undrawnFrame.value ?? frame.value)?.now ?? Infinity;

const onTheWay = (at: number, run: number): boolean =>
  goingTo.value === at && changes.value === run && now() < at;

export function chooseLandmark(kind: Landmark): void {
  state.landmark.value = kind;
}

export const LANDMARKS: Record<Landmark, { title: string; name: string }> = {
  election: { title: 'Election', name: 'election' },
  commit: { title: 'Commit', name: 'commit' },
  violation: { title: 'Violation', name: 'violation' },
  action: { title: 'My action', name: 'action of yours' },
};

/** Jumps to the next or the previous landmark, or reports that there is none. */
export async function jumpTo(back: boolean): Promise<void> {
  const to = landmark.value;
  if (await jump(to, back)) return;
  notifyAboutMoment(`There is no ${LANDMARKS[to].name} ${back ? 'before' : 'after'} this moment.`);
}

export async function entry(replica: string, index: number): Promise<EntryView | null> {
  const answer = await ask({ type: 'entry', replica, index });
  return answer?.type === 'entry' ? answer.entry : null;
}
