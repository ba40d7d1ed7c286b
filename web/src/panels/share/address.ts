/** Keeps the current run in the address bar, and opens links entered there. */
import { effect } from '@preact/signals';
import { fragmentOf, isLink, MAX_LINK_LENGTH, readLink } from '../../share/link';
import { embedded, isOpenedAnew } from '../../state/kept';
import { wantLesson } from '../../state/learning';
import { goingTo } from '../../state/moment';
import { fetched } from '../../state/parts';
import { puzzleRequest, type PuzzleRequest } from '../../state/puzzles';
import { programs } from '../programs';
import { changes, frame, playing, runsSeen } from '../../state/run';
import { selected } from '../../state/selection';
import { openDialog } from '../../ui/dialogs';
import { bottomPanels, view } from '../view';
import { openShared } from './opening';
import { runOnScreen, whyNotShareable } from './on-screen';

/** Min real ms between URL updates. Browsers limit the rate, and a playing run outdates the URL anyway. */
const UPDATE_INTERVAL_MS = { playing: 2000, standing: 300 } as const;

/** The fragment that the page last wrote or opened, to distinguish it from one that the user enters. */
let written = '';

/** Whether the URL's run is still replaying to its moment. The URL must not change until then. */
let isOpening = false;

/** Starts syncing the URL. In an embed that is the frame's URL, which is not visible. */
export async function keepAddress(): Promise<void> {
  addEventListener('hashchange', () => void openAddress());
  await openAddress(isOpenedAnew());
  let later: ReturnType<typeof setTimeout> | undefined;
  effect(() => {
    // Everything that the URL holds, except the settings, which change along with these.
    const seen = [frame.value, changes.value, selected.value, view.value, bottomPanels.value];
    if (seen[0] === null || goingTo.value !== null) return;
    later ??= setTimeout(
      () => {
        later = undefined;
        void write();
      },
      playing.value ? UPDATE_INTERVAL_MS.playing : UPDATE_INTERVAL_MS.standing,
    );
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

async function openAddress(isNew = true): Promise<void> {
  if (!hasUnopenedLink()) return;
  written = location.hash;
  const openPart = PARTS.get(written);
  if (openPart) await openPart();
  else if (isCourse(written)) await (await fetched(() => import('../course')))?.openCourseLink(written);
  else if (isProgram(written)) await (await programs())?.openProgramLink(written);
  else if (isPuzzle(written)) openPuzzles({ show: 'link', fragment: written });
  else if (isServed(written)) (await programs())?.openServed(written.slice('#go.'.length));
  else if (isServedTest(written))
    await (
      await fetched(() => import('../recorded-test/served'))
    )?.openServedTest(written.slice('#test.'.length));
  else if (isLesson(written)) wantLesson(written.slice('#lesson.'.length));
  else if (isBundled(written))
    await (await fetched(() => import('./bundled-link')))?.openBundled(written.slice('#scenario.'.length));
  else {
    isOpening = true;
    await openShared(await readLink(written), undefined, isNew).finally(() => (isOpening = false));
  }
}

/** Fragments that open a part of the page. The manual links to them. */
const PARTS = new Map<string, () => unknown>([
  ['#learn', () => (openDialog.value = 'lessons')],
  ['#write', async () => (await programs())?.openProgram()],
  ['#puzzles', () => openPuzzles({ show: 'drawing' })],
  ['#practice', () => openPuzzles({ show: 'practice' })],
  ['#practice.possible', () => openPuzzles({ show: 'practice', question: 'possible' })],
  ['#practice.winners', () => openPuzzles({ show: 'practice', question: 'winners' })],
  ['#practice.safe', () => openPuzzles({ show: 'practice', question: 'safe' })],
  ['#teach', () => (openDialog.value = 'teach')],
  ['#logs', async () => (await fetched(() => import('../sources/open')))?.openLogsPanel()],
]);

function openPuzzles(request: PuzzleRequest): void {
  puzzleRequest.value = request;
  openDialog.value = 'puzzles';
}

const isPuzzle = (fragment: string): boolean => fragment.startsWith('#puzzle.');

const isProgram = (fragment: string): boolean => fragment.startsWith('#program.');

/** `raft-playground open` makes such an address. */
const isServed = (fragment: string): boolean => fragment.startsWith('#go.');

/** So does `raft-playground test --open`. */
const isServedTest = (fragment: string): boolean => fragment.startsWith('#test.');

const isBundled = (fragment: string): boolean => fragment.startsWith('#scenario.');

const isLesson = (fragment: string): boolean => fragment.startsWith('#lesson.');

const isCourse = (fragment: string): boolean => fragment.startsWith('#course.');

/** Whether the URL holds a link that has not been opened yet. */
function hasUnopenedLink(): boolean {
  const { hash } = location;
  // An embed opens only runs, and stores nothing.
  return (
    hash !== written &&
    (isLink(hash) ||
      (!embedded &&
        ([isCourse, isProgram, isPuzzle, isServed, isServedTest, isBundled, isLesson].some((is) =>
          is(hash),
        ) ||
          PARTS.has(hash))))
  );
}

/** The run as a fragment, or null if it is too long or cannot be shared. */
export async function fragmentOfRun(inHaste = false): Promise<string | null> {
  const run = await runOnScreen(inHaste);
  if (run === null || whyNotShareable(run) !== null) return null;
  const fragment = await fragmentOf(run);
  return fragment.length <= MAX_LINK_LENGTH ? fragment : null;
}

async function write(isNew = false): Promise<void> {
  const run = runsSeen.peek();
  const fragment = await fragmentOfRun(isNew);
  if (runsSeen.peek() !== run || (isNew ? isOpening : goingTo.peek() !== null)) return;
  // The user may have entered a link whose `hashchange` has not fired yet.
  if (hasUnopenedLink()) return;
  const next = location.href.split('#')[0]! + (fragment ?? '');
  if (next === location.href) return;
  history.replaceState(history.state, '', next);
  written = location.hash;
}
