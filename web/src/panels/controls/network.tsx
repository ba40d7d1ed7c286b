/** The Network menu's settings. */
import { tune } from '../../state/controls/offers';
import { settings } from '../../state/run/run';
import { LatencyField } from '../regions/latency-field';
import { PresetSelect } from '../regions/preset-select';
import { DeclaredField } from '../settings/declared';
import { TimingWarning } from '../settings/timing-warning';
import { MenuForm } from './form';

export function NetworkForm() {
  const run = settings.value!;
  const hasRegions = Boolean(run.layout?.regions.length);

  return (
    <MenuForm>
      <PresetSelect />
      {hasRegions ? (
        <p class="quiet-text">Each pair of regions has its own latency, under “Regions and links”.</p>
      ) : (
        <LatencyField
          value={run.network.latency_ms}
          set={(latency_ms) => tune({ network: { latency_ms } })}
        />
      )}
      <DeclaredField name="loss" />
      <DeclaredField name="ordered" />
      <TimingWarning />
    </MenuForm>
  );
}
