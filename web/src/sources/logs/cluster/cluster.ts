/** Joins the streams of a scan into the facts of one cluster, on one clock. */
import { Unreadable } from '../../input';
import { markLoopbacks } from './addresses';
import { lacksOf } from './basis';
import { align, tidy } from './clocks';
import { errorIn } from '../facts/errors';
import { grouped, isRole, type Cluster, type Fact } from '../facts/facts';
import { dropFalseLeases, withoutFalseLeaders } from '../facts/leaders';
import { conflictsWithLists } from './member-lists';
import { identify } from './members';
import { normalized } from './normalize';
import { productOf } from '../dialects/product';
import type { Scan } from './scan';
import { votersIn } from './voters';
import type { Stream } from '../facts/stream';
import { sorted } from '../facts/words';

/** More writers than this are not one cluster, and comparing their clocks would take long. */
const MAX_LOGS = 64;

export function clusterOf(scan: Scan, notes: string[]): Cluster {
  const weight = (streams: Stream[]) => streams.reduce((sum, { facts }) => sum + facts.length, 0);
  const known = [scan.streams, scan.quiet, scan.strays].find(({ length }) => length > 0)!;
  const [streams, ...others] = [...grouped(known, ({ dialect }) => dialect).values()].sort(
    (a, b) => weight(b) - weight(a),
  );
  const { dialect } = streams![0]!;
  for (const [other] of others)
    notes.push(`Lines from ${other!.dialect.name} were skipped: open them separately.`);
  notes.push(...foreignFatalLines([...(known === scan.strays ? [] : scan.strays), ...others.flat()]));
  const all = streams!.flatMap(({ facts }) => facts);
  const timed = all.filter(({ at }) => !Number.isNaN(at));
  const dated = timed.find(({ hasYear }) => hasYear) ?? timed[0] ?? all[0]!;
  if (timed.length < all.length) lendTimes(streams!, timed);
  for (const { facts } of streams!) tidy(facts, dated);
  const byTime = (one: Fact, other: Fact) => one.at - other.at;
  const { facts: written, areWritersKnown, bystanders, nameOf } = identify(streams!);
  const everyones = withoutFalseLeaders(withoutCopies(written.sort(byTime)));
  if (writersOf(everyones).size > MAX_LOGS)
    throw new Unreadable(`these logs come from more than ${MAX_LOGS} members: open one cluster’s logs`);
  markLoopbacks(everyones);
  dropFalseLeases(everyones);
  const conflicts = conflictsWithLists(everyones, productOf(dialect, everyones));
  if (conflicts.length > 0) {
    everyones.push(...conflicts);
    everyones.sort(byTime);
  }

  const ofMembers = everyones.filter((fact) => !bystanders.has(fact));
  let voters = conflicts.length > 0 ? [] : votersIn(ofMembers, membersOf(ofMembers), nameOf);
  const lacks = lacksOf(ofMembers, { areWritersKnown, voters: voters.at(-1), dialect }, scan);
  // The lines of an excerpt stand as they are: nothing is corrected or inferred from the lines around them.
  let [facts, zone] = [everyones, everyones.find((fact) => fact.zone !== undefined)?.zone];
  if (lacks.length === 0) {
    notes.push(...unknownWriters(bystanders));
    ({ zone } = align(ofMembers, notes));
    facts = normalized(ofMembers.sort(byTime));

    // The order of the configurations is only right on one clock.
    voters = votersIn(ofMembers, membersOf(ofMembers), nameOf);
    if (voters.length === 0) lacks.push('membership');
  }
  notes.push(...assumedWriters(streams!));
  if (lacks.length > 0) notes.push(...doubtfulWriters(streams!));
  const members = membersOf(facts);
  const product = productOf(dialect, facts);
  const hasOwnRaft = product !== 'vault' || facts.some(({ text }) => text.includes('raft'));
  const setting = (name: 'heartbeat' | 'timeout') =>
    facts.findLast(({ kind }) => kind === name)?.ms || dialect[name];
  return {
    program: hasOwnRaft ? dialect.name : 'Vault',
    product,
    facts,
    members: sorted(members),
    logged: sorted(writersOf(facts)),
    voters: voters.at(-1) ?? { since: -Infinity, size: members.size, nonVoters: [], isListed: false },
    earlierVoters: voters.slice(0, -1),
    lacks,
    heartbeat: setting('heartbeat'),
    timeout: timeoutByLease(facts) ?? setting('timeout'),
    longestSilence: Math.max(dialect.longestSilence, 6 * setting('timeout')),
    clock: { zone, hasYear: dated.hasYear, ...(timed.length === 0 && { isUnknown: true }) },
  };
}

