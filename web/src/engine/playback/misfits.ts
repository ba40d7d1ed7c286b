/** Finds an event that cannot apply to what came before it. The playback index would have to drop it. */
import { continuesLog, type PlaybackEvent } from './events';

export interface Misfit {
  event: PlaybackEvent;
  reason: string;
}

/** The events must be in the order of time. */
export function firstMisfit(events: readonly PlaybackEvent[]): Misfit | undefined {
  const logs = new Map<string, { length: number; snapshot: number }>();
  const sent = new Set<number>();
  const requested = new Set<number>();

  // A program's variables may hold its log, and only the playback index can interpret them.
  const withVariables = new Set<string>();

  for (const event of events) {
    switch (event.type) {
      case 'send':
        sent.add(event.id);
        break;
      case 'request':
        requested.add(event.id);
        break;
      case 'variables':
        withVariables.add(event.member);
        break;
      case 'receive':
      case 'lose':
      case 'delay':
        if (!sent.has(event.id)) return { event, reason: `no earlier "send" has the id ${event.id}` };
        break;
      case 'answer':
        if (!requested.has(event.id)) return { event, reason: `no earlier "request" has the id ${event.id}` };
        break;
      case 'log': {
        const { member, from, entries } = event;
        const before = logs.get(member) ?? { length: 0, snapshot: 0 };
        const snapshot = event.snapshot ?? before.snapshot;
        if (!withVariables.has(member) && !continuesLog(from, before.length, snapshot))
          return { event, reason: whyNotContinued(member, from, Math.max(before.length, snapshot)) };

        const length = from - 1 + entries.length;
        logs.set(member, { length, snapshot: Math.min(snapshot, length) });
        break;
      }
      default:
    }
  }
  return undefined;
}

function whyNotContinued(member: string, from: number, last: number): string {
  if (from <= last + 1) return `"from" is ${from}, but must be from 1 to ${2 ** 32 - 1}`;
  return `"from" is ${from}, but the log of ${member} ends at ${last}. Add the entries between them, or a "snapshot" that covers them`;
}
