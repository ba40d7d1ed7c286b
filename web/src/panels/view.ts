/** Which panels are open. The browser remembers them from visit to visit. */
import { computed, effect, signal } from '@preact/signals';
import type { ComponentType } from 'preact';
import type { Origin } from '../engine/playback/origins';
import { embedded, writeStorage, readStorage, PANELS_KEY } from '../state/browser/storage';
import { regionEditor } from '../state/places/region-editor';
import { question, selected } from '../state/run/selection';
import { showsMarkers } from '../state/controls/view-choice';
import { hasOwnMachine } from '../state/run/run';

export type SidePanel = 'inspector' | 'events' | 'client';

/** On a phone, `bottom` is the sheet with a bottom panel. */
export type View = SidePanel | 'bottom';

const remembered = embedded ? '' : readStorage(PANELS_KEY);
const wasOpen = <Name extends string>(...names: Name[]): Name[] =>
  (remembered ?? '').split(' ').filter((name): name is Name => names.includes(name as Name));

/** The panels that a wide page shows side by side. */
export const opened = signal<readonly View[]>(wasOpen('inspector', 'events', 'client'));

/** The last requested panel, and the only one that a smaller page shows. Setting it opens the panel. */
export const view = signal<View | null>(null);

view.subscribe((last) => {
  if (last && last !== 'bottom' && !opened.peek().includes(last)) opened.value = [...opened.peek(), last];
});

export const presenting = signal(false);

/** Whether a lesson or exercise is open beside the stage. */
export const hasTask = signal(false);

export const hasTourCard = signal(false);

/** Whether an activity's card is beside the stage. */
export const isGuided = computed(() => hasTask.value || hasTourCard.value);

showsMarkers.value = wasOpen('log-details').length > 0;

/** Whether the time line has its second row: undo, jumps and counters. */
export const timeTools = signal(wasOpen('time').length > 0);

/** Whether the chart above the timeline is on screen. */
export const showsChart = signal(false);

export type BottomPanel = 'history' | 'branches' | 'find' | 'diagram';

/** The panels below the stage: none, one, or two side by side. A phone shows the last one in its sheet. */
export const bottomPanels = signal<readonly BottomPanel[]>(
  [...new Set(wasOpen('history', 'branches', 'find', 'diagram'))].slice(0, 2),
);

const initialBottomPanels = bottomPanels.peek();

/** Whether the bottom panels were restored from the last visit. Restored panels must not take the focus. */
export const areBottomPanelsRestored = (): boolean => bottomPanels.peek() === initialBottomPanels;

export const syncPanelsToStorage = (): (() => void) =>
  effect(() => {
    const open = [
      ...opened.value,
      ...bottomPanels.value,
      showsMarkers.value && 'log-details',
      timeTools.value && 'time',
      settingsOpen.value && !regionEditor.value && 'settings',
    ];
    writeStorage(PANELS_KEY, open.filter(Boolean).join(' '));
  });

/** With two panels open, replaces the second. A phone shows only one. */
export function showBottomPanel(what: BottomPanel): void {
  const [first, second] = bottomPanels.value;
  if (room.value === 'phone') {
    bottomPanels.value = [what];
    showPanel('bottom');
  } else if (!bottomPanels.value.includes(what))
    bottomPanels.value = first && second ? [first, what] : [what];
}

/** Whether a bottom panel is visible. On a phone its sheet must be open. */
export const isSeen = (what: BottomPanel): boolean =>
  room.value === 'phone'
    ? view.value === 'bottom' && bottomPanels.value.at(-1) === what
    : bottomPanels.value.includes(what);

/** The column beside the stage for the user's own program or logs. */
export const workbench = signal<{
  name: string;
  Panel: ComponentType;
  /** On the stage. */
  Overlay?: ComponentType;
  /** Whether it belongs to the site's Debug section. The others are tools of the current run. */
  isDebug?: boolean;
  /** Whether it covers the stage now, so that Play has to close it. */
  hidesStage?(): boolean;
  /** The fragment that opens it again. */
  address?: string;
} | null>(null);

/** Whether the stage waits for a run of the person's code. */
export const isStageEmpty = signal(false);

/** Says below the stage that its run is out of date. The workbench provides it, and it outlasts the workbench. */
export const runNote = signal<ComponentType | null>(null);

/** Shows a place as a link into the editor. The workbench provides it. */
export const placeLink = signal<ComponentType<Origin & { alone: boolean }> | null>(null);

export type Room = 'wide' | 'medium' | 'phone';

