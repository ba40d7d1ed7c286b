import { layoutKeys } from '../../engine/protocol/regions';
import { act, settings } from '../../state/run/run';
import { Select } from '../../ui/select';
import { NO_LAYOUT } from '../settings/layout-edits';
import { matches, presetsFor } from './presets';

const CUSTOM = 'Custom';

export function PresetSelect() {
  const { replicas, clients, layout = NO_LAYOUT } = settings.value!;
  const presets = presetsFor(replicas, clients);
  const current = presets.find((preset) => matches(layout, preset));

  const options = presets.map(({ title }): [string, string] => [title, title]);
  if (!current) options.push([CUSTOM, CUSTOM]);

  const apply = (chosen: string): void => {
    const preset = presets.find(({ title }) => title === chosen);
    if (preset) void act({ do: 'layout', ...layoutKeys(preset.layout) });
  };

  return <Select label="Layout" value={current?.title ?? CUSTOM} options={options} set={apply} />;
}
