/** The panels beside and below the stage. Each is fetched when it is first opened. */
import { useSignalEffect } from '@preact/signals';
import type { ComponentType } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { adopt } from '../adopt';
import { Icon } from '../ui/icons';
import { ManualLink } from '../ui/manual-link';
import { onDemand } from '../ui/on-demand';
import {
  closePanel,
  bottomPanels,
  hasTask,
  isGuided,
  isSeen,
  isTall,
  lessonShowsLogs,
  room,
  settingsOpen,
  showBottomPanel,
  showsChart,
  shown,
  togglePanel,
  workbench,
  type BottomPanel,
  type View,
  presenting,
} from '../panels/view';
import { showOnly } from '../stage/layers';
import { Logs } from '../stage/logs';
import { can, narration, onceRunning } from '../state/run';
import { canEditRegions, regionEditor } from '../state/region-editor';
import { hasRunControls } from '../state/run-controls';
import { areLogsBeside, hasOnlyLogs, isBesideTask } from './logs-place';
import { inStory } from './opening';
import css from './panels.css?inline';
import { question } from '../state/selection';

adopt(css);

const NAMES: Record<View, string> = {
  inspector: 'Details',
  events: 'Events',
  client: 'Client',
  logs: 'Logs',
};

const PANELS: Record<View | BottomPanel, ComponentType> = {
  client: onDemand(() => import('../panels/client').then((m) => m.ClientPanel), onceRunning),
  inspector: onDemand(() => import('../panels/inspector/inspector').then((m) => m.Inspector), onceRunning),
  events: onDemand(() => import('../panels/events').then((m) => m.EventsPanel), onceRunning),
  logs: () => (areLogsBeside.value ? null : <LogsPanel />),
  history: onDemand(() => import('../panels/history/history').then((m) => m.History)),
  branches: onDemand(() => import('../panels/timeline/branches').then((m) => m.Branches)),
  find: onDemand(() => import('../panels/find/find').then((m) => m.Find)),
  diagram: onDemand(() => import('../diagram/diagram').then((m) => m.Diagram)),
};

function LogsPanel() {
  return (
    <section class="logs-panel" aria-label="Logs" data-region tabIndex={-1}>
      <Logs />
    </section>
  );
}

const Settings = onDemand(() => import('../panels/settings/sheet').then((m) => m.SettingsSheet));
const Regions = onDemand(() => import('../panels/regions/sheet').then((m) => m.RegionsSheet));

export function panelNamed(name: View | BottomPanel) {
  const Panel = PANELS[name];
  return <Panel key={name} />;
}

/** From top to bottom, whichever was opened first. */
const ORDER = ['client', 'inspector', 'events'] as const;

export function Panels() {
  const isAlone = inStory.value || (bottomPanels.value.join() === 'logs' && lessonShowsLogs.value !== false);
  const mayBeBeside = isAlone && room.value !== 'phone';
  useLayoutEffect(() => void (hasOnlyLogs.value = mayBeBeside), [mayBeBeside]);
  useLayoutEffect(() => void (isBesideTask.value = isGuided.value), [isGuided.value]);
  // The introduction explains none of the indexes.
  useSignalEffect(() => (inStory.value ? showOnly({ symbols: ['committed', 'uncommitted'] }) : undefined));
  useSignalEffect(
    () => void (canEditRegions.value = hasRunControls.value && !inStory.value && !presenting.value),
  );

  const Sheet = regionEditor.value ? Regions : Settings;
  const bench = inStory.value ? null : workbench.value;
  return (
    <>
      {bench && (
        <aside class="workbench" aria-label={bench.name} data-region tabIndex={-1}>
          <bench.Panel />
        </aside>
      )}
      {settingsOpen.value && can('tune') && !inStory.value && !presenting.value ? <Sheet /> : null}
      <OfRun />
    </>
  );
}

type FormPlace = 'below-guide' | 'below-workbench' | 'below-logs' | 'left' | 'right';

