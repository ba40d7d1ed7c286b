/** The form's section for tunable settings and their targets. */
import type { TuneSwitch } from '../../engine/protocol/exercise-protocol';
import { SWITCHES } from '../../lessons/exercise/exercise-work';
import { at, write } from './draft';
import { Group, NumberAt } from './draft-fields';

export function Tuning() {
  const given = at(['settings', 'switches']);
  const chosen = Array.isArray(given) ? given : [];
  const toggle = (name: TuneSwitch): void => {
    const next = chosen.includes(name) ? chosen.filter((other) => other !== name) : [...chosen, name];
    write(['settings', 'switches'], next.length > 0 ? next : undefined);
  };
  return (
    <>
      <Group title="What students choose" path={['settings']}>
        <div class="form-line">
          <NumberAt path={['settings', 'election_timeout_ms', 0]} label="Election timeouts from" unit="ms" />
          <NumberAt path={['settings', 'election_timeout_ms', 1]} label="to" unit="ms" />
        </div>
        <div class="form-line">
          <NumberAt path={['settings', 'heartbeat_ms', 0]} label="Heartbeat interval from" unit="ms" />
          <NumberAt path={['settings', 'heartbeat_ms', 1]} label="to" unit="ms" />
        </div>
        {(Object.keys(SWITCHES) as TuneSwitch[]).map((name) => (
          <label key={name} class="choice">
            <input type="checkbox" checked={chosen.includes(name)} onChange={() => toggle(name)} />
            {SWITCHES[name]}, on or off
          </label>
        ))}
      </Group>
      <Group title="Targets to meet" path={['limits']}>
        <div class="form-line">
          <NumberAt path={['seeds']} label="Number of hidden seeds" />
          <NumberAt path={['limits', 'failover_p95_ms']} label="Max failover time (p95)" unit="ms" />
        </div>
        <div class="form-line">
          <NumberAt path={['limits', 'spurious_elections']} label="Max elections while a leader is up" />
          <NumberAt path={['limits', 'messages']} label="Max messages per run" />
        </div>
      </Group>
    </>
  );
}
