/** The Faults menu: faults that name a role, and may repeat. */
import { signal } from '@preact/signals';
import { replicaNames } from '../../engine/protocol/packed';
import { replicas } from '../../state/run/paced-frame';
import { act, notifyAboutRun, settings, speed } from '../../state/run/run';
import { NumberField, Segments, Switch } from '../../ui/fields';
import type { MenuFormProps } from '../../ui/menu';
import { Select } from '../../ui/select';
import { SwitchToEtcd } from '../settings/raft-choice';
import {
  actionOf,
  commandOf,
  FAULT_KINDS,
  FIRST_CHOICE,
  ROLES,
  type FaultChoice,
  type FaultKind,
} from './fault-choice';
import { MenuForm } from './form';
import { FULL_SPEED, repairEverything } from './repair';

const TIMINGS: [FaultChoice['timing'], string][] = [
  ['lasting', 'Until repaired'],
  ['once', 'For a while'],
  ['repeated', 'Repeatedly'],
];

const choice = signal(FIRST_CHOICE);

function choose(change: Partial<FaultChoice>): void {
  choice.value = { ...choice.peek(), ...change };
}

// A replica that was chosen in another cluster may not exist in this one.
replicas.subscribe(() => choose({ target: FIRST_CHOICE.target, peer: FIRST_CHOICE.peer }));

export function FaultsForm({ close }: MenuFormProps) {
  const start = async (button: HTMLElement): Promise<void> => {
    const invalid = button.parentElement?.querySelector<HTMLElement>('[aria-invalid="true"]');
    if (invalid) {
      invalid.focus();
      return;
    }

    close();
    const refusal = await act(actionOf(choice.peek()));
    if (!refusal) offerFullSpeed();
  };

  const repair = (): void => {
    close();
    void repairEverything();
  };

  return (
    <MenuForm>
      <div class="fault-kinds">
        <Segments
          label="Fault"
          value={choice.value.kind}
          options={Object.entries(FAULT_KINDS) as [FaultKind, string][]}
          set={(kind) => choose({ kind })}
        />
      </div>
      <Details key={choice.value.kind} />
      <button class="primary" onClick={({ currentTarget }) => void start(currentTarget)}>
        {commandOf(choice.value)}
      </button>
      <hr />
      <RunningFaults />
      <button
        title="Stops all faults, heals links, restarts or unfreezes replicas, and resets slow disks"
        onClick={repair}
      >
        Repair everything
      </button>
    </MenuForm>
  );
}

/** At the usual speed, a fault of one second lasts twenty. */
function offerFullSpeed(): void {
  if (speed.peek() >= 1 || !settings.peek()?.faults?.length) return;

  notifyAboutRun('The run plays in slow motion, so these faults take a while.', FULL_SPEED);
}

function Details() {
  const { kind, timing, transfers } = choice.value;

  switch (kind) {
    case 'flap':
      return (
        <>
          <Peer />
          <div class="pair">
            <Time label="Down for" of="downMs" />
            <Time label="Up for" of="upMs" />
          </div>
        </>
      );
    case 'rolling_restart':
      return (
        <>
          <div class="pair">
            <Time label="Each is down for" of="downMs" />
            <Time label="Then wait" of="upMs" />
          </div>
          <Switch on={transfers} set={(on) => choose({ transfers: on })}>
            Transfer leadership first
          </Switch>
          <Switch on={timing === 'repeated'} set={(on) => choose({ timing: on ? 'repeated' : 'once' })}>
            Repeat
          </Switch>
        </>
      );
    case 'random_faults':
      return (
        <>
          <div class="pair">
            <Time label="One fault every" of="everyMs" />
            <Time label="Each lasts" of="downMs" />
          </div>
          <p class="quiet-text">The seed picks crashes, isolations and cut links. Both times are averages.</p>
        </>
      );
    default:
      return (
        <>
          {kind === 'cut' ? <Peer /> : <Target />}
          {kind === 'slow_disk' && <Time label="A write takes" of="syncMs" max={10_000} />}
          {kind === 'slow_disk' && !settings.value?.disk.blocks && (
            <p class="quiet-text">
              In this Raft, the others commit without one slow disk, even the leader’s. <SwitchToEtcd />
            </p>
          )}
          <Segments
            label="How long"
            value={timing}
            options={TIMINGS}
            set={(next) => choose({ timing: next })}
          />
          {timing !== 'lasting' && (
            <div class="pair">
              <Time label="Lasts" of="downMs" />
              {timing === 'repeated' && <Time label="Then wait" of="upMs" />}
            </div>
          )}
        </>
      );
  }
}

const replicaOptions = () => replicaNames(replicas.value).map((name): [string, string] => [name, name]);

function Target() {
  const options = [...Object.entries(ROLES), ...replicaOptions()];
  return (
    <Select
      label="Replica"
      value={choice.value.target}
      options={options}
      set={(target) => choose({ target })}
    />
  );
}

function Peer() {
  const options: [string, string][] = [['follower', 'a follower'], ...replicaOptions()];
  return (
    <Select
      label="Between the leader and"
      value={choice.value.peer}
      options={options}
      set={(peer) => choose({ peer })}
    />
  );
}

interface TimeProps {
  label: string;
  of: 'downMs' | 'upMs' | 'everyMs' | 'syncMs';
  max?: number;
}

function Time({ label, of, max = 300_000 }: TimeProps) {
  return (
    <NumberField
      label={label}
      unit="ms"
      value={choice.value[of]}
      min={1}
      max={max}
      whole
      set={(time) => choose({ [of]: time })}
    />
  );
}

function RunningFaults() {
  const running = settings.value?.faults ?? [];
  if (running.length === 0) return null;

  return (
    <ul class="running-faults" aria-label="Running faults">
      {running.map(({ id, text }) => (
        <li key={id}>
          <span>{text}</span>
          <button aria-label={`Stop: ${text}`} onClick={() => void act({ do: 'stop_faults', id })}>
            Stop
          </button>
        </li>
      ))}
    </ul>
  );
}
