/** Puts playbacks on the stage. */
import { signal } from '@preact/signals';
import { CoreWorker } from '../../engine/jobs/core-client';
import type { HistoryOperation, LinearizabilityReport } from '../../engine/protocol/protocol';
import type { Playback } from '../../engine/playback/events';
import { Player, type Options } from '../../engine/playback/player';
import { onceRunning, playBack, playing, runsSeen, settings, speed, playControls } from './run';
import { readOnly } from '../read-only';

const state = {
  /**
   * Whether slow motion slows down for a program's messages and speeds up between them: its waits are 1,000 hops
   * long.
   */
  lingers: signal(true),
};

export const { lingers } = readOnly(state);

export function toggleLingering(): void {
  state.lingers.value = !lingers.value;
}

/** A message stays on the stage for as long as a flight of this length would, in µs. */
const VISIBLE = 12_000;
/** How much faster the time between messages passes. */
const HURRY = 8;

export async function playerOf(playback: Playback, options: Partial<Options> = {}): Promise<Player> {
  const check = (operations: HistoryOperation[]) => checked(operations, playback.header);
  return new Player(playback, {
    settings: (await onceRunning(() => Promise.resolve(settings.peek())))!,
    check,
    pace,
    ...options,
  });
}

export async function showPlayback(playback: Playback, options: Partial<Options> = {}): Promise<Player> {
  const player = await playerOf(playback, options);
  await playBack(player);
  return player;
}

/** Sets the speed of the run on screen. The next run gets its own speed back. */
export function setSpeedOfRun(wanted: number): void {
  const [before, run] = [playControls.chosen, runsSeen.peek()];
  playControls.fix(wanted);
  const stop = runsSeen.subscribe((seen) => {
    if (seen === run) return;
    stop();
    if (before === null) playControls.leaveToRule();
    else playControls.fix(before);
  });
}

function pace(player: Player, to: number): { to: number; untilEvent: boolean } {
  const { playbackIndex, now } = player;
  const [first] = playbackIndex.messages;
  const hop = first === undefined ? 0 : first.arrives - first.at;
  const isProgram = player.can('act') || player.header.yours !== undefined || (hop > 0 && hop < VISIBLE / 20);
  if (!isProgram || !lingers.peek() || !playing.peek() || speed.peek() >= 1) return { to, untilEvent: false };
  const flies = playbackIndex.messagesIn(now, now).some(({ at }) => now - at < hop);
  const factor = flies ? Math.min(1, hop / VISIBLE) : Math.min(HURRY, 1 / speed.peek());
  return { to: now + Math.ceil((to - now) * factor), untilEvent: true };
}

let checker: CoreWorker | undefined;

/** Checks in a worker, since it can take seconds. */
async function checked(
  operations: HistoryOperation[],
  { initial, doubt }: Playback['header'],
): Promise<LinearizabilityReport> {
  if (doubt !== undefined) return { verdict: 'unknown', keys: [] };

  if (!checker?.isOpen) checker = new CoreWorker();
  const options = initial === undefined ? {} : { initial };
  const reply = await checker.call('checkLinearizable', [{ operations }, options]).catch(() => null);
  return reply && 'answer' in reply ? reply.answer : { verdict: 'unknown', keys: [] };
}
