/** Switches the stage between Ring and Table. */

import { notifyAboutMoment } from '../../state/run/run';
import type { Item } from '../../ui/menu';
import { endRepairSteps } from './repair-steps';
import type { View } from '../layout/trays';
import { stageLayout } from './stage-view';
import { chooseView, hideMarkers, showMarkers, showsMarkers } from '../../state/controls/view-choice';

const VIEWS = {
  ring: { name: 'Ring', icon: 'M8 2 14 6.5 11.7 13.5H4.3L2 6.5z' },
  table: { name: 'Table', icon: 'M2 4h12M2 8h12M2 12h12' },
};

const shownView = (): View => stageLayout.value?.trays?.view ?? 'ring';

function choose(view: View): void {
  if (view === 'ring') endRepairSteps();
  chooseView(view);
  if (shownView() !== view) notifyAboutMoment('A table needs logs, and room for a row for each replica.');
}

/** On a phone, a task or a panel hides the row with the switch. */
export function tableItem(): Item {
  const on = shownView() === 'table';
  return { text: 'Logs as a table', on, run: () => choose(on ? 'ring' : 'table') };
}

export function markersItem(): Item {
  const on = showsMarkers.value && shownView() === 'table';
  const run = (): void => {
    choose('table');
    if (on) hideMarkers();
    else showMarkers();
  };
  return { text: 'Index markers', on, run };
}

/** Only the other view is a button. It stays the same element, so it keeps the focus. */
export function ViewSwitch() {
  const shown = shownView();
  const other = shown === 'ring' ? 'table' : 'ring';

  return (
    <div class="view-switch" role="group" aria-label="Ring or table" data-view={shown}>
      <b role="img" aria-label={`${VIEWS[shown].name} is shown`}>
        <ViewName key={shown} view={shown} />
      </b>
      <button aria-label={VIEWS[other].name} onClick={() => choose(other)}>
        <ViewName key={other} view={other} />
      </button>
    </div>
  );
}

function ViewName({ view }: { view: View }) {
  return (
    <>
      <svg width="14" height="14" viewBox="0 0 16 16" aria-hidden="true">
        <path d={VIEWS[view].icon} />
      </svg>
      <span>{VIEWS[view].name}</span>
    </>
  );
}
