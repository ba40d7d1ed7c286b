/**
 * Steps through the repair of one follower's log (§5.3). Each stop is a real moment of the run, at which the next
 * message between leader and follower is halfway there.
 */

import { computed, effect, signal } from '@preact/signals';
import type { Repair } from '../../engine/protocol/mechanisms';
import { replicaName } from '../../engine/protocol/packed';
import { FLIGHT, type Frame } from '../../engine/protocol/protocol';
import { goTo } from '../../state/run/moment';
import { ask, changes, frame, pause, playing, runsSeen, notifyAboutMoment } from '../../state/run/run';
import { endHover, hover, hovered, selected } from '../../state/run/selection';
import type { RepairPart } from '../labels/facts';
import { stageLayout } from './stage-view';

interface Stop {
  now: number;
  processed: number;
  part: RepairPart;
}

/** The follower, and the stops up to the current one; null while the user is not stepping. */
const walk = signal<{ follower: number; run: number; stops: Stop[] } | null>(null);

/** Whether the run is on its way to a stop. */
const isMoving = signal(false);

export const repairFocus = computed(() => {
  const now = walk.value;
  return now && { follower: now.follower, part: now.stops.at(-1)?.part ?? 'match' };
});

/** The number of the current step, from 1. */
export const repairStep = computed(() => walk.value?.stops.length ?? 0);

/** The most events to run in search of the next step. */
const MAX_EVENTS = 2000;

const repairsOf = (now: Frame | null): Repair[] => now?.mechanisms?.repairs ?? [];

/** How long a finished repair can still be stepped through, in µs. That goes back in time. */
const RECENT = 500_000;

/** The repairs that are under way, or have just ended. */
export const recentRepairs = (now: Frame | null): Repair[] =>
  repairsOf(now).filter(({ step, at = Infinity }) => step !== 'accepted' || now!.now - at <= RECENT);

const repairOf = (follower: number): Repair | undefined =>
  repairsOf(frame.peek()).find((repair) => repair.follower === follower);

/** Changes with each step of a repair. */
function stepOf(follower: number): string {
  const repair = repairOf(follower);
  return repair ? `${repair.leader} ${repair.step} ${repair.index} ${repair.began}` : '';
}

/** The selected follower, or else the one whose log differs most: conflicting entries count before missing ones. */
function bestFollower(): number | undefined {
  const pick = selected.peek();
  const importance = ({ follower, removed, step, followerTerm, leaderTerm }: Repair): number => {
    if (pick?.kind === 'replica' && pick.name === replicaName(follower)) return Number.MAX_SAFE_INTEGER;
    if (removed) return 2 + removed[1] - removed[0];
    return Number(step !== 'accepted' && followerTerm !== 0 && followerTerm !== leaderTerm);
  };
  return recentRepairs(frame.peek()).toSorted((a, b) => importance(b) - importance(a))[0]?.follower;
}

/** Goes to the first step of a follower's repair: back to its beginning, or ahead if it has not begun yet. */
export function stepThroughRepair(follower = bestFollower()): Promise<void> {
  return moving(async () => {
    if (follower === undefined) return;
    pause();
    const began = repairOf(follower)?.began;
    if (began !== undefined) await goTo(Math.max(0, began - 1));
    if (!repairOf(follower) && !(await runToNextStep(follower))) {
      endRepairSteps();
      return;
    }
    await showMessage(follower, true);
    walk.value = { follower, run: runsSeen.peek(), stops: [here('match')] };
  });
}

/** Whether the current step is the last one. */
export const isRepaired = computed(() => repairFocus.value?.part === 'appended');

export function nextRepairStep(): Promise<void> {
  return moving(async () => {
    const now = walk.peek();
    if (!now || isRepaired.peek()) return;
    const repair = repairOf(now.follower);
    let part: RepairPart = 'match';
    if (repair?.step === 'accepted') {
      part = now.stops.at(-1)!.part === 'match' && repair.removed ? 'removed' : 'appended';
    } else if (await runToNextStep(now.follower)) {
      await showMessage(now.follower, false);
    } else {
      return;
    }
    if (walk.peek() === now) walk.value = { ...now, stops: [...now.stops, here(part)] };
  });
}

