/** The view state of the history: the visible time span and the current operation. */
import { computed, effect, signal } from '@preact/signals';
import { clientName, replicaNames } from '../../engine/protocol/packed';
import { FLIGHT, isClients, CLIENT_BASE } from '../../engine/protocol/protocol';
import { past } from '../../state/inquiries/recording';
import { readOnly } from '../../state/read-only';
import { linkFailure, linkTimeouts } from '../../state/run/linked-run';
import { frame, runsSeen } from '../../state/run/run';
import { replicas } from '../../state/run/paced-frame';
import { hover, hovered, type Hover } from '../../state/run/selection';
import { bandsOf, programBandsOf, sharedBandsOf } from './bands';
import { largestSize, SMALLEST } from './bar-size';
import { firstCrash, spanAtEnd, spanAtFault, spanOfTakeover } from './first-span';
import { drawnOf, withLabelLines, type Bar, type Drawn } from './marks';
import { heightAt, rowsOf } from './rows';
import { isShort, shortSize } from './size';
import { takeoverAfter, withTakeover } from './takeover';
import { withTimeouts } from './timeouts';
import { panned, showing, whole, zoomed, type Span } from './span';

/** The length of an empty history, in µs. */
const MIN_LENGTH_US = 1000;

const state = {
  /** The index of the operation under the keyboard cursor. */
  cursor: signal<number | null>(null),
  /** The bar under the pointer. */
  pointed: signal<Bar | null>(null),
};

export const { cursor, pointed } = readOnly(state);

/** What the reader has chosen: a span, or the whole history as it grows. */
const chosen = signal<Span | 'whole' | null>(null);

/** The room for the rows, in pixels. Null until it is known. */
const rowsRoom = signal<{ width: number; height: number } | null>(null);

/** The width of the bars' area, in pixels. Null until it is known. */
const barsWidth = signal<number | null>(null);

export function noteRowsRoom(width: number, height: number): void {
  rowsRoom.value = { width, height };
}

export function noteBarsWidth(width: number | null): void {
  barsWidth.value = width;
}

const operations = computed(() => withTimeouts(past.value?.operations ?? [], linkTimeouts.value));

/** A short history has room for all labels. */
const takeover = computed(() => {
  const [now, failure] = [past.value, linkFailure.value];
  const at = failure?.faults?.firstAt;
  if (!now || at === undefined || now.at !== failure?.now || isShort.value) return null;

  return takeoverAfter(at, operations.value, programBandsOf(now.faults));
});

const atSmallestSize = computed<Drawn | null>(() => {
  const now = past.value;
  if (!now) return null;

  const bands = isShort.value ? sharedBandsOf(now.faults) : bandsOf(now.faults);
  const marked = withTakeover(operations.value, takeover.value);
  return drawnOf(marked, rowsOf(marked, isShort.value), bands, now.report, programBandsOf(now.faults));
});

const barSize = computed(() => {
  if (isShort.value) return shortSize.value;

  const [room, rows] = [rowsRoom.value, atSmallestSize.value?.rows];
  return room && rows ? largestSize(room, (size) => heightAt(rows, size)) : SMALLEST;
});

const recorded = computed<Drawn | null>(() => {
  const smallest = atSmallestSize.value;
  if (!smallest || barSize.value === SMALLEST) return smallest;
  return { ...smallest, rows: rowsOf(smallest.operations, isShort.value, barSize.value) };
});

export const limits = computed<Span>(() => whole(Math.max(past.value?.at ?? 0, MIN_LENGTH_US)));

/** Until the reader chooses, a test's panic shows where the bug is likely. This lasts while the recording ends there. */
const afterPanic = computed<Span | null>(() => {
  const failure = linkFailure.value;
  if (!failure?.panic || past.value?.at !== failure.now || !recorded.value || barsWidth.value === null)
    return null;

  // The requests that fit no order can be anywhere.
  if (recorded.value.misplaced.size > 0) return null;

  if (takeover.value) return spanOfTakeover(takeover.value, limits.value);

  const faultAt = failure.faults?.firstAt ?? firstCrash(recorded.value);
  if (faultAt !== undefined) return spanAtFault(recorded.value, faultAt, limits.value, barsWidth.value);
  return spanAtEnd(recorded.value, limits.value, barsWidth.value);
});

