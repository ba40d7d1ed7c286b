/**
 * Keeps the open view, activity or workbench in the address bar, or else the current run, and opens links entered there.
 *
 * Opening or closing a view adds an entry to the browser's history. Back and Forward between those
 * entries change only the view, so they never discard work on the stage. Replacing a run of the reader's own adds an
 * entry too, and Back returns to that run.
 */
import { effect } from '@preact/signals';
import type { Request } from '../../engine/protocol/requests';
import { fragmentOf, isLink, MAX_LINK_LENGTH, readLink } from '../../share/link';
import { embedded, isOpenedAnew, writeStorage, readStorageOnReload } from '../../state/browser/storage';
import { activityOnStage, leaveActivity } from '../../state/learner/learning';
import { beginLoadingPlace, endLoadingPlace, leavesStage } from '../../state/run/loading';
import { goingTo } from '../../state/run/moment';
import { changes, frame, playing, runsSeen, watchReplacements } from '../../state/run/run';
import { FREE_PLAY } from '../../state/run/scenarios';
import { selected } from '../../state/run/selection';
import { openDialog, type DialogName } from '../../ui/dialogs';
import { bottomPanels, view, workbench } from '../view';
import { chosenView } from '../../state/controls/view-choice';
import { openText } from '../open-text';
import { restoreRun, type SavedRun } from '../saved-run';
import {
  currentEntry,
  isOwnRun,
  needsEntry,
  originOf,
  replacedRuns,
  runOfEntry,
  runToKeep,
  type HistoryEntry,
  type Origin,
} from './own-runs';
import { isOpeningRunUntouched, noteOpeningRun } from './opening-run';
import { openShared } from './opening';
import { runOnScreen, whyNotShareable } from './on-screen';
import { isActivityAddress, openView, routeOf } from './routes';

/** Min real ms between URL updates. Browsers limit the rate, and a playing run outdates the URL anyway. */
const UPDATE_INTERVAL_MS = { playing: 2000, standing: 300 } as const;

/** The fragment that the page last wrote or opened, to distinguish it from one that the user enters. */
let written = '';

/** Whether the URL's run is still replaying to its moment. The URL must not change until then. */
let isOpening = false;

/** The sessionStorage key of the run's fragment, while a view has the address bar. */
const COVERED_RUN = 'raft-playground.covered-run';

/** The run's latest fragment. */
let runFragment = '';

/** Identifies the history entries since the user last entered a link. They share the stage. */
let visit = Math.random();

/** Identifies the run on the stage in the history. Runs that the reader never touched may share one. */
let runId = Math.random();

/** The latest copy of the run on the stage, if it is the reader's own. */
let ownRun: SavedRun | null = null;

/** Where the run on the stage came from. */
let origin: Origin = 'page';

/** Runs that were replaced, and still need an entry for Back to return to. */
const awaitingEntry: { fragment: string; state: HistoryEntry }[] = [];

/** Whether the browser has made or chosen the current entry, so that the replaced run's entry exists already. */
let isNavigating = false;

const stateOf = (fragment: string): HistoryEntry => ({
  place: `${visit}${fragment}`,
  runId,
  run: ownRun,
  origin,
});

const isOwnEntry = (): boolean => currentEntry()?.place === stateOf(location.hash).place;

/** The view of the current history entry. */
let viewOfEntry: DialogName | undefined;

/** How many addresses are being opened. The views that they open need no further entry. */
let following = 0;

/** Starts syncing the URL. In an embed that is the frame's URL, which is not visible. `restore` runs before the URL opens. */
export async function syncAddress(restore?: () => Promise<void>): Promise<void> {
  addEventListener('hashchange', onHashChange);
  if (!embedded) {
    document.body.addEventListener('click', followLink);
    // Two entries with different runs may have the same fragment.
    addEventListener('popstate', onPopState);
  }
  const coveredRun = embedded ? null : readStorageOnReload(COVERED_RUN);
  if (!embedded && !coveredRun && !isLink(location.hash)) noteOpeningRun();
  if (!(await restoreAfterReload()) && coveredRun && routeOf(location.hash)) await openRun(coveredRun, false);
  await restore?.();
  await openAddress(isOpenedAnew());
  if (!embedded) watchReplacements(keepReplacedRun);
  // The address may name nothing that this page has.
  if (following === 0) endLoadingPlace();

  // Right away, so that an immediate reload finds the view.
  openView.subscribe(() => queueMicrotask(showAddress));
  activityOnStage.subscribe(() => queueMicrotask(showAddress));
  workbench.subscribe(() => queueMicrotask(showAddress));
  let later: ReturnType<typeof setTimeout> | undefined;
  effect(() => {
    // Everything that the URL holds, except the settings, which change along with these.
    const seen = [
      frame.value,
      changes.value,
      selected.value,
      view.value,
      bottomPanels.value,
      chosenView.value,
    ];
    if (seen[0] === null || goingTo.value !== null) return;
    later ??= setTimeout(
      () => {
        later = undefined;
        void write();
      },
      playing.value ? UPDATE_INTERVAL_MS.playing : UPDATE_INTERVAL_MS.standing,
    );
  });
  // An action must not wait as long as a playing run's moment does.
  let soon: ReturnType<typeof setTimeout> | undefined;
  changes.subscribe(() => {
    soon ??= setTimeout(() => {
      soon = undefined;
      if (playing.peek()) void write();
    }, UPDATE_INTERVAL_MS.standing);
  });
  // Write a new run at once, so that a reload does not bring back the previous one.
  let run = runsSeen.peek();
  runsSeen.subscribe((now) => {
    if (now !== run) void write(true);
    run = now;
  });
  // On pause, write the URL at once, since the user may copy it.
  playing.subscribe((plays) => {
    if (!plays) void write();
  });
}

