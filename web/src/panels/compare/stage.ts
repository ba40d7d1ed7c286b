/** Takes the run to compare from the stage, and puts single runs of the comparison onto it. */
import { computed, signal } from '@preact/signals';
import { CoreWorker } from '../../engine/jobs/core-client';
import type { ComparePlan, Metric, RaftChoice } from '../../engine/pkg/raft_playground.js';
import type { Stamped } from '../../engine/protocol/protocol';
import type { StandIn } from '../../engine/protocol/requests';
import { exportRun, isSecret } from '../../state/run/export-run';
import { guard } from '../../state/run/limits';
import { isTestFile } from '../../files/test-file';
import { goTo } from '../../state/run/moment';
import { prefersStill } from '../../state/browser/motion';
import { notify } from '../../state/browser/notices';
import { revisionIn } from '../../engine/run/revision';
import { actions, changes, play, playback, scenarioText, type At } from '../../state/run/run';
import { reasonOf } from '../../workers/serve';
import { openText } from '../../state/run/open-text';
import { restoreRun, saveRun, withScenario, type SavedRun } from '../share/saved-run';
import { runHistory } from '../share/address';
import { hasOwnSettings } from '../settings/start-over';
import { carryPastSetup, carryVariation } from './carry-variation';
import { choices, refusal, replacement, request, start, type Result } from './state';

/** A run opens this long before its outage, in µs. */
const LEAD_IN = 20_000;

/** How many seeds may be needed to find a run in which no fault is skipped. */
const SEEDS_TO_TRY = 5;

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

async function replaceCompared(replace: (worker: CoreWorker) => Promise<void>): Promise<void> {
  if (replacement.peek() !== null) return;
  const worker = new CoreWorker();

  replacement.value = replace(worker).catch((thrown: unknown) => {
    notify(`The run could not be opened: ${reasonOf(thrown)}`, 'bad');
  });
  await replacement.peek();

  worker.close();
  replacement.value = null;
}

let replaying: CoreWorker | undefined;

/** Whether the comparison is of the reader's own run, or of a variant of it. */
function comparedRun(): 'original' | 'variant' {
  const shown = standIn.peek();
  if (shown === null) return 'original';
  return shown.is === 'repeat' ? shown.of : 'variant';
}

export async function watch(
  { request: of }: Result,
  { variant, seed }: RunId,
  metric: Metric,
): Promise<void> {
  replaying?.close();
  const worker = (replaying = new CoreWorker());

  try {
    const { text, end, moment } = await worker.call('comparedScenario', [of, variant, seed, metric]);
    const repeat: StandIn = { is: 'repeat', of: comparedRun(), compared: of.scenario };

    opened.value = null;
    if (await openText(text, null, { to: 0, standIn: repeat })) return;
    opened.value = { of, variant, seed, changes: changes.peek() };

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

interface ScenarioFile {
  clients: number;
  end_ms?: number;
  workload: object;
  raft?: { window?: number };
  actions?: { at_ms: number; raft?: { window?: number } }[];
}

interface Edit {
  /** The keys of the scenario that change. */
  fields: Partial<Record<keyof ScenarioFile, unknown>>;
  /** A further action, after all others. */
  added?: Stamped;
}

/** The compared run. A CS 3700 test has a format of its own, so its export stands in for it. */
async function editableRun(at: At): Promise<SavedRun | null> {
  const original = comparedRun() === 'original' ? runHistory.original()?.run : null;
  if (original && !isTestFile(original.text)) return original;

  const needsExport = isWatching.peek() || isTestFile(scenarioText.peek() ?? '');
  if (needsExport && (await openText(request.peek()!.scenario, null, { ...at, to: 0 }))) return null;
  return saveRun();
}

/** Changes the compared run, and compares that. The reader's actions stay on their branches. */
async function editCompared(edit: (compared: ScenarioFile) => Edit): Promise<void> {
  await replacement.peek();

  const { fields, added } = edit(JSON.parse(request.peek()!.scenario) as ScenarioFile);
  const at = comparedRun() === 'variant' ? { standIn: VARIANT } : {};
  const run = await editableRun(at);
  if (run === null) return;

  const file = {
    ...(JSON.parse(run.text.trim()) as object),
    captions: undefined,
    shows: undefined,
    ...fields,
  };
  const edited = withScenario(run, JSON.stringify(file));
  const branch = edited.branches.all.find(({ number }) => number === edited.branches.current)!;
  if (added) branch.actions = [...branch.actions, added];
  if (!(await restoreRun(edited, at))) return;

  if (!prefersStill()) play();
  await takeFromStage();
}

export function addLoad(): Promise<void> {
  return editCompared(({ clients, workload }) => ({
    fields: { clients: Math.max(clients, 1), workload: { ...workload, rate: 20 } },
  }));
}

export function addLeaderCrash({ election_ms }: ComparePlan): Promise<void> {
  return editCompared(({ actions = [], end_ms }) => {
    const at_ms = Math.ceil(Math.max(actions.at(-1)?.at_ms ?? 0, 2000) / 1000) * 1000 + election_ms;
    return {
      fields: { end_ms: end_ms && Math.max(end_ms, at_ms + 3 * election_ms) },
      added: { at: Math.round(at_ms * 1000), action: { do: 'fault', kind: 'crash', target: 'leader' } },
    };
  });
}