const writersOf = (facts: readonly Fact[]) => new Set(facts.map(({ self }) => self));

function membersOf(facts: readonly Fact[]): Set<string> {
  const members = writersOf(facts);
  for (const { kind, peer } of facts)
    if (peer !== undefined && !['name', 'address', 'removed'].includes(kind) && members.size < MAX_LOGS)
      members.add(peer);
  return members;
}

/** Most lines do not name their writer, and nothing shows it if a text joins the logs of several. */
function assumedWriters(streams: readonly Stream[]): string[] {
  if (streams.length > 1) return [];
  const { program, facts } = streams[0]!;
  // The journal names the host of each line.
  return program === undefined && facts.length > 2 && writersOf(facts).size === 1
    ? [
        'All lines are assumed to come from one member. If they do not, open each member’s lines as a separate file.',
      ]
    : [];
}

/** Only a prefix on every line shows how many servers wrote a file. */
function doubtfulWriters(streams: readonly Stream[]): string[] {
  return [...grouped(streams, ({ file }) => file)].flatMap(([file, own]) => {
    const writers = writersOf(own.flatMap(({ facts }) => facts));
    const isSure = own.every(({ label, facts }) => label !== '' && writersOf(facts).size === 1);
    if (writers.size < 2 || isSure) return [];
    return `We did not find the writer of every line in ${file}, so two names in this answer may mean one server. Open each member’s lines as a separate file.`;
  });
}

function unknownWriters(bystanders: ReadonlySet<Fact>): string[] {
  const files = new Set([...bystanders].filter(({ kind }) => kind !== 'ends').map(({ file }) => file));
  return [...files].map(
    (file) => `We found no sign that a member wrote some lines of ${file}, so they were skipped.`,
  );
}

const MAX_FOREIGN = 10;

function foreignFatalLines(streams: readonly Stream[]): string[] {
  const fatal = streams.flatMap(({ facts }) => facts.filter(({ detail }) => detail === 'error'));
  return [...grouped(fatal, ({ text }) => errorIn(text, true))]
    .slice(-MAX_FOREIGN)
    .map(
      ([error, [first]]) =>
        `${first!.file}:${first!.line} is a fatal line, but we found no sign that a member wrote it: ${error}.`,
    );
}

/** A line before the first time of its file takes that time. In a file without any, it takes the last of all. */
function lendTimes(streams: readonly Stream[], timed: readonly Fact[]): void {
  const last = timed.reduce((latest, fact) => (fact.at > latest.at ? fact : latest), timed[0]!) as
    | Fact
    | undefined;
  for (const { facts } of streams) {
    const { at = 0, zone, hasYear = true } = facts.find((fact) => !Number.isNaN(fact.at)) ?? last ?? {};
    for (const fact of facts) if (Number.isNaN(fact.at)) Object.assign(fact, { at, zone, hasYear });
  }
}

/** HashiCorp's raft complains as soon as a follower is silent for half a timeout. Its users scale that in whole steps. */
function timeoutByLease(facts: readonly Fact[]): number | undefined {
  const lease = facts.reduce(
    (min, { kind, ms }) => (kind === 'no-contact' ? Math.min(min, ms!) : min),
    Infinity,
  );
  return lease >= 500 && lease < 5500 && lease % 500 < 20 ? Math.floor(lease / 500) * 1000 : undefined;
}

/** Logs often overlap, as a file and its packed copy do, or two exports that were joined. */
function withoutCopies(facts: Fact[]): Fact[] {
  const seen = new Map<string, Fact>();
  return facts.filter((fact, i) => {
    // Without a time, two equal lines may well be two events.
    if (fact.isUntimed && fact.file === seen.get(fact.text)?.file && isRole(fact)) return true;
    if (fact.at !== facts[i - 1]?.at) seen.clear();
    const first = seen.get(fact.text);
    if (first?.self === fact.self) return first.file === fact.file && first.line === fact.line;
    seen.set(fact.text, fact);
    return true;
  });
}
