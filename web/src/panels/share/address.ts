/** Connects the `RunHistory` to the browser's address bar and history, and to the page. */
import { effect, type ReadonlySignal } from '@preact/signals';
import { fragmentOf, isLink, MAX_LINK_LENGTH, readLink } from '../../share/link';
import {
  embedded,
  isOpenedAnew,
  readStorage,
  readStorageOnReload,
  writeStorage,
} from '../../state/browser/storage';
import { chosenView } from '../../state/controls/view-choice';
import { branchEdits } from '../../state/inquiries/timeline';
import { activityOnStage, leaveActivity } from '../../state/learner/learning';
import { isSecret } from '../../state/run/export-run';
import { beginLoadingPlace, endLoadingPlace, leavesStage } from '../../state/run/loading';
import { goingTo } from '../../state/run/moment';
import { changes, frame, playing, replacementsDone, runsSeen, watchReplacements } from '../../state/run/run';
import { FREE_PLAY } from '../../state/run/scenarios';
import { selected } from '../../state/run/selection';
import { closeDialog } from '../../ui/dialogs';
import { bottomPanels, view } from '../layout/open-panels';
import { workbench, closeWorkbench } from '../layout/workbench';
import { openText } from '../../state/run/open-text';
import { restoreRun, saveRun, type SavedRun } from './saved-run';
import { runOnScreen, whyNotShareable } from './on-screen';
import { isOpeningRunUntouched, noteOpeningRun } from '../page/opening-run';
import { openShared, showLikeLink } from './opening';
import { runsInText, textOfRuns } from './own-runs';
import type { Browser, HistoryEntry } from './entries';
import { RunHistory, type Page } from './run-history';

/** Min real ms between URL updates. Browsers limit the rate, and a playing run outdates the URL anyway. */
const UPDATE_INTERVAL_MS = { playing: 2000, paused: 300 } as const;

/** The sessionStorage key of the run's fragment, while a view has the address bar. */
const COVERED_RUN = 'raft-playground.covered-run';

/** The sessionStorage key of the runs that the reader has left. */
const LEFT_RUNS = 'raft-playground.left-runs';

/** The addresses that open something other than a shared run. The app knows them, because they lead to every part. */
export interface Routes {
  /** A function that opens the fragment; null if no route matches it. */
  routeOf(fragment: string): ((cancel: AbortSignal) => unknown) | null;
  /** Whether the fragment opens a lesson or an exercise. */
  isActivityAddress(fragment: string): boolean;
  /** The view that covers the stage; null if there is none. */
  openView: ReadonlySignal<{ name: string; address: string } | null>;
}

/** Set by `syncAddress`, before anything reads or writes the address. */
let routes: Routes;

const browser: Browser = {
  current() {
    // Early releases wrote a text.
    const state = history.state as Partial<HistoryEntry> | string | null;
    return { fragment: location.hash, state: typeof state === 'string' ? {} : state };
  },

  write(how, state, fragment) {
    const isCovered = routes.routeOf(fragment) !== null;
    writeStorage(COVERED_RUN, isCovered ? runHistory.link : null, 'sessionStorage');

    const old = history.state as HistoryEntry | null;
    const isSame = fragment === location.hash && old?.runId === state.runId && old.index === state.index;
    if (
      isSame &&
      state.run === lastWritten?.run &&
      state.loan === lastWritten.loan &&
      state.view === old.view
    )
      return;

    lastWritten = state;
    history[`${how}State`](state, '', location.href.split('#')[0]! + fragment);
  },

  store: (runs) => writeStorage(LEFT_RUNS, textOfRuns(runs), 'sessionStorage'),
};

/** Browsers limit how often a page may write an entry, so the same one is not written twice. */
let lastWritten: HistoryEntry | undefined;

