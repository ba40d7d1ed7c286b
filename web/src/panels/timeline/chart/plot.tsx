/** Draws a dot for each request, a band for each outage and a bar for each leader, on the timeline's own time axis. */
import { useSignal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import {
  longestOutages,
  millis,
  outageLength,
  outageText,
  type MeasuredLeader,
  type Measurement,
  type RequestDot,
} from '../../../engine/words/measurement';
import { slowFrame } from '../../../state/run/paced-frame';
import { colours } from '../../../ui/format';
import { trackDuration } from '../line';
import { raftName } from '../../settings/raft-choice';
import { dotsPath, nearestDot, NO_ANSWER_Y, PLOT_HEIGHT, scaleFor, type Scale } from './geometry';
import { explainOutage, selectedRequest, selectRequest } from './selection';
import { hasOwnMachine } from '../../../state/run/run';

/** The three kinds of dot differ in shape, so that they need no color. */
const SHAPES = {
  put: 'm-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0',
  get: 'm0-2.5l2.5 2.5l-2.5 2.5l-2.5-2.5z',
  lost: 'm-2.5-2.5l5 5m0-5l-5 5',
};

type DotKind = keyof typeof SHAPES;

function kindOf(dot: RequestDot): DotKind {
  if (dot.latency_ms === null) return 'lost';
  return dot.is_get ? 'get' : 'put';
}

/** The room for the label of an outage, in px. */
const LABEL_WIDTH = 140;
const MAX_LABELS = 6;

export function Plot({ measured, dots: allDots }: { measured: Measurement; dots: RequestDot[] }) {
  const box = useRef<HTMLDivElement>(null);
  const { left, width } = useTrackBounds(box);

  // A request that was only just sent is not missing yet.
  const overdueBefore = measured.until_ms - measured.normal_wait_ms;
  const dots = allDots.filter((dot) => dot.latency_ms !== null || dot.asked_ms < overdueBefore);
  const scale = scaleFor(dots, trackDuration.value / 1000, width);

  return (
    <div ref={box} class="client-plot" style={{ left: `${left}px`, width: `${width}px` }}>
      <Axis scale={scale} />
      <Requests {...{ measured, dots, scale, width }} />
      {allDots.length === 0 && <p class="quiet-text">Each request will appear here as a dot.</p>}
      <OutageLabels {...{ measured, scale, width }} />

      <div class="client-leaders" aria-hidden="true">
        {measured.leaders.map((leader, nth) => (
          <Leader key={nth} leader={leader} scale={scale} />
        ))}
      </div>
      <Playhead scale={scale} />
      <Legend raft={measured.raft} />
    </div>
  );
}

/** The position of the timeline's track within the chart. */
function useTrackBounds(box: RefObject<HTMLElement | null>): { left: number; width: number } {
  const bounds = useSignal({ left: 0, width: 0 });

  useLayoutEffect(() => {
    const chart = box.current!.parentElement!;
    const track = chart.closest('.play-controls')!.querySelector('.track')!;
    const sizes = new ResizeObserver(() => {
      const { left, width } = track.getBoundingClientRect();
      bounds.value = { left: left - chart.getBoundingClientRect().left, width };
    });

    // A phone hides the chart while a panel is open, and a hidden chart has no position.
    sizes.observe(chart);
    sizes.observe(track);
    return () => sizes.disconnect();
  }, []);

  return bounds.value;
}

function Axis({ scale }: { scale: Scale }) {
  return (
    <div class="client-axis" aria-hidden="true">
      <span style={{ top: `${NO_ANSWER_Y}px` }}>no answer</span>
      {scale.ticks.map((tick) => (
        <span key={tick} style={{ top: `${scale.y(tick)}px` }}>
          {tick < 1 ? `${Number(tick.toPrecision(1))} ms` : millis(tick)}
        </span>
      ))}
    </div>
  );
}

interface Drawing {
  measured: Measurement;
  scale: Scale;
  width: number;
}

function Requests({ measured, dots, scale, width }: Drawing & { dots: RequestDot[] }) {
  const position = dots.findIndex(({ number }) => number === selectedRequest.value);
  const selected = dots[position];

  const bands = measured.outages.map(({ from_ms, until_ms }) => {
    const from = scale.x(from_ms);
    return `M${from} 0H${Math.max(scale.x(until_ms), from + 1)}V${PLOT_HEIGHT}H${from}z`;
  });

  const onKeyDown = (event: KeyboardEvent): void => {
    const next = positionAfter(event.key, position, dots.length);
    if (next === null) return;

    event.preventDefault();
    event.stopPropagation();
    selectRequest(dots[next]?.number ?? null);
  };

  return (
    <div
      class="client-requests"
      role="slider"
      tabIndex={0}
      aria-label="Selected request"
      aria-valuemin={0}
      aria-valuemax={dots.length}
      aria-valuenow={position + 1}
      aria-valuetext={selected ? `Sent at ${millis(selected.asked_ms)}` : 'None'}
      onKeyDown={onKeyDown}
      onClick={(event) => {
        const { left, top } = event.currentTarget.getBoundingClientRect();
        selectRequest(nearestDot(dots, scale, event.clientX - left, event.clientY - top)?.number ?? null);
      }}
    >
      <svg width={width} height={PLOT_HEIGHT} aria-hidden="true">
        <path class="outage-bands" d={bands.join('')} />
        <path class="latency-lines" d={scale.ticks.map((tick) => `M0 ${scale.y(tick)}H${width}`).join('')} />
        {Object.entries(SHAPES).map(([kind, shape]) => {
          const ofKind = dots.filter((dot) => kindOf(dot) === kind);
          return <path key={kind} class={`dots-${kind}`} d={dotsPath(ofKind, scale, shape)} />;
        })}
        {selected && <circle cx={scale.x(selected.asked_ms)} cy={scale.y(selected.latency_ms)} r={6} />}
      </svg>
    </div>
  );
}

/** The dot that a key selects: −1 for none, and null if the key has no meaning here. */
function positionAfter(key: string, position: number, count: number): number | null {
  if (key === 'Escape') return position === -1 ? null : -1;

  const page = Math.ceil(count / 10);
  const step = {
    ArrowLeft: -1,
    ArrowDown: -1,
    ArrowRight: 1,
    ArrowUp: 1,
    PageDown: -page,
    PageUp: page,
    Home: -count,
    End: count,
  }[key];
  if (step === undefined) return null;

  const start = position === -1 && step < 0 ? count : position;
  return Math.max(0, Math.min(start + step, count - 1));
}

/** Labels the longest outages, as far as their labels do not overlap. The text form lists the others. */
function OutageLabels({ measured, scale, width }: Drawing) {
  const centers: number[] = [];
  const labels = [];

  for (const outage of longestOutages(measured, MAX_LABELS)) {
    const middle = scale.x((outage.from_ms + outage.until_ms) / 2);
    const center = Math.max(LABEL_WIDTH / 2, Math.min(middle, width - LABEL_WIDTH / 2));
    if (centers.some((other) => Math.abs(other - center) < LABEL_WIDTH)) continue;

    centers.push(center);
    labels.push(
      <button
        key={outage.from_ms}
        class="outage-label"
        style={{ left: `${center}px` }}
        title={`No request succeeded for ${outageText(outage)}`}
        onClick={() => explainOutage(outage)}
      >
        {millis(outageLength(outage))} outage · Why?
      </button>,
    );
  }

  return <>{labels}</>;
}

function Leader({ leader, scale }: { leader: MeasuredLeader; scale: Scale }) {
  const { replica, region, term } = leader;
  const left = scale.x(leader.from_ms);
  const width = scale.x(leader.until_ms) - left;
  if (width < 0.5) return null;

  const full = `${replica} leads term ${term}${region === null ? '' : ` (${region})`}`;
  const fitting = [full, `${replica} leads`, replica].find((text) => text.length * 6 + 10 <= width);

  return (
    <span style={{ left: `${left}px`, width: `${width}px`, ...colours(term) }} title={full}>
      {fitting}
    </span>
  );
}

function Playhead({ scale }: { scale: Scale }) {
  return (
    <i class="client-now" style={{ left: `${Math.round(scale.x((slowFrame.value?.now ?? 0) / 1000))}px` }} />
  );
}

function Legend({ raft }: Pick<Measurement, 'raft'>) {
  const kinds: DotKind[] = hasOwnMachine.value ? ['put'] : ['put', 'get'];
  return (
    <div class="client-legend" aria-hidden="true">
      {kinds.map((kind) => (
        <span key={kind}>
          <svg width={12} height={12} viewBox="0 0 8 8">
            <path class={`dots-${kind}`} d={`M4 4${SHAPES[kind]}`} />
          </svg>
          {hasOwnMachine.value ? 'call' : kind}
        </span>
      ))}
      <p>Select a request to see where its time went.</p>
      <p title={`This models ${raft.text}.`}>{raftName(raft)}. Medians leave out the start.</p>
    </div>
  );
}
