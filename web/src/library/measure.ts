import { isOutOfMemory, tooLongText } from '../engine/core/out-of-memory';
import type { Measurement } from '../engine/pkg/raft_playground.js';
import { endOfRun, notesOnLateActions } from '../engine/run/end';
import { EVENTS_PER_CHECK, whyStopped, whyTooLong } from '../engine/run/limits';
import { Queue } from '../engine/run/queue';
import { checkDuration } from './arguments';
import { core } from './core';
import { Refused, refusing } from './refused';

export type { Measurement };

export interface MeasureOptions {
  /** Replaces the scenario's seed. */
  seed?: number;
  /** How far to run, in ms of virtual time. The default is the scenario's end, or else as in `run`. */
  until_ms?: number;
}

/** These keys mean the same as in `run --json`. */
export interface MeasuredRun {
  measurement: Measurement;
  /** The troubles that will not end by themselves, each with its remedy, and the actions that came too late. */
  notes: string[];
  /** The first invariant that broke. Its time is in µs. */
  violation: { invariant: string; at: number; text: string } | null;
  hash: string;
}

/**
 * Runs a scenario (an object or its JSON) on the built-in Raft, and measures it. Throws a `Refused` if the scenario
 * or an option is invalid, or if the run is too long.
 */
export function measure(scenario: object | string, options: MeasureOptions = {}): MeasuredRun {
  const { seed, until_ms: untilMs, ...others } = options;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) {
    throw new Refused({ place: `options.${unknown}`, message: 'unknown key: expected seed or until_ms' });
  }
  if (untilMs !== undefined) checkDuration(untilMs, 'options.until_ms');

  const text = typeof scenario === 'object' ? JSON.stringify(scenario) : scenario;
  if (typeof text !== 'string')
    throw new Refused({ place: 'scenario', message: 'expected an object or its JSON' });

  refusing(() => core.checkNewValues(text, 'scenario'));
  const run = refusing(() => core.open(text, seed));
  const queue = new Queue(run, core.memory);
  let hasTrapped = false;

  try {
    const end = endOfRun(run, untilMs);

    refuseIf(whyTooLong(run, end));
    while (!queue.runUntil(end, EVENTS_PER_CHECK)) refuseIf(whyStopped(run, queue));

    return {
      measurement: run.measurement(end),
      notes: [...run.lasting_causes(), ...notesOnLateActions(run, end)],
      violation: run.violation() ?? null,
      hash: run.hash(),
    };
  } catch (thrown) {
    hasTrapped = thrown instanceof WebAssembly.RuntimeError;
    if (!isOutOfMemory(thrown, core.memory)) throw thrown;
    throw new Refused({ place: 'scenario', message: tooLongText(queue.now) });
  } finally {
    // A run that has trapped is still borrowed, so freeing it would throw and hide the cause.
    if (!hasTrapped) run.free();
  }
}

function refuseIf(message: string | undefined): void {
  if (message !== undefined) throw new Refused({ place: 'scenario', message });
}