const page: Page = {
  kindOf(fragment) {
    if (routes.isActivityAddress(fragment)) return 'activity';
    if (routes.routeOf(fragment)) return 'route';
    return isLink(fragment) ? 'link' : 'none';
  },

  cover() {
    const isActivity = activityOnStage.peek() !== null;
    const shown = embedded ? null : routes.openView.peek();
    if (shown) return { address: shown.address, view: shown.name, isActivity };

    const address = activityOnStage.peek() ?? workbench.peek()?.address;
    return address ? { address, isActivity } : null;
  },

  idle: replacementsDone,

  async capture(inHaste) {
    if (isOpeningRunUntouched()) return { run: null, link: '' };

    const before = runsSeen.peek();
    const link = await linkOfRun(inHaste);
    const run = await runToKeep();
    return runsSeen.peek() === before ? { run, link } : null;
  },

  async uncover(isViewOnly) {
    if (routes.openView.peek()) closeDialog();
    if (isViewOnly) return;

    if (workbench.peek()?.address) closeWorkbench();
    await leaveActivity();
  },

  async openRun({ id: keptAs, run, link }, { cancel, reason }) {
    if (run) {
      const read = reason === 'reload' && link ? await readLink(link) : null;
      const showPanels = read && !('place' in read) ? () => showLikeLink(read) : undefined;
      if (!cancel.aborted) await restoreRun(run, { keptAs }, showPanels);
    } else if (link) await openShared(await readLink(link), undefined, reason === 'new', { keptAs, cancel });
    else if (!embedded) await openText(FREE_PLAY, null, { keptAs });
  },

  openRoute,
};

export const runHistory: RunHistory = new RunHistory(
  browser,
  page,
  embedded ? [] : runsInText(readStorage(LEFT_RUNS, 'sessionStorage')),
);

/** Starts syncing the URL. In an embed that is the frame's URL, which is not visible. `restore` runs before the URL opens. */
export async function syncAddress(known: Routes, restore?: () => Promise<void>): Promise<void> {
  routes = known;

  // Two entries with different runs may have the same fragment, and then only `popstate` fires.
  for (const event of ['popstate', 'hashchange']) addEventListener(event, () => void runHistory.follow());
  if (!embedded) document.body.addEventListener('click', followLink);
  followInput();

  watchReplacements(async (request) => {
    // Even a lesson's run is given back.
    const isLent = request?.type === 'open' && request.standIn !== undefined;
    const last = await (isLent ? saveRun() : runToKeep());
    return () => runHistory.replace(last, request);
  });

  const coveredRun = embedded || !routes.routeOf(location.hash) ? null : readStorageOnReload(COVERED_RUN);
  if (!embedded && !coveredRun && !isLink(location.hash)) noteOpeningRun();
  followChanges();

  await runHistory.start(isOpenedAnew() ? 'new' : 'reload', coveredRun ?? '', restore);
  // The address may name nothing that this page has.
  if (runHistory.isShowing) endLoadingPlace();
}

