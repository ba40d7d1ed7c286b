/**
 * Annotates log lines. It groups one member's lines that say the same thing, and gives each group one sentence (a
 * statement) at its last line. A later line can show that a problem ended; silence cannot.
 */
import { advice } from '../advice/advice';
import { peers, type Found } from '../problems/case';
import { peerAdvice } from '../advice/error-advice';
import { errorIn, shapeOf } from '../facts/errors';
import { grouped, NEAR, type Fact, type Kind, type Product } from '../facts/facts';
import { deathsIn, LATE_EXIT } from '../problems/fatal-errors';
import { isWholeList } from '../cluster/member-lists';
import { IN_VAIN } from '../problems/members-at-end';
import { lastSigns, LATE_FAILURE, showsLeader, type Sign } from '../facts/signs';
import { hasStatement, statementOn, type Statement } from './statements';
import { STOPPING } from '../facts/stops';
import { listed } from '../facts/words';

export interface Annotated {
  /** The last of the lines that say the same, and the last of them about each peer. */
  line: Fact;
  evidence: Fact[];
  /** How many lines say the same, and the first of them. */
  count: number;
  first: Fact;
  why: string;
  /** Whether the line names its own cause. */
  isNamed: boolean;
  /** Unless the line is harmless, or a later line shows that the trouble ended. */
  problem: Found | undefined;
}

const MAX_PEERS = 4;

/** Servers repeat a warning about each of their peers within this many ms. */
const SAME_TIME = 30_000;

const isElection = ({ kind }: Fact) => kind === 'pre-candidate' || kind === 'candidate' || kind === 'asks';
const isConnection = ({ kind }: Fact) =>
  /^(?:peer-closed|peer-silent|wrong-cluster|bad-certificate)$/.test(kind);

/** These lines show that the writer's own connection to a peer works. */
const ANSWERS = new Set<Kind>(['peer-back', 'counts', 'refused', 'lags']);

/** A statement on these names one peer only. */
const BY_PEER = new Set<Kind>(['follows', 'lost', 'removed', 'grants', 'hands-over']);

/** Whom a line is about. Gossip also probes nodes that are no peers in Raft. */
const otherIn = ({ kind, peer, detail }: Fact) => (kind === 'suspects' ? detail : peer);

const AFTER_SLOW_DISK = advice(
  'This member also logged a slow disk, which is the likely reason. If it stays slow with a faster disk, check its CPU, the size of its requests and its network.',
  'slowRequests',
);

/** Lines of one writer with the same topic share a statement. */
function topicOf(line: Fact, product: Product): string {
  const { kind, self, peer = '', reason = '', detail = '', text } = line;
  if (isElection(line)) return 'election';
  if (kind === 'won') return 'leader';
  if (kind.endsWith('dies')) return `${kind} ${reason || shapeOf(errorIn(text))}`;
  if (isConnection(line)) {
    const { why, cause } = statementOn({ line, who: self, whom: '', product });
    // These statements name the peers beside the error, so each peer must have had that error.
    const isQuoteOfPeer = cause === 'certificate' || cause === 'cluster-id';
    return shapeOf(isQuoteOfPeer ? why : why.split('“')[0]!);
  }
  const hasVariants = /^(?:no-leader|times-out|joined|stops|follows|absent-server)$/.test(kind);
  return [kind, reason, hasVariants ? detail : '', BY_PEER.has(kind) ? peer : ''].join(' ').trim();
}

/** One writer's lines, without those that only repeat a neighbor or tell of nothing but normal work. */
function worthReporting(own: readonly Fact[]): Fact[] {
  const deaths = new Set(
    deathsIn(own.filter(({ kind, detail }) => kind.endsWith('dies') && detail === 'error')),
  );
  const failed = new Set<string | undefined>();
  let [stoppedAt, diedAt, electionAt] = [-Infinity, -Infinity, -Infinity];
  return own.filter((line) => {
    const { kind, self, peer, detail, at } = line;
    if (kind === 'stops') stoppedAt = at;
    else if (kind === 'starts' || kind === 'service-starts') stoppedAt = -Infinity;
    if (isConnection(line) || kind === 'cannot-join') failed.add(peer);
    if (kind === 'peer-back') return failed.has(peer);
    if (kind === 'members') return isWholeList(line);
    if (kind === 'follows') return peer !== self;
    if (kind.endsWith('candidate')) electionAt = at;
    if (kind === 'asks') return at - electionAt > NEAR;
    if (kind.endsWith('dies') && detail === 'error') {
      diedAt = at;
      return deaths.has(line);
    }
    if (kind === 'last-words') return at - stoppedAt > STOPPING && at - diedAt > LATE_EXIT;
    return hasStatement(line);
  });
}

