/** Marks events, and rows of the logs, while what they are about is pointed at elsewhere. */
import { effect } from '@preact/signals';
import type { Stretch } from '../engine/diagram-protocol';
import { CLIENT_BASE, FLIGHT, flightOf, type EventView, type Frame } from '../engine/protocol';
import { stretch } from '../state/diagram';
import { frame } from '../state/run';
import { hovered, type Hover } from '../state/selection';
import { held } from './events-held';
import { clientName, replicaName } from './packed';

const LOOK = '{ background: var(--accent-soft); }';

/** A rule holds also for what is listed later, and costs nothing for each thing in a list. Returns how to end that. */
export function markLinked(): () => void {
  const sheet = new CSSStyleSheet();
  document.adoptedStyleSheets.push(sheet);
  const end = effect(() => {
    const pick = hovered.value;
    const selectors =
      pick?.kind === 'entry'
        ? speakingOf(held.value, pick.index).map(({ number }) => `#event-${number}`)
        : selectorsOf(pick, frame.peek(), stretch.peek());
    sheet.replaceSync(selectors.length === 0 ? '' : `${selectors.join(', ')} ${LOOK}`);
  });
  return () => {
    end();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
  };
}

/** What is to be marked, as CSS finds it. */
function selectorsOf(pick: Hover, now: Frame | null, seen: Stretch | null): string[] {
  switch (pick?.kind) {
    case 'message': {
      const sent = sendingOf(pick.id, now, seen);
      const own = `.event[data-message="${pick.id}"]`;
      return sent ? [own, `.event[data-who="${sent.by}"][data-at="${sent.at}"]`] : [own];
    }
    case 'replica':
      // Whom a row is of stands alone in its name, or before what that replica is.
      return [
        `.event[data-who="${pick.name}"]`,
        `.logs-names span:is([aria-label="${pick.name}"], [aria-label^="${pick.name},"])`,
      ];
    case 'client':
      return [`.event[data-who="${pick.name}"]`];
    case 'operation':
      return [`.event[data-who="${pick.name}"][data-at="${pick.asked}"]`];
    default:
      return [];
  }
}

/** The events that speak of an entry: of a replica's commits, the one that reached it. */
export function speakingOf(events: readonly EventView[], index: number): EventView[] {
  const committed = new Map<string, number>();
  return events.filter(({ kind, subject, entries }) => {
    if (!entries) return false;
    const [first, last] = entries;
    // A commit names only how far it reaches.
    const before = kind === 'commit' ? (committed.get(subject) ?? Infinity) : Infinity;
    if (kind === 'commit') committed.set(subject, last);
    return index <= last && (index >= first || index > before);
  });
}

/** Who sent a message, and when; null where it is neither on its way nor in the diagram. */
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
