/** Reads the two majorities that a figure draws from its run. */
import type { Group, Majorities } from '../../stage/figure/majorities';
import type { Figure } from '../figures/figure';
import { momentAt, reachedBy, type Film, type FilmMoment, type Replica } from '../runs/film';
import { filled, WORDS } from '../words';
import { entryLabel } from './labels';

export function majoritiesAt(
  { majorities }: Figure,
  film: Film,
  time: number,
  isAsking: boolean,
): Majorities | undefined {
  if (!majorities) return undefined;

  const now = momentAt(film, time);
  if (majorities === 'joint') {
    const [older, newer] = listsAt(film, time);
    return { groups: isAsking ? [withoutVerdict(older), withoutVerdict(newer)] : [older, newer], shared: [] };
  }

  // Later copies were not part of the commit's majority.
  const atCommit = film.moments.find(
    ({ at, replicas }) => at <= time && replicas.some(({ commit }) => commit > 0),
  );
  const [copies, votes] = [copiesOf(atCommit ?? now), votesOf(now)];
  return {
    groups: [copies, votes],
    shared: copies?.counted.filter((row) => votes?.members.includes(row)) ?? [],
  };
}

/** The question asks whether these counts are enough, so the picture must not say. */
function withoutVerdict(group: Group | undefined): Group | undefined {
  if (!group) return undefined;

  const tally = filled(WORDS.seats.share, { has: group.counted.length, total: group.members.length });
  return { ...group, tally, isMajority: false };
}

/** A majority is more than half of `total`. */
function groupOf(
  moment: FilmMoment,
  title: string,
  members: Replica[],
  counts: (one: Replica) => boolean,
  total: number,
): Group {
  const rowOf = (replica: Replica) => moment.replicas.indexOf(replica);
  const counted = members.filter(counts).map(rowOf);
  const [has, needs] = [counted.length, Math.floor(total / 2) + 1];
  const tally = filled(has < needs ? WORDS.seats.tooFew : WORDS.seats.share, { has, needs, total });
  return { title, tally, isMajority: has >= needs, members: members.map(rowOf), counted };
}

const leaderOf = ({ replicas }: FilmMoment): Replica => replicas.find(({ role }) => role === 'leader')!;

/** Who has the leader's latest configuration entry, in each list that has a say. */
export function listsAt(film: Film, time: number): Majorities['groups'] {
  const moment = momentAt(film, time);
  const { replicas } = moment;
  const first = film.moments[0]!.replicas.filter(({ member }) => member === 'voter').map(({ name }) => name);
  const { voters = first, outgoing = [], index = 0 } = leaderOf(moment).configuration ?? {};

  const listOf = (title: string, names: string[]): Group => {
    const members = replicas.filter(({ name }) => names.includes(name));
    return groupOf(moment, title, members, ({ log }) => log.length >= index, names.length);
  };

  const { oldList, newList } = WORDS.seats;
  if (outgoing.length > 0) return [listOf(oldList, outgoing), listOf(newList, voters)];
  if (String(voters) === String(first)) return [listOf(oldList, voters), undefined];

  const retired = { ...listOf(oldList, first), counted: [], isMajority: false, tally: WORDS.seats.notNeeded };
  return [retired, listOf(newList, voters)];
}

function copiesOf(moment: FilmMoment): Group | undefined {
  const leader = leaderOf(moment);
  const [entry] = leader.log;
  if (!entry) return undefined;

  const title = filled(WORDS.seats.stored, { command: entryLabel(entry) });
  const hasEntry = ({ log }: Replica) => log[0]?.term === entry.term;
  return groupOf(moment, title, reachedBy(moment, leader.name), hasEntry, moment.replicas.length);
}

/** The latest election, unless that is still the first. */
function votesOf(moment: FilmMoment): Group | undefined {
  const latest = Math.max(...moment.replicas.map(({ term }) => term));
  const candidate = moment.replicas.find(({ name, term, votedFor }) => term === latest && votedFor === name);
  if (!candidate || latest === 1) return undefined;

  const { name } = candidate;
  const hasVoted = ({ term, votedFor }: Replica) => term === latest && votedFor === name;
  return groupOf(
    moment,
    filled(WORDS.seats.votedFor, { name }),
    reachedBy(moment, name),
    hasVoted,
    moment.replicas.length,
  );
}