/** Returns whether it did. A link is enough for a run that fits into one and has a single branch. */
async function restoreAfterReload(): Promise<boolean> {
  const entry = embedded ? null : currentEntry();
  if (entry === null) return false;

  ({ runId, origin } = entry);
  const hasLink = isLink(location.hash) || Boolean(readStorageOnReload(COVERED_RUN));
  if (entry.run === null || (hasLink && entry.run.branches.all.length === 1)) return false;

  if (!(await restoreOwnRun(entry.run))) return false;
  if (!routeOf(location.hash)) written = runFragment = location.hash;
  return true;
}

async function restoreOwnRun(run: SavedRun): Promise<boolean> {
  isOpening = true;
  const isRestored = await restoreRun(run).finally(() => (isOpening = false));
  if (isRestored) ownRun = run;
  return isRestored;
}

async function keepReplacedRun(request?: Request): Promise<() => void> {
  const run = await runToKeep();
  const next = originOf(request);

  return () => {
    ownRun = null;
    const isOwn = run !== null && needsEntry(run, origin, next);

    if (run && (isOwn || isNavigating)) replacedRuns.set(runId, run);
    if (isOwn && !isNavigating)
      awaitingEntry.push({ fragment: runFragment, state: { ...stateOf(runFragment), run } });
    if (isOwn || isNavigating) runId = Math.random();
    origin = next;
  };
}

/** Runs `open` for an entry that the user has gone to, or a link that they have entered. */
async function navigate(open: () => Promise<void>): Promise<void> {
  isNavigating = !routeOf(location.hash);
  await open().finally(() => (isNavigating = false));
}

/** This comes before `hashchange`, which then finds its address open already. */
function onPopState(): void {
  const entry = routeOf(location.hash) ? null : currentEntry();
  const run = entry && entry.runId !== runId ? runOfEntry(entry) : null;
  if (entry && run) void navigate(() => returnToEntry(entry, run));
}

function onHashChange(): void {
  if (hasUnopenedLink()) void navigate(openAddress);
}

async function returnToEntry(entry: HistoryEntry, run: SavedRun): Promise<void> {
  written = runFragment = location.hash;
  following += 1;
  try {
    openDialog.value = null;
    if (workbench.peek()?.address) workbench.value = null;
    await leaveActivity();
    if (await restoreOwnRun(run)) ({ runId, origin } = entry);
  } finally {
    following -= 1;
    viewOfEntry = openView.peek()?.name;
  }

  // The reader may act in it now, and the entries get newer copies.
  replacedRuns.delete(entry.runId);
  void write();
}

/** A link within the page adds an entry that shares the stage. The browser's own entry would start a new visit. */
function followLink(event: MouseEvent): void {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  const link = event.target instanceof Element ? event.target.closest('a') : null;
  const fragment = link?.getAttribute('href') ?? '';
  if (!routeOf(fragment)) return;

  event.preventDefault();
  const isHere = fragment === location.hash || (fragment === '#play' && !routeOf(location.hash));
  if (isHere) history.replaceState(stateOf(fragment), '', fragment);
  else history.pushState(stateOf(fragment), '', fragment);
  void openAddress();
}

async function openAddress(isNew = true): Promise<void> {
  if (!hasUnopenedLink()) return;
  written = location.hash;
  const sharesStage = isOwnEntry();
  if (!sharesStage) visit = Math.random();
  const route = routeOf(written);
  following += 1;
  try {
    // An activity closes the view once it has loaded, so that the previous run does not show meanwhile.
    if (openView.peek() && !isActivityAddress(written)) openDialog.value = null;

    if (route) await openRoute(route);
    else if (written === '' && !sharesStage) await returnToRun(written);
    else if (!sharesStage) await openRun(written, isNew);
    else if (activityOnStage.peek()) await returnToRun(written);
    else if (workbench.peek()?.address) workbench.value = null;
  } finally {
    following -= 1;
    viewOfEntry = openView.peek()?.name;
  }
  void write();
}

