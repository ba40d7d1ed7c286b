/** "Find a bug" for our own replicas: the run on the stage, with its rules and settings. */
import { signal } from '@preact/signals';
import { addStyles } from '../add-styles';
import { CoreWorker } from '../engine/jobs/core-client';
import type { HostFaultKind } from '../engine/pkg/raft_playground.js';
import { openText } from '../state/run/open-text';
import { Select } from '../ui/select';
import { copyLink } from '../panels/share/copy-link';
import css from '../panels/page/workbench.css?inline';
import { exportRun, SECRET_RUN_ERROR, isSecret } from '../state/run/export-run';
import { defensesOff } from '../state/controls/defenses';
import { guard } from '../state/run/limits';
import { ruleSentence } from '../engine/words/rule-sentences';
import { actions, playback, scenarioText, settings } from '../state/run/run';
import { Choices, SearchPanel, Finding, SavedTests, Start } from './search-panel';
import {
  HOST_FAULTS,
  linesOfScenario,
  rulesOff,
  searchOurs,
  stillFails,
  OWN_CLUSTERS,
  type FoundScenario,
} from '../grading/search-ours';
import type { SearchResult } from '../grading/report';

addStyles(css);

const SEEDS = 5000;
/** A found run opens this long before its finding, in µs: the last message is still in flight. */
const BEFORE = 5000;

/** The run on the stage as a scenario. Settings that a person has changed hold from the start. */
async function onStage(): Promise<string> {
  const file = JSON.parse(await exportRun()) as { disk: object; actions?: { do: string }[] };
  const { raft, network, disk, asking } = settings.peek()!;
  const isTuned = actions.peek().some(({ action }) => action.do === 'tune');
  // A script's own changes of settings belong to it, and stay where they are.
  if (scenarioText.peek()?.includes('"tune"') && !isTuned) return JSON.stringify(file);
  const script = file.actions?.filter((action) => action.do !== 'tune');
  return JSON.stringify({ ...file, raft, network, asking, disk: { ...file.disk, ...disk }, actions: script });
}

const resultOf = (found: FoundScenario | null): SearchResult<FoundScenario> => ({
  result: found ? 'broken' : 'nothing broke',
  found,
  notes: [],
  isComplete: true,
});

const panel = new SearchPanel<CoreWorker, FoundScenario>({
  name: 'scenario',
  spawn: () => new CoreWorker(),
  show: async ({ scenario, fault }) => {
    await openText(scenario, null, { to: Math.max(0, fault.at - BEFORE) });
  },
  isShown: ({ scenario }) => playback.peek() === null && scenarioText.peek() === scenario,
  async rerun(pool, found) {
    const edited = await onStage();
    const fails = await pool.run((worker) => stillFails(worker, found, edited));
    return resultOf(fails ? found : null);
  },
  version: () => JSON.stringify([scenarioText.value, actions.value]),
  share: copyLink,
});

const keepsCluster = signal(false);
const hostFaults = signal<readonly HostFaultKind[]>([]);

const find = () =>
  panel.search(SEEDS, async (pool, onProgress) => {
    const scenario = await onStage();
    const varies = rulesOff(scenario).length > 0 && !keepsCluster.peek();
    const found = await searchOurs(
      pool,
      { scenario, varies, seeds: SEEDS, faults: [...hostFaults.peek()] },
      onProgress,
    );
    return resultOf(found);
  });

export const cancelRandomSearch = (): void => panel.cancel();

function obstacle(): string | null {
  if (isSecret.value) return SECRET_RUN_ERROR;
  if (guard.value !== null) return 'Leave the exercise first.';
  return playback.value ? 'Open a scenario first: this search only runs the built-in Raft.' : null;
}

export function RandomSearch() {
  const why = obstacle();
  return why === null ? <Page /> : <p class="bench-hint">{why}</p>;
}

function Page() {
  const rules = settings.value?.rules ?? [];
  const off = rules.filter(({ on }) => !on).map(({ name }) => name);
  const choose = async (names: string): Promise<void> => {
    panel.cancel();
    panel.openReport(null);
    // What the scenario says about itself was true of other rules.
    const words = {
      title: names ? 'A rule is off' : 'All rules are on',
      about: '',
      captions: [],
      shows: undefined,
    };
    const file = {
      ...(JSON.parse(await exportRun()) as object),
      ...words,
      rules_off: names.match(/\w+/g) ?? [],
    };
    await openText(JSON.stringify(file), null, { to: 0 });
  };
  const options = new Map([
    ['', 'None: all rules are on'],
    ...rules.map(({ name }) => [name, ruleSentence({ rule: name })] as const),
    ...(off.length > 1 ? [[off.join(), `${off.length} rules`] as const] : []),
  ]);
  return (
    <div class="bench-page">
      <p class="quiet-text">
        Tests the built-in Raft on the stage with random crashes, partitions, bad networks and slow disks, and
        shrinks the first schedule that breaks it.
      </p>
      <Select
        label="Rule to switch off"
        value={off.join()}
        options={[...options]}
        set={(names) => void choose(names)}
      />
      <div>
        <span class="quiet-text" aria-hidden="true">
          Also inject
        </span>
        <Choices
          label="Also inject"
          all={HOST_FAULTS}
          chosen={hostFaults.value}
          set={(kinds) => (hostFaults.value = kinds)}
        />
      </div>
      <Start panel={panel} label="Find a bug" start={find}>
        {off.length + defensesOff.value.length > 0 ? (
          <label>
            <input
              type="checkbox"
              checked={keepsCluster.value}
              onChange={() => (keepsCluster.value = !keepsCluster.value)}
            />
            Keep this cluster’s settings
          </label>
        ) : null}
      </Start>
      {off.length + defensesOff.value.length > 0 && !keepsCluster.value ? (
        <p class="quiet-text">{OWN_CLUSTERS}</p>
      ) : null}
      <Finding panel={panel} linesOf={linesOfScenario}>
        <p class="quiet-text">{panel.found.value?.setting}</p>
      </Finding>
      <SavedTests panel={panel}>
        <p class="quiet-text">These tests use the same rules as the cluster on the stage.</p>
      </SavedTests>
    </div>
  );
}
