/** The interactive history chart: pointer, wheel, pinch and keys. */
import { useComputed, useSignal, useSignalEffect } from '@preact/signals';
import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { goTo } from '../../state/run/moment';
import { past } from '../../state/inquiries/recording';
import { ms } from '../../ui/format';
import { slowFrame } from '../../state/run/paced-frame';
import { barHeight, SMALLEST } from './bar-size';
import { Gestures } from './gestures';
import {
  cursor,
  drawn,
  fit,
  limits,
  linked,
  noteBarsWidth,
  noteRowsRoom,
  pointAt,
  setSpan,
  span,
  moveCursor,
  zoom,
} from './view-state';
import { barAt, marksIn, type Marks } from './marks';
import { AXIS, BandNames, Bands, Bars, Clients, Grid, GUTTER, Times } from './picture';
import { ProgramBands } from './program-bands';
import { barTop, endOf, LANE } from './rows';
import { panned, ticks, timeAt, xOf, zoomed } from './span';
import { isNavigationKey, stepFrom } from './navigation';

const LABEL =
  'Client operations. Arrow keys move between them, Enter goes to the request, ' +
  'Shift+Enter to the answer; plus and minus zoom, 0 shows all.';

const ZOOM = 1.5;

/** The height of the chart while it has no rows. */
const MIN_HEIGHT = LANE;

export interface ChartParts {
  axis: RefObject<SVGSVGElement | null>;
  rows: RefObject<SVGSVGElement | null>;
}

export function Chart({ axis, rows }: ChartParts) {
  const box = useRef<HTMLDivElement>(null);
  const scroller = useRef<HTMLDivElement>(null);
  const full = useSignal(0);
  const width = useComputed(() => Math.max(full.value - GUTTER, 50));
  const marks = useComputed<Marks>(() =>
    drawn.value
      ? marksIn(drawn.value, span.value, width.value)
      : { size: SMALLEST, bars: [], points: [], bands: [] },
  );

  useSignalEffect(() => noteBarsWidth(full.value > 0 ? width.value : null));

  // Scroll the operation under the keyboard cursor into view.
  useSignalEffect(() => {
    const place = cursor.value === null ? undefined : drawn.value?.rows.places[cursor.value];
    const list = scroller.current;
    if (!place || !list) return;
    const row = drawn.value!.rows.rows[place.row]!;
    const top = row.y + row.lanes[place.lane]!.top;
    list.scrollTop = Math.min(
      Math.max(list.scrollTop, top + 2 * drawn.value!.rows.laneHeight - list.clientHeight),
      top,
    );
  });

  useEffect(() => {
    const chart = box.current!;
    const observer = new ResizeObserver(() => {
      full.value = scroller.current?.clientWidth ?? 0;
      // Unlike the width above, this does not change when the rows get a scrollbar.
      noteRowsRoom(chart.clientWidth, chart.clientHeight - AXIS.height - 1);
    });
    observer.observe(chart);
    const barOf = (event: PointerEvent) => {
      const { left, top } = rows.current!.getBoundingClientRect();
      return barAt(marks.peek(), event.clientX - left - GUTTER, event.clientY - top);
    };
    const timeOf = (x: number) =>
      timeAt(span.peek(), width.peek(), x - chart.getBoundingClientRect().left - GUTTER);
    const gestures = new Gestures(chart, {
      zoom: (x, factor) => setSpan(zoomed(span.peek(), timeOf(x), factor, limits.peek())),
      pan: (dx, dy) => {
        const { from, to } = span.peek();
        setSpan(panned(span.peek(), (-dx / width.peek()) * (to - from), limits.peek()));
        scroller.current!.scrollTop -= dy;
      },
      point: (event) => pointAt(event ? barOf(event) : null),
      click: (event) => {
        const bar = barOf(event);
        if (bar) moveCursor(bar.operation);
        const at = bar ? drawn.peek()!.operations[bar.operation]!.invoked : timeOf(event.clientX);
        void goTo(Math.min(Math.max(Math.floor(at), 0), past.peek()?.at ?? 0));
      },
    });
    return () => {
      observer.disconnect();
      gestures.end();
    };
  }, []);

  return (
    <div class="history-chart" ref={box} role="application" aria-label={LABEL} tabIndex={0} onKeyDown={keys}>
      <Axis parts={axis} marks={marks.value} full={full.value} width={width.value} />
      <div class="history-rows" ref={scroller}>
        <RowsPicture parts={rows} marks={marks.value} full={full.value} width={width.value} />
      </div>
    </div>
  );
}

