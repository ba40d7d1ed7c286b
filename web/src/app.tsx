/** The page: where each part stands. The parts know nothing of each other. */
import { useSignalEffect } from '@preact/signals';
import type { ComponentType } from 'preact';
import { Header } from './app/header';
import { CutHint, Toolbar } from './app/toolbar';
import { openDialog } from './panels/dialogs';
import { Notices } from './panels/notices';
import { onDemand } from './panels/on-demand';
import { Transport } from './panels/transport';
import { feet, room, showFoot, view, type Foot, type View, isSeen } from './panels/view';
import { ViolationBanner } from './panels/violation-banner';
import { Caption } from './scene/caption';
import { Logs } from './scene/logs';
import { Stage } from './scene/stage';
import { onceRunning } from './state/run';
import { selected } from './state/selection';
import { theme } from './state/theme';

const ClientPanel = onDemand(() => import('./panels/client').then((m) => m.ClientPanel), onceRunning);
const EventsPanel = onDemand(() => import('./panels/events').then((m) => m.EventsPanel), onceRunning);
const Inspector = onDemand(
  () => import('./panels/inspector/inspector').then((m) => m.Inspector),
  onceRunning,
);
const Branches = onDemand(() => import('./panels/timeline/branches').then((m) => m.Branches));
const History = onDemand(() => import('./panels/history/history').then((m) => m.History));
const Diagram = onDemand(() => import('./diagram/diagram').then((m) => m.Diagram));
const Hands = onDemand(() => import('./app/hands').then((m) => m.Hands), onceRunning);
const Find = onDemand(() => import('./panels/find/find').then((m) => m.Find));
const Dialogs = onDemand(() => import('./app/dialogs').then((m) => m.Dialogs));
const Tour = onDemand(() => import('./panels/tour/tour').then((m) => m.Tour), onceRunning);

export function App() {
  useSignalEffect(() => {
    const { dataset } = document.documentElement;
    if (theme.value === 'system') delete dataset.theme;
    else dataset.theme = theme.value;
  });
  return (
    <>
      <a class="skip" href="#stage">
        Skip to the stage
      </a>
      <Header />
      <ViolationBanner />
      <Body />
      <Transport />
      {openDialog.value ? <Dialogs /> : null}
      <Notices />
      <Hands />
    </>
  );
}

function Body() {
  const stage = (
    <main class="stage" id="stage" data-region tabIndex={-1} aria-label="Stage">
      <Toolbar />
      <div class="stage-box">
        <Stage />
      </div>
      <div class="caption-box">
        <CutHint />
        <Caption />
      </div>
      <Tour />
    </main>
  );
  switch (room.value) {
    case 'wide':
      return (
        <>
          <aside class="left" aria-label="Clients">
            <ClientPanel />
          </aside>
          {stage}
          <Feet />
          <aside class="right" aria-label="Details">
            <Inspector />
            <EventsPanel />
          </aside>
        </>
      );
    case 'medium':
      return (
        <>
          {stage}
          <Feet />
          <aside class="right" aria-label="Details">
            <Tabs views={['inspector', 'events', 'client']} first="inspector" />
            <Panel of={view.value === null || view.value === 'logs' ? 'inspector' : view.value} />
          </aside>
        </>
      );
    case 'phone':
      return (
        <>
          {stage}
          {view.value ? (
            <aside class="bottom-sheet" aria-label="Details">
              <Panel of={view.value} />
            </aside>
          ) : null}
          <Tabs views={['inspector', 'events', 'client', 'logs']} first={null} />
        </>
      );
  }
}

const NAMES: Record<View, string> = {
  inspector: 'Inspector',
  events: 'Events',
  client: 'Client',
  logs: 'Logs',
};

/** On a phone a second press closes the sheet. Logs is where they are, not what else has their place. */
function Tabs({ views, first }: { views: View[]; first: View | null }) {
  const now = (view.value !== 'logs' || isSeen('logs') ? view.value : null) ?? first;
  const open = (v: View): void => {
    if (v === now) view.value = first;
    else if (v === 'logs') showFoot(v);
    else view.value = v;
  };
  // Who has touched a replica learns where to go on.
  const pick = now === 'inspector' ? null : selected.value;
  const names = pick?.kind === 'replica' ? { ...NAMES, inspector: `Act on ${pick.name}` } : NAMES;
  return (
    <nav class="tabs" aria-label="Panels">
      {views.map((v) => (
        <button key={v} aria-expanded={v === now} onClick={() => open(v)}>
          {names[v]}
        </button>
      ))}
    </nav>
  );
}

function Panel({ of }: { of: View }) {
  switch (of) {
    case 'inspector':
      return <Inspector />;
    case 'events':
      return <EventsPanel />;
    case 'client':
      return <ClientPanel />;
    case 'logs':
      return <Feet />;
  }
}

/** What stands below the stage. */
function Feet() {
  const seen = room.value === 'phone' ? feet.value.slice(-1) : feet.value;
  return (
    <div class={seen.length > 1 ? 'feet two' : 'feet'}>
      {seen.map((foot) => {
        const Panel = FEET[foot];
        return <Panel key={foot} />;
      })}
    </div>
  );
}

const FEET: Record<Foot, ComponentType> = {
  logs: LogsPanel,
  history: History,
  branches: Branches,
  find: Find,
  diagram: Diagram,
};

function LogsPanel() {
  return (
    <section class="logs-panel" aria-label="Logs" data-region tabIndex={-1}>
      <Logs />
    </section>
  );
}
