/** Puts single runs of the comparison on the stage, where they stand in for the reader's own run. */
import { computed, signal } from '@preact/signals';
import { CoreWorker } from '../../engine/jobs/core-client';
import type { Metric } from '../../engine/pkg/raft_playground.js';
import type { StandIn } from '../../engine/protocol/requests';
import { goTo } from '../../state/run/moment';
import { prefersStill } from '../../state/browser/motion';
import { notify } from '../../state/browser/notices';
import { actions, changes, play, scenarioText } from '../../state/run/run';
import { reasonOf } from '../../workers/serve';
import { openText } from '../../state/run/open-text';
import { runHistory } from '../share/address';
import { unfoldChart } from '../timeline/chart/fold';
import { replacementDone, request, type Result } from './state';

/** A run opens this long before its outage, in µs. */
const LEAD_IN = 20_000;

export interface RunId {
  variant: number;
  seed: number;
}

/** The run that the panel has last opened, with the value of `changes` after that. */
const opened = signal<(RunId & { of: Result['request']; changes: number }) | null>(null);

/** What the stage has instead of the reader's own run, if anything. */
export const standIn = computed(() => runHistory.loan.value?.standIn ?? null);

export const VARIANT: StandIn = { is: 'variant' };

/** Whether the stage has one of the repeated runs instead of the compared one. */
export const isWatching = computed(() => standIn.value?.is === 'repeat');

/** Whether the reader has acted in that run. */
export const hasActed = computed(
  () => isWatching.value && (actions.value.length > 0 || changes.value > (opened.value?.changes ?? Infinity)),
);

/** The current comparison's run on the stage. */
export const onStage = computed((): RunId | null => {
  const isCurrent =
    isWatching.value && opened.value?.of === request.value && opened.value.changes === changes.value;
  return isCurrent ? opened.value : null;
});

let replaying: CoreWorker | undefined;

export async function watch(
  { request: of }: Result,
  { variant, seed }: RunId,
  metric: Metric,
): Promise<void> {
  replaying?.close();
  const worker = (replaying = new CoreWorker());

  try {
    const { text, end, moment } = await worker.call('comparedScenario', [of, variant, seed, metric]);
    const repeat: StandIn = { is: 'repeat', compared: of.scenario };

    opened.value = null;
    if (await openText(text, null, { to: 0, standIn: repeat })) return;
    opened.value = { of, variant, seed, changes: changes.peek() };

    // The chart has the figure that she has clicked. Only load opens it by itself.
    unfoldChart();

    // The timeline shows only as much as the run has reached.
    await goTo(end);
    if (moment === null || scenarioText.peek() !== text) return;
    await goTo(Math.max(moment - LEAD_IN, 0));
    if (!prefersStill()) play();
  } catch (thrown) {
    if (replaying === worker) notify(`The run could not be opened: ${reasonOf(thrown)}`, 'bad');
  } finally {
    worker.close();
  }
}

/** Puts the reader's own run back on the stage, also if its stand-in is still on the way there. */
export async function returnToOriginal(): Promise<void> {
  replaying?.close();
  replaying = undefined;

  await replacementDone();
  await runHistory.giveBack();
}
