/** Which panels are open beside and below the stage. A wide page shows several, and a smaller page only one. */
import { computed, signal } from '@preact/signals';
import { openLastTime } from '../../state/browser/last-panels';
import { room } from '../../state/browser/screen-size';
import { embedded } from '../../state/browser/storage';
import { hideMarkers } from '../../state/controls/view-choice';
import { presenting } from '../../state/places/presenting';
import { closeSettings } from '../../state/places/settings-sheet';
import { readOnly } from '../../state/read-only';
import { hasOwnMachine } from '../../state/run/run';
import { dismissDetails, needsDetails } from '../../state/run/selection';

export type SidePanel = 'inspector' | 'events' | 'client';

export type BottomPanel = 'history' | 'branches' | 'find' | 'diagram';

/** On a phone, `bottom` is the sheet with a bottom panel. */
export type View = SidePanel | 'bottom';

const restoredSide = openLastTime<SidePanel>(['inspector', 'events', 'client']);
const restoredBottom = [
  ...new Set(openLastTime<BottomPanel>(['history', 'branches', 'find', 'diagram'])),
].slice(0, 2);

const state = {
  /** The panels that a wide page shows side by side. */
  opened: signal<readonly SidePanel[]>(restoredSide),
  /** The panel in front, which is the only one that a smaller page shows. A phone starts without one. */
  view: signal<View | null>(room.peek() === 'medium' ? (restoredSide.at(-1) ?? null) : null),
  /** The panels below the stage: none, one, or two side by side. A phone shows the last one in its sheet. */
  bottomPanels: signal<readonly BottomPanel[]>(restoredBottom),
};

export const { opened, view, bottomPanels } = readOnly(state);

const isSideBySide = (): boolean => room.value === 'wide' && !presenting.value;

/** The visible panels. An explanation or a selected log entry also shows the inspector. */
export const shown = computed((): readonly View[] => {
  if (isSideBySide()) return needsDetails.value ? [...opened.value, 'inspector'] : opened.value;
  if (needsDetails.value) return ['inspector'];

  const front = view.value;
  return front === null || (front === 'bottom' && room.value !== 'phone') ? [] : [front];
});

/** Opens a panel on a wide page. A smaller page keeps the panel that it shows. */
export function addSidePanel(panel: SidePanel): void {
  if (!opened.peek().includes(panel)) state.opened.value = [...opened.peek(), panel];
}

/** Opens a panel. Unlike `showPanel`, this leaves the settings and an explanation open. */
export function bringToFront(panel: View): void {
  state.view.value = panel;
  if (panel !== 'bottom') addSidePanel(panel);
}

/** Hides the one panel that a smaller page shows. A wide page keeps its panels. */
export function hideFrontPanel(): void {
  state.view.value = null;
}

/** Opens a panel, and closes whatever would hide it. */
export function showPanel(panel: View): void {
  if (!isSideBySide()) dismissDetails();
  if (!isSideBySide() || panel === 'client') closeSettings();
  bringToFront(panel);
}

export function closePanel(panel: View): void {
  if (panel === 'inspector') dismissDetails();
  if (view.value === panel) hideFrontPanel();
  state.opened.value = room.value === 'wide' ? opened.value.filter((other) => other !== panel) : [];
}

export function togglePanel(panel: View): void {
  if (shown.value.includes(panel)) closePanel(panel);
  else showPanel(panel);
}

/** Leaves only the stage, so that what was open before does not squeeze a lesson or a tour. */
export function closeAllPanels(): void {
  dismissDetails();
  hideFrontPanel();
  state.opened.value = [];
  replaceBottomPanels([]);
  // In an embed, the markers stand for the logs that its address names.
  if (!embedded) hideMarkers();
  closeSettings();
}

/** A machine's table takes the history's place. */
export const historyName = computed(() => (hasOwnMachine.value ? 'Your machine' : 'Request history'));

/** Whether the bottom panels were restored from the last visit. Restored panels must not take the focus. */
export const areBottomPanelsRestored = (): boolean => bottomPanels.peek() === restoredBottom;

/** Whether a bottom panel is visible. On a phone its sheet must be open. */
export const isSeen = (panel: BottomPanel): boolean =>
  room.value === 'phone'
    ? view.value === 'bottom' && bottomPanels.value.at(-1) === panel
    : bottomPanels.value.includes(panel);

export function replaceBottomPanels(panels: readonly BottomPanel[]): void {
  state.bottomPanels.value = panels;
}

/** With two panels open, replaces the second. A phone shows only one. */
export function showBottomPanel(panel: BottomPanel): void {
  const [first, second] = bottomPanels.value;
  if (room.value === 'phone') {
    replaceBottomPanels([panel]);
    showPanel('bottom');
  } else if (!bottomPanels.value.includes(panel)) {
    replaceBottomPanels(first && second ? [first, panel] : [panel]);
  }
}

export function closeBottomPanel(panel: BottomPanel): void {
  replaceBottomPanels(bottomPanels.value.filter((other) => other !== panel));
  if (bottomPanels.value.length === 0 && view.value === 'bottom') hideFrontPanel();
}

export function toggleBottomPanel(panel: BottomPanel): void {
  if (isSeen(panel)) closeBottomPanel(panel);
  else showBottomPanel(panel);
}

/** Toggles a second panel: the diagram, or the history if the diagram is open. Closing keeps the first. */
export function splitBottomPanel(): void {
  const [first = 'diagram', second] = bottomPanels.value;
  if (second !== undefined) replaceBottomPanels([first]);
  else if (room.value !== 'phone') replaceBottomPanels([first, first === 'diagram' ? 'history' : 'diagram']);
}