/** A reader who watches from the start must see the moment that is on the stage. */
const isBeforeEnd = computed(() => (frame.value?.now ?? 0) < (afterPanic.value?.from ?? 0));

export const span = computed<Span>(() => {
  if (chosen.value === 'whole') return limits.value;
  if (chosen.value) return chosen.value;
  return afterPanic.value && !isBeforeEnd.value ? afterPanic.value : limits.value;
});

export const drawn = computed<Drawn | null>(() => {
  // A long history keeps its identity while the reader zooms.
  if (!recorded.value?.rows.isShort || barsWidth.value === null) return recorded.value;
  return withLabelLines(recorded.value, span.value, barsWidth.value);
});

/** The height that labels below their bars add to the chart, in pixels. */
export const labelLinesHeight = computed(
  () => (drawn.value?.rows.height ?? 0) - (recorded.value?.rows.height ?? 0),
);

// A new run begins without a chosen span or a cursor.
effect(() => {
  if (runsSeen.value === 0) return;
  chosen.value = null;
  state.cursor.value = null;
});

/**
 * The operation hovered elsewhere: directly, by its log entry, or by its first request while in flight.
 * Retries and responses do not identify their operation.
 */
export const linked = computed<number | null>(() => {
  const pick = hovered.value;
  const operations = drawn.value?.operations ?? [];
  if (pick?.kind === 'entry') {
    const of = past.value?.entries.indexOf(pick.index) ?? -1;
    return of < 0 ? null : of;
  }
  const asked = pick?.kind === 'message' ? askedBy(pick.id) : pick?.kind === 'operation' ? pick : null;
  if (asked === null) return null;
  const at = operations.findIndex(({ client, invoked }) => client === asked.name && invoked === asked.asked);
  return at < 0 ? null : at;
});

/** The hover state for an operation, including its entry in all logs. */
function pointedAt(at: number): Hover {
  const { client: name, invoked: asked } = drawn.peek()!.operations[at]!;
  const index = past.peek()?.entries[at] ?? 0;
  const entries = { logs: replicaNames(replicas.peek()), first: index, last: index };
  return { kind: 'operation', name, asked, ...(index > 0 ? { entries } : {}) };
}

/** Marks the bar under the pointer, here and on the stage. */
export function pointAt(bar: Bar | null): void {
  if (bar?.operation === pointed.peek()?.operation) return;

  state.pointed.value = bar;
  hover(bar && pointedAt(bar.operation));
}

function askedBy(id: number): { name: string; asked: number } | null {
  const flights = frame.peek()?.flights ?? new Float64Array(0);
  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
    const from = flights[at + FLIGHT.FROM]!;
    if (flights[at + FLIGHT.ID] === id && isClients(flights[at + FLIGHT.KIND]!) && from >= CLIENT_BASE) {
      return { name: clientName(from - CLIENT_BASE), asked: flights[at + FLIGHT.SENT]! };
    }
  }
  return null;
}

export function setSpan(wanted: Span): void {
  chosen.value = wanted;
}

export function pan(share: number): void {
  const { from, to } = span.value;
  setSpan(panned(span.value, share * (to - from), limits.value));
}

export function fit(): void {
  chosen.value = 'whole';
}

/** Zooms around the keyboard cursor if it is visible. A factor below 1 zooms in. */
export function zoom(factor: number): void {
  const { from, to } = span.value;
  const at = cursor.value === null ? NaN : drawn.value?.operations[cursor.value]?.invoked;
  const about = at !== undefined && at > from && at < to ? at : (from + to) / 2;
  setSpan(zoomed(span.value, about, factor, limits.value));
}

/** Moves the keyboard cursor to an operation and scrolls it into view. */
export function moveCursor(operation: number): void {
  const details = drawn.value?.operations[operation];
  if (!details) return;
  state.cursor.value = operation;
  const moved = showing(span.value, details.invoked, details.returned ?? details.invoked, limits.value);
  if (moved !== span.value) setSpan(moved);
}

/** Another run reuses the indices for other operations. */
effect(() => {
  const count = past.value?.operations.length ?? 0;
  if ((cursor.peek() ?? -1) >= count) state.cursor.value = null;
  state.pointed.value = null;
});
