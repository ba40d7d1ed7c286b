/** Takes the run to compare from the stage. */
import { computed } from '@preact/signals';
import { exportRun, isSecret } from '../../state/run/export-run';
import { guard } from '../../state/run/limits';
import { revisionIn } from '../../engine/run/revision';
import { playback, scenarioText } from '../../state/run/run';
import { runHistory } from '../share/address';
import { hasOwnSettings } from '../settings/start-over';
import { carryVariation } from './carry-variation';
import { isWatching } from './stand-in';
import { choices, refusal, request, start } from './state';

/** Why the run on the stage cannot be compared. */
export const obstacle = computed(() => {
  if (isSecret.value || guard.value !== null) return 'Leave the exercise first.';
  return playback.value ? 'Open a scenario first: Compare only repeats runs of the built-in Raft.' : null;
});

/** Whether we have chosen `setup_first` for the last scenario, so that it must not carry over to the next. */
let isSetupDefault = false;

/** Compares the run on the stage, with the options so far. */
export async function takeFromStage(): Promise<void> {
  if (obstacle.peek() !== null) return;
  const isRepeatedRun = isWatching.peek();
  if (isRepeatedRun) runHistory.endLoan();

  const scenario = await exportRun();
  const before = request.peek();
  if (scenario === '' || scenario === before?.scenario) return;

  const options = { ...before?.options };
  if (before) options.vary = carryVariation(options.vary, before.scenario, scenario);
  // A repeated run's actions are already delayed.
  if (isRepeatedRun) options.delay_ms = undefined;
  if (isSetupDefault && options.setup_first === false) options.setup_first = undefined;
  if (hasOwnSettings()) options.setup_first ??= true;

  // The export names a revision, so the core cannot see that the scenario's times were written by hand.
  isSetupDefault = options.setup_first === undefined && revisionIn(scenarioText.peek() ?? '') === undefined;
  if (isSetupDefault) options.setup_first = false;

  const isRefused = async (vary: string | undefined): Promise<boolean> => {
    const wanted = { scenario, options: { ...options, vary } };
    await start(wanted);
    return request.peek() === wanted && refusal.peek()?.place === 'vary';
  };
  if (!(await isRefused(options.vary))) return;

  // The new run may have other regions, or lack what varied.
  const choice = choices.peek().find(({ key }) => options.vary?.startsWith(`${key}=`));
  if (!choice || (await isRefused(`${choice.key}=${choice.values}`))) await isRefused(undefined);
}
