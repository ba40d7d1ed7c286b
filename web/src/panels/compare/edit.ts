/** Adds what a comparison lacks: load, or a leader's crash. */
import type { ComparePlan } from '../../engine/pkg/raft_playground.js';
import type { Stamped } from '../../engine/protocol/protocol';
import { isTestFile } from '../../files/test-file';
import { prefersStill } from '../../state/browser/motion';
import { play, scenarioText, type At } from '../../state/run/run';
import { openText } from '../../state/run/open-text';
import { restoreRun, saveRun, withScenario, type SavedRun } from '../share/saved-run';
import { takeFromStage } from './stage';
import { isWatching, standIn, VARIANT } from './stand-in';
import { replacementDone, request, start } from './state';

export interface ScenarioFile {
  clients: number;
  end_ms?: number;
  workload: object;
  actions?: { at_ms: number }[];
}

interface Edit {
  /** The keys of the scenario that change. */
  fields: Partial<Record<keyof ScenarioFile, unknown>>;
  /** A further action, after all others. */
  added?: Stamped;
}

/** A CS 3700 test has a format of its own, so its export stands in for it. */
async function editableRun(at: At): Promise<SavedRun | null> {
  const needsExport = isTestFile(scenarioText.peek() ?? '');
  if (needsExport && (await openText(request.peek()!.scenario, null, { ...at, to: 0 }))) return null;
  return saveRun();
}

async function editCompared(editOf: (compared: ScenarioFile) => Edit): Promise<void> {
  await replacementDone();

  const compared = JSON.parse(request.peek()!.scenario) as ScenarioFile;
  if (isWatching.peek()) await editComparison(compared, editOf(compared));
  else await editStage(editOf(compared));
}

/** The compared run is not on the stage, so it must not change behind the reader's back. */
function editComparison(compared: ScenarioFile, { fields, added }: Edit): Promise<void> {
  const actions = [...(compared.actions ?? [])];
  if (added) actions.push({ at_ms: added.at / 1000, ...added.action });

  const scenario = JSON.stringify({ ...compared, ...fields, actions });
  return start({ ...request.peek()!, scenario });
}

/** Changes the run on the stage, and compares that. The reader's actions stay on their branches. */
async function editStage({ fields, added }: Edit): Promise<void> {
  const at = standIn.peek() === null ? {} : { standIn: VARIANT };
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
