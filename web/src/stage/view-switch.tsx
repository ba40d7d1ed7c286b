/** Switches the stage between Ring and Table. */

import { notifyAboutMoment } from '../state/run';
import type { Item } from '../ui/menu';
import { endRepairSteps } from './repair-steps';
import type { View } from './scene/trays';
import { stageLayout } from './stage-view';
import { chosenView } from '../state/view-choice';

const VIEWS = [
  { view: 'ring', name: 'Ring', icon: 'M8 2 14 6.5 11.7 13.5H4.3L2 6.5z' },
  { view: 'table', name: 'Table', icon: 'M2 4h12M2 8h12M2 12h12' },
] as const;

const shownView = (): View => stageLayout.value?.trays?.view ?? 'ring';

function choose(view: View): void {
  if (view === 'ring') endRepairSteps();
  chosenView.value = view;
  if (shownView() !== view) notifyAboutMoment('A table needs logs, and room for a row for each replica.');
}

/** On a phone, a task or a panel hides the row with the switch. */
export function tableItem(): Item {
  const on = shownView() === 'table';
  return { text: 'Logs as a table', on, run: () => choose(on ? 'ring' : 'table') };
}

export function ViewSwitch() {
  return (
    <div class="view-switch" role="group" aria-label="Ring or table">
      {VIEWS.map(({ view, name, icon }) => (
        <button key={view} aria-label={name} aria-pressed={shownView() === view} onClick={() => choose(view)}>
          <svg width="14" height="14" viewBox="0 0 16 16" aria-hidden="true">
            <path d={icon} />
          </svg>
          <span>{name}</span>
        </button>
      ))}
    </div>
  );
}
