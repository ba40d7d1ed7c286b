/** How a leader repairs each follower's log, and which copies it knows about. Each step is checked against the logs. */
import { commitOf } from '../../run/counted-entry';
import type { Commit, Repair } from '../../protocol/mechanisms';
import { lastBy, type Message, type ReplicaState, type PlaybackIndex } from '../playback-index';
import { entryText } from '../words';
import type { Append, Exchange } from './exchanges';
import { isUp, quorumsOf, termAt } from './replica-states';

/** `since` is when the leader took office. What belongs to an earlier leader no longer counts. */
interface OfLeader {
  at: number;
  leader: number;
  since: number;
}

const MAX_REMOVED_SHOWN = 20;

const isOf = (step: OfLeader | undefined, leader: number, { since }: ReplicaState): boolean =>
  step?.leader === leader && step.since === since;

/** The term of the entry that is checked. An empty prefix always matches. */
const differs = (follower: ReplicaState, { index, term }: Append): boolean =>
  index > 0 && termAt(follower, index) !== term;

export class Replication {
  readonly #playbackIndex: PlaybackIndex;
  readonly #appends = new WeakMap<Message, Append>();
  /** For each follower, in the order of time. */
  readonly #repairs: (OfLeader & { repair?: Repair })[][];
  /** For each leader and follower: how many entries the leader knows to be there. */
  readonly #matches: (OfLeader & { match: number })[][][];
  /** The acknowledgments that are on their way. */
  readonly #acknowledgments = new WeakMap<Message, { since: number; match: number }>();
  /** When a leader last got a reply that we could not follow, for each leader and follower. */
  readonly #doubts: OfLeader[][][];

  constructor(playbackIndex: PlaybackIndex) {
    const { replicaStates } = playbackIndex;
    this.#playbackIndex = playbackIndex;
    this.#repairs = replicaStates.map(() => []);
    this.#matches = replicaStates.map(() => replicaStates.map(() => []));
    this.#doubts = replicaStates.map(() => replicaStates.map(() => []));
  }

  #replicaState(row: number, at: number): ReplicaState {
    return lastBy(this.#playbackIndex.replicaStates[row]!, at)!;
  }

