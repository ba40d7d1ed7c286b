/** What the tab remembers of a run, and which runs are the reader's own. */
import type { Request, StandIn } from '../../engine/protocol/requests';
import type { SavedRun } from './saved-run';

/** Where a run's scenario came from. The page has chosen it, unless the reader did one of the other things. */
export type Origin = 'file' | 'paste' | 'settings' | 'page';

export interface KeptRun {
  /** Names the run in the history. Runs that the reader never touched may share one. */
  id: number;
  /** The latest copy. A playback has none, and a lesson or an exercise keeps its own work. */
  run: SavedRun | null;
  /** Its fragment. Empty if it is too long for a link, or cannot be shared. */
  link: string;
  origin: Origin;
  loan: Loan | null;
  /** The index of the first entry that leads back to it. Null if none does yet. */
  home: number | null;
}

/** A run is on the stage in the place of another, to which the reader can return. */
export interface Loan {
  standIn: StandIn;
  original: KeptRun;
}

const hasActions = ({ branches }: SavedRun): boolean =>
  branches.all.some(({ actions }) => actions.length > 0);

const hasChangedBranches = ({ branches }: SavedRun): boolean =>
  branches.all.length > 1 || branches.all[0]!.name !== undefined;

/** Whether the reader has acted in it, or has brought or changed its scenario. */
export const isOwnRun = (run: SavedRun): boolean =>
  hasActions(run) || hasChangedBranches(run) || !run.isBundled;

/** A playback has no request. */
export function originOf(request?: Request): Origin {
  if (request === undefined) return 'file';
  if (request.type !== 'open' || request.isAdjusted) return 'settings';
  if (request.from !== undefined) return 'file';
  return request.isNew ? 'paste' : 'page';
}

/** Whether Back must return to a run that `next` replaces. One changed setting after another adds no entries. */
export function needsEntry({ run, origin }: KeptRun, next: Origin = 'page'): boolean {
  if (run === null || !isOwnRun(run)) return false;
  if (hasActions(run) || hasChangedBranches(run)) return true;

  if (origin === 'page') return next === 'file' || next === 'paste';
  return origin !== 'settings' || next !== 'settings';
}

/** A link has only the actions of one branch, and a moment. But it also has the open panels, and checks its replay. */
export function isLinkEnough({ run, link }: KeptRun): boolean {
  if (link === '') return false;
  return run === null || (!hasChangedBranches(run) && run.branches.all[0]!.end.now <= run.moment.now);
}

/** The share of the tab's storage that runs may take, in characters. Older runs then rely on their entries' copies. */
const MAX_STORED_LENGTH = 1_000_000;

/** The newest runs that fit, as JSON. */
export function textOfRuns(runs: readonly KeptRun[]): string {
  const texts: string[] = [];
  let length = 0;

  for (const run of runs.toReversed()) {
    const text = JSON.stringify(run, encodeNumbers);
    if (length + text.length > MAX_STORED_LENGTH) continue;

    length += text.length;
    texts.unshift(text);
  }
  return `[${texts.join()}]`;
}

export function runsInText(text: string | null): KeptRun[] {
  try {
    return [...(JSON.parse(text ?? '[]', decodeNumbers) as KeptRun[])];
  } catch {
    return [];
  }
}

/** JSON has neither typed arrays nor Infinity. */
function encodeNumbers(_: string, value: unknown): unknown {
  if (value instanceof Float64Array) return { floats: Array.from(value, String) };
  return value === Infinity ? { isInfinite: true } : value;
}

function decodeNumbers(_: string, value: { floats?: string[]; isInfinite?: true } | null): unknown {
  if (value?.floats) return Float64Array.from(value.floats, Number);
  return value?.isInfinite ? Infinity : value;
}
