/** The diagram's input handling: pointer, wheel, pinch and keys. */
import { effect, signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { ARROW, SPAN, WAIT } from '../engine/protocol/diagram-protocol';
import { flightOf } from '../engine/protocol/packed';
import { syncStretch } from '../state/inquiries/diagram';
import { goTo } from '../state/run/moment';
import { frame, playback, playing, settings, shownName } from '../state/run/run';
import { pointedMessage } from '../stage/input/hit';
import { endHover, hover, hovered, inspect, selected, type Hover } from '../state/run/selection';
import { palette, watchPalette } from '../stage/draw/palette';
import { regionOf } from '../stage/replicas/replica-words';
import { Gestures } from '../panels/history/gestures';
import { panned, timeAt, zoomed } from '../panels/history/span';
import { ms } from '../ui/format';
import { AXIS, drawAxis, drawRows, type Drawing } from './draw';
import { arrowAt, cellAt, lineOf, nearHead, spanAt, waitAt } from './lines';
import {
  cursor,
  drawing,
  fit,
  limits,
  rows,
  see,
  resize,
  size,
  span,
  stopFollowing,
  moveCursorTo,
  pan,
  step,
  wanted,
  zoom,
} from './view';
import { CanvasPen } from './pen';
import { rowAt } from './rows';
import { describeArrow, describeCell, describeSpan, type Description } from './descriptions';

const LABEL =
  'Messages between replicas and clients, with time running left to right. Left and right scroll; up ' +
  'and down select a message. Enter goes to when it was sent, and Shift+Enter to when it arrived or ' +
  'was lost. Plus and minus zoom, Home and End jump to either end, and 0 shows the whole run.';

/** Width of the column of names. */
const GUTTER = 44;

const ZOOM = 1.5;

/** Min time between redraws while the run plays, in ms. */
const PACE = 30;

/** The tooltip's text and position. */
interface Tip extends Description {
  x: number;
  y: number;
}
const tip = signal<Tip | null>(null);

export function Chart() {
  const box = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLDivElement>(null);
  const axis = useRef<HTMLCanvasElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    const ends = [
      watchPalette(),
      syncStretch(wanted),
      measures(field.current!),
      paints(box.current!, axis.current!, canvas.current!),
      handles(box.current!, canvas.current!),
    ];
    return () => {
      for (const end of ends) end();
      tip.value = null;
      endHover();
    };
  }, []);
  return (
    <div class="diagram-chart" ref={box} role="application" aria-label={LABEL} tabIndex={0} onKeyDown={keys}>
      <canvas class="diagram-axis" ref={axis} height={AXIS.height} aria-hidden="true" />
      <div class="diagram-field" ref={field}>
        <div class="diagram-sheet" style={{ height: `${rows.value.height}px` }}>
          <Names />
          <canvas class="diagram-rows" ref={canvas} aria-hidden="true" />
        </div>
      </div>
      <PointedTip />
    </div>
  );
}

/** Tracks the available size. */
function measures(field: HTMLElement): () => void {
  const observer = new ResizeObserver(() => {
    resize(Math.max(field.clientWidth - GUTTER, 50), field.clientHeight);
  });
  observer.observe(field);
  return () => observer.disconnect();
}

/** Redraws on changes, at most once per animation frame. */
function paints(box: HTMLElement, axis: HTMLCanvasElement, canvas: HTMLCanvasElement): () => void {
  let waiting = 0;
  let last = -Infinity;
  const draw = (time: number): void => {
    waiting = 0;
    if (playing.peek() && time - last < PACE) {
      waiting = requestAnimationFrame(draw);
      return;
    }
    last = time;
    const now = drawing.peek();
    if (now) {
      const { from, to } = now.span;
      box.setAttribute('aria-description', `${ms(Math.max(from, 0))} to ${ms(to)} ms`);
      paint(axis, now, AXIS.height, drawAxis);
      paint(canvas, now, now.rows.height, drawRows);
    }
  };
  const end = effect(() => {
    // Reading `drawing` subscribes to everything the picture depends on.
    if (drawing.value && waiting === 0) waiting = requestAnimationFrame(draw);
  });
  return () => {
    end();
    cancelAnimationFrame(waiting);
  };
}