export function previousRepairStep(): Promise<void> {
  return moving(async () => {
    const now = walk.peek();
    const stop = now?.stops.at(-2);
    if (!now || !stop) return;
    await returnTo(stop);
    if (walk.peek() === now) walk.value = { ...now, stops: now.stops.slice(0, -1) };
  });
}

export function endRepairSteps(): void {
  if (walk.peek() && hovered.peek()?.kind === 'message') endHover();
  walk.value = null;
}

/** Moves wait for each other, so that quick presses all count. */
let moves = Promise.resolve();

function moving(move: () => Promise<void>): Promise<void> {
  const run = async () => {
    isMoving.value = true;
    try {
      await move();
      const follower = walk.peek()?.follower;
      const message = follower === undefined ? undefined : messageOf(follower);
      // On a small stage, the name of the message would end up behind the circles.
      if (message && (stageLayout.peek()?.radius ?? 0) >= 27) hover({ kind: 'message', id: message.id });
    } finally {
      isMoving.value = false;
    }
  };
  return (moves = moves.then(run, run));
}

function here(part: RepairPart): Stop {
  const { now, counters } = frame.peek()!;
  return { now, processed: counters.processed, part };
}

/** Several events may share a time. */
async function returnTo({ now, processed }: Stop): Promise<void> {
  await goTo(now);
  if (frame.peek()!.counters.processed > processed) await ask({ type: 'go', processed });
}

/** Runs event by event until the repair takes its next step. If it takes none, comes back and says so. */
async function runToNextStep(follower: number): Promise<boolean> {
  const [start, step, recording] = [here('match'), stepOf(follower), changes.peek()];
  for (let events = 0; events < MAX_EVENTS; events++) {
    const before = frame.peek()!;
    await ask({ type: 'step' });
    // The user has moved on.
    if (playing.peek() || changes.peek() !== recording) return false;
    if (![step, ''].includes(stepOf(follower))) return true;
    const after = frame.peek()!;
    if (after.now === before.now && after.counters.processed === before.counters.processed) break;
  }
  await returnTo(start);
  notifyAboutMoment(
    'The repair cannot continue. The follower must be up, and the leader must be able to reach it.',
  );
  return false;
}

/** The message of the current step, and when it is halfway. */
function messageOf(follower: number): { id: number; halfway: number } | undefined {
  const repair = repairOf(follower);
  if (!repair) return undefined;
  const isRequest = repair.step === 'check' || repair.step === 'retry';
  const [from, to] = isRequest ? [repair.leader, follower] : [follower, repair.leader];
  const { flights } = frame.peek()!;
  let first: { id: number; halfway: number } | undefined;
  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
    if (flights[at + FLIGHT.FROM] !== from || flights[at + FLIGHT.TO] !== to) continue;
    const halfway = Math.floor((flights[at + FLIGHT.SENT]! + flights[at + FLIGHT.ARRIVES]!) / 2);
    if (!first || halfway < first.halfway) first = { id: flights[at + FLIGHT.ID]!, halfway };
  }
  return first;
}

/** Goes to where that message is halfway, unless the repair is at another step by then. */
async function showMessage(follower: number, mayGoBack: boolean): Promise<void> {
  const [start, step, message] = [here('match'), stepOf(follower), messageOf(follower)];
  if (!message || (message.halfway <= start.now && !mayGoBack)) return;
  await goTo(message.halfway);
  if (stepOf(follower) !== step) await returnTo(start);
}

// Playing, seeking or opening another run ends the stepping.
effect(() => {
  const now = walk.value;
  if (!now) return;
  const hasLeft = !isMoving.value && frame.value?.now !== now.stops.at(-1)?.now;
  if (playing.value || runsSeen.value !== now.run || hasLeft) endRepairSteps();
});
