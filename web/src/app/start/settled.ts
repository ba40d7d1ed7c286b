/** Start-up work that waits until the cluster runs. */
import { workbench } from '../../panels/layout/workbench';
import { beginIntroduction, inStory } from '../../state/places/introduction';
import { cacheForOffline } from '../../panels/page/offline';
import { syncAddress } from '../../panels/share/address';
import { isActivityAddress, openView, routeOf } from '../routes/routes';
import { syncSpeedToStorage } from '../../state/run/preferences';
import { embedded, writeStorage, readStorageOnReload } from '../../state/browser/storage';
import { activities, openLessonBefore } from '../../state/learner/learning';
import { importOrNotify } from '../../state/browser/parts';
import { prefersStill } from '../../state/browser/motion';
import { frame, open, play } from '../../state/run/run';
import { keepNotices } from '../../state/browser/notices';
import { FIRST_SCENARIO, FREE_PLAY } from '../../state/run/scenarios';

/** The delay before caching the page for offline use, in real ms. */
const OFFLINE_DELAY = 2000;

/** The sessionStorage key of the open workbench's name. */
const OPEN_WORKBENCH = 'raft-playground.workbench';

const taskEditor = () => importOrNotify(() => import('../../teach/question-editor/open'));
const failureSearch = () => importOrNotify(() => import('../../search/failure-search'));

const showEditor = async () => (await taskEditor())?.showEditor();
const showRandomSearch = async () => (await failureSearch())?.openSearch('random');
const showExhaustiveSearch = async () => (await failureSearch())?.openSearch('exhaustive');

/** The workbenches that a reload reopens, by name. The others have an address. */
const WORKBENCHES = new Map([
  ['Write questions for students', showEditor],
  ['Search for a failure: random schedules', showRandomSearch],
  ['Search for a failure: every schedule', showExhaustiveSearch],
]);

/** The sessionStorage key that is set while the introduction runs. */
const IN_INTRODUCTION = 'raft-playground.introduction';

/** A reload opens the link in the address, which has the introduction's run but not its words. */
function resumeIntroduction(): void {
  if (readStorageOnReload(IN_INTRODUCTION) && /^#\d/.test(location.hash)) {
    beginIntroduction();
    if (!prefersStill()) play();
  }
  inStory.subscribe((runs) => writeStorage(IN_INTRODUCTION, runs ? 'yes' : null, 'sessionStorage'));
}

function reopenWorkbench(): void {
  void WORKBENCHES.get(readStorageOnReload(OPEN_WORKBENCH) ?? '')?.();
  workbench.subscribe((shown) => writeStorage(OPEN_WORKBENCH, shown?.name ?? null, 'sessionStorage'));
}

export async function settled(): Promise<void> {
  // The address of a lesson or exercise would open it without the work that the tab has saved.
  const restoresFirst = !embedded && isActivityAddress(location.hash);
  await syncAddress({ routeOf, isActivityAddress, openView }, restoresFirst ? restoreActivity : undefined);

  if (frame.peek() === null) await replaceRefusedLink();
  if (embedded) return;

  resumeIntroduction();
  syncSpeedToStorage();
  reopenWorkbench();

  // Wait, so that fetching the remaining files does not slow down the start.
  setTimeout(() => void cacheForOffline(), OFFLINE_DELAY);
  if (!restoresFirst) await restoreActivity();
}

/** Opening a run clears errors, but the link's error explains why the stage shows another run. */
async function replaceRefusedLink(): Promise<void> {
  const restoreNotices = keepNotices();
  await open(embedded ? FIRST_SCENARIO : FREE_PLAY);
  restoreNotices();
}

async function restoreActivity(): Promise<void> {
  const left = openLessonBefore();
  if (left === null) return;

  await activities();
  const restore = await importOrNotify(() => import('../../lessons/state/restore'));
  await restore?.restoreTask(left);
}
