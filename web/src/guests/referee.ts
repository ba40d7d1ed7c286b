/**
 * Holds one replica to Figure 2 of the paper. Four correct replicas mask nearly any mistake of a fifth, so the answers
 * to clients would tell little. The referee sees only what the replica receives and sends, and keeps the term, vote, log
 * and commit index that follow from that.
 */
import type { Fields } from '../engine/playback/messages';

export const CHECKS = ['votes', 'elections', 'heartbeats', 'entries', 'commits', 'clients'] as const;
export type Check = (typeof CHECKS)[number];

/** Bounds on the replica's timers, in µs. The texts of the steps state them. */
const [SOONEST_ELECTION, LATEST_ELECTION, LATEST_HEARTBEAT] = [300_000, 2_000_000, 300_000];

interface Entry {
  term: number;
  op?: string;
  value?: string;
  MID?: string;
}

/** The fields of all messages in one. Those of the replica have passed `FIELDS`. */
interface Message
  extends
    Record<'term' | 'lastLogIndex' | 'lastLogTerm' | 'prevLogIndex' | 'prevLogTerm', number>,
    Record<'leaderCommit' | 'matchIndex', number>,
    Record<'src' | 'dst' | 'leader' | 'type' | 'MID' | 'value', string>,
    Record<'voteGranted' | 'success', boolean> {
  entries: Entry[];
}

const whole = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;
const flag = (value: unknown): boolean => typeof value === 'boolean';
const entries = (value: unknown): boolean =>
  Array.isArray(value) && value.every((entry: Entry | null) => whole(entry?.term));

const FIELDS = new Map<unknown, Record<string, (value: unknown) => boolean>>([
  ['RequestVote', { term: whole, lastLogIndex: whole, lastLogTerm: whole }],
  ['RequestVoteResponse', { term: whole, voteGranted: flag }],
  ['AppendEntries', { term: whole, prevLogIndex: whole, prevLogTerm: whole, leaderCommit: whole, entries }],
  ['AppendEntriesResponse', { term: whole, success: flag }],
]);

interface Request {
  message: Message;
  /** How often it has arrived, and how often it was answered. */
  arrivals: number;
  answers: number;
  /** The followers that have answered the replica since it first arrived. */
  heard: Set<string>;
}

/** The text goes on from the replica's name. */
type Blame = (name: string, text: string) => void;

export class Referee {
  readonly #id: string;
  readonly #peers: readonly string[];
  readonly #checks: readonly string[];
  readonly #blame: Blame;
  #now = 0;
  #role: 'follower' | 'candidate' | 'leader' = 'follower';
  #term = 0;
  #vote: string | null = null;
  #leader: string | null = null;
  readonly #log: Entry[] = [{ term: 0 }];
  /** A term in which it led, if its log may end in entries that it never sent. */
  #unsent: number | null = null;
  #commit = 0;
  #votes = new Set<string>();
  #matches = new Map<string, number>();
  #heartbeats = new Map<string, number>();
  /** When its election timer last had to start over, and when it last may have. */
  #reset = { must: -Infinity, may: 0 };
  /** What it had when it last crashed, to tell forgetting from other mistakes. */
  #crashed: { term: number; vote: string | null; last: Entry } | undefined;
  readonly #requests = new Map<string, Request>();

