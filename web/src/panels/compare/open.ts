/** Opens Compare on the stage's run, an experiment or a link, and keeps it in step with the stage and the address. */
import { computed, effect } from '@preact/signals';
import { readCompareLink, type SharedComparison } from '../../share/compare-link';
import { exportRun } from '../../state/run/export-run';
import { leaveActivity } from '../../state/learner/learning';
import { notifyError } from '../../state/browser/notices';
import { changes } from '../../state/run/run';
import type { Experiment } from '../../state/run/scenario-list';
import { openText } from '../../state/run/open-text';
import { room } from '../../state/browser/screen-size';
import { hasTask } from '../../state/places/activity-card';
import { closeAllPanels } from '../layout/open-panels';
import { workbench, openWorkbench, closeWorkbench } from '../layout/workbench';
import { isAnotherRunSinceClose, noteClosed } from './close';
import { fragmentNow } from './export';
import { Panel } from './panel';
import { takeFromStage } from './stage';
import { isWatching, standIn, VARIANT } from './stand-in';
import { forgetComparison, request, start, startAnew } from './state';

/** A slider changes the run many times a second. In real ms. */
const SETTLE_MS = 400;

const isOpen = computed(() => workbench.value?.Panel === Panel);

function show(): void {
  // A smaller page has room for one panel only.
  if (room.peek() !== 'wide') closeAllPanels();
  if (!isOpen.peek()) openWorkbench({ name: 'Compare', Panel, address: '#compare' });
}

export async function compareStage(): Promise<void> {
  await leaveActivity();

  // The options and results of another run would only confuse.
  if (!isOpen.peek() && isAnotherRunSinceClose()) forgetComparison();

  show();
  const shown = standIn.peek();
  if (shown?.is !== 'repeat') void takeFromStage();
  else if (request.peek() === null) void start({ scenario: shown.compared, options: {} });
}

export async function openExperiment({ measure, ...options }: Experiment): Promise<void> {
  begin({ scenario: await exportRun(), options, measure });
}

export async function openCompareLink(fragment: string, cancel: AbortSignal): Promise<void> {
  const shared = await readCompareLink(fragment);
  if ('place' in shared) {
    notifyError(shared);
    return;
  }
  await leaveActivity();

  // After a reload, the stage already has this run or one of its repeats, at the reader's moment.
  const shown = standIn.peek();
  const compared = shown?.is === 'repeat' ? shown.compared : await exportRun();
  if (cancel.aborted) return;

  // The stage may have a repeat of an earlier comparison. The way back to the reader's run must stay then.
  const keepsLoan = shown !== null && { standIn: VARIANT };

  if (shared.scenario === compared) begin(shared);
  else if ((await openText(shared.scenario, null, { to: 0, ...keepsLoan })) === null)
    begin({ ...shared, scenario: await exportRun() });
}

function begin(shared: SharedComparison): void {
  startAnew({ scenario: shared.scenario, options: shared.options }, shared.measure);
  show();
}

isOpen.subscribe((open) => {
  if (!open) noteClosed();
});

hasTask.subscribe((has) => {
  if (has && isOpen.peek()) closeWorkbench();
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
    if (isCurrent) openWorkbench({ ...workbench.peek()!, address: fragment ?? '#compare' });
  });
  return () => void (isCurrent = false);
});
