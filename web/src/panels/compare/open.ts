/** Opens Compare on the stage's run, an experiment or a link, and keeps it in step with the stage and the address. */
import { computed, effect } from '@preact/signals';
import { readCompareLink, type SharedComparison } from '../../share/compare-link';
import { exportRun } from '../../state/run/export-run';
import { leaveActivity } from '../../state/learner/learning';
import { notifyError } from '../../state/browser/notices';
import { changes, runsSeen } from '../../state/run/run';
import type { Experiment } from '../../state/run/scenario-list';
import { openText } from '../open-text';
import { closeAllPanels, hasTask, room, workbench } from '../view';
import { fragmentNow } from './export';
import { Panel } from './panel';
import { isWatching, takeFromStage } from './stage';
import { measure, request, result, start, stop } from './state';

/** A slider changes the run many times a second. In real ms. */
const SETTLE_MS = 400;

const isOpen = computed(() => workbench.value?.Panel === Panel);

let runAtClose = 0;

function show(): void {
  // A smaller page has room for one panel only.
  if (room.peek() !== 'wide') closeAllPanels();
  if (!isOpen.peek()) workbench.value = { name: 'Compare', Panel, address: '#compare' };
}

export async function compareStage(): Promise<void> {
  await leaveActivity();

  // The options and results of another run would only confuse.
  if (!isOpen.peek() && runsSeen.peek() !== runAtClose) {
    request.value = result.value = null;
    measure.value = undefined;
  }

  show();
  if (!isWatching.peek() || request.peek() === null) void takeFromStage();
}

export async function openExperiment({ measure, ...options }: Experiment): Promise<void> {
  await begin({ options, measure });
}

export async function openCompareLink(fragment: string): Promise<void> {
  const shared = await readCompareLink(fragment);
  if ('place' in shared) {
    notifyError(shared);
    return;
  }
  await leaveActivity();

  // After a reload, the stage already has this run, at the reader's moment.
  const isOnStage = shared.scenario === (await exportRun());
  if (isOnStage || (await openText(shared.scenario, null, { to: 0 })) === null) await begin(shared);
}

async function begin(shared: Omit<SharedComparison, 'scenario'>): Promise<void> {
  const scenario = await exportRun();
  result.value = null;
  measure.value = shared.measure;

  void start({ scenario, options: shared.options });
  show();
}

isOpen.subscribe((open) => {
  if (open) return;

  stop();
  runAtClose = runsSeen.peek();
});

hasTask.subscribe((has) => {
  if (has && isOpen.peek()) workbench.value = null;
});

// Follow what the reader does in the original run.
let settling: ReturnType<typeof setTimeout> | undefined;
changes.subscribe(() => {
  clearTimeout(settling);
  settling = setTimeout(() => {
    if (isOpen.peek() && !isWatching.peek()) void takeFromStage();
  }, SETTLE_MS);
});

effect(() => {
  if (!isOpen.value) return undefined;

  let isCurrent = true;
  void fragmentNow().then((fragment) => {
    if (isCurrent) workbench.value = { ...workbench.peek()!, address: fragment ?? '#compare' };
  });
  return () => void (isCurrent = false);
});
