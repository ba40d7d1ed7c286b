/** The votes that each candidate has received, and those that it was denied. */
import type { Denial, Tally } from '../../protocol/mechanisms';
import { KIND } from '../../protocol/protocol';
import { countBy, lastBy, type Message, type ReplicaState, type PlaybackIndex } from '../playback-index';
import type { Exchange } from './exchanges';
import { countsOf, isUp, termAt } from './replica-states';

/** What has happened to one candidacy. */
type Step = { at: number; since: number } & (
  | { is: 'asks' }
  | { is: 'granted'; voter: number }
  | { is: 'denied'; denial: Denial }
  /** The candidate got a message that we cannot read, which may be a vote. */
  | { is: 'unreadable' }
);

const stands = (replicaState: ReplicaState): boolean =>
  isUp(replicaState) && (replicaState.role === 'candidate' || replicaState.role === 'pre-candidate');

const lastEntry = (replicaState: ReplicaState): [number, number] => [
  replicaState.length,
  termAt(replicaState, replicaState.length),
];

export class Elections {
  readonly #playbackIndex: PlaybackIndex;
  /** For each member, in the order of time. */
  readonly #steps: Step[][];
  /** The grants that are on their way, with the candidacy that they are for. */
  readonly #grants = new Map<Message, number>();
  readonly #understood = new WeakSet<Message>();

  constructor(playbackIndex: PlaybackIndex) {
    this.#playbackIndex = playbackIndex;
    this.#steps = playbackIndex.replicaStates.map(() => []);
  }

  #replicaState(row: number, at: number): ReplicaState {
    return lastBy(this.#playbackIndex.replicaStates[row]!, at)!;
  }

  sends({ kind, from, at }: Message): void {
    const candidate = this.#replicaState(from, at);
    if ((kind === KIND.REQUEST_VOTE || kind === KIND.PRE_VOTE) && stands(candidate))
      this.#steps[from]!.push({ at, since: candidate.since, is: 'asks' });
  }

  answers({ request, received, reply, verdict }: Exchange): void {
    const [candidate, voter] = [
      this.#replicaState(request.from, request.at),
      this.#replicaState(reply.from, reply.at),
    ];
    const hasNotedVote =
      this.#playbackIndex.addressOf(voter.votedFor) === request.from && voter.term === candidate.term;
    if (verdict === undefined && !hasNotedVote) return;
    this.#understood.add(reply);
    // A pre-vote that a candidate is granted is no vote.
    if (candidate.role !== (request.kind === KIND.PRE_VOTE ? 'pre-candidate' : 'candidate')) return;
    if (verdict !== false) this.#grants.set(reply, candidate.since);
    else {
      const denial = this.#denial(request, candidate, voter, this.#replicaState(reply.from, received));
      this.#steps[request.from]!.push({ at: reply.at, since: candidate.since, is: 'denied', denial });
    }
  }

  /** The reason is the first of Figure 2 that the voter's state bears out. */
  #denial(request: Message, candidate: ReplicaState, voter: ReplicaState, onArrival: ReplicaState): Denial {
    const who = { voter: request.to, candidate: request.from };
    if (candidate.term === undefined || voter.term === undefined) return { ...who, reason: 'unknown' };
    const term = candidate.term + Number(request.kind === KIND.PRE_VOTE);
    if (voter.term > term) return { ...who, reason: 'term' };
    const votedFor = this.#playbackIndex.addressOf(voter.votedFor);
    if (voter.term === term && votedFor >= 0 && votedFor !== request.from)
      return { ...who, reason: 'voted', votedFor };
    const [candidateLast, voterLast] = [lastEntry(candidate), lastEntry(onArrival)];
    const lead = voterLast[1] - candidateLast[1] || voterLast[0] - candidateLast[0];
    return lead > 0 ? { ...who, reason: 'log', candidateLast, voterLast } : { ...who, reason: 'unknown' };
  }

  arrives(message: Message, at: number): void {
    const { kind, from, to, rpc } = message;
    const [since, candidate] = [this.#grants.get(message), this.#replicaState(to, at)];
    if (since !== undefined) this.#steps[to]!.push({ at, since, is: 'granted', voter: from });
    this.#grants.delete(message);
    if (!stands(candidate) || this.#understood.has(message)) return;
    const mayBeVote = kind === KIND.VOTE || kind === KIND.PRE_VOTE_ANSWER || rpc?.kind === 'Other';
    // The reply to a request that arrived earlier than the candidacy cannot be a vote in it.
    if (mayBeVote && message.at > candidate.since)
      this.#steps[to]!.push({ at, since: candidate.since, is: 'unreadable' });
  }

  at(now: number, all: ReplicaState[]): { tallies: Tally[]; denials: Denial[] } {
    const tallies: Tally[] = [];
    const denials: Denial[] = [];
    all.forEach((own, candidate) => {
      if (!stands(own)) return;
      const ever = this.#steps[candidate]!;
      const steps = ever
        .slice(countBy(ever, own.since - 1), countBy(ever, now))
        .filter(({ since }) => since === own.since);
      const voters = [candidate];
      const denied = new Map<number, Denial>();
      for (const step of steps) {
        if (step.is === 'granted') voters.push(step.voter);
        if (step.is === 'denied') denied.set(step.denial.voter, step.denial);
      }
      denials.push(...[...denied.values()].filter(({ voter }) => !voters.includes(voter)));
      const isKnown = steps.some(({ is }) => is === 'asks') && steps.every(({ is }) => is !== 'unreadable');
      const counts = countsOf(this.#playbackIndex, all, own, voters);
      if (isKnown && counts) tallies.push({ candidate, counts });
    });
    return { tallies, denials };
  }
}
