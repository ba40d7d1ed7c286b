/** The logs, one row per replica: their entries, how far they are committed, and what the leader knows about them. */

import { signal, useComputed, useSignalEffect } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { REPLICA } from '../engine/protocol';
import { isDeposed, isLeader } from '../state/roles';
import { frame, playback, shownName } from '../state/run';
import { fetched } from '../state/parts';
import { hovered, selected } from '../state/selection';
import { ManualLink } from '../ui/manual-link';
import { CROWN, replicaName } from './geometry';
import type { LogTip } from './log-tip';
import { following, LogsView, notesWithoutRoom, pointed } from './logs-view';
import { adopt } from '../adopt';
import css from './logs.css?inline';
import { hueOf } from './palette';
import { changedFrame, replicas as replicaCount } from '../state/paced-frame';
import { hasSymbol, stageChoice, type LegendSymbol } from './layers';
import { RepairBar, RepairButton, SpokenNotes } from './repair-bar';
import { repairFocus } from './repair-steps';
import { stageLayout } from './stage-view';

adopt(css);

const LABEL =
  'Log entries. Arrow keys move between cells, Home and End jump to either end, and Enter selects.';

export function Logs() {
  const scroller = useRef<HTMLDivElement>(null);
  const spacer = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const names = useRef<HTMLDivElement>(null);
  useEffect(
    () =>
      new LogsView({
        scroller: scroller.current!,
        spacer: spacer.current!,
        canvas: canvas.current!,
        names: names.current!,
      }).follow(),
    [],
  );
  return (
    <div class="logs" data-rows={replicaCount.value} style={{ '--rows': replicaCount.value }}>
      <header class="logs-head">
        <h2 class="eyebrow logs-title">Logs</h2>
        <Head />
        <button
          type="button"
          class="logs-follow"
          hidden={following.value}
          onClick={() => (following.value = true)}
        >
          Newest →
        </button>
        <ManualLink topic="entries" />
      </header>
      <div class="logs-scroller" ref={scroller} tabIndex={0} role="application" aria-label={LABEL}>
        <div class="logs-spacer" ref={spacer}>
          <div class="logs-names" ref={names}>
            <small aria-hidden="true">index</small>
            <Names />
          </div>
          <canvas class="logs-canvas" ref={canvas} aria-hidden="true" />
        </div>
      </div>
      {!stageLayout.value && <SpokenNotes />}
      <PointedTip />
    </div>
  );
}

/** Small logs show their most important note in place of the legend. The stage has the count of copies. */
function Head() {
  const urgent = useComputed(() => {
    const notes = notesWithoutRoom.value.filter(({ tone }) => tone);
    return notes.find(({ tone }) => tone === 'bad') ?? notes.find(({ tone }) => tone !== 'warn') ?? notes[0];
  }).value;

  // An embed may show the logs without the stage, which otherwise has these controls.
  const isAlone = stageLayout.value === null;
  if (isAlone && repairFocus.value) return <RepairBar />;
  return (
    <>
      {urgent ? (
        <p class="logs-note" data-tone={urgent.tone} aria-hidden="true">
          {urgent.text}
        </p>
      ) : (
        <LogLegend />
      )}
      {isAlone && <RepairButton />}
    </>
  );
}

const tip = signal<{ LogTip: typeof LogTip } | null>(null);

/** The tooltip is loaded when an entry is first hovered. */
function PointedTip() {
  useSignalEffect(() => {
    if (pointed.value && !tip.value) {
      void fetched(() => import('./log-tip')).then((loaded) => (tip.value = loaded));
    }
  });
  return tip.value ? <tip.value.LogTip /> : null;
}

/** The states that are read out, by their letters. */
const STATES: Record<string, string> = { L: ', leader', l: ', leader, deposed', d: ', down' };

/** The names change only on a crash or a change of leader, so their states are compared as one string. */
function Names() {
  const states = useComputed(() => {
    const replicas = frame.value?.replicas ?? new Float64Array();
    let text = '';
    for (let row = 0; row * REPLICA.STRIDE < replicas.length; row++) {
      if (isLeader(replicas, row)) text += isDeposed(replicas, row) ? 'l' : 'L';
      else text += replicas[row * REPLICA.STRIDE + REPLICA.UP] ? 'u' : 'd';
    }
    return text;
  });
  const pick = selected.value;
  return (
    <>
      {Array.from(states.value).map((state, row) => {
        const name = replicaName(row);
        return (
          <span
            key={name}
            role="img"
            data-state={state}
            data-selected={pick?.kind === 'replica' && pick.name === name}
            aria-label={shownName(name) + (STATES[state] ?? '')}
            onClick={() => (selected.value = { kind: 'replica', name })}
            onPointerEnter={() => (hovered.value = { kind: 'replica', name })}
            onPointerLeave={() => (hovered.value = null)}
          >
            {shownName(name, playback.value?.presentation.shortName ? 6 : 4)}
            {/l/i.test(state) ? (
              <svg width="12" height="10" viewBox="-14 -14 28 14" aria-hidden="true">
                <path d={CROWN} />
              </svg>
            ) : null}
          </span>
        );
      })}
    </>
  );
}

function LogLegend() {
  // In the colour of the newest cells.
  const term = useComputed(() => Math.max(1, ...(changedFrame.value?.logs?.terms ?? []))).value;
  const hue = hueOf(term) + 1;
  // A playback does not show what is on disk or applied, or what its leader knows.
  const has = (symbol: LegendSymbol) =>
    hasSymbol(stageChoice.value, symbol) && (!playback.value || OF_PLAYBACKS.includes(symbol));
  return (
    <ul
      class="logs-legend"
      aria-label="Log legend"
      style={{ '--fill': `var(--term-${hue})`, '--edge': `var(--term-${hue}-line)` }}
    >
      {has('committed') && (
        <li>
          <span>
            t{term} means term {term}
          </span>{' '}
          <i class="committed" /> known committed
        </li>
      )}
      {has('uncommitted') && (
        <li>
          <i class="pending" /> not yet
        </li>
      )}
      {has('unsynced') && (
        <li>
          <i class="pending unsynced" /> not on disk
        </li>
      )}
      {has('commitIndex') && (
        <li>
          <Mark path="M7 1V13" /> commitIndex
        </li>
      )}
      {has('lastApplied') && (
        <li>
          <Mark path="M2.5 12h9L7 6.5z" filled /> lastApplied
        </li>
      )}
      {has('nextIndex') && (
        <li class="of-leader">
          <Mark path="M2.5 4h9L7 9.5z" filled /> nextIndex
        </li>
      )}
      {has('matchIndex') && (
        <li class="of-leader">
          <Mark path="M1 9.5H13" /> matchIndex
        </li>
      )}
    </ul>
  );
}

const OF_PLAYBACKS: LegendSymbol[] = ['committed', 'uncommitted', 'commitIndex'];

function Mark({ path, filled = false }: { path: string; filled?: boolean }) {
  return (
    <svg width="12" height="12" viewBox="0 0 14 14" aria-hidden="true">
      <path
        d={path}
        fill={filled ? 'currentColor' : 'none'}
        stroke={filled ? 'none' : 'currentColor'}
        stroke-width="2.25"
      />
    </svg>
  );
}
