/** The form's section for allowed actions and the budget. */
import { isObject } from '../../files/json-object';
import { replicaNames } from '../../engine/protocol/packed';
import { ACTION_NAMES, ACTIONS, type ActionName } from '../../lessons/exercise/actions';
import { at, clusterSize, write } from './draft';
import { Group, NumberAt } from './draft-fields';
import { type Json, type Path } from '../own-task/json';

const permits = (): Json[] => {
  const allowed = at(['allowed']);
  return Array.isArray(allowed) ? allowed : [];
};

const isOf = (permit: Json, name: ActionName): boolean => isObject(permit) && permit['do'] === name;

export function Allowed() {
  return (
    <Group title="What students may do" path={['allowed']}>
      <ul class="permits">
        {ACTION_NAMES.map((name) => (
          <Permitted key={name} name={name} />
        ))}
      </ul>
      <div class="form-line">
        <NumberAt path={['budget', 'actions']} label="Max actions in total" />
        <NumberAt path={['budget', 'time_ms']} label="Time limit" unit="ms" />
      </div>
    </Group>
  );
}

function Permitted({ name }: { name: ActionName }) {
  const all = permits();
  const indices = [...all.keys()].filter((nth) => isOf(all[nth]!, name));
  const toggle = (): void => {
    const others = all.filter((permit) => !isOf(permit, name));
    write(['allowed'], indices.length > 0 ? others : [...all, { do: name }]);
  };
  return (
    <li>
      <label class="choice">
        <input type="checkbox" checked={indices.length > 0} onChange={toggle} />
        {ACTIONS[name].label}
      </label>
      {indices.map((nth) => (
        <Bounds key={nth} name={name} path={['allowed', nth]} />
      ))}
    </li>
  );
}

/** Limits an action's count and its target replicas. */
function Bounds({ name, path }: { name: ActionName; path: Path }) {
  const given = at([...path, 'replicas']);
  const only = Array.isArray(given) ? given.filter((name) => typeof name === 'string') : [];
  const toggle = (replica: string): void => {
    const next = only.includes(replica) ? only.filter((other) => other !== replica) : [...only, replica];
    write([...path, 'replicas'], next.length > 0 ? next.sort() : undefined);
  };
  return (
    <div class="bounds">
      <NumberAt path={[...path, 'most']} label="At most" unit="times" hint="any" />
      {ACTIONS[name].perReplica ? (
        <fieldset>
          <legend>Only on</legend>
          {replicaNames(clusterSize.value.replicas).map((replica) => (
            <label key={replica}>
              <input type="checkbox" checked={only.includes(replica)} onChange={() => toggle(replica)} />
              <span>{replica}</span>
            </label>
          ))}
        </fieldset>
      ) : null}
    </div>
  );
}
