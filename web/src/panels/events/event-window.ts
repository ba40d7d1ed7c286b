/**
 * The events in the list: the newest ones, or older ones that the user scrolled back to.
 *
 * `watchEvents` is the request. The engine responds with an `eventList` in a later frame, which `merge` puts
 * into `held`. While `following` is on, each response replaces the list. It is off once the user
 * has left the list's end. `readBack` then asks for older events, which are added at the front.
 */
import { computed, effect, signal } from '@preact/signals';
import type { EventKind, EventView } from '../../engine/protocol/protocol';
import { readOnly } from '../../state/read-only';
import { changedFrame } from '../../state/run/paced-frame';
import { runsSeen } from '../../state/run/run';
import { stopWatchingEvents, watchEvents, type EventFilter } from '../../state/run/selection';

/** Events fetched per request. */
const WINDOW = 40;
/** Repeats share a row, so up to this many events are fetched to fill the list. */
const WIDEST_WINDOW = 320;
/** Scrolling back past this many events drops the newest ones. */
const MAX_HELD = 600;

const state = {
  /** The replica and the kind of the events to list. Empty for all. */
  who: signal(''),
  kind: signal<EventKind | ''>(''),
  /** Whether the list stays at the newest event. */
  following: signal(true),
  /** The events in the list, oldest first. */
  held: signal<readonly EventView[]>([]),
};

export const { who, kind, following, held } = readOnly(state);

/** While scrolling back: fetch events with numbers below this. */
const before = signal<number | null>(null);
const fetchedCount = signal(WINDOW);
const run = computed(() => `${runsSeen.value}.${changedFrame.value?.branch}`);

function filter(): EventFilter {
  const wanted: EventFilter = { count: fetchedCount.value };
  if (who.value) wanted.replica = who.value;
  if (kind.value) wanted.kinds = [kind.value];
  if (before.value !== null) wanted.before = before.value;
  return wanted;
}

/** The run, branch and filter that the held events belong to. */
let heldKey = '';

function startOver(key: string): void {
  if (key === heldKey) return;
  heldKey = key;
  state.held.value = [];
  follow();
}

export function filterByReplica(name: string): void {
  state.who.value = name;
}

export function filterByKind(chosen: EventKind | ''): void {
  state.kind.value = chosen;
}

export function stopFollowing(): void {
  state.following.value = false;
}

export function follow(): void {
  before.value = null;
  state.following.value = true;
}

/** Fetches the events before the oldest held one, if any. */
export function readBack(): void {
  const first = held.peek()[0];
  if (first && first.number > 0) before.value = first.number;
}

export type JoinedEvent = EventView & { times: number };

/** Every heartbeat to a crashed replica is an event. Until something else happens, equal losses share the first one's row. */
function joinRepeats(events: readonly EventView[]): JoinedEvent[] {
  const rows: JoinedEvent[] = [];
  const losses = new Map<string, JoinedEvent>();

  for (const event of events) {
    const earlier = losses.get(event.text);
    if (earlier) {
      earlier.times += 1;
      continue;
    }

    const row = { ...event, times: 1 };
    rows.push(row);
    if (event.kind === 'network' && event.message !== undefined) losses.set(event.text, row);
    else losses.clear();
  }
  return rows;
}

export const rows = computed(() => joinRepeats(held.value));

/** Whether repeats leave the list too short to scroll back, although there may be earlier events. */
export const isFullOfRepeats = computed(
  () => held.value.length >= WIDEST_WINDOW && rows.value.length < WINDOW / 2 && held.value[0]!.number > 0,
);

/** Fetches more events while repeats collapse into too few rows, and the usual number once that is enough again. */
function fitWindow(): void {
  const count = fetchedCount.peek();
  const shown = rows.value.length;
  if (held.value.length >= count && shown < WINDOW / 2) fetchedCount.value = WIDEST_WINDOW;
  else if (joinRepeats(held.value.slice(-WINDOW)).length >= WINDOW / 2) fetchedCount.value = WINDOW;
}

export function merge(
  current: readonly EventView[],
  arrived: readonly EventView[],
  follows: boolean,
): readonly EventView[] {
  const first = current[0];
  const last = arrived.at(-1);
  if (follows) {
    const same =
      current.length === arrived.length &&
      first?.number === arrived[0]?.number &&
      current.at(-1)?.number === last?.number;
    return same ? current : arrived;
  }
  // Prepend older events. Anything else is a stale response.
  return first && last && last.number < first.number ? [...arrived, ...current].slice(0, MAX_HELD) : current;
}

/**
 * Fetches the events that match the filter. These are not component effects, which run only after the next
 * paint: a response for the new filter could arrive first, and be discarded with the old events.
 */
export function syncEvents(): () => void {
  follow();
  const disposers = [
    effect(() => {
      startOver(`${run.value}.${who.value}.${kind.value}`);
      watchEvents(filter());
    }),
    effect(() => {
      const { eventList: arrived, events: eventCount = 0 } = changedFrame.value ?? {};
      // A restarted run has fewer events than the list holds.
      if (eventCount < (held.peek().at(-1)?.number ?? 0)) follow();
      if (arrived) state.held.value = merge(held.peek(), arrived, following.value);
    }),
    effect(fitWindow),
  ];
  return () => {
    for (const dispose of disposers) dispose();
    // Fetch nothing while the panel is closed.
    stopWatchingEvents();
  };
}