/** What the rest of a writer's lines adds to one of them. */
interface Context {
  earlier: readonly Fact[];
  later: readonly Fact[];
}

/** Whether a later line of the same writer shows that the trouble in `line` is over. */
function hasEnded(line: Fact, cause: Statement['cause'], { later }: Context): boolean {
  const follows = (kind: Kind) => later.some((next) => next.kind === kind);
  if (isConnection(line)) return later.some(({ kind, peer }) => ANSWERS.has(kind) && peer === line.peer);
  if (cause === 'quota' && line.kind === 'quota') return follows('quota-cleared');
  if (line.kind === 'not-listed') return follows('joined');
  // A restart may bring new settings, and a leader prints its list when it adds a server after all.
  if (cause === 'bootstrap' && line.kind !== 'separate-cluster' && follows('members')) return true;
  if (line.kind === 'removed')
    return later.some(({ kind, detail }) => kind === 'starts' && detail === 'empty');
  if (line.detail === 'publish') return later.some(({ text }) => /\bpublished /.test(text));
  if (line.kind === 'cannot-join' && later.some(({ kind, peer }) => kind === 'peer-back' && !peer))
    return true;
  const needsLeader =
    isElection(line) || /^(?:no-leader|no-peers|non-voter|refused|cannot-join|other-expect)$/.test(line.kind);
  return needsLeader && (later.some(showsLeader) || (line.kind !== 'no-leader' && follows('joined')));
}

/** An exit needs no cause of its own if the process was being stopped, or has said why it died. */
function explainedExit(line: Fact, { earlier }: Context): Statement | undefined {
  if (!line.kind.endsWith('dies') || line.detail === 'error') return undefined;
  const before = earlier.findLast(
    ({ kind, detail, peer }) =>
      /^(?:stops|starts|service-starts)$/.test(kind) ||
      (kind === 'removed' && peer === undefined) ||
      (kind.endsWith('dies') && detail === 'error'),
  );
  if (!before || before.kind.endsWith('starts')) return undefined;
  if (line.at - before.at > (before.kind === 'stops' ? STOPPING : LATE_EXIT)) return undefined;
  return {
    why: `${line.self}’s process exited${before.kind === 'stops' ? ' after the request to stop' : ''}.`,
  };
}

/** Whether the lines show more than one election that may simply be under way. */
function isInVain(lines: readonly Fact[], { earlier }: Context): boolean {
  const since = earlier.slice(earlier.findLastIndex(showsLeader) + 1);
  const count = (kind: Kind) => since.filter((line) => line.kind === kind).length;
  // Each leader writes an entry, so the term of the candidate's last entry tells how many terms brought it none.
  const emptyTerms = [...since, ...lines.slice(-1)].map(({ kind, term, detail }) =>
    kind === 'asks' && term !== undefined && detail !== undefined ? term - Number(detail) - 1 : 0,
  );
  const tries = Math.max(count('candidate'), count('pre-candidate')) + 1;
  return tries >= IN_VAIN || emptyTerms.some((terms) => terms >= IN_VAIN);
}

