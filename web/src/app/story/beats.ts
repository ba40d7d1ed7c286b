/** The story of the first visit. Each beat follows from the state of the cluster, whichever replicas the visitor crashes. */
import {
  commitIndexOf,
  lastIndexOf,
  leaderRow,
  replicaCount,
  replicaName,
  roleOf,
  upRowsOf,
  voteOf,
} from '../../engine/protocol/packed';
import { ROLE, type Frame, type Stamped } from '../../engine/protocol/protocol';
import { lostQuorum } from '../../panels/page/cluster-status';

export const CHAPTERS = 4;

export interface Beat {
  chapter: number;
  /** The sentence begins with these words, in bold. */
  lead: string;
  rest: string;
  speed: number;
  /** The visitor's next action: put the key, crash the replica in this row, or choose where to go on. */
  next?: 'put' | number | 'finish';
}

/** Timers take about 200 ms and a message 24 ms. Each gets a few seconds on screen. */
const SPEED = { timers: 1 / 20, messages: 1 / 40, votes: 1 / 100 };

/** The beats expect the put and, once that is answered, crashes. After anything else they could be wrong. */
export function followsStory(taken: readonly Stamped[], { answers }: Frame): boolean {
  const [first, ...rest] = taken;
  if (first && first.action.do !== 'request') return false;
  const answered = answers[0]?.answered ?? Infinity;
  return rest.every(({ at, action }) => action.do === 'crash' && at >= answered);
}

export function beatOf(now: Frame): Beat {
  const up = upRowsOf(now);
  const leader = leaderRow(now);
  if (up.length < replicaCount(now)) return crashes(now, up, leader);
  return leader < 0 ? election(now, up) : put(now, up, leader);
}

function election(now: Frame, up: number[]): Beat {
  const votes = (row: number) => up.filter((voter) => voteOf(now, voter) === row).length;
  const candidate = up.find((row) => roleOf(now, row) === ROLE.CANDIDATE);
  if (candidate === undefined) {
    return {
      chapter: 1,
      lead: 'Who will lead?',
      rest: 'Five servers, called replicas, must elect a leader. Each waits a random time.',
      speed: SPEED.timers,
    };
  }
  const name = replicaName(candidate);
  return votes(candidate) > 1
    ? { chapter: 1, lead: 'The votes are coming in.', rest: `${name} needs 3 of 5.`, speed: SPEED.votes }
    : {
        chapter: 1,
        lead: `${name}’s timer ran out.`,
        rest: 'It asks the others for their votes.',
        speed: SPEED.votes,
      };
}

function put(now: Frame, up: number[], leader: number): Beat {
  const [name, speed] = [replicaName(leader), SPEED.messages];
  const request = now.answers.findLast(({ op }) => op === 'put color=red');
  if (!request)
    return {
      chapter: 2,
      lead: `${name} is the leader.`,
      rest: 'Its first entry, a no-op, holds no data. You are the client, C1. Give the cluster something to store.',
      speed,
      next: 'put',
    };
  const isEverywhere = up.every((row) => commitIndexOf(now, row) === lastIndexOf(now, leader));
  if (request.outcome !== 'ok') {
    const rest = `${name} commits the put once a majority, 3 of 5, has stored it.`;
    return { chapter: 2, lead: `${name} handles your put.`, rest, speed };
  }
  if (!isEverywhere) {
    const rest = 'A tile is dashed until its replica knows that the entry is committed.';
    return { chapter: 2, lead: 'A majority has committed your put.', rest, speed };
  }
  return {
    chapter: 3,
    lead: 'Every log has color=red.',
    rest: `Each tile was dashed until its replica knew that the entry was committed. Now crash the leader, ${name}.`,
    speed,
    next: leader,
  };
}

function crashes(now: Frame, up: number[], leader: number): Beat {
  const speed = SPEED.timers;
  if (lostQuorum(now)) {
    return {
      chapter: 4,
      lead: `${up.length} of 5 ${up.length === 1 ? 'is' : 'are'} up; 3 are needed.`,
      rest: 'Raft stops rather than risk your data.',
      speed,
      next: 'finish',
    };
  }
  if (up.length === 3) {
    return {
      chapter: 4,
      lead: '3 of 5 are still a majority.',
      rest: 'Crash one more.',
      speed,
      next: leader < 0 ? up[0]! : leader,
    };
  }
  if (leader < 0) {
    return {
      chapter: 3,
      lead: 'The leader is silent.',
      rest: 'A timer runs out, and the others vote again.',
      speed,
    };
  }
  // Crash a follower first: with the leader last, the button does not jump around during an election.
  const next = up.find((row) => row !== leader)!;
  return {
    chapter: 4,
    lead: `${replicaName(leader)} leads now, and nothing is lost.`,
    rest: 'Each election begins a new term, a period with at most one leader. Crash two more.',
    speed,
    next,
  };
}
