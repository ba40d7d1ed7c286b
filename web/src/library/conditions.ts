/** The waits for a program's own condition, and for an expression. `crate/cluster` waits in the same way. */
import { Awaited, type Simulation } from '../engine/pkg/raft_playground.js';
import { checkedBoolean } from './arguments';
import { DEFAULT_TIMEOUT_MS } from './client';
import type { Driver } from './driver';
import { refusing } from './refused';

interface Condition {
  /** For the error. */
  name: string;
  /** Called after each event. */
  holds: () => boolean;
  /** Called at the deadline. Time may have passed since the last event, and the condition may depend on it. */
  holdsAtDeadline: () => boolean;
}

export function waitUntil(driver: Driver, condition: () => boolean): Promise<void> {
  const holds = () => checkedBoolean(driver.onlyLooking(condition), 'condition');
  return waitForCondition(driver, { name: 'the condition', holds, holdsAtDeadline: holds });
}

export function waitFor(driver: Driver, expression: string): Promise<void> {
  const read = <T>(call: (run: Simulation) => T): T => driver.read((run) => call(run as Simulation));

  // The bindings free it when it is garbage collected.
  const awaited = read((run) => refusing(() => new Awaited(run, expression)));

  return waitForCondition(driver, {
    name: `\`${expression}\``,
    holds: () => read((run) => awaited.holds(run)),
    holdsAtDeadline: () => read((run) => awaited.holds_at(run, driver.now)),
  });
}

async function waitForCondition(driver: Driver, { name, holds, holdsAtDeadline }: Condition): Promise<void> {
  // Another task may act before we continue, so we remember that the condition held.
  const seen = { hasHeld: false };
  await driver.wait(DEFAULT_TIMEOUT_MS, { isReached: () => (seen.hasHeld ||= holds()) });

  if (!seen.hasHeld && !holdsAtDeadline()) {
    const states = driver.read((run) => run.replica_states());
    throw driver.giveUp(`${name} is still false after ${DEFAULT_TIMEOUT_MS} ms`, 'unknown', states);
  }
  driver.lastCall.endWait();
}