function annotate(
  lines: Fact[],
  own: readonly Fact[],
  signs: ReadonlyMap<string, Sign>,
  product: Product,
): Annotated {
  const contextOf = (one: Fact): Context => {
    const index = own.lastIndexOf(one);
    return { earlier: own.slice(0, index), later: own.slice(index + 1) };
  };
  const line = lines.at(-1)!;
  const context = contextOf(line);
  const ofEachPeer = [...grouped(lines, otherIn).values()];
  const lasts = ofEachPeer.map((same) => same.at(-1)!).sort((one, other) => one.at - other.at);
  // A duration or a term belongs to one line.
  const isSingle =
    isElection(line) || (line.ms !== undefined && line.kind !== 'no-contact') || line.kind === 'later-term';
  const evidence = isSingle ? [line] : lasts.slice(-MAX_PEERS);
  const longest = evidence.length > 1 ? Math.max(...evidence.map(({ ms = 0 }) => ms)) : undefined;
  const others = line.kind === 'suspects' ? evidence.map(({ detail }) => detail!) : peers(evidence);
  const subject = { line, who: line.self, whom: listed(others) || 'a peer', product, longest };
  const statement = explainedExit(line, context) ?? statementOn(subject);
  let { cause, isError = false, help } = statement;

  // The statement comes from one line alone. The other lines can make its cause more or less serious.
  const sign = signs.get(line.self);
  // A follower of HashiCorp's raft finds a new leader without a line.
  const hasLeaderSince = ({ at }: Fact) =>
    [...signs.values()].some((one) => showsLeader(one.line) && one.line.at > at);
  const isLeaderless = sign?.shows === 'no-leader' && !hasLeaderSince(sign.line);
  const hasComplained = own.some(({ kind }) => kind === 'no-leader');
  const requests = context.later.filter(({ kind, at }) => kind === 'asks' && at - line.at <= NEAR);
  if (isElection(line) && isInVain([line, ...requests], context) && !hasComplained)
    [cause, isError] = ['no-votes', true];
  // In the first election after a leader has failed, that leader does not answer.
  const isFirstElection = !hasComplained && peers(own.filter(isConnection)).length < 2;
  // A candidate asks each peer once, or twice with PreVote. So more failures than that are several elections.
  const hasFailedElections =
    line.detail === 'vote' &&
    ofEachPeer.some(({ length }) => length >= IN_VAIN) &&
    !own.some((other) => showsLeader(other) && other.at > line.at - LATE_FAILURE);
  if (cause === 'peer-unreachable' && ((isLeaderless && !isFirstElection) || hasFailedElections))
    [cause, isError, help] = ['unreachable', true, peerAdvice(evidence)];
  if (cause === 'overloaded' && own.some(({ kind }) => kind === 'slow-sync')) help = AFTER_SLOW_DISK;
  // Each server that joins or restarts rejects entries once or twice.
  if (cause === 'behind' && lines.length <= 2) cause = undefined;
  // A member that has a leader works, even if one of its connections does not.
  if (isConnection(line) && sign && showsLeader(sign.line)) isError = false;
  if (line.kind === 'rejects-certificate' && isLeaderless) isError = true;

  const open = evidence.filter((one) => !hasEnded(one, cause, one === line ? context : contextOf(one)));
  const { why, isNamed = false } = statement;
  let problem: Found | undefined;
  if (cause !== undefined && open.length > 0) {
    const members = cause === 'peer-unreachable' || cause === 'clock-drift' ? peers(open) : [line.self];
    problem = { cause, severity: isError ? 'error' : 'warning', members, why, evidence, help };
  }

  // The count must not include lines about peers that the statement leaves out.
  const mentioned = new Set(evidence.map(otherIn));
  const counted = isSingle ? lines : lines.filter((one) => mentioned.has(otherIn(one)));
  return { line, evidence, count: counted.length, first: counted[0]!, why, isNamed, problem };
}

/** A statement has one time. So peers share it only if the last lines about them are close together. */
function byTime(lines: Fact[]): Fact[][] {
  const lastAbout = new Map(lines.map((line) => [otherIn(line), line.at]));
  const end = lines.at(-1)!.at;
  const groups = grouped(lines, (line) => Math.floor((end - lastAbout.get(otherIn(line))!) / SAME_TIME));
  return [...groups.values()];
}

/** Of one writer, only the newest topics are annotated. A sick server may write thousands of different errors. */
const MAX_TOPICS = 60;

/** `facts` and the result are sorted by time. */
export function annotationsOf(facts: readonly Fact[], product: Product): Annotated[] {
  const signs = lastSigns(facts);
  const byLine = new Map<Fact, Annotated>();
  for (const own of grouped(facts, ({ self }) => self).values()) {
    const topics = [...grouped(worthReporting(own), (line) => topicOf(line, product)).values()].flatMap(
      byTime,
    );
    topics.sort((one, other) => one.at(-1)!.at - other.at(-1)!.at);
    for (const lines of topics.slice(-MAX_TOPICS))
      byLine.set(lines.at(-1)!, annotate(lines, own, signs, product));
  }
  return facts.flatMap((line) => byLine.get(line) ?? []);
}
