import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { isObject } from '../../files/json-object';
import type { TimedAction } from '../../engine/protocol/exercise-protocol';
import { describeAction } from '../../engine/words/describe-action';
import { plural } from '../../ui/format';
import { Select } from '../../ui/select';
import { importOrNotify } from '../../state/browser/parts';
import { bundledScenarios } from '../../state/run/scenarios';
import { at, clusterSize, write } from './draft';
import { Group, NumberAt, Remove } from './draft-fields';
import { putStageIn } from './from-stage';

/** Ids and titles of the bundled scenarios. */
const gallery = signal<[string, string][]>([]);

async function fetchGallery(): Promise<void> {
  const all = (await importOrNotify(bundledScenarios)) ?? [];
  gallery.value = all.filter(({ group }) => group !== 'Course tests').map(({ id, title }) => [id, title]);
}

export function Run() {
  useEffect(() => void fetchGallery(), []);
  const scenario = at(['scenario']);
  const kind = at(['kind']);
  const named = typeof scenario === 'string' ? scenario : '';
  const ends = isObject(scenario) && (kind === 'shrink' || kind === 'tune');
  return (
    <Group title="The starting run" path={['scenario']}>
      <div class="form-line">
        <button onClick={() => void putStageIn()}>Use the run on the stage</button>
        <Select
          bare
          label="A scenario from the gallery"
          value={named}
          options={[['', 'or one from the gallery…'], ...gallery.value]}
          set={(id) => {
            if (id !== '') write(['scenario'], id);
          }}
        />
      </div>
      {isObject(scenario) ? <Summary /> : null}
      {ends ? <NumberAt path={['scenario', 'end_ms']} label="End the run at" unit="ms" /> : null}
    </Group>
  );
}

function Summary() {
  const script = at(['scenario', 'actions']);
  const actions = (Array.isArray(script) ? script : []) as unknown as TimedAction[];
  const seed = at(['scenario', 'seed']);
  const cluster = [
    plural(clusterSize.value.replicas, 'replica'),
    plural(clusterSize.value.clients, 'client'),
    ...(typeof seed === 'number' ? [`seed ${seed}`] : []),
  ].join(', ');
  if (actions.length === 0) return <p>{cluster}. No scripted actions.</p>;
  return (
    <details class="form-script">
      <summary>
        {cluster}, and {plural(actions.length, 'action')} in its script
      </summary>
      <ul>
        {actions.map((action, nth) => (
          <li key={nth}>
            <span class="mono">{action.at_ms}</span> <span>{describeAction(action)}</span>
            <Remove label={`Remove action ${nth + 1}`} path={['scenario', 'actions', nth]} />
          </li>
        ))}
      </ul>
    </details>
  );
}
