/** What is wrong with a member itself: its disk, its clock, its place in the cluster. */
import { plural } from '../../../engine/words/grammar';
import { advice } from '../advice/advice';
import { ageOf, lastOfEach, writers, type Case, type Found } from './case';
import { failedTakeovers } from './end';
import { namesOf } from './members-at-end';
import { errorIn } from '../facts/errors';
import { grouped, NEAR, type Fact, type Kind } from '../facts/facts';
import { agreeing, listed, span } from '../facts/words';

export function fullDisks(one: Case): Found[] {
  const { members, lines, first } = one;
  const isLasting = ({ self, at }: Fact) =>
    members.find(({ name }) => name === self)!.down?.reason !== 'full-disk' &&
    !first('leader', self, at) &&
    !first('starts', self, at);
  const full = lastOfEach(lines('disk-error').filter(({ reason }) => reason === 'full-disk')).filter(
    isLasting,
  );
  if (full.length === 0) return [];
  const [who, age] = [writers(full), ageOf(one, full)];
  const why = `${listed(who)} ran out of disk space: ${errorIn(full[0]!.text)}.${age}`;
  return [
    { cause: 'full-disk', severity: 'warning', members: who, why, evidence: full, isDoubtful: age !== '' },
  ];
}

export function notEstablished(one: Case): Found[] {
  const lasting = failedTakeovers(one);
  const lines = lasting.length > 0 ? lasting : one.lines('not-established', one.latest?.at).slice(-1);
  if (lines.length === 0) return [];
  const who = lines.length === 1 ? `The new leader ${lines[0]!.self} fails` : 'Each new leader fails';
  const often = lines.length === 1 ? '' : ` (${plural(lines.length, 'time')} so far)`;
  const isDoubtful = lasting.length === 0;
  return [
    {
      cause: 'not-established',
      severity: isDoubtful ? 'warning' : 'error',
      members: writers(lines),
      why: `${who} to establish leadership${often}: ${errorIn(lines.at(-1)!.text)}.${isDoubtful ? ageOf(one, lines) : ''}`,
      evidence: lastOfEach(lines),
      isDoubtful,
    },
  ];
}

export function wiped({ seekers }: Case): Found[] {
  const members = seekers.filter(({ wasWiped }) => wasWiped);
  if (members.length === 0) return [];
  const why = `${listed(namesOf(members))} restarted with an empty data directory, and ${members.length === 1 ? 'has' : 'have'} not rejoined yet.`;
  const evidence = members.flatMap(({ emptyStart, seeking }) => [emptyStart, seeking[0]]);
  return [{ cause: 'lost-data', members: namesOf(members), why, evidence }];
}

export function removed({ members }: Case): Found[] {
  const lines = members.flatMap((member) => member.removed ?? []);
  if (lines.length === 0) return [];
  const why = `${agreeing(writers(lines), 'was', 'were')} removed from the cluster: ${errorIn(lines[0]!.text)}. A removed member stops whenever it starts with its old data.`;
  return [{ cause: 'removed', members: writers(lines), why, evidence: lines }];
}

const RESET_ONLY_SERVER = advice(
  'Restore the server’s old address, and make it static. If you cannot: this is the only member, so stop it, copy its data directory, run it once with --cluster-reset, and start it again without that flag.',
  'recovery',
);

/** k3s and rke2 write "Found [NAME=URL …], expect: NAME=ADDRESS". */
export function unlisted(line: Fact): Pick<Found, 'cause' | 'why' | 'help'> {
  const [, all = '', name, own] =
    /Found \[(.*?)\], expect: ([^\s="]+)=\[?([^\s"]+?)\]?(?:\\?"|$|\s)/.exec(line.text) ?? [];
  const entries = all.split(' ');
  const old = entries.find((entry) => entry.startsWith(`${name ?? ''}=`))?.split('=')[1];
  if (name === undefined || old === undefined)
    return {
      cause: 'member-list',
      why: `${line.self} did not find its name and address among etcd’s members: ${errorIn(line.text)}.`,
    };
  return {
    cause: 'wrong-address',
    why: `The server ${name} had the address ${own!}, but etcd’s member list had it at ${old}.`,
    help: entries.length === 1 ? RESET_ONLY_SERVER : undefined,
  };
}

