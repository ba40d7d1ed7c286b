/**
 * The run pauses as soon as an invariant breaks, but a goal may ask for the consequence: a stale answer must still reach
 * its client, and a new leader must still overwrite the entry.
 */
import type { ForWhom } from '../../engine/protocol/exercise-protocol';
import { goTo } from '../../state/run/moment';
import { actions, changes, frame, runsSeen } from '../../state/run/run';
import { examine } from './examiner';
import { timed } from './watch-progress';

/** How far to look ahead, in ms: from one hop to several round trips on a slow network. */
const WAITS_MS = [10, 20, 40, 80, 160, 320, 640, 1280, 2560, 5120];

interface Limits {
  /** The exercise's time limit. */
  endMs?: number | undefined;
  /** Whether to stay unless playing on meets the whole goal. */
  onlyToSolve?: boolean;
}

/** After a violation, plays on if that meets more of the goal and loses none of it. */
export async function playOutViolation(
  of: ForWhom,
  { endMs = Infinity, onlyToSolve }: Limits,
): Promise<void> {
  const shown = frame.peek();
  if (!shown?.violation) return;
  const [run, edits] = [runsSeen.peek(), changes.peek()];
  const done = timed(actions.peek(), shown.now);
  // A student who has gone back in time does not submit the later actions.
  const nextAction = actions.peek().find(({ at }) => at > shown.now)?.at ?? Infinity;
  const last = Math.min(endMs * 1000, nextAction - 1);

  let best: { at: number; met: boolean[] } | undefined;
  for (const wait of [0, ...WAITS_MS]) {
    const at = Math.min(shown.now + wait * 1000, last);
    if (at < shown.now) break;
    const progress = await examine({ ask: 'progress', ...of, actions: done, now_ms: at / 1000 });
    if (!progress?.complete) break;
    if (best === undefined || isBetter(progress.met, best.met)) best = { at, met: progress.met };
    if (at === last || best.met.every(Boolean)) break;
  }

  if (onlyToSolve && !best?.met.every(Boolean)) return;

  const isSameRun = runsSeen.peek() === run && changes.peek() === edits;
  if (best && best.at > shown.now && isSameRun) await goTo(best.at);
}

function isBetter(met: boolean[], before: boolean[]): boolean {
  const gains = met.some((isMet, nth) => isMet && !before[nth]);
  const loses = before.some((wasMet, nth) => wasMet && !met[nth]);
  return gains && !loses;
}
