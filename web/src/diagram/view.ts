/** The diagram's view state: a time range, which follows the run until the user moves it, and a message cursor. */
import { computed, effect, signal } from '@preact/signals';
import { highestLatency } from '../engine/protocol/regions';
import { ARROW, SPAN, type Stretch } from '../engine/protocol/diagram-protocol';
import { addressName, carries } from '../engine/protocol/packed';
import { CLIENT_BASE } from '../engine/protocol/protocol';
import { opening, stretch, type Wanted } from '../state/inquiries/diagram';
import { frame, playback, runsSeen, settings } from '../state/run/run';
import { hovered } from '../state/run/selection';
import { palette } from '../stage/draw/palette';
import { panned, showing, whole, within, zoomed, type Span } from '../panels/history/span';
import { clients, slowFrame, replicas } from '../state/run/paced-frame';
import type { Drawing, Marks } from './draw';
import { arrowsSeen } from './lines';
import { rowsOf } from './rows';
import { operationOf } from './descriptions';
import { readOnly } from '../state/read-only';

const state = {
  /** The size of the row area, in pixels. */
  size: signal({ width: 0, height: 0 }),
  /** The id of the message under the keyboard cursor. */
  cursor: signal<number | null>(null),
};

export const { size, cursor } = readOnly(state);

export function resize(width: number, height: number): void {
  state.size.value = { width, height };
}

/** One bit for each client that has no row: it has asked nothing, and no arrow points at it. */
const idle = computed(() => {
  const [player, end] = [playback.value, slowFrame.value?.end ?? 0];
  if (!player?.can('act')) return 0;
  let bits = 0;
  for (let client = 0; client < clients.value; client++) if (player.isIdle(client, end)) bits |= 1 << client;
  const arrows = stretch.value?.arrows ?? [];
  for (let at = 0; bits !== 0 && at < arrows.length; at += ARROW.STRIDE)
    for (const address of [arrows[at + ARROW.FROM]!, arrows[at + ARROW.TO]!])
      if (address >= CLIENT_BASE) bits &= ~(1 << (address - CLIENT_BASE));
  return bits;
});

export const rows = computed(() =>
  rowsOf(replicas.value, clients.value, size.value.height, (client) => (idle.value & (1 << client)) === 0),
);

/** Min length of the time axis, in µs. */
const MIN_SPAN = 1000;

export const limits = computed<Span>(() => whole(Math.max(slowFrame.value?.end ?? 0, MIN_SPAN)));

/** The range that the user chose; null to follow the run. */
const chosen = signal<Span | null>(null);

export const follows = computed(() => chosen.value === null);

/** Length of the range while following, in µs; null for the default, which shows single messages. */
const length = signal<number | null>(null);

/** The default range fits this many network hops or heartbeats. */
const HOPS = 24;
const BEATS = 3;
/** Position of the current time in the range. */
const NOW_AT = 0.92;
const MARGIN = 0.02;

/** Server logs record elections, which take seconds, but no messages. */
export const hasRolesOnly = computed(
  () => playback.value?.playbackIndex.messages.length === 0 && !playback.value.can('act'),
);
const ROLES_ONLY = { length: 16_000_000, nowAt: 0.5 };

const usual = computed(() => {
  if (hasRolesOnly.value) return ROLES_ONLY.length;
  const now = settings.value;
  if (!now) return 1_000_000;
  const long = 1000 * Math.max(HOPS * highestLatency(now), BEATS * now.raft.heartbeat_ms, 1);
  // A playback that has ended gets no longer, so a short one fills the width.
  return playback.value?.can('act') === false ? Math.min(long, limits.value.to / (NOW_AT - MARGIN)) : long;
});

/** Changes on every frame while it follows a playing run. */
export const span = computed<Span>(() => {
  if (chosen.value) return chosen.value;
  const long = length.value ?? usual.value;
  const from = Math.max(
    (frame.value?.now ?? 0) - (hasRolesOnly.value ? ROLES_ONLY.nowAt : NOW_AT) * long,
    -MARGIN * long,
  );
  return { from, to: from + long };
});

export function see(wanted: Span): void {
  chosen.value = wanted;
}

export function pan(share: number): void {
  const { from, to } = span.value;
  see(panned(span.value, share * (to - from), limits.value));
}

export function fit(): void {
  chosen.value = limits.value;
}

export function follow(): void {
  length.value = null;
  chosen.value = null;
}

/** Stops following the run. */
export function stopFollowing(): void {
  chosen.value = span.value;
}

/** A factor below 1 zooms in. Zooming does not stop following. */
export function zoom(factor: number): void {
  const { from, to } = span.value;
  if (chosen.value) see(zoomed(chosen.value, (from + to) / 2, factor, limits.value));
  else length.value = Math.min(Math.max((to - from) * factor, 20), Math.max(limits.value.to, usual.value));
}

