/** Makes one of the repeated runs the compared one: to keep its value, or to switch to another Raft. */
import { CoreWorker } from '../../engine/jobs/core-client';
import type { RaftChoice } from '../../engine/pkg/raft_playground.js';
import { exportRun } from '../../state/run/export-run';
import { notify } from '../../state/browser/notices';
import { reasonOf } from '../../workers/serve';
import { openText } from '../../state/run/open-text';
import { carryPastSetup } from './carry-variation';
import type { ScenarioFile } from './edit';
import { VARIANT, type RunId } from './stand-in';
import { choices, replaceOnce, request, start, type Result } from './state';

/** How many seeds may be needed to find a run in which no fault is skipped. */
const SEEDS_TO_TRY = 5;

/** A run of this variant that has skipped no action, and so can stand for all of them. */
export function completeRun({ runs }: Pick<Result, 'runs'>, variant: number): RunId | undefined {
  const skips = new Set(['no_leader', 'too_few_replicas', 'too_many_events']);
  return runs.find((run) => run.variant === variant && !run.flags.some((flag) => skips.has(flag)));
}

/** Compares one of the runs from now on, so that its value stays while something else varies. */
export function keepValue({ request: of, plan }: Result, { variant, seed }: RunId): Promise<void> {
  return replaceCompared(async (worker) => {
    const { text } = await worker.call('comparedScenario', [of, variant, seed, plan.metric]);
    if (request.peek() !== of || (await openText(text, null, { to: 0, standIn: VARIANT }))) return;

    const { seeds, setup_first } = of.options;
    void start({ scenario: await exportRun(), options: { seeds, setup_first } });
    document.querySelector<HTMLElement>('.compare-vary select')?.focus();
  });
}

/** Other timers elect another leader. So the new compared run is a repeated one, whose faults hit the same roles. */
export function switchRaft(choice: RaftChoice): Promise<void> {
  return replaceCompared(async (worker) => {
    const of = request.peek()!;
    const switched = { ...of, options: { ...of.options, until_ms: undefined, vary: `raft=${choice}` } };
    const runs = await worker.call('compareRuns', [switched, 0, SEEDS_TO_TRY]);
    const run = completeRun({ runs }, 0);
    if (!run) throw new Error('with that Raft, a fault finds no leader. Delay the actions first.');

    const { text } = await worker.call('comparedScenario', [switched, 0, run.seed, 'elections']);
    const hadEnd = (JSON.parse(of.scenario) as ScenarioFile).end_ms !== undefined;
    const file = { ...(JSON.parse(text) as ScenarioFile), ...(!hadEnd && { end_ms: undefined }) };
    if (request.peek() !== of || (await openText(JSON.stringify(file), null, { to: 0, standIn: VARIANT })))
      return;

    const scenario = await exportRun();
    const vary = await suggestAgain(worker, carryPastSetup(of.options.vary, of.scenario, scenario), scenario);
    void start({ scenario, options: { ...of.options, delay_ms: undefined, vary } });
  });
}

/** Suggested timeouts suit only one Raft. Values that the reader has typed stay. */
async function suggestAgain(worker: CoreWorker, vary: string | undefined, scenario: string) {
  const before = choices.peek().find(({ key, values }) => vary === `${key}=${values}`);
  const offered = await worker.call('varyChoices', [scenario]);
  const after = 'answer' in offered && offered.answer.find(({ key }) => key === before?.key);
  return after ? `${after.key}=${after.values}` : vary;
}

function replaceCompared(replace: (worker: CoreWorker) => Promise<void>): Promise<void> {
  return replaceOnce(async () => {
    const worker = new CoreWorker();
    await replace(worker).catch((thrown: unknown) => {
      notify(`The run could not be opened: ${reasonOf(thrown)}`, 'bad');
    });
    worker.close();
  });
}