async function openRoute(route: () => unknown): Promise<void> {
  if (embedded && !written.startsWith('#scenario.')) {
    if (written === '#play') return;

    // Only the page's author can correct the address, so its readers just see the default run.
    // oxlint-disable-next-line no-console
    console.warn('An embed can only show a run or a scenario, so it ignores this address.');
    return;
  }
  if (leavesStage(written)) beginLoadingPlace();

  // Some routes go on for long after their workbench has appeared, for example to run a program.
  const before = workbench.peek();
  const stopWatching = workbench.subscribe((shown) => {
    if (shown !== null && shown !== before) endLoadingPlace();
  });

  try {
    await route();
  } finally {
    stopWatching();
    endLoadingPlace();
  }
}

/** Goes back from a lesson or exercise, which keeps its work, to the run that it replaced. */
async function returnToRun(fragment: string): Promise<void> {
  // An entry without a fragment stands for the opening run, or for a run that is too long for a link.
  const wasReplaced = activityOnStage.peek() !== null || runFragment !== '';
  if (workbench.peek()?.address) workbench.value = null;
  await leaveActivity();

  if (isLink(fragment)) await openRun(fragment, false);
  else if (wasReplaced) await openText(FREE_PLAY);
}

async function openRun(fragment: string, isNew: boolean): Promise<void> {
  isOpening = true;
  runFragment = fragment;
  await openShared(await readLink(fragment), undefined, isNew).finally(() => (isOpening = false));
}

/** Whether the URL holds a link that has not been opened yet. */
function hasUnopenedLink(): boolean {
  const { hash } = location;
  if (hash === written) return false;
  if (embedded) return isLink(hash) || routeOf(hash) !== null;
  // The opening run, and a run that cannot be shared, have an entry without a fragment.
  return isLink(hash) || routeOf(hash) !== null || (hash === '' && history.state !== null);
}

/** The run as a fragment, or null if it is too long or cannot be shared. */
async function fragmentOfRun(inHaste = false): Promise<string | null> {
  const run = await runOnScreen(inHaste);
  if (run === null || whyNotShareable(run) !== null) return null;
  const fragment = await fragmentOf(run);
  return fragment.length <= MAX_LINK_LENGTH ? fragment : null;
}

async function write(isNew = false): Promise<void> {
  const run = runsSeen.peek();
  const fragment = isOpeningRunUntouched() ? null : await fragmentOfRun(isNew);
  const copy = embedded || isOpeningRunUntouched() ? null : await runToKeep();
  if (runsSeen.peek() !== run || (isNew ? isOpening : goingTo.peek() !== null)) return;
  runFragment = fragment ?? '';
  ownRun = copy && isOwnRun(copy) ? copy : null;
  showAddress();
}

const addressWith = (fragment: string): string => location.href.split('#')[0]! + fragment;

/** The copy of the run that was last written to the history. */
let copyInEntry: SavedRun | null = null;

/** Puts them right before the new run, so that one step back is enough. Returns whether there were any. */
function addEntriesOfReplacedRuns(): boolean {
  const waiting = awaitingEntry.splice(0);
  // From a lesson, an exercise or a student's run, Back leads to the list that it was chosen from, and then to the run.
  if (activityOnStage.peek() !== null || viewOfEntry === 'teach') return false;

  for (const [nth, { fragment, state }] of waiting.entries()) {
    if (nth === 0 && viewOfEntry === undefined) history.replaceState(state, '', addressWith(fragment));
    else history.pushState(state, '', addressWith(fragment));
  }
  return waiting.length > 0;
}

function showAddress(): void {
  // The user may have entered a link whose `hashchange` has not fired yet.
  if (following > 0 || hasUnopenedLink()) return;
  const shown = embedded ? null : openView.peek();
  const cover = shown?.address ?? activityOnStage.peek() ?? workbench.peek()?.address ?? null;
  writeStorage(COVERED_RUN, cover && runFragment, 'sessionStorage');
  const fragment = cover ?? runFragment;
  const next = addressWith(fragment);

  const hasReplacedRun = !shown && addEntriesOfReplacedRuns();
  const isOutdated =
    next !== location.href || !isOwnEntry() || currentEntry()?.runId !== runId || ownRun !== copyInEntry;
  if (hasReplacedRun || shown?.name !== viewOfEntry) history.pushState(stateOf(fragment), '', next);
  else if (isOutdated) history.replaceState(stateOf(fragment), '', next);

  copyInEntry = ownRun;
  viewOfEntry = shown?.name;
  written = location.hash;
}
