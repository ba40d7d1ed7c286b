/**
 * The lines and the keys of the list of messages in flight, loaded when the list first gets the focus.
 *
 * The list is not rebuilt for every frame: nobody can read a list that changes all the time.
 */

import { computed, signal, useSignalEffect } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { flightOf } from '../../engine/protocol/packed';
import { FLIGHT, type Frame } from '../../engine/protocol/protocol';
import { act, frame, shownName } from '../../state/run/run';
import { pointedMessage } from './hit';
import { endHover, hover, hovered, inspect, samePick, selected } from '../../state/run/selection';
import { sentenceOf } from '../messages/message-names';

/** How many messages are listed around the active one, the earliest due first. */
const MAX_LISTED = 60;
const PACE = 250;
const NONE = 'No messages in flight';
/** The arrow keys speed up or delay a message by this fraction of its latency. */
const NUDGE = 0.1;

interface Line {
  id: number;
  text: string;
}

/** The offsets of a frame's messages, in the order in which they are due. */
export function inDueOrder(now: Frame, max = MAX_LISTED): number[] {
  const { flights } = now;
  const offsets: number[] = [];
  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) offsets.push(at);
  const key = (at: number, of: number) => flights[at + of]!;
  offsets.sort((a, b) => key(a, FLIGHT.DUE) - key(b, FLIGHT.DUE) || key(a, FLIGHT.ID) - key(b, FLIGHT.ID));
  return offsets.slice(0, max);
}

/** The id before or after `active`. If `active` is not in the list, the last or the first id. */
export function neighbour(ids: readonly number[], active: number | null, step: 1 | -1): number | null {
  const here = active === null ? -1 : ids.indexOf(active);
  if (here < 0) return (step === 1 ? ids[0] : ids.at(-1)) ?? null;
  return ids[Math.min(Math.max(here + step, 0), ids.length - 1)] ?? null;
}

const listening = signal(false);
const lines = signal<Line[]>([]);
const active = signal<number | null>(null);
const shown = computed(() => (listening.value ? lines.value : []));

export function Lines() {
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const timer = setInterval(() => listening.value && refresh(), PACE);
    return () => clearInterval(timer);
  }, []);
  useSignalEffect(() => {
    const id = active.value;
    root.current?.parentElement?.setAttribute('aria-activedescendant', `flight-${id ?? 'none'}`);
    root.current?.querySelector(`#flight-${id ?? 'none'}`)?.scrollIntoView({ block: 'nearest' });
  });
  return (
    <div ref={root} role="presentation">
      {shown.value.map(({ id, text }) => (
        <div
          key={id}
          id={`flight-${id}`}
          role="option"
          aria-selected={id === active.value}
          onPointerDown={() => point(id)}
        >
          {text}
        </div>
      ))}
      {shown.value.length === 0 ? (
        <div id="flight-none" role="option" aria-selected="false" aria-disabled="true">
          {NONE}
        </div>
      ) : null}
    </div>
  );
}

export function begin(): void {
  listening.value = true;
  refresh();
  point(active.value ?? lines.value[0]?.id ?? null);
}

export function end(): void {
  listening.value = false;
  active.value = null;
  if (hovered.peek()?.kind === 'message') endHover();
}

function refresh(): void {
  const now = frame.peek();
  if (!now) return;
  const all = inDueOrder(now, Infinity);
  const here = all.findIndex((at) => now.flights[at + FLIGHT.ID] === active.value);
  const start = Math.max(0, Math.min(here - MAX_LISTED / 2, all.length - MAX_LISTED));
  const offsets = all.slice(start, start + MAX_LISTED);
  lines.value = offsets.map((at) => ({
    id: now.flights[at + FLIGHT.ID]!,
    text: sentenceOf(now, at).replace(/\b[SC]\d+\b/g, (key) => shownName(key)),
  }));
  if (!lines.value.some(({ id }) => id === active.value)) point(lines.value[0]?.id ?? null);
}

function point(id: number | null): void {
  active.value = id;
  const flights = frame.peek()?.flights ?? new Float64Array(0);
  const at = id === null ? -1 : flightOf(flights, id);
  hover(at < 0 ? null : pointedMessage(flights, at));
}

export function onKey(event: KeyboardEvent): void {
  const ids = lines.value.map(({ id }) => id);
  const id = active.value;
  switch (event.key) {
    case 'ArrowDown':
    case 'ArrowUp':
      point(neighbour(ids, id, event.key === 'ArrowDown' ? 1 : -1));
      break;
    case 'Home':
    case 'End':
      point((event.key === 'Home' ? ids[0] : ids.at(-1)) ?? null);
      break;
    case 'Enter':
      // The first press selects a message, the second delivers it.
      if (id === null) break;
      if (samePick(selected.peek(), { kind: 'message', id })) {
        void act({ do: 'deliver', message: id }).then(refresh);
      } else inspect({ kind: 'message', id });
      break;
    case 'Delete':
    case 'Backspace':
      point(neighbour(ids, id, 1));
      if (id !== null) void act({ do: 'drop', message: id }).then(refresh);
      break;
    case 'ArrowLeft':
    case 'ArrowRight':
      if (id !== null) nudge(id, event.key === 'ArrowLeft' ? 1 : -1);
      break;
    default:
      return;
  }
  event.preventDefault();
}

function nudge(id: number, direction: 1 | -1): void {
  const now = frame.peek();
  const at = now ? flightOf(now.flights, id) : -1;
  if (!now || at < 0) return;
  const way = now.flights[at + FLIGHT.ARRIVES]! - now.flights[at + FLIGHT.SENT]!;
  void act({ do: 'delay', message: id, by_ms: Math.round(direction * NUDGE * way) / 1000 }).then(refresh);
}
