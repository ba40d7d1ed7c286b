/** The editor of regions and links. Each change is an action, so it applies at once and can be undone. */
import { addStyles } from '../../add-styles';
import { settings } from '../../state/run/run';
import { Dialog } from '../../ui/dialog';
import { TimingWarning } from '../settings/timing-warning';
import { closeSettings } from '../../state/places/settings-sheet';
import { NO_LAYOUT } from '../settings/layout-edits';
import { Links } from './links';
import { PresetSelect } from './preset-select';
import { Placement, Regions } from './regions';
import css from './sheet.css?inline';

addStyles(css);

export function RegionsSheet() {
  const layout = settings.value?.layout ?? NO_LAYOUT;
  const hasRegions = layout.regions.length > 0;

  return (
    <Dialog title="Regions and links" help="regions" isSheet onClose={closeSettings}>
      <div class="settings">
        <div class="group">
          <PresetSelect />
          <TimingWarning />
        </div>
        {hasRegions && <Regions layout={layout} />}
        {hasRegions && <Placement layout={layout} />}
        <Links layout={layout} />
      </div>
    </Dialog>
  );
}
