/**
 * Keeps the reader's runs for Back, Forward and a reload. Each entry of the browser's history names the run that was
 * on the stage, and holds a copy of it. So a run needs no link to come back, and no room in the site's storage.
 */
import type { Request } from '../../engine/protocol/requests';
import { activityOnStage } from '../../state/learner/learning';
import { isBundledText } from '../../state/run/bundled-texts';
import { isSecret } from '../../state/run/export-run';
import { changes } from '../../state/run/run';
import { saveRun, type SavedRun } from '../saved-run';

/** Where a run's scenario came from. The page has chosen it, unless the reader did one of the other things. */
export type Origin = 'file' | 'paste' | 'settings' | 'page';

export interface HistoryEntry {
  /** The visit and the fragment that the page wrote it for. */
  place: string;
  runId: number;
  run: SavedRun | null;
  origin: Origin;
}

/** Null for an entry that the user made, or an earlier release. */
export function currentEntry(): HistoryEntry | null {
  const state: unknown = history.state;
  return typeof state === 'object' && state !== null && 'runId' in state ? (state as HistoryEntry) : null;
}

/** The runs that were replaced in this page load. An entry's own copy may lack the last moments. */
export const replacedRuns = new Map<number, SavedRun>();

export const runOfEntry = ({ runId, run }: HistoryEntry): SavedRun | null => replacedRuns.get(runId) ?? run;

/** The recording that a lesson or an exercise left on the stage, as counted by `changes`. */
let leftByActivity: number | null = null;
let hadActivity = false;

activityOnStage.subscribe((address) => {
  if (hadActivity && address === null) leftByActivity = changes.peek();
  hadActivity = address !== null;
});

/** Null if there is nothing to keep. A lesson or an exercise keeps its own work. */
export async function runToKeep(): Promise<SavedRun | null> {
  const isOfActivity = activityOnStage.peek() !== null || changes.peek() === leftByActivity;
  return isOfActivity || isSecret.peek() ? null : saveRun();
}

const hasActions = ({ branches }: SavedRun): boolean =>
  branches.all.some(({ actions }) => actions.length > 0);

/** Whether the reader has acted in it, or has brought or changed its scenario. */
export const isOwnRun = (run: SavedRun): boolean => hasActions(run) || !isBundledText(run.text);

/** A playback has no request. */
export function originOf(request?: Request): Origin {
  if (request === undefined) return 'file';
  if (request.type !== 'open' || request.isAdjusted) return 'settings';
  if (request.from !== undefined) return 'file';
  return request.isNew ? 'paste' : 'page';
}

/** Whether Back must return to a replaced run. One changed setting after another adds no entries. */
export function needsEntry(run: SavedRun, origin: Origin, next: Origin): boolean {
  if (hasActions(run)) return true;
  if (!isOwnRun(run)) return false;

  if (origin === 'page') return next === 'file' || next === 'paste';
  return origin !== 'settings' || next !== 'settings';
}