function keys(event: KeyboardEvent): void {
  const now = drawn.peek();
  const at = cursor.peek();
  if (!now || event.ctrlKey || event.metaKey || event.altKey) return;
  if (isNavigationKey(event.key)) {
    const to = stepFrom(at, event.key, now.rows, now.operations);
    if (to !== null) moveCursor(to);
  } else if (event.key === 'Enter' && at !== null) {
    const { invoked, returned } = now.operations[at]!;
    void goTo(event.shiftKey && returned !== null ? returned : invoked);
  } else if (event.key === '+' || event.key === '=') zoom(1 / ZOOM);
  else if (event.key === '-' || event.key === '−') zoom(ZOOM);
  else if (event.key === '0') fit();
  else return;
  event.preventDefault();
}

interface PictureProps {
  marks: Marks;
  /** Widths of the whole chart and of the bar area. */
  full: number;
  width: number;
}

function Axis({ parts, marks, full, width }: PictureProps & { parts: ChartParts['axis'] }) {
  return (
    <svg class="history-axis" ref={parts} width={full} height={AXIS.height} aria-hidden="true">
      <svg x={GUTTER} width={width} height={AXIS.height} overflow="hidden">
        <BandNames bands={marks.bands} />
        <Times ticks={ticks(span.value, width)} span={span.value} width={width} />
      </svg>
    </svg>
  );
}

function RowsPicture({ parts, marks, full, width }: PictureProps & { parts: ChartParts['rows'] }) {
  const now = drawn.value;
  const height = Math.max(now?.rows.height ?? 0, MIN_HEIGHT);
  return (
    <svg ref={parts} width={full} height={height} aria-hidden="true">
      <Clients rows={now?.rows.rows ?? []} laneHeight={now?.rows.laneHeight ?? LANE} />
      <svg x={GUTTER} width={width} height={height} overflow="hidden">
        <Grid ticks={ticks(span.value, width)} span={span.value} width={width} height={height} />
        <Bands bands={marks.bands} height={height} />
        <Bars marks={marks} width={width} />
        {now && <ProgramBands drawn={now} marks={marks} span={span.value} width={width} />}
        <Outline of={cursor.value} look="h-cursor" width={width} />
        <Outline of={linked.value} look="h-linked" width={width} />
        <Now width={width} height={height} />
      </svg>
    </svg>
  );
}

/** Outlines the operation under the keyboard cursor or the pointer. */
function Outline({ of: at, look, width }: { of: number | null; look: string; width: number }) {
  const now = drawn.value;
  const place = at === null ? undefined : now?.rows.places[at];
  if (at === null || !now || !place) return null;
  const operation = now.operations[at]!;
  const x = xOf(span.value, width, operation.invoked);
  const ended = endOf(operation);
  const end = ended === null ? x + 14 : xOf(span.value, width, ended);
  const y = barTop(now.rows, now.rows.rows[place.row]!, place.lane);
  return (
    <rect
      class={look}
      x={x - 3}
      y={y - 3}
      width={Math.min(Math.max(end - x, 2), 2 * width) + 6}
      height={barHeight(now.rows.size) + 6}
      rx="4"
    />
  );
}

/** Marks the current moment, and shades the recorded future after it. */
function Now({ width, height }: { width: number; height: number }) {
  const at = slowFrame.value?.now;
  if (at === undefined) return null;
  const x = Math.round(xOf(span.value, width, at)) + 0.5;
  if (x < -1 || x > width + 1) return null;
  const end = xOf(span.value, width, past.value?.at ?? at);
  return (
    <g data-now={ms(at)}>
      {end - x > 1 ? <rect class="h-ahead" x={x} width={width - x} height={height} /> : null}
      <path class="h-now" d={`M${x} 0V${height}`} />
    </g>
  );
}
