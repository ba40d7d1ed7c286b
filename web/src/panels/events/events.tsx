/** The event list. It follows the newest event until the user scrolls back, then fetches older ones. */
import { batch, useSignal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { inFlight, replicaNames, sentWith } from '../../engine/protocol/packed';
import type { EventKind, EventView } from '../../engine/protocol/protocol';
import { replicas } from '../../state/run/paced-frame';
import { frame, shownName } from '../../state/run/run';
import { askWhy, hover, inspect, type Hover, type Pick } from '../../state/run/selection';
import { EventRow, KIND_NAMES } from './event-row';
import { Select } from '../../ui/select';
import {
  filterByKind,
  filterByReplica,
  follow,
  following,
  isFullOfRepeats,
  kind,
  readBack,
  rows,
  stopFollowing,
  syncEvents,
  who,
} from './event-window';
import { addStyles } from '../../add-styles';
import css from './events.css?inline';

addStyles(css);

export function EventsPanel() {
  useEffect(syncEvents, []);

  return (
    <section class="panel events" aria-label="Events" data-region tabIndex={-1}>
      <header class="panel-head">
        <h2 class="eyebrow">Events</h2>
        <Select
          bare
          label="Replica"
          value={who.value}
          options={[
            ['', 'All replicas'],
            ...replicaNames(replicas.value).map((n): [string, string] => [n, shownName(n, 20)]),
          ]}
          set={filterByReplica}
        />
        <Select
          bare
          label="Kind"
          value={kind.value}
          options={[['', 'All kinds'], ...(Object.entries(KIND_NAMES) as [EventKind, string][])]}
          set={filterByKind}
        />
      </header>
      <List />
    </section>
  );
}

/** Highlights for a hovered event: its subject, the message that it sent or received, and its log entries. */
function marked(event: EventView): Hover {
  const { subject, entries: [first, last] = [] } = event;
  const id = sentWith(frame.peek(), event) ?? event.message;
  const pick = id === undefined ? picked(event) : ({ kind: 'message', id, name: subject } as const);
  return pick && first && last ? { ...pick, entries: { logs: [subject], first, last } } : pick;
}

/** The event's message while that is in flight, otherwise its subject. */
function picked(event: EventView): Pick {
  if (event.message !== undefined && inFlight(frame.peek(), event.message)) {
    return { kind: 'message', id: event.message };
  }
  if (!event.subject) return null;
  return { kind: event.subject.startsWith('C') ? 'client' : 'replica', name: event.subject };
}

/** Selects the event's subject, and opens its explanation if it has one. */
function choose(event: EventView): void {
  batch(() => {
    inspect(picked(event));
    if (event.explained) askWhy({ about: 'event', event: event.number });
  });
}

/** Pins the list to its end while following, or else keeps its position. Returns the scroll handler. */
function usePlace(box: RefObject<HTMLUListElement | null>, events: readonly EventView[]): () => void {
  const height = useRef(0);

  useLayoutEffect(() => {
    const list = box.current;
    if (!list) return;
    if (following.peek()) {
      list.scrollTop = 1e9;
      return;
    }
    // Compensate for older events inserted above.
    if (height.current > 0) list.scrollTop += list.scrollHeight - height.current;
    height.current = list.scrollHeight;
  }, [events]);

  return () => {
    const list = box.current;
    if (!list) return;
    const atEnd = list.scrollHeight - list.scrollTop - list.clientHeight < 8;
    if (atEnd) {
      if (!following.peek()) follow();
      return;
    }
    if (following.peek()) height.current = list.scrollHeight;
    stopFollowing();
    if (list.scrollTop < 80) readBack();
  };
}

function showEarlier(): void {
  stopFollowing();
  readBack();
}

function List() {
  const box = useRef<HTMLUListElement>(null);
  const active = useSignal<number | null>(null);
  const events = rows.value;
  const scrolled = usePlace(box, events);

  const point = (event: EventView | undefined): void => {
    active.value = event?.number ?? null;
    hover(event ? marked(event) : null);
  };

  const keys = (e: KeyboardEvent): void => {
    const at = events.findIndex((event) => event.number === active.peek());
    const to = {
      ArrowUp: at < 0 ? events.length - 1 : at - 1,
      ArrowDown: at + 1,
      Home: 0,
      End: events.length - 1,
    }[e.key];
    if (to !== undefined) {
      e.preventDefault();
      const event = events[Math.max(0, Math.min(to, events.length - 1))];
      if (event === events.at(-1)) follow();
      else stopFollowing();
      point(event);
      document.getElementById(`event-${event?.number}`)?.scrollIntoView({ block: 'nearest' });
    } else if (e.key === 'Enter' && events[at]) {
      e.preventDefault();
      choose(events[at]);
    }
  };

  return (
    <div class="event-box">
      {isFullOfRepeats.value && (
        <button class="go" onClick={showEarlier}>
          Show earlier events
        </button>
      )}
      <ul
        class="event-list"
        ref={box}
        role="listbox"
        aria-label="Events, newest last"
        aria-activedescendant={active.value === null ? undefined : `event-${active.value}`}
        tabIndex={0}
        onScroll={scrolled}
        onKeyDown={keys}
        onBlur={() => point(undefined)}
        onPointerLeave={() => point(undefined)}
      >
        {events.map((event) => (
          <EventRow
            key={event.number}
            event={event}
            active={event.number === active.value}
            point={() => point(event)}
            choose={() => choose(event)}
          />
        ))}
      </ul>
      {events.length === 0 ? (
        <p class="empty">
          {who.value || kind.value ? 'No events match the filter yet.' : 'Nothing has happened yet.'}
        </p>
      ) : null}
      {following.value ? null : (
        <button class="newest" onClick={follow}>
          Newest ↓
        </button>
      )}
    </div>
  );
}