function paint(
  canvas: HTMLCanvasElement,
  now: Drawing,
  height: number,
  draw: (pen: CanvasPen, now: Drawing) => void,
): void {
  const ratio = Math.min(3, devicePixelRatio || 1);
  const [wide, tall] = [Math.round(now.width * ratio), Math.round(height * ratio)];
  if (canvas.width !== wide || canvas.height !== tall) {
    canvas.width = wide;
    canvas.height = tall;
    canvas.style.width = `${now.width}px`;
    canvas.style.height = `${height}px`;
  }
  const context = canvas.getContext('2d')!;
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.clearRect(0, 0, now.width, height);
  draw(new CanvasPen(context, now.palette.mono), now);
}

/** The result of a hit test. */
interface Place {
  x: number;
  y: number;
  time: number;
  row: number;
  /** Record offsets of the arrow, span and wait; −1 for none. */
  arrow: number;
  span: number;
  wait: number;
}

/** Max pointer distance from a row's line that still hits its bar. */
const BAR = 8;

function placeAt(
  canvas: HTMLCanvasElement,
  now: Drawing,
  { clientX, clientY, pointerType }: PointerEvent,
): Place {
  const { left, top } = canvas.getBoundingClientRect();
  const [x, y] = [clientX - left, clientY - top];
  const time = timeAt(now.span, now.width, x);
  const row = rowAt(now.rows, y);
  const onBar = row >= 0 && row < now.rows.replicas && Math.abs(y - now.rows.rows[row]!.y) <= BAR;
  return {
    x,
    y,
    time,
    row,
    arrow: x < 0 ? -1 : arrowAt(now, x, y, pointerType === 'touch' ? 14 : undefined),
    span: onBar ? spanAt(now, row, time) : -1,
    wait: onBar ? waitAt(now, row, time) : -1,
  };
}

function handles(box: HTMLDivElement, canvas: HTMLCanvasElement): () => void {
  const timeOf = (x: number) =>
    timeAt(span.peek(), size.peek().width, x - canvas.getBoundingClientRect().left);
  const gestures = new Gestures(box, {
    zoom: (x, factor) => see(zoomed(span.peek(), timeOf(x), factor, limits.peek())),
    pan: (dx, dy) => {
      const { from, to } = span.peek();
      see(panned(span.peek(), (-dx / size.peek().width) * (to - from), limits.peek()));
      canvas.closest('.diagram-field')!.scrollTop -= dy;
    },
    point: (event) => {
      // The name buttons handle their own hover.
      const onNames = event?.target instanceof Element && event.target.closest('.diagram-names') !== null;
      if (onNames) tip.value = null;
      else point(event, drawing.peek(), canvas, box);
    },
    click: (event) => {
      const now = drawing.peek();
      if (now) click(now, placeAt(canvas, now, event));
    },
  });
  return () => gestures.end();
}

function point(
  event: PointerEvent | null,
  now: Drawing | null,
  canvas: HTMLCanvasElement,
  box: HTMLElement,
): void {
  const place = event && now ? placeAt(canvas, now, event) : null;
  const description = place && now ? describeAt(place, now) : null;
  const { left, top } = box.getBoundingClientRect();
  tip.value =
    description && event ? { ...description, x: event.clientX - left, y: event.clientY - top } : null;
  const pick = place && now ? pickAt(place, now) : null;
  if (JSON.stringify(pick) !== JSON.stringify(hovered.peek())) hover(pick);
}

function describeAt(
  { arrow, span: at, wait, x, y }: Place,
  { stretch, ...viewport }: Drawing,
): Description | null {
  if (arrow >= 0) return describeArrow(stretch, arrow);
  if (at >= 0) return describeSpan(stretch, at, wait);
  const cell = cellAt({ stretch, ...viewport }, x, y);
  return cell && describeCell(cell, shownName(viewport.rows.rows[cell.row]!.name));
}

function pickAt({ arrow, span: at, row }: Place, { stretch, rows: { rows: all } }: Drawing): Hover {
  if (arrow >= 0) return pointedMessage(stretch.arrows, arrow);
  return at >= 0 ? { kind: 'replica', name: all[row]!.name } : null;
}

