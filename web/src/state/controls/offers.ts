/**
 * The actions and questions that the page offers for a replica or a message: beside it, in its menu, in the details and
 * on the keyboard. Each list always has the same entries in the same order, so that buttons keep their place.
 */
import {
  fieldOf,
  isLeader,
  isMemberChange,
  isUp,
  replicaName,
  roleOf,
  rowOf,
  rowsOf,
} from '../../engine/protocol/packed';
import {
  REPLICA,
  ROLE,
  type Action,
  type Frame,
  type Question,
  type SettingsChange,
} from '../../engine/protocol/protocol';
import { act, can, notifyAboutMoment } from '../run/run';
import { askWhy } from '../run/selection';
import { changeMembers } from './members';
import { signal } from '@preact/signals';
import { readOnly } from '../read-only';

export interface Offer {
  text: string;
  does: Action | Question;
  isDangerous?: boolean;
  /** Why it is not possible now. */
  not?: string | undefined;
}

/** A playback supports only some actions, and answers no questions. */
export const isOffered = ({ does }: Offer): boolean => can('do' in does ? does.do : 'explain');

/** The limits of the exercise on the stage. Each function gives the reason, or undefined for what is allowed. */
interface Forbids {
  action(action: Action): string | undefined;
  /** For controls that lead to an action of one of these kinds. */
  kinds(...kinds: Action['do'][]): string | undefined;
}

const state = {
  /** Null without an exercise. */
  forbids: signal<Forbids | null>(null),
};

export const { forbids } = readOnly(state);

export function forbidOffers(limits: Forbids | null): void {
  state.forbids.value = limits;
}

/** Why an offer is disabled, if it is. */
export const whyNot = ({ does, not }: Offer): string | undefined =>
  not ?? ('do' in does ? forbids.value?.action(does) : undefined);

/** A disabled offer gives its reason, since touch screens have no tooltips. `act` does so for an exercise's limits. */
export function take({ does, not }: Offer): void {
  if (not) notifyAboutMoment(not);
  else if (!('do' in does)) askWhy(does);
  else if (isMemberChange(does)) void takeMemberChange(does);
  else void act(does);
}

async function takeMemberChange(action: Action): Promise<void> {
  const refusal = await changeMembers({ action, ask: 'ask' in action ? action.ask : undefined });
  if (refusal !== null) notifyAboutMoment(refusal);
}

export const isCut = (now: Frame, from: number, to: number): boolean =>
  (((now.cuts[from] ?? 0) >>> to) & 1) === 1;

export const linkNames = ([from, to]: [number, number]): [string, string] => [
  replicaName(from),
  replicaName(to),
];

export type ReplicaOffer = 'power' | 'network' | 'timeOut' | 'transfer' | 'compact' | 'tear' | 'heal';

export function replicaOffers(now: Frame, replica: string): Record<ReplicaOffer, Offer> {
  const row = rowOf(replica);
  const links = rowsOf(now)
    .filter((other) => other !== row)
    .flatMap((other): [number, number][] => [
      [row, other],
      [other, row],
    ]);
  const cut = links.filter(([from, to]) => isCut(now, from, to));
  const heal: Action = { do: 'heal', links: cut.map(linkNames) };
  const when = (holds: boolean, reason: string) => (holds ? `${replica} ${reason}.` : undefined);
  const down = when(!isUp(now, row), 'is down');
  const leads = isLeader(now, row);
  return {
    power: down
      ? { text: 'Restart', does: { do: 'restart', replica } }
      : { text: 'Crash', does: { do: 'crash', replica }, isDangerous: true },
    network:
      cut.length > 0 && cut.length === links.length
        ? { text: 'Reconnect', does: heal }
        : { text: 'Isolate', does: { do: 'isolate', replica } },
    timeOut: {
      text: 'Time out now',
      does: { do: 'time_out', replica },
      not: down ?? when(leads, 'is the leader, so it has no election timer'),
    },
    transfer: {
      text: 'Make it leader',
      does: { do: 'transfer', replica },
      not: down ?? when(leads, 'is already the leader'),
    },
    compact: { text: 'Compact now', does: { do: 'compact', replica }, not: down },
    tear: {
      text: 'Crash mid-write',
      does: { do: 'crash', replica, torn: true },
      not: down ?? when(fieldOf(now, row, REPLICA.UNSYNCED) === 0, 'is not writing to its disk'),
    },
    heal: { text: 'Heal its links', does: heal, not: when(cut.length === 0, 'has no cut links') },
  };
}

export function replicaQuestions(now: Frame, replica: string): Offer[] {
  const row = rowOf(replica);
  const isCandidate = roleOf(now, row) === ROLE.CANDIDATE;

  let aboutElection = isCandidate ? 'Why is it a candidate?' : 'Did it start an election?';
  if (isLeader(now, row)) aboutElection = 'Why did it run for leader?';

  return [
    { text: 'What is it waiting for?', does: { about: 'replica', replica } },
    { text: 'How did it vote?', does: { about: 'vote', voter: replica } },
    { text: aboutElection, does: { about: 'election', replica } },
  ];
}

export const messageOffers = (message: number): Offer[] => [
  { text: 'Deliver now', does: { do: 'deliver', message } },
  { text: 'Delay +10 ms', does: { do: 'delay', message, by_ms: 10 } },
  { text: 'Duplicate', does: { do: 'duplicate', message } },
  { text: 'Drop', does: { do: 'drop', message }, isDangerous: true },
];

/** Changes settings of the running simulation. Returns an error message if they are refused. */
export async function tune(change: SettingsChange): Promise<string | null> {
  const why = await act({ do: 'tune', ...change });
  return why?.message ?? null;
}
