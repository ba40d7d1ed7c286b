/** The waits for a program's own condition, and for an expression. `crate/cluster` waits in the same way. */
import { Awaited, type Simulation } from '../engine/pkg/raft_playground.js';
import { checkDuration, checkedBoolean, checkObject } from './arguments';
import { DEFAULT_TIMEOUT_MS } from './client';
import type { Driver } from './driver';
import { Refused, refusing } from './refused';

export interface WaitOptions {
  /** In virtual time. The default is 10,000. */
  timeout_ms?: number;
}

interface Condition {
  /** For the error. */
  name: string;
  /** Called after each event. */
  holds: () => boolean;
  /** Called at the deadline. Time may have passed since the last event, and the condition may depend on it. */
  holdsAtDeadline: () => boolean;
  /** What the error says about the replicas, if anything. */
  statesOf: (run: Simulation) => string | undefined;
}

export function waitUntil(driver: Driver, condition: () => boolean, options: WaitOptions): Promise<void> {
  const holds = () => checkedBoolean(driver.onlyLooking(condition), 'condition');
  return waitForCondition(driver, options, {
    name: 'the condition',
    holds,
    holdsAtDeadline: holds,
    statesOf: (run) => run.replica_states_in_trouble(),
  });
}

export function waitFor(driver: Driver, expression: string, options: WaitOptions): Promise<void> {
  const read = <T>(call: (run: Simulation) => T): T => driver.read((run) => call(run as Simulation));

  // The bindings free it when it is garbage collected.
  const awaited = read((run) => refusing(() => new Awaited(run, expression)));

  return waitForCondition(driver, options, {
    name: `\`${expression}\``,
    holds: () => read((run) => awaited.holds(run)),
    holdsAtDeadline: () => read((run) => awaited.holds_at(run, driver.now)),
    // An expression is about the replicas, so their states show why it is false.
    statesOf: (run) => run.replica_states(),
  });
}

async function waitForCondition(driver: Driver, options: WaitOptions, condition: Condition): Promise<void> {
  const { name, holds, holdsAtDeadline, statesOf } = condition;
  const timeoutMs = timeoutOf(options);

  // Another task may act before we continue, so we remember that the condition held.
  const seen = { hasHeld: false };
  await driver.wait(timeoutMs, { isReached: () => (seen.hasHeld ||= holds()) });

  if (!seen.hasHeld && !holdsAtDeadline()) {
    const states = driver.read((run) => statesOf(run as Simulation));
    const advice = options.timeout_ms === undefined && 'For another limit, add the option `timeout_ms`.';
    const details = [states, advice].filter(Boolean).join('\n');
    throw driver.giveUp(`${name} is still false after ${timeoutMs} ms`, 'unknown', details || undefined);
  }
  driver.lastCall.endWait();
}

function timeoutOf(options: WaitOptions): number {
  checkObject(options, 'options');
  const { timeout_ms: timeoutMs = DEFAULT_TIMEOUT_MS, ...others } = options;

  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new Refused({ place: `options.${unknown}`, message: 'unknown key: expected timeout_ms' });

  checkDuration(timeoutMs, 'options.timeout_ms');
  return timeoutMs;
}
