/** Highlights events while their subject is hovered elsewhere. */
import { effect } from '@preact/signals';
import type { Stretch } from '../../engine/protocol/diagram-protocol';
import { clientName, flightOf, replicaName } from '../../engine/protocol/packed';
import { CLIENT_BASE, FLIGHT, type EventView, type Frame } from '../../engine/protocol/protocol';
import { stretch } from '../../state/inquiries/diagram';
import { frame } from '../../state/run/run';
import { hovered, type Hover } from '../../state/run/selection';
import { held } from './event-window';

const LOOK = '{ background: var(--accent-soft); }';

/** A CSS rule also covers rows added later, and costs nothing per row. Returns a function that stops it. */
export function highlightLinked(): () => void {
  const sheet = new CSSStyleSheet();
  document.adoptedStyleSheets.push(sheet);
  const end = effect(() => {
    const pick = hovered.value;
    const selectors =
      pick?.kind === 'entry'
        ? eventsAbout(held.value, pick.index).map(({ number }) => `#event-${number}`)
        : selectorsOf(pick, frame.peek(), stretch.peek());
    sheet.replaceSync(selectors.length === 0 ? '' : `${selectors.join(', ')} ${LOOK}`);
  });
  return () => {
    end();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
  };
}

function selectorsOf(pick: Hover, now: Frame | null, seen: Stretch | null): string[] {
  switch (pick?.kind) {
    case 'message': {
      const sent = sendingOf(pick.id, now, seen);
      const own = `.event[data-message="${pick.id}"]`;
      return sent ? [own, `.event[data-who="${sent.by}"][data-at="${sent.at}"]`] : [own];
    }
    case 'replica':
    case 'client':
      return [`.event[data-who="${pick.name}"]`];
    case 'operation':
      return [`.event[data-who="${pick.name}"][data-at="${pick.asked}"]`];
    default:
      return [];
  }
}

/** The events that mention an entry. Of each replica's commits, only the one that reached it. */
export function eventsAbout(events: readonly EventView[], index: number): EventView[] {
  const committed = new Map<string, number>();
  return events.filter(({ kind, subject, entries }) => {
    if (!entries) return false;
    const [first, last] = entries;
    // A commit event names only its last index.
    const before = kind === 'commit' ? (committed.get(subject) ?? Infinity) : Infinity;
    if (kind === 'commit') committed.set(subject, last);
    return index <= last && (index >= first || index > before);
  });
}

/** A message's sender and send time. Null unless it is in flight or in the diagram. */
function sendingOf(id: number, now: Frame | null, seen: Stretch | null): { by: string; at: number } | null {
  for (const records of [seen?.arrows, now?.flights]) {
    const at = records ? flightOf(records, id) : -1;
    if (!records || at < 0) continue;
    const from = records[at + FLIGHT.FROM]!;
    const by = from < CLIENT_BASE ? replicaName(from) : clientName(from - CLIENT_BASE);
    return { by, at: records[at + FLIGHT.SENT]! };
  }
  return null;
}
