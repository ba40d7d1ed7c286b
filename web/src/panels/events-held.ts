/** What the list of events holds: the newest, or what a person has gone back to. */
import { computed, effect, signal } from '@preact/signals';
import type { EventKind, EventView } from '../engine/protocol';
import { changedFrame } from '../state/paced-frame';
import { runsSeen } from '../state/run';
import { eventFilter, type EventFilter } from '../state/selection';

/** So many of the newest are asked for, and so many more at each step back. */
const WINDOW = 40;
/** A person who reads back further than this loses the newest of what she holds, not the oldest. */
const MOST_HELD = 600;

export const who = signal('');
export const kind = signal<EventKind | ''>('');
/** Reading back: the number below which older events are asked for. */
const before = signal<number | null>(null);
export const following = signal(true);
/** The events that the list has. */
export const held = signal<readonly EventView[]>([]);
const run = computed(() => `${runsSeen.value}.${changedFrame.value?.branch}`);

function filter(): EventFilter {
  const wanted: EventFilter = { count: WINDOW };
  if (who.value) wanted.replica = who.value;
  if (kind.value) wanted.kinds = [kind.value];
  if (before.value !== null) wanted.before = before.value;
  return wanted;
}

/** What the held events are of: another run, branch or filter has others. */
let heldOf = '';

function startOver(what: string): void {
  if (what === heldOf) return;
  heldOf = what;
  held.value = [];
  follow();
}

export function follow(): void {
  before.value = null;
  following.value = true;
}

/** Asks for those before the ones held, if there are any. */
export function readBack(): void {
  const first = held.peek()[0];
  if (first && first.number > 0) before.value = first.number;
}

/** What the list holds once a window has arrived. */
export function merge(
  now: readonly EventView[],
  arrived: readonly EventView[],
  follows: boolean,
): readonly EventView[] {
  const first = now[0];
  const last = arrived.at(-1);
  if (follows) {
    const same =
      now.length === arrived.length &&
      first?.number === arrived[0]?.number &&
      now.at(-1)?.number === last?.number;
    return same ? now : arrived;
  }
  // Older ones are put in front; anything else is an answer to a question asked earlier.
  return first && last && last.number < first.number ? [...arrived, ...now].slice(0, MOST_HELD) : now;
}

/**
 * Asks for what passes the filter, and holds what arrives. These effects run at once, those of a component only
 * after the next picture: by then an answer to the new filter may be here, and would be thrown away with what was
 * held for the old one.
 */
export function keepInStep(): () => void {
  follow();
  const ends = [
    effect(() => {
      startOver(`${run.value}.${who.value}.${kind.value}`);
      eventFilter.value = filter();
    }),
    effect(() => {
      const { eventList: arrived, events = 0 } = changedFrame.value ?? {};
      // The same run from its start again has fewer events than are held of it.
      if (events < (held.peek().at(-1)?.number ?? 0)) follow();
      if (arrived) held.value = merge(held.peek(), arrived, following.value);
    }),
  ];
  return () => {
    for (const end of ends) end();
    // While the panel is not shown nothing is asked for.
    eventFilter.value = { count: 0 };
  };
}