export function notListed({ lines, first }: Case): Found[] {
  const lasting = lastOfEach(lines('not-listed')).filter(({ self, at }) => !first('joined', self, at));
  return lasting.map((line) => ({ ...unlisted(line), members: [line.self], evidence: [line] }));
}

export function quota(one: Case): Found[] {
  const { lines } = one;
  const raised = lines('quota', (lines('quota-cleared').at(-1)?.at ?? -Infinity) + NEAR);
  if (raised.length === 0) return [];
  const why =
    'etcd’s database has reached its quota. etcd rejects writes until its NOSPACE alarm is cleared, and we found no line that clears it.';
  return [
    {
      cause: 'quota',
      severity: 'warning',
      members: writers(raised),
      why,
      evidence: [raised[0], raised.at(-1)],
    },
  ];
}

/** More clocks than a cluster has members. */
const MAX_CLOCKS = 8;

export function clockDrift(one: Case): Found[] {
  const drifts = [...grouped(one.lines('clock-drift'), ({ peer }) => peer)];
  return drifts.slice(0, MAX_CLOCKS).map(([peer = 'a peer', all]) => {
    const evidence = lastOfEach(all);
    const { ms } = all.at(-1)!;
    const why = `etcd reports that ${peer}’s clock is ${ms === undefined ? 'more than a second' : span(ms)} behind the clock on ${listed(writers(evidence))}. Slow answers to its probes can look the same.${ageOf(one, evidence)}`;
    return { cause: 'clock-drift', severity: 'warning', members: [peer], why, evidence };
  });
}

const slowest = (lines: readonly Fact[]) =>
  lines.reduce<Fact | undefined>(
    (worst, line) => ((line.ms ?? 0) >= (worst?.ms ?? 0) ? line : worst),
    undefined,
  );

/** A lost leader has its own cause, which may be this. */
const isExplained = ({ losses }: Case) =>
  losses.some(({ cause }) => cause === 'slow-disk' || cause === 'stalled');

export function slowDisks(one: Case): Found[] {
  const syncs = one.lines('slow-sync');
  const worst = slowest(syncs);
  if (!worst || isExplained(one)) return [];
  const took = worst.ms === undefined ? 'more than a second' : `up to ${span(worst.ms)}`;
  const why = `One write to ${worst.self}’s disk took ${took}.${ageOf(one, lastOfEach(syncs))}`;
  return [{ cause: 'slow-disk', severity: 'warning', members: [worst.self], why, evidence: [worst] }];
}

const DELAYS: [Kind, string][] = [
  ['late-heartbeat', 'sent heartbeats late'],
  ['slow-write', 'applied writes slowly'],
  ['slow-read', 'answered reads slowly'],
];

/** A read waits while its member has no leader, however fast the member is. */
const waitedForLeader = ({ last }: Case, { kind, self, at, ms = 0 }: Fact): boolean =>
  kind === 'slow-read' &&
  (['lost', 'pre-candidate', 'candidate', 'no-leader'] as const).some(
    (sign) => (last(sign, self, at)?.at ?? -Infinity) >= at - ms - NEAR,
  );

/** Only for logs that show nothing else: every other fault delays requests too. */
export function slowMembers(one: Case): Found[] {
  if (one.losses.length > 0) return [];
  const delays = DELAYS.flatMap(([kind, words]) => {
    const line = slowest(one.lines(kind).filter((slow) => !waitedForLeader(one, slow)));
    return line
      ? { line, words: `${line.self} ${words}${line.ms === undefined ? '' : ` (up to ${span(line.ms)})`}` }
      : [];
  });
  if (delays.length === 0) return [];
  const evidence = delays.map(({ line }) => line);
  const why = `${delays.map(({ words }) => words).join('. ')}.`;
  return [{ cause: 'overloaded', severity: 'warning', members: writers(evidence), why, evidence }];
}