  constructor([id, ...peers]: readonly string[], checks: readonly string[], blame: Blame) {
    [this.#id, this.#peers, this.#checks, this.#blame] = [id!, peers, checks, blame];
  }

  /** Whether the network should repeat a client's request to the replica. */
  get wantsRepeats(): boolean {
    return this.#role === 'leader' && this.#checks.includes('clients');
  }

  restarts(now: number): void {
    this.#crashed = { term: this.#term, vote: this.#vote, last: this.#log.at(-1)! };
    [this.#role, this.#leader, this.#reset] = ['follower', null, { must: -Infinity, may: now }];
    this.#requests.clear();
  }

  /** Checks what the replica should have done by now. It must be up. */
  waits(now: number): void {
    this.#now = now;
    if (this.#role === 'leader') {
      const late = this.#peers.find((peer) => now - this.#heartbeats.get(peer)! > LATEST_HEARTBEAT);
      if (late)
        this.#fail(
          'heartbeats',
          'No heartbeat',
          `has won term ${this.#term}, but has sent ${late} no AppendEntries for 300 ms (§5.2)`,
        );
    } else if (now - this.#reset.may > LATEST_ELECTION)
      this.#fail(
        'elections',
        'No election',
        'has heard from no leader for 2 s, but starts no new election (§5.2)',
      );
  }

  /** The replica has received a message or woken up, and has sent these before it waits again. */
  steps(now: number, received: Fields | null, all: readonly Fields[]): void {
    this.waits(now);
    for (const one of all) {
      const [wrong] =
        Object.entries(FIELDS.get(one['type']) ?? {}).find(([key, fits]) => !fits(one[key])) ?? [];
      if (wrong === undefined) continue;
      this.#blame('Malformed message', `sends ${String(one['type'])} without a valid ${wrong}`);
      return;
    }
    const message = received as Message | null;
    const sent = all as unknown as Message[];
    const committed = this.#commit;
    if (message) this.#receives(message, sent);
    for (const one of sent) {
      if (one.type === 'RequestVote') this.#stands(one);
      else if (one.type === 'AppendEntries') this.#replicates(one, committed);
      else if (this.#requests.has(one.MID)) this.#answers(one, this.#requests.get(one.MID)!);
    }
    if (this.#role === 'leader') this.#owesAnswers(committed);
  }

  #fail(check: Check, name: string, text: string): void {
    if (this.#checks.includes(check)) this.#blame(name, text);
  }

  #isMajority(others: number): boolean {
    return 2 * (others + 1) > this.#peers.length + 1;
  }

  #receives(message: Message, sent: Message[]): void {
    const { type, term, src, MID } = message;
    if (term > this.#term) {
      [this.#role, this.#term, this.#vote, this.#leader] = ['follower', term, null, null];
      this.#reset.may = this.#now;
    }
    if (type === 'get' || type === 'put') {
      const request = this.#requests.get(MID) ?? { message, arrivals: 0, answers: 0, heard: new Set() };
      this.#requests.set(MID, { ...request, arrivals: request.arrivals + 1 });
    } else if (type === 'RequestVote' || type === 'AppendEntries') {
      const check = type === 'RequestVote' ? 'votes' : 'entries';
      const response = sent.find((one) => one.type === `${type}Response` && one.dst === src);
      if (response === undefined)
        this.#fail(check, 'No response', `does not respond to the ${type} of ${src}`);
      else if (response.term !== this.#term) this.#wrongTerm(check, response, this.#term);
      else if (check === 'votes') this.#votesOn(message, response.voteGranted);
      else this.#appends(message, response);
    } else if (term !== this.#term) return;
    else if (type === 'RequestVoteResponse') this.#counts(message, sent);
    else if (this.#role === 'leader') this.#learns(message);
  }

  #wrongTerm(check: Check, { type, term }: Message, right: number): void {
    if (term < right && this.#crashed?.term === this.#term)
      this.#fail(
        check,
        'Term forgotten',
        `sends ${type} in term ${term} instead of ${right}: it had reached term ${this.#term} before its crash (Figure 2)`,
      );
    else
      this.#fail(check, 'Wrong term', `sends ${type} with term ${term}, where it should be ${right} (§5.1)`);
  }

  /** Blames the crash for a mistake about the log, if the log has not changed since. */
  #wrongLog(check: Check, name: string, text: string): void {
    if (this.#log.length > 1 && this.#crashed?.last === this.#log.at(-1))
      this.#fail(check, 'Log forgotten', `has restarted and ${text}`);
    else this.#fail(check, name, text);
  }

  get #ownEnd(): string {
    return `index ${this.#log.length - 1} in term ${this.#log.at(-1)!.term}`;
  }

  #votesOn({ src, term, lastLogIndex, lastLogTerm }: Message, granted: boolean): void {
    const isUpToDate = (lastLogTerm - this.#log.at(-1)!.term || lastLogIndex - (this.#log.length - 1)) >= 0;
    const logs = `whose log ends at index ${lastLogIndex} in term ${lastLogTerm}, while its own should end at ${this.#ownEnd}`;
    const other = this.#vote === src ? null : this.#vote;
    if (!granted) {
      if (term === this.#term && other === null && isUpToDate && lastLogTerm > (this.#unsent ?? -1))
        this.#fail(
          'votes',
          'Vote refused',
          `has voted for nobody else in term ${term}, yet refuses ${src}, ${logs} (§5.2)`,
        );
      return;
    }
    if (term < this.#term)
      this.#fail(
        'votes',
        'Vote in an old term',
        `is in term ${this.#term}, but votes for ${src}, which asks in term ${term} (§5.1)`,
      );
    else if (other !== null) {
      const name =
        this.#crashed?.term === term && this.#crashed.vote === other ? 'Vote forgotten' : 'Two votes';
      this.#fail(
        'votes',
        name,
        `votes for ${src} in term ${term}, in which its vote went to ${other} (§5.2)`,
      );
    } else if (!isUpToDate)
      this.#wrongLog('votes', 'Vote for an older log', `votes for ${src}, ${logs} (§5.4.1)`);
    this.#reset = { must: this.#vote === null ? this.#now : this.#reset.must, may: this.#now };
    this.#vote = src;
  }

  #stands(message: Message): void {
    const { term, lastLogIndex, lastLogTerm } = message;
    // A candidate may ask its peers one by one, or again.
    if (this.#role === 'candidate' && term === this.#term) return;
    if (term !== this.#term + 1) this.#wrongTerm('elections', message, this.#term + 1);
    const waited = this.#now - this.#reset.must;
    if (waited < SOONEST_ELECTION)
      this.#fail(
        'elections',
        'Timer not reset',
        `starts an election only ${Math.round(waited / 1000)} ms after it voted or heard from the leader (§5.2)`,
      );
    const isLast = lastLogIndex === this.#log.length - 1 && lastLogTerm === this.#log.at(-1)!.term;
    if (!isLast && !(lastLogTerm === this.#unsent && lastLogIndex >= this.#log.length))
      this.#wrongLog(
        'elections',
        'Wrong last entry',
        `says that its log ends at index ${lastLogIndex} in term ${lastLogTerm}, but it should end at ${this.#ownEnd}`,
      );
    [this.#role, this.#term, this.#vote, this.#leader] = ['candidate', term, this.#id, null];
    [this.#votes, this.#reset] = [new Set(), { must: this.#now, may: this.#now }];
  }

  #counts({ src, voteGranted }: Message, sent: Message[]): void {
    if (this.#role !== 'candidate' || !voteGranted || !this.#isMajority(this.#votes.add(src).size)) return;
    [this.#role, this.#leader, this.#unsent, this.#matches] = [
      'leader',
      this.#id,
      this.#term,
      new Map<string, number>(),
    ];
    this.#heartbeats = new Map(this.#peers.map((peer) => [peer, this.#now]));
    if (!sent.some(({ type }) => type === 'AppendEntries'))
      this.#fail(
        'elections',
        'Silent winner',
        `has a majority in term ${this.#term}, with its own vote, but sends no AppendEntries (§5.2)`,
      );
  }

  #appends(message: Message, { success, matchIndex }: Message): void {
    const { src, term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
    if (term < this.#term) {
      if (success)
        this.#fail(
          'entries',
          'Old leader obeyed',
          `is in term ${this.#term}, but accepts AppendEntries of ${src} from term ${term} (§5.1)`,
        );
      return;
    }
    [this.#role, this.#leader, this.#reset] = ['follower', src, { must: this.#now, may: this.#now }];
    const own = this.#log[prevLogIndex]?.term;
    const what = `AppendEntries after index ${prevLogIndex} of term ${prevLogTerm}`;
    if (!success) {
      if (own === prevLogTerm)
        this.#wrongLog(
          'entries',
          'Entries refused',
          `refuses ${what}, although it should hold that entry (§5.3)`,
        );
      return;
    }
    const last = prevLogIndex + entries.length;
    if (own === undefined) {
      this.#fail('entries', 'Gap accepted', `accepts ${what}, but its log ends at ${this.#ownEnd} (§5.3)`);
      return;
    }
    if (own !== prevLogTerm)
      this.#fail(
        'entries',
        'Conflict accepted',
        `accepts ${what}, but its entry there is of term ${own} (§5.3)`,
      );
    if (matchIndex !== last)
      this.#fail(
        'entries',
        'Wrong matchIndex',
        `reports matchIndex ${JSON.stringify(matchIndex)}, but the leader’s message ends at index ${last} (§5.3)`,
      );
    for (const [nth, entry] of entries.entries()) {
      if (this.#log[prevLogIndex + 1 + nth]?.term === entry.term) continue;
      this.#log.splice(prevLogIndex + 1 + nth, Infinity, entry);
      this.#unsent = null;
    }
    this.#commit = Math.max(this.#commit, Math.min(leaderCommit, last));
  }

  #replicates(message: Message, committed: number): void {
    const { dst, term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
    if (term !== this.#term) this.#wrongTerm('heartbeats', message, this.#term);
    if (this.#role !== 'leader')
      this.#fail(
        'elections',
        'No majority',
        `sends AppendEntries, but has not won term ${term} with the votes of a majority (§5.2)`,
      );
    for (const peer of dst === 'FFFF' ? this.#peers : [dst]) this.#heartbeats.set(peer, this.#now);
    if (this.#log[prevLogIndex]?.term !== prevLogTerm) {
      this.#fail(
        'heartbeats',
        'Wrong previous entry',
        `sends prevLogIndex ${prevLogIndex} with prevLogTerm ${prevLogTerm}, but should have no such entry, or has never sent it (§5.3)`,
      );
      return;
    }
    for (const [nth, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + nth;
      const isSame = (other: Entry): boolean =>
        other.term === entry.term && other.op === entry.op && other.value === entry.value;
      // Each put of a schedule has a value of its own.
      const copies = index < this.#log.length || entry.op !== 'put' ? 0 : this.#log.filter(isSame).length;
      const isMisplaced = index >= this.#log.length && entry.term !== term;
      if (copies > 0 && !isMisplaced)
        this.#fail('clients', 'Appended twice', `appends one put a second time, at index ${index} (§8)`);
      if (!isSame((this.#log[index] ??= entry)) || isMisplaced)
        this.#fail(
          'heartbeats',
          'Wrong entries',
          `sends an entry for index ${index} that is not the one it should hold there (§5.3)`,
        );
    }
    if (leaderCommit > this.#commit)
      this.#fail(
        'commits',
        'Early commit',
        `sends leaderCommit ${leaderCommit}, but can only know of commits up to index ${this.#commit} (§5.3, §5.4.2)`,
      );
    else if (leaderCommit < committed && this.#log[committed]?.term === term)
      this.#fail(
        'commits',
        'Commit missed',
        `sends leaderCommit ${leaderCommit}, although a majority, itself included, holds index ${committed} (§5.3)`,
      );
  }

  #learns({ src, success, matchIndex }: Message): void {
    for (const { heard } of this.#requests.values()) heard.add(src);
    if (!success) return;
    this.#matches.set(src, Math.max(matchIndex, this.#matches.get(src) ?? 0));
    for (let index = this.#commit + 1; index < this.#log.length; index++) {
      const holders = [...this.#matches.values()].filter((match) => match >= index);
      if (this.#log[index]!.term === this.#term && this.#isMajority(holders.length)) this.#commit = index;
    }
  }

  #indexOf({ type, value, MID }: Message): number {
    // Our replicas pass entries on without their MID.
    return this.#log.findIndex((entry) =>
      type === 'put' ? entry.op === 'put' && entry.value === value : entry.MID === MID,
    );
  }

  #answers({ type, leader }: Message, request: Request): void {
    const { message, heard, arrivals } = request;
    const index = this.#indexOf(message);
    if (++request.answers > arrivals)
      this.#fail('clients', 'Answered twice', `answers a ${message.type} more often than it was asked (§8)`);
    if (type === 'redirect' && (leader !== this.#leader || leader === this.#id))
      this.#fail(
        'clients',
        'Wrong redirect',
        `redirects a client to ${leader}, which is no other replica that it knows to lead (§8)`,
      );
    if (type !== 'ok') return;
    if (index > this.#commit || (index < 0 && message.type === 'put'))
      this.#fail(
        'clients',
        'Early answer',
        `answers ok to a ${message.type} before its entry is committed (§5.3)`,
      );
    else if (index < 0 && !this.#isMajority(heard.size))
      this.#fail(
        'clients',
        'Unconfirmed read',
        'answers a get before a majority has confirmed that it leads (§8)',
      );
  }

  #owesAnswers(committed: number): void {
    if (committed === this.#commit) return;
    for (const { message, answers } of this.#requests.values()) {
      const index = this.#indexOf(message);
      if (
        answers === 0 &&
        index > committed &&
        index <= this.#commit &&
        this.#log[index]!.term === this.#term
      )
        this.#fail(
          'clients',
          'Client left waiting',
          `knows that a majority holds the ${message.type} at index ${index}, but does not answer its client (§5.3)`,
        );
    }
  }
}
