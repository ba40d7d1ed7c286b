/** The editor's regions: their faults, and who is in them. */
import { useComputed, useSignal } from '@preact/signals';
import { layoutKeys } from '../../engine/protocol/regions';
import { clientNames, isDown, replicaCount, replicaNames } from '../../engine/protocol/packed';
import type { Action, Layout } from '../../engine/protocol/protocol';
import { changedFrame } from '../../state/run/paced-frame';
import { regionEditor } from '../../state/places/settings-sheet';
import { act, settings } from '../../state/run/run';
import { Switch } from '../../ui/fields';
import { RangeField } from '../../ui/range-field';
import { Select } from '../../ui/select';
import { regionOf, replicasOf, withoutRegion, type Region } from '../settings/layout-edits';
import { withRegion } from './presets';
import { Row } from './row';

export function Regions({ layout }: { layout: Layout }) {
  return (
    <div class="group">
      <h3>Regions</h3>
      <div>
        {layout.regions.map((region) => (
          <RegionRow key={region.name} layout={layout} region={region} />
        ))}
      </div>
      <NewRegion layout={layout} />
    </div>
  );
}

/** As one string, so that the same replicas in the next frame do not re-render. */
function crashedReplicas(): string {
  const now = changedFrame.value;
  return replicaNames(replicaCount(now))
    .filter((_, row) => isDown(now!, row))
    .join();
}

function RegionRow({ layout, region }: { layout: Layout; region: Region }) {
  const { name, members, isolated } = region;
  const crashed = useComputed(crashedReplicas).value.split(',');
  const replicas = replicasOf(region);
  const down = replicas.filter((replica) => crashed.includes(replica)).length;
  const hasRunningReplica = down < replicas.length;

  const facts = [members.join(', ') || 'empty'];
  if (isolated) facts.push('cut off');
  if (down > 0) facts.push(`${down} down`);

  // Unlike `disabled`, this lets a button keep the focus after it was pressed.
  const button = (text: string, isPossible: boolean, action: Action) => (
    <button aria-disabled={!isPossible} onClick={() => isPossible && void act(action)}>
      {text}
    </button>
  );

  return (
    <Row name={name} summary={facts.join(' · ')} isTarget={regionEditor.value?.region === name}>
      <div class="layout-buttons">
        {button('Cut off', !isolated, { do: 'isolate_region', region: name })}
        {button('Crash', hasRunningReplica, { do: 'crash_region', region: name })}
        {button('Restore', isolated || down > 0, { do: 'restore_region', region: name })}
      </div>
      <div class="layout-buttons">
        {button('Move the leader here', hasRunningReplica, { do: 'move_leader', to: name })}
        {button('Remove', true, { do: 'layout', ...layoutKeys(withoutRegion(layout, name)) })}
      </div>
      <OwnTimeout layout={layout} region={name} />
    </Row>
  );
}

function OwnTimeout({ layout, region }: { layout: Layout; region: string }) {
  const own = layout.timeouts.find(({ of }) => of === region)?.range_ms;

  const set = async (range_ms?: [number, number]): Promise<string | null> => {
    const why = await act({ do: 'election_timeout', of: region, ...(range_ms && { range_ms }) });
    return why?.message ?? null;
  };

  // People usually want a longer timeout, to keep the leader out of a far region.
  const [, longest] = settings.value!.raft.election_timeout_ms;
  const longer: [number, number] = [2 * longest, 3 * longest];

  return (
    <>
      <Switch on={own !== undefined} set={(on) => void set(on ? longer : undefined)}>
        Own election timeout
      </Switch>
      {own && <RangeField label="Election timeout" unit="ms" value={own} min={1} max={600_000} set={set} />}
    </>
  );
}

function NewRegion({ layout }: { layout: Layout }) {
  const typed = useSignal('');
  const wrong = useSignal<string | null>(null);

  const add = async (event: Event): Promise<void> => {
    event.preventDefault();
    const name = typed.value.trim();
    if (name === '' || layout.regions.some((region) => region.name === name)) {
      wrong.value = 'Enter a name that no region has yet.';
      return;
    }

    const why = await act({ do: 'layout', ...layoutKeys(withRegion(layout, name)) });
    wrong.value = why?.message ?? null;
    if (!why) typed.value = '';
  };

  return (
    <form onSubmit={(event) => void add(event)}>
      <div class="pair">
        <label class="field">
          <span class="label">New region</span>
          <input
            type="text"
            autoComplete="off"
            value={typed.value}
            onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
          />
        </label>
        <button type="submit">Add</button>
      </div>
      {wrong.value && (
        <p class="wrong" role="alert">
          {wrong}
        </p>
      )}
    </form>
  );
}

export function Placement({ layout }: { layout: Layout }) {
  const { replicas, clients } = settings.value!;
  const options = layout.regions.map(({ name }): [string, string] => [name, name]);

  return (
    <div class="group">
      <h3>Replicas and clients</h3>
      <div class="layout-members">
        {[...replicaNames(replicas), ...clientNames(clients)].map((member) => (
          <div key={member}>
            <b>{member}</b>
            <Select
              bare
              label={`Region of ${member}`}
              value={regionOf(layout, member)?.name ?? ''}
              options={options}
              set={(to) => void act({ do: 'move', member, to })}
            />
          </div>
        ))}
      </div>
    </div>
  );
}
