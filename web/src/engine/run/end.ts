/** Where a run that nobody watches ends, and what that leaves out. Times are in µs. */
import type { Core } from '../core/core';
import type { TimedAction } from '../protocol/exercise-protocol';
import { describeAction } from '../words/describe-action';
import { plural } from '../words/grammar';

const MAX_NAMED = 3;

/** At `untilMs`, else at the scenario's end, else a while after its last action. */
export function endOfRun(core: Core, untilMs: number | undefined): number {
  const ms = untilMs ?? core.settings().end_ms ?? null;
  return ms === null ? core.default_end() : Math.round(ms * 1000);
}

/** Names the actions that come after the end, since the run's figures would seem to include them. */
export function notesOnLateActions(core: Core, end: number): string[] {
  const { actions = [] } = JSON.parse(core.export()) as { actions?: TimedAction[] };
  const late = actions.filter(({ at_ms }) => Math.round(at_ms * 1000) > end);
  if (late.length === 0) return [];

  const named = late.slice(0, MAX_NAMED).map((action) => `${describeAction(action)} at ${action.at_ms} ms`);
  if (late.length > MAX_NAMED) named.push(`and ${late.length - MAX_NAMED} more`);
  return [`The run ends at ${end / 1000} ms, before ${plural(late.length, 'action')}: ${named.join('; ')}.`];
}