  /** The unfinished repair of a follower by this leader. */
  #ongoing(follower: number, leader: number, own: ReplicaState): Repair | undefined {
    const last = this.#repairs[follower]!.at(-1);
    return isOf(last, leader, own) && last!.repair?.step !== 'accepted' ? last!.repair : undefined;
  }

  #checkOf({ from, to }: Message, { index, term }: Append, follower: ReplicaState) {
    return { leader: from, follower: to, index, leaderTerm: term, followerTerm: termAt(follower, index) };
  }

  sends(request: Message, append: Append): void {
    const { from, to, at } = request;
    const leader = this.#replicaState(from, at);
    // If the leader's own log disagrees, we have misread the fields or the log.
    if (leader.role !== 'leader' || termAt(leader, append.index) !== append.term) return;
    this.#appends.set(request, append);
    const ongoing = this.#ongoing(to, from, leader);
    if (ongoing?.step !== 'rejected' || append.index >= ongoing.index) return;
    const check = this.#checkOf(request, append, this.#replicaState(to, at));
    const repair: Repair = {
      ...check,
      step: 'retry',
      began: ongoing.began ?? at,
      at,
      nextWas: ongoing.index + 1,
      skipsOnlyMismatches:
        termAt(this.#replicaState(to, at), check.index + 1) !== termAt(leader, check.index + 1),
    };
    this.#repairs[to]!.push({ at, leader: from, since: leader.since, repair });
  }

  /** What a request asks to check, if its sender's log bears that out. */
  appendOf(request: Message): Append | undefined {
    return this.#appends.get(request);
  }

  /** A snapshot takes the place of the repair (§7). */
  sendsSnapshot({ from, to, at }: Message): void {
    this.#repairs[to]!.push({ at, leader: from, since: this.#replicaState(from, at).since });
  }

  answers({ request, received, reply, verdict }: Exchange): void {
    const append = this.#appends.get(request);
    if (append === undefined) return;
    const { from, to } = request;
    const leader = this.#replicaState(from, request.at);
    const [before, after] = [this.#replicaState(to, received - 1), this.#replicaState(to, reply.at)];
    const end = append.index + append.entries;
    const isAccepted =
      verdict !== false && !differs(after, { ...append, index: end, term: termAt(leader, end) });
    this.#acknowledgments.set(reply, { since: leader.since, match: isAccepted ? end : 0 });
    // A follower in a later term rejects the request without looking at its log.
    if (after.term !== leader.term) return;

    const ongoing = this.#ongoing(to, from, leader);
    const times = { began: ongoing?.began ?? reply.at, at: reply.at };
    let repair: Repair | undefined;
    if (verdict === false && differs(after, append)) {
      // A request that left before the leader moved back says nothing new.
      const isOutdated = ongoing !== undefined && append.index > ongoing.index;
      if (!isOutdated) repair = { ...this.#checkOf(request, append, after), step: 'rejected', ...times };
    } else if (isAccepted && !differs(before, append)) {
      const changes = changesOf(before, after, append.index);
      if (ongoing !== undefined || changes.removed !== undefined)
        repair = { ...this.#checkOf(request, append, before), step: 'accepted', ...times, ...changes };
    }
    if (repair) this.#repairs[to]!.push({ at: reply.at, leader: from, since: leader.since, repair });
  }

  /** A reply to an AppendEntries has reached the leader. */
  arrives(reply: Message, at: number): void {
    const { from: follower, to: leader } = reply;
    const known = this.#acknowledgments.get(reply);
    if (known === undefined) {
      this.#doubts[leader]![follower]!.push({ at, leader, since: this.#replicaState(leader, at).since });
      return;
    }
    const matches = this.#matches[leader]![follower]!;
    const last = matches.at(-1);
    if (last !== undefined && known.since < last.since) return;
    const before = last?.since === known.since ? last.match : 0;
    const hasDoubt = (this.#doubts[leader]![follower]!.at(-1)?.at ?? -1) >= (last?.at ?? 0);
    if (known.match > before || (hasDoubt && known.match > 0))
      matches.push({ at, leader, since: known.since, match: Math.max(before, known.match) });
  }

  repairsAt(now: number, all: ReplicaState[], leader: number): Repair[] {
    const flying = this.#playbackIndex
      .messagesIn(now, now)
      .filter((one) => one.from === leader && this.#appends.has(one));
    return all.flatMap((own, follower): Repair[] => {
      const last = lastBy(this.#repairs[follower]!, now);
      const latest = isOf(last, leader, all[leader]!) ? last!.repair : undefined;
      // Later requests build on the first, so only the first has to match the log as it is.
      const first = flying.find(({ to }) => to === follower);
      const append = first && this.#appends.get(first);
      const isIdle = latest === undefined || latest.step === 'accepted';
      if (first && append && isIdle && isUp(own) && differs(own, append))
        return [{ ...this.#checkOf(first, append, own), step: 'check' }];
      return latest ? [latest] : [];
    });
  }

  commitAt(now: number, all: ReplicaState[], leader: number): Commit | undefined {
    const own = all[leader]!;
    const { commitIndex, term: ownTerm, length, since } = own;
    const quorums = quorumsOf(this.#playbackIndex, all, own);
    if (commitIndex === undefined || ownTerm === undefined || quorums === undefined) return undefined;
    const doubted: number[] = [];
    const matched = all.map((_, row) => {
      const known = lastBy(this.#matches[leader]![row]!, now);
      const doubt = lastBy(this.#doubts[leader]![row]!, now);
      const isKnown = known?.since === since;
      if (doubt?.since === since && (!isKnown || doubt.at > known.at)) doubted.push(row);
      return isKnown ? known.match : 0;
    });
    matched[leader] = Math.min(length, own.durableIndex ?? length);
    let countsFrom = length + 1;
    while (countsFrom > commitIndex + 1 && termAt(own, countsFrom - 1) >= ownTerm) countsFrom--;
    const leading = { leader, commitIndex, lastIndex: length, countsFrom, matched, quorums };
    const commit = commitOf(leading, (index) => {
      const term = termAt(own, index);
      return term === 0 ? undefined : { term, isOn: (row) => termAt(all[row]!, index) === term };
    });
    // A reply that we could not follow may have told the leader of another copy.
    return doubted.every((row) => commit?.holders.includes(row)) ? commit : undefined;
  }
}

/** What a follower has removed and appended after the entry `index`. */
function changesOf(
  before: ReplicaState,
  after: ReplicaState,
  index: number,
): Pick<Repair, 'removed' | 'removedEntries' | 'appended'> {
  let unchanged = index;
  while (unchanged < before.length && termAt(before, unchanged + 1) === termAt(after, unchanged + 1))
    unchanged++;
  const removed = before.log.slice(unchanged, Math.min(before.length, unchanged + MAX_REMOVED_SHOWN));
  return {
    ...(unchanged < before.length && {
      removed: [unchanged + 1, before.length],
      removedEntries: removed.flatMap((entry) =>
        entry ? { term: entry.term, text: entryText(entry.text) } : [],
      ),
    }),
    ...(unchanged < after.length && { appended: [unchanged + 1, after.length] }),
  };
}