/** Prefetches this fraction of the range on each side, so that dragging has data ready. */
const BESIDE = 0.25;
/** While dragging, refetches in steps of 1/STEPS of the range. */
const STEPS = 16;
/** Pixels per histogram cell, and max arrows per pixel. */
const PART = 3;
const ARROWS = 1.5;

export const wanted = computed<Wanted | null>(() => {
  const { width } = size.value;
  if (width === 0) return null;
  const { from, to } = span.value;
  const step = (to - from) / STEPS;
  const first = Math.floor((from - BESIDE * (to - from)) / step) * step;
  const last = Math.ceil((to + BESIDE * (to - from)) / step) * step;
  return {
    from: Math.max(Math.floor(first), 0),
    to: Math.max(Math.ceil(last), 1),
    maxArrows: Math.round(width * ARROWS),
    parts: Math.max(Math.round(((1 + 2 * BESIDE) * width) / PART), 1),
  };
});

// The cursor and the chosen range mean nothing in another run.
effect(() => {
  if (runsSeen.value === 0) return;
  chosen.value = null;
  state.cursor.value = null;
});

effect(() => {
  const wish = opening.value;
  if (wish?.player === playback.peek()) chosen.value = { from: wish.from, to: wish.to };
});

function hasRowForEachSpan({ spans }: Stretch): boolean {
  for (let at = 0; at < spans.length; at += SPAN.STRIDE)
    if (spans[at + SPAN.REPLICA]! >= replicas.value) return false;
  return true;
}

/** Everything needed to draw the diagram; null until data arrives. */
export const drawing = computed<Drawing | null>(() => {
  const now = stretch.value;
  const colours = palette.value;
  const { width } = size.value;
  if (!now || !colours || width === 0) return null;
  // Built-in replicas have a role once the run is read. A playback may have no roles.
  if (now.spans.length === 0 && !playback.value) return null;
  // The last run's stretch stays until the next one arrives, and that run may have had more replicas.
  if (!hasRowForEachSpan(now)) return null;

  return {
    stretch: now,
    span: span.value,
    width,
    rows: rows.value,
    palette: colours,
    now: frame.value?.now ?? 0,
    marks: marks.value,
  };
});

/** Highlights the item hovered in any panel: a message, a replica or client, an entry in flight, an operation. */
const marks = computed<Marks>(() => {
  const pick = hovered.value;
  const now = stretch.value;
  const own: Marks = { row: -1, arrow: () => false, cursor: cursor.value ?? -1 };
  if (pick === null || now === null) return own;
  const { arrows } = now;
  const name = pick.kind === 'entry' ? pick.replica : 'name' in pick ? pick.name : undefined;
  if (pick.kind !== 'message') own.row = rows.value.rows.findIndex((row) => row.name === name);
  if (pick.kind === 'message') own.arrow = (at) => arrows[at + ARROW.ID] === pick.id;
  if (pick.kind === 'entry') own.arrow = (at) => carries(arrows, at, pick.index);
  if (pick.kind === 'operation') {
    const operations = new Map<number, boolean>();
    own.arrow = (at) => {
      const client = [arrows[at + ARROW.FROM]!, arrows[at + ARROW.TO]!].some(
        (a) => addressName(a) === pick.name,
      );
      if (!client) return false;
      const index = arrows[at + ARROW.INDEX]!;
      let of = operations.get(index);
      if (of === undefined) operations.set(index, (of = operationOf(now, at)?.asked === pick.asked));
      return of;
    };
  }
  return own;
});

/** Moves the cursor to the next or previous visible message, in sending order. */
export function step(by: 1 | -1): number {
  const now = drawing.peek();
  if (!now) return -1;
  const { arrows } = now.stretch;
  const seen = arrowsSeen(now).sort(
    (a, b) => arrows[a + ARROW.SENT]! - arrows[b + ARROW.SENT]! || arrows[a]! - arrows[b]!,
  );
  const here = seen.findIndex((at) => arrows[at + ARROW.ID] === cursor.peek());
  const to = here < 0 ? (by > 0 ? 0 : seen.length - 1) : here + by;
  const at = seen[to];
  if (at === undefined) return -1;
  moveCursorTo(now.stretch, at);
  return at;
}

/** Moves the cursor to a message and scrolls it into view. */
export function moveCursorTo(of: Stretch, at: number): void {
  state.cursor.value = of.arrows[at + ARROW.ID]!;
  const [sent, ends] = [of.arrows[at + ARROW.SENT]!, of.arrows[at + ARROW.ENDS]!];
  see(within(showing(span.peek(), sent, ends, limits.peek()), limits.peek()));
}
