/** The panels beside and below the stage. Each is fetched when it is first opened. */
import { useSignalEffect } from '@preact/signals';
import type { ComponentType } from 'preact';
import { addStyles } from '../../add-styles';
import { Icon } from '../../ui/icons';
import { ManualLink } from '../../ui/manual-link';
import { onDemand } from '../../ui/on-demand';
import {
  closePanel,
  bottomPanels,
  opened,
  shown,
  togglePanel,
  type BottomPanel,
  type SidePanel,
} from '../../panels/layout/open-panels';
import { workbench } from '../../panels/layout/workbench';
import { room } from '../../state/browser/screen-size';
import { isGuided } from '../../state/places/activity-card';
import { inStory } from '../../state/places/introduction';
import { presenting } from '../../state/places/presenting';
import { settingsOpen, regionEditor } from '../../state/places/settings-sheet';
import { showOnly, stageChoice } from '../../stage/labels/layers';
import { can, hasOwnMachine, onceRunning } from '../../state/run/run';
import css from './panels.css?inline';
import { closeAnswer, question } from '../../state/run/selection';

addStyles(css);

const NAMES: Record<SidePanel, string> = {
  inspector: 'Details',
  events: 'Events',
  client: 'Client',
};

const PANELS: Record<SidePanel | BottomPanel, ComponentType> = {
  client: onDemand(() => import('../../panels/client/client').then((m) => m.ClientPanel), onceRunning),
  inspector: onDemand(() => import('../../panels/inspector/inspector').then((m) => m.Inspector), onceRunning),
  events: onDemand(() => import('../../panels/events/events').then((m) => m.EventsPanel), onceRunning),
  history: onDemand(() => import('../../panels/history/history').then((m) => m.History)),
  branches: onDemand(() => import('../../panels/timeline/branches').then((m) => m.Branches)),
  find: onDemand(() => import('../../panels/find/find').then((m) => m.Find)),
  diagram: onDemand(() => import('../../diagram/diagram').then((m) => m.Diagram)),
};

const Machine = onDemand(() => import('../../panels/machine/machine').then((m) => m.Machine));
const Settings = onDemand(() => import('../../panels/settings/sheet').then((m) => m.SettingsSheet));
const Regions = onDemand(() => import('../../panels/regions/sheet').then((m) => m.RegionsSheet));

export function panelNamed(name: SidePanel | BottomPanel) {
  const Panel = name === 'history' && hasOwnMachine.value ? Machine : PANELS[name];
  return <Panel key={name} />;
}

/** From top to bottom, whichever was opened first. */
const ORDER = ['client', 'inspector', 'events'] as const;

export function Panels() {
  // The introduction explains neither the indexes nor the no-op.
  useSignalEffect(() => (inStory.value ? showOnly({ nextIndex: false, noOps: false }) : undefined));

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

type FormPlace = 'below-guide' | 'below-workbench' | 'left' | 'right';

/** The Client panel takes its room from a column that is already there, so that the ring keeps its size. */
function formPlace(): FormPlace {
  if (presenting.value) return 'right';

  const isWide = room.value === 'wide';
  // An answer to "Why?" comes and goes, and must not move the panel that asked for it.
  const others = ORDER.filter((panel) => panel !== 'client' && opened.value.includes(panel));
  if (workbench.value) return isWide && others.length === 0 ? 'below-workbench' : 'right';
  if (isGuided.value) return isWide ? 'below-guide' : 'right';

  // The right column has room for two panels.
  return isWide && others.length !== 1 ? 'left' : 'right';
}

function OfRun() {
  if (inStory.value) return <BottomPanels of={[]} />;
  const open = ORDER.filter((panel) => shown.value.includes(panel));
  if (room.value === 'phone') {
    return (
      <>
        {shown.value.length > 0 ? (
          <aside class="bottom-sheet" aria-label="Panel">
            {open[0] ? <Closable panel={open[0]} /> : <BottomPanels of={bottomPanels.value.slice(-1)} />}
          </aside>
        ) : null}
        <Tabs />
      </>
    );
  }
  const form = open.includes('client') ? formPlace() : null;
  const right = open.filter((panel) => panel !== 'client' || form === 'right');
  return (
    <>
      {form === 'left' || form === 'below-guide' || form === 'below-workbench' ? (
        <aside class={form === 'left' ? 'left' : `left ${form}`} aria-label="Left panel">
          <Closable panel="client" />
        </aside>
      ) : null}
      <BottomPanels of={bottomPanels.value} />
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

function Closable({ panel }: { panel: SidePanel }) {
  // Closing an answer leads back to whatever it replaced.
  const isAnswer = panel === 'inspector' && question.value !== null;
  const close = ({ detail }: MouseEvent): void => {
    if (isAnswer) closeAnswer();
    else closePanel(panel);
    // The button disappears with its panel, so keyboard users need the focus somewhere else.
    if (detail === 0) document.getElementById('stage')?.focus();
  };
  return (
    <div class="closable" data-panel={panel} onScrollCapture={markScrolled}>
      {panelNamed(panel)}
      <ManualLink topic={isAnswer ? 'why' : panel} />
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

/** The rows of a scrolled panel pass below a strip, so that its icons lie on none of them. */
function markScrolled({ target }: Event): void {
  const scrolled = target as HTMLElement;
  if (scrolled.matches('.panel')) scrolled.toggleAttribute('data-scrolled', scrolled.scrollTop > 0);
}

/** A second press closes the sheet. */
function Tabs() {
  // An activity's card then leaves the stage enough room for the logs.
  const keepsLogs = stageChoice.value.logs !== false && shown.value.every((panel) => panel === 'client');
  return (
    <nav class="tabs" aria-label="Panels" data-keeps-logs={keepsLogs}>
      {(Object.keys(NAMES) as SidePanel[]).map((panel) => (
        <button key={panel} aria-expanded={shown.value.includes(panel)} onClick={() => togglePanel(panel)}>
          {NAMES[panel]}
        </button>
      ))}
    </nav>
  );
}

function BottomPanels({ of }: { of: readonly BottomPanel[] }) {
  return <div class={of.length > 1 ? 'bottom-panels two' : 'bottom-panels'}>{of.map(panelNamed)}</div>;
}
