import { computed, signal } from '@preact/signals';
import type { EventKind, Question, Watch } from '../../engine/protocol/protocol';

/** A selected or hovered item. Replicas and clients by name, messages by id. */
export type Pick =
  | { kind: 'replica'; name: string }
  | { kind: 'client'; name: string }
  /** `name`: the replica or client to highlight along with it. */
  | { kind: 'message'; id: number; name?: string }
  | { kind: 'entry'; replica: string; index: number }
  | null;

/** What the inspector shows. */
export const selected = signal<Pick>(null);

/** The user's "why?" question. The inspector shows the answer. */
export const question = signal<Question | null>(null);

/** Entries in the logs of some replicas, by their indexes. */
export interface Entries {
  logs: string[];
  first: number;
  last: number;
}

/**
 * A hovered item. This may also be a client's operation, identified by the time of its first request. `entries` are
 * highlighted along with it.
 */
export type Hover =
  | ((NonNullable<Pick> | { kind: 'operation'; name: string; asked: number }) & { entries?: Entries })
  | null;

/** The hovered item. Every view sets it, and highlights its own part of what other views set. */
export const hovered = signal<Hover>(null);

/** Whether two picks mean the same thing, so that a second click can undo the first. */
export function samePick(a: Pick, b: Pick): boolean {
  if (a === null || b === null) return a === b;
  switch (a.kind) {
    case 'replica':
    case 'client':
      return a.kind === b.kind && a.name === b.name;
    case 'message':
      return b.kind === 'message' && a.id === b.id;
    case 'entry':
      return b.kind === 'entry' && a.replica === b.replica && a.index === b.index;
  }
}

/** The log indexes on the stage; null without a stage. */
export const trayWindow = signal<NonNullable<Watch['trays']> | null>(null);

export interface EventFilter {
  /** How many of the newest events to fetch. 0 asks for none. */
  count: number;
  /** Only events with a smaller number, to read further back. */
  before?: number;
  replica?: string;
  kinds?: EventKind[];
}

export const eventFilter = signal<EventFilter>({ count: 0 });

/** The details that the page needs, which the worker adds to each frame. */
export const watched = computed<Watch>(() => {
  const watch: Watch = {};
  const pick = selected.value;
  if (pick?.kind === 'replica') watch.replica = pick.name;
  if (pick?.kind === 'message') watch.message = pick.id;
  if (trayWindow.value) watch.trays = trayWindow.value;
  if (eventFilter.value.count > 0) watch.events = eventFilter.value;
  return watch;
});
