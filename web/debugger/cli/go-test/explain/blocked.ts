/** Chooses the goroutine to show for a test that hangs. */
import type { BlockedGoroutine, LockHolder } from '../../../core/pkg/raft_debugger.js';
import { locationOf, type NameOf } from '../../../runtimes/go/traceback';
import { runsTest } from '../engine/stuck';
import type { Goroutine, GoTestOutcome } from '../engine/types';

/** The lab's network ends any call within 7 s, so a shorter wait may still end by itself. */
const LONG_WAIT_MS = 10_000;

/** The test's own goroutine, or else the one that has waited longest for a lock. Only the student's lines count. */
export function blockedIn(
  { cause, goroutines }: Extract<GoTestOutcome, { kind: 'hang' }>,
  nameOf: NameOf,
): BlockedGoroutine | undefined {
  if (cause !== 'deadlock' && cause !== 'timeout') return undefined;

  const blocked = goroutines
    .filter(({ frames }) => nameOf(frames[0]!.file) !== undefined)
    .filter(({ waitedMs }) => cause === 'deadlock' || waitedMs >= LONG_WAIT_MS)
    .toSorted((a, b) => b.waitedMs - a.waitedMs);

  const chosen = blocked.find(runsTest) ?? blocked.find(({ lock }) => lock !== undefined);
  const place = chosen && locationOf(chosen.frames, nameOf);
  if (!chosen || !place) return undefined;

  const takenAt = chosen.lock?.takenAt && locationOf([chosen.lock.takenAt], nameOf);
  return {
    goroutine: { state: chosen.state, place },
    runsTest: runsTest(chosen),
    ...(takenAt && { lock: { takenAt, holder: holderOf(chosen, goroutines, nameOf) } }),
  };
}

function holderOf({ id, lock }: Goroutine, all: readonly Goroutine[], nameOf: NameOf): LockHolder {
  if (lock?.holder === id) return 'same';
  if (lock?.hasHolderEnded) return 'ended';

  const holder = all.find((other) => other.id === lock?.holder);
  const place = holder && locationOf(holder.frames, nameOf);
  return holder && place ? { waits: { state: holder.state, place } } : 'elsewhere';
}