/** Browsers count neither Esc nor a modifier as input. With Alt or Meta, the key may be their own Back or Forward. */
const isInput = ({ key, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  !altKey && !ctrlKey && !metaKey && !/^(Escape$|Shift$|Browser)/.test(key);

function followInput(): void {
  // Before the page's own handlers, which may open something that needs an entry.
  const first = { capture: true };
  for (const event of ['click', 'drop', 'paste'])
    addEventListener(event, () => runHistory.noteInput(), first);
  addEventListener(
    'keydown',
    (event) => {
      if (isInput(event)) runHistory.noteInput();
    },
    first,
  );
}

function followChanges(): void {
  // Right away, so that an immediate reload finds the view.
  for (const cover of [routes.openView, activityOnStage, workbench])
    cover.subscribe(() => queueMicrotask(() => runHistory.show()));

  let later: ReturnType<typeof setTimeout> | undefined;
  effect(() => {
    // Everything that the URL holds, except the settings, which change along with these.
    const seen = [frame.value, selected.value, view.value, bottomPanels.value, chosenView.value];
    if (seen[0] === null || goingTo.value !== null) return;

    later ??= setTimeout(
      () => {
        later = undefined;
        if (goingTo.peek() === null) void runHistory.record();
      },
      playing.value ? UPDATE_INTERVAL_MS.playing : UPDATE_INTERVAL_MS.paused,
    );
  });

  // The reader's work must not wait as long as a moment does.
  const recordWork = throttled(() => void runHistory.record());
  changes.subscribe(recordWork);
  branchEdits.subscribe(recordWork);

  // Write a new run at once, so that a reload does not bring back the previous one.
  runsSeen.subscribe(() => void runHistory.record(true));

  // On pause, write the URL at once, since the user may copy it.
  playing.subscribe((plays) => {
    if (!plays) void runHistory.record();
  });
}

/** Calls `work` at once, and then at most once in each interval. */
function throttled(work: () => void): () => void {
  let state: 'idle' | 'resting' | 'due' = 'idle';

  function call(): void {
    if (state !== 'idle') {
      state = 'due';
      return;
    }

    state = 'resting';
    work();
    setTimeout(() => {
      const isDue = state === 'due';
      state = 'idle';
      if (isDue) call();
    }, UPDATE_INTERVAL_MS.paused);
  }
  return call;
}

/** The recording that a lesson or an exercise left on the stage, as counted by `changes`. */
let leftByActivity: number | null = null;
let hadActivity = false;

activityOnStage.subscribe((address) => {
  if (hadActivity && address === null) leftByActivity = changes.peek();
  hadActivity = address !== null;
});

/** Null if there is nothing to keep. A lesson or an exercise keeps its own work. */
async function runToKeep(): Promise<SavedRun | null> {
  const isOfActivity = activityOnStage.peek() !== null || changes.peek() === leftByActivity;
  return embedded || isOfActivity || isSecret.peek() ? null : saveRun();
}

/** Empty if the run is too long for a link, or cannot be shared. */
async function linkOfRun(inHaste: boolean): Promise<string> {
  const recording = changes.peek();
  const run = await runOnScreen(inHaste);
  if (changes.peek() !== recording) return linkOfRun(inHaste);
  if (run === null || whyNotShareable(run) !== null) return '';

  const fragment = await fragmentOf(run);
  return fragment.length <= MAX_LINK_LENGTH ? fragment : '';
}

/** The page makes the entry itself, so that a link to the open place adds none. */
function followLink(event: MouseEvent): void {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  const link = event.target instanceof Element ? event.target.closest('a') : null;
  const fragment = link?.getAttribute('href') ?? '';
  if (!routes.routeOf(fragment)) return;

  event.preventDefault();
  if (fragment === location.hash) return;

  const isHere = fragment === '#play' && !routes.routeOf(location.hash);
  void runHistory.visit(fragment, isHere ? 'replace' : 'push');
}

async function openRoute(fragment: string, cancel: AbortSignal): Promise<void> {
  if (embedded && !fragment.startsWith('#scenario.')) {
    if (fragment === '#play') return;

    // Only the page's author can correct the address, so its readers just see the default run.
    // oxlint-disable-next-line no-console
    console.warn('An embed can only show a run or a scenario, so it ignores this address.');
    return;
  }

  // An activity closes the view once it has loaded, so that the previous run does not show meanwhile.
  if (routes.openView.peek() && !routes.isActivityAddress(fragment)) closeDialog();
  if (leavesStage(fragment)) beginLoadingPlace();

  // Some routes go on for long after their workbench has appeared, for example to run a program.
  const before = workbench.peek();
  const stopWatching = workbench.subscribe((shown) => {
    if (shown !== null && shown !== before) endLoadingPlace();
  });
  cancel.addEventListener('abort', endLoadingPlace);

  try {
    await routes.routeOf(fragment)!(cancel);
  } finally {
    stopWatching();
    if (!cancel.aborted) endLoadingPlace();
  }
}