/** Goes to the nearer end of a message, else to the start of a wait or span, else to the clicked time. */
function click(now: Drawing, { arrow, span: at, wait, x, y, time }: Place): void {
  if (x < 0) return;
  stopFollowing();
  if (arrow >= 0) {
    moveCursorTo(now.stretch, arrow);
    const isHead = nearHead(lineOf(now, arrow), x, y);
    if (playback.peek() && !isHead) inspect({ kind: 'message', id: now.stretch.arrows[arrow + ARROW.ID]! });
    goToEnd(now, arrow, isHead);
  } else if (wait >= 0) go(now.stretch.waits[wait + WAIT.FROM]!);
  else go(at >= 0 ? now.stretch.spans[at + SPAN.FROM]! : time);
}

function goToEnd({ stretch: { arrows } }: Drawing, arrow: number, head: boolean): void {
  go(arrows[arrow + (head ? ARROW.ENDS : ARROW.SENT)]!);
}

function go(at: number): void {
  void goTo(Math.min(Math.max(Math.floor(at), 0), frame.peek()?.end ?? 0));
}

/** How far each key pans, as a fraction of the visible range. */
const ALONG: Record<string, number> = { ArrowLeft: -0.15, ArrowRight: 0.15, PageUp: -0.9, PageDown: 0.9 };

function keys(event: KeyboardEvent): void {
  if (event.target !== event.currentTarget || event.ctrlKey || event.metaKey || event.altKey) return;
  const { from, to } = span.peek();
  const along = ALONG[event.key];
  if (along !== undefined) pan(along);
  else if (event.key === 'Home') see(panned(span.peek(), limits.peek().from - from, limits.peek()));
  else if (event.key === 'End') see(panned(span.peek(), limits.peek().to - to, limits.peek()));
  else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') step(event.key === 'ArrowDown' ? 1 : -1);
  else if (event.key === 'Enter') enter(event.shiftKey);
  else if (event.key === '+' || event.key === '=') zoom(1 / ZOOM);
  else if (event.key === '-' || event.key === '−') zoom(ZOOM);
  else if (event.key === '0') fit();
  else return;
  event.preventDefault();
}

function enter(head: boolean): void {
  const now = drawing.peek();
  const at = now && cursor.peek() !== null ? flightOf(now.stretch.arrows, cursor.peek()!) : -1;
  if (now && at >= 0) {
    stopFollowing();
    goToEnd(now, at, head);
  }
}

function Names() {
  const pick = hovered.value;
  return (
    // A press on a name must not start a gesture on the canvas.
    <div class="diagram-names" onPointerDown={(event) => event.stopPropagation()}>
      {rows.value.rows.map(({ name, y, address }, i) => {
        const kind = i < rows.value.replicas ? 'replica' : 'client';
        const own = { kind, name } as const;
        const region = regionOf(settings.value, name);
        return (
          <button
            key={address}
            type="button"
            title={region ? `${name}, now in ${region}` : shownName(name)}
            style={{ top: `${y}px` }}
            aria-pressed={selected.value?.kind === kind && selected.value.name === name}
            data-hovered={pick !== null && 'name' in pick && pick.name === name}
            onClick={() => inspect(own)}
            onPointerEnter={() => hover(own)}
            onPointerLeave={endHover}
          >
            {shownName(name, 6)}
            {region && <small> {region}</small>}
          </button>
        );
      })}
    </div>
  );
}

/** Max width of a tooltip, in pixels. */
const TIP = 300;

function PointedTip() {
  const now = tip.value;
  if (!now || !palette.value) return null;
  const wide = size.value.width + GUTTER;
  const left = Math.min(Math.max(now.x + 14, 0), Math.max(wide - TIP, 0));
  const above = now.y > 90;
  return (
    <div
      class="diagram-tip"
      role="tooltip"
      style={{
        left: `${left}px`,
        ...(above ? { top: `${now.y - 12}px`, transform: 'translateY(-100%)' } : { top: `${now.y + 16}px` }),
      }}
    >
      <b>{now.title}</b>
      {now.lines.map((line) => (
        <span key={line}>{line}</span>
      ))}
    </div>
  );
}
