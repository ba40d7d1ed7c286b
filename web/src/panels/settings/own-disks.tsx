import { replicaNames } from '../../engine/protocol/packed';
import type { SettingView } from '../../engine/pkg/raft_playground';
import type { Settings } from '../../engine/protocol/protocol';
import { NumberField } from '../../ui/fields';
import { Select } from '../../ui/select';
import { tune } from '../../state/controls/offers';

export interface SettingProps {
  setting: SettingView;
  run: Settings;
}

/** Shown below the default disk speed. */
export function OwnDisks({ setting: { min, max }, run }: SettingProps) {
  return (
    <>
      {run.own_disks.map(([name, value]) => (
        <div class="own-disk" key={name}>
          <NumberField
            label={`On ${name} after`}
            unit="ms"
            value={value}
            min={min}
            max={max}
            set={(sync_ms) => tune({ disk: { sync_ms_of: { [name]: sync_ms } } })}
          />
          <button
            aria-label={`Reset ${name}`}
            onClick={() => void tune({ disk: { sync_ms_of: { [name]: null } } })}
          >
            Same as the others
          </button>
        </div>
      ))}
      <SlowDisk run={run} />
    </>
  );
}

/** Gives one replica its own disk speed. */
function SlowDisk({ run }: { run: Settings }) {
  const own = new Set(run.own_disks.map(([name]) => name));
  const others = replicaNames(run.replicas).filter((name) => !own.has(name));
  return (
    <Select
      label="Set the disk speed of"
      value=""
      options={[['', 'no other replica'], ...others.map((name): [string, string] => [name, name])]}
      set={(name) => {
        if (name) void tune({ disk: { sync_ms_of: { [name]: run.disk.sync_ms } } });
      }}
    />
  );
}