/** Also matches a phone in landscape. */
const phone = matchMedia('(max-width: 719px), (max-height: 479px)');
const wide = matchMedia('(min-width: 1280px)');

function measure(): Room {
  return phone.matches ? 'phone' : wide.matches ? 'wide' : 'medium';
}

export const room = signal<Room>(measure());

for (const query of [phone, wide]) {
  query.addEventListener('change', () => {
    room.value = measure();
  });
}

// On a phone a sheet covers half the stage, so it opens only on request.
if (room.value === 'medium') view.value = opened.value.at(-1) ?? null;

export const settingsOpen = signal(room.value !== 'phone' && wasOpen('settings').length > 0);

// The editor of regions takes the settings' place, so whatever makes room for them, or closes them, serves it too.
regionEditor.subscribe((target) => {
  if (target) settingsOpen.value = true;
});
settingsOpen.subscribe((isOpen) => {
  if (!isOpen) regionEditor.value = null;
});

export function showSettings(): void {
  regionEditor.value = null;
  settingsOpen.value = true;
}

export function toggleSettings(): void {
  if (settingsOpen.value && !regionEditor.value) settingsOpen.value = false;
  else showSettings();
}

// On a smaller page, the settings and an explanation share one place.
question.subscribe((asked) => {
  if (asked && room.peek() !== 'wide') settingsOpen.value = false;
});

const isSideBySide = (): boolean => room.value === 'wide' && !presenting.value;

/** The visible panels. An explanation or a selected log entry also shows the inspector. */
export const shown = computed((): readonly View[] => {
  const needsDetails = question.value !== null || selected.value?.kind === 'entry';
  if (isSideBySide()) return needsDetails ? [...opened.value, 'inspector'] : opened.value;
  if (needsDetails) return ['inspector'];
  return view.value === null || (view.value === 'bottom' && room.value !== 'phone') ? [] : [view.value];
});

function releaseDetails(): void {
  question.value = null;
  if (selected.value?.kind === 'entry') selected.value = null;
}

export function showPanel(panel: View): void {
  if (!isSideBySide()) releaseDetails();
  // The settings would hide the panel.
  if (!isSideBySide() || panel === 'client') settingsOpen.value = false;
  view.value = panel;
}

export function closePanel(panel: View): void {
  if (panel === 'inspector') releaseDetails();
  if (view.value === panel) view.value = null;
  opened.value = opened.value.filter((other) => room.value === 'wide' && other !== panel);
}

/** Leaves only the stage, so that what was open before does not squeeze a lesson or a tour. */
export function closeAllPanels(): void {
  releaseDetails();
  view.value = null;
  opened.value = [];
  bottomPanels.value = [];
  // In an embed, the markers stand for the logs that its address names.
  if (!embedded) showsMarkers.value = false;
  settingsOpen.value = false;
}

export const togglePanel = (panel: View): void =>
  (shown.value.includes(panel) ? closePanel : showPanel)(panel);

/** The client or the replica that the next request is for. */
export interface Asked {
  client?: string;
  to?: string;
  /** What the user has typed while the field was not ready. Enter is a line break. */
  typed?: string;
}

/** A call of `focusRequestField` that the request field or a program's form has yet to handle. Both load later. */
export const asked = signal<Asked | null>(null);

/** A machine's table takes the history's place. */
export const historyName = computed(() => (hasOwnMachine.value ? 'Your machine' : 'Request history'));

/** Whether the toolbar has the request field. Otherwise the Client panel has it. */
export const hasToolbarField = signal(false);

/** Moves the focus to where requests are entered. */
export function focusRequestField(what: Asked): void {
  if (!hasToolbarField.value) showPanel('client');
  asked.value = what;
}

export function closeBottomPanel(what: BottomPanel): void {
  bottomPanels.value = bottomPanels.value.filter((other) => other !== what);
  if (bottomPanels.value.length === 0 && view.value === 'bottom') view.value = null;
}

export function toggleBottomPanel(what: BottomPanel): void {
  if (isSeen(what)) closeBottomPanel(what);
  else showBottomPanel(what);
}

/** Toggles a second panel: the diagram, or the history if the diagram is open. Closing keeps the first. */
export function splitBottomPanel(): void {
  const [first = 'diagram', second] = bottomPanels.value;
  if (second !== undefined) bottomPanels.value = [first];
  else if (room.value !== 'phone') bottomPanels.value = [first, first === 'diagram' ? 'history' : 'diagram'];
}