/** The client form takes its room from a column that is already there, so that the ring keeps its size. */
function formPlace(): FormPlace {
  if (presenting.value) return 'right';

  const isWide = room.value === 'wide';
  const others = ORDER.filter((panel) => panel !== 'client' && shown.value.includes(panel));
  if (workbench.value) return isWide && others.length === 0 ? 'below-workbench' : 'right';
  if (isGuided.value) return isWide ? 'below-guide' : 'right';

  // Above the chart, the logs need their whole column. This must not ask `areLogsBeside`: the form's column changes
  // the stage's width, which would change that answer again on every frame.
  if (others.length === 0 && showsChart.value && hasOnlyLogs.value) return 'right';
  if (others.length === 0 && areLogsBeside.value) return 'below-logs';

  // The right column has room for two panels.
  return isWide && others.length !== 1 ? 'left' : 'right';
}

/** The column beside the ring. */
export function LogsColumn() {
  const hasForm = !inStory.value && shown.value.includes('client') && formPlace() === 'below-logs';
  return (
    <>
      <LogsPanel />
      {hasForm && (
        <div class="below-logs">
          <Closable panel="client" />
        </div>
      )}
    </>
  );
}

function OfRun() {
  if (inStory.value) return <BottomPanels of={['logs']} />;
  const open = ORDER.filter((panel) => shown.value.includes(panel));
  if (room.value === 'phone') {
    // Captions speak of the logs, so these stay in view unless something else needs their room.
    const isTour = narration.value !== null && !hasTask.value;
    const isTaken = workbench.value !== null || settingsOpen.value || presenting.value || showsChart.value;
    const hasRoom = (isTall.value || isTour) && !isTaken;
    const keepsLogs = shown.value.length === 0 ? (lessonShowsLogs.value ?? hasRoom) : open[0] === 'client';
    return (
      <>
        {keepsLogs ? <div class="kept-logs">{panelNamed('logs')}</div> : null}
        {shown.value.length > 0 ? (
          <aside class="bottom-sheet" aria-label="Panel">
            {open[0] || isSeen('logs') ? (
              <Closable panel={open[0] ?? 'logs'} />
            ) : (
              <BottomPanels of={bottomPanels.value.slice(-1)} />
            )}
          </aside>
        ) : null}
        <Tabs />
      </>
    );
  }
  const form = open.includes('client') ? formPlace() : null;
  const isWithoutLogs = lessonShowsLogs.value === false && bottomPanels.value.join() === 'logs';
  const right = open.filter((panel) => panel !== 'client' || form === 'right');
  return (
    <>
      {form === 'left' || form === 'below-guide' || form === 'below-workbench' ? (
        <aside class={form === 'left' ? 'left' : `left ${form}`} aria-label="Left panel">
          <Closable panel="client" />
        </aside>
      ) : null}
      <BottomPanels of={isWithoutLogs ? [] : bottomPanels.value} />
      {right.length > 0 ? (
        <aside class="right" aria-label="Right panels">
          {right.map((panel) => (
            <Closable key={panel} panel={panel} />
          ))}
        </aside>
      ) : null}
    </>
  );
}

function Closable({ panel }: { panel: View }) {
  // Closing an answer leads back to whatever it replaced.
  const isAnswer = panel === 'inspector' && question.value !== null;
  const close = ({ detail }: MouseEvent): void => {
    if (isAnswer) question.value = null;
    else closePanel(panel);
    // The button disappears with its panel, so keyboard users need the focus somewhere else.
    if (detail === 0) document.getElementById('stage')?.focus();
  };
  return (
    <div class="closable" data-panel={panel}>
      {panelNamed(panel)}
      {panel !== 'logs' && <ManualLink topic={isAnswer ? 'why' : panel} />}
      <button
        class="quiet square"
        aria-label={`Close ${isAnswer ? 'the answer' : NAMES[panel]}`}
        onClick={close}
      >
        <Icon name="close" />
      </button>
    </div>
  );
}

/** A second press closes the sheet. "Logs" means the logs, not the diagram that may be in their place. */
function Tabs() {
  return (
    <nav class="tabs" aria-label="Panels">
      {(Object.keys(NAMES) as View[]).map((panel) => {
        const isOpen = shown.value.includes(panel) && (panel !== 'logs' || isSeen(panel));
        return (
          <button
            key={panel}
            aria-expanded={isOpen}
            onClick={() => (panel === 'logs' && !isOpen ? showBottomPanel(panel) : togglePanel(panel))}
          >
            {NAMES[panel]}
          </button>
        );
      })}
    </nav>
  );
}

function BottomPanels({ of }: { of: readonly BottomPanel[] }) {
  return <div class={of.length > 1 ? 'bottom-panels two' : 'bottom-panels'}>{of.map(panelNamed)}</div>;
}
