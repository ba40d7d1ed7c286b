/** The settings that can change during a run. The core declares them in `crate/sim/src/scenario/settings`. */
import { signal } from '@preact/signals';
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import type { SettingView } from '../../engine/pkg/raft_playground';
import type { ReadWay, Settings } from '../../engine/protocol/protocol';
import { inquire } from '../../state/inquiries/inquire';
import { settings } from '../../state/run/run';
import { NumberField, SliderField, Switch } from '../../ui/fields';
import { RangeField } from '../../ui/range-field';
import { Select } from '../../ui/select';
import { tune } from '../../state/controls/offers';
import { TimingWarning } from './timing-warning';
import { OwnDisks, type SettingProps } from './own-disks';

const READS: [ReadWay, string][] = [
  ['log', 'through the log'],
  ['read_index', 'by ReadIndex: a round of heartbeats'],
  ['lease', 'by lease'],
];

/** Extra content below individual settings, by key. */
const BELOW: Partial<Record<string, FunctionComponent<SettingProps>>> = {
  latency_ms: OwnLatencies,
  heartbeat_ms: TimingWarning,
  sync_ms: OwnDisks,
  blocks: () => <p class="quiet-text">Network, timer and disk settings apply from now on.</p>,
};

function OwnLatencies({ run }: SettingProps) {
  if (!run.layout?.links.some((link) => link.latency_ms)) return null;
  return (
    <p class="quiet-text">Links with their own latency ignore this one. See Network, “Regions and links”.</p>
  );
}

/** The declaration is the same for every run, so it is fetched once. The Load menu has the workload. */
const declared = signal<readonly SettingView[]>([]);

async function learn(): Promise<void> {
  const answer = await inquire({ ask: 'settings' });
  if (answer?.ask === 'settings') {
    declared.value = answer.settings.filter(({ section }) => section !== 'workload');
  }
}

function useDeclaration(): void {
  useEffect(() => {
    if (declared.peek().length === 0) void learn();
  }, []);
}

/** One setting by its key, for the toolbar's menus. */
export function DeclaredField({ name }: { name: string }) {
  useDeclaration();
  const setting = declared.value.find(({ key }) => key === name);
  return setting && settings.value ? <Field setting={setting} run={settings.value} /> : null;
}

export function Declared({ run }: { run: Settings }) {
  useDeclaration();
  const groups = [...new Set(declared.value.map(({ group }) => group))];
  return (
    <>
      {groups.map((name) => (
        <div class="group" key={name}>
          <h3>{name}</h3>
          {declared.value
            .filter(({ group }) => group === name)
            .map((setting) => (
              <WithNotes key={setting.key} setting={setting} run={run} />
            ))}
        </div>
      ))}
    </>
  );
}

function WithNotes({ setting, run }: SettingProps) {
  const Below = BELOW[setting.key];
  return (
    <>
      <Field setting={setting} run={run} />
      {setting.note ? <p class="quiet-text">{setting.note}</p> : null}
      {Below ? <Below setting={setting} run={run} /> : null}
    </>
  );
}

function Field({ setting: { section, key, kind, min, max, unit, zero, label: name }, run }: SettingProps) {
  const label = zero ? `${name}, 0 for ${zero}` : name;
  const value: unknown = run[section][key as never];
  const set = (value: unknown) => tune({ [section]: { [key]: value } });
  switch (kind) {
    case 'flag':
      return (
        <Switch on={value as boolean} set={(on) => void set(on)}>
          {label}
        </Switch>
      );
    case 'range':
      return <RangeField {...{ label, unit, min, max, set }} value={value as [number, number]} />;
    case 'share':
      return (
        <SliderField
          {...{ label, min, max }}
          value={value as number}
          step={0.01}
          written={percent(value as number)}
          set={(share) => void set(share)}
        />
      );
    case 'way':
      return (
        <Select label={label} value={value as ReadWay} options={READS} set={(reads) => void set(reads)} />
      );
    case 'whole':
    case 'time':
    case 'rate':
      return (
        <NumberField {...{ label, unit, min, max, set }} value={value as number} whole={kind === 'whole'} />
      );
  }
}

/** Two significant digits: 0.1%, 33%. */
const percent = (share: number): string => `${Number((share * 100).toPrecision(2))}%`;
