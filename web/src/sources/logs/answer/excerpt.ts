/**
 * Builds the answer for an excerpt: logs that are too incomplete for a verdict on the cluster. The answer annotates
 * single lines with what each shows, and says what to look at next. A line `isNamed` if it names its own cause.
 */
import { plural } from '../../../engine/words/grammar';
import { PROBLEMS } from '../advice/advice';
import { annotationsOf, type Annotated } from './annotations';
import type { End } from '../problems/end';
import type { Cluster, Fact, Lack } from '../facts/facts';
import { quoted, type Quote } from '../facts/line-index';
import type { Loss } from '../losses/losses';
import { isWholeList } from '../cluster/member-lists';
import { commandsFor, type AdviceStep } from '../advice/next-steps';
import { problemOf, type Problem } from './problems';
import { lastSigns, type Sign } from '../facts/signs';
import { statedLosses } from './stated-losses';
import { isVaultLock } from './statements';
import type { DocLink } from '../advice/vendor-docs';
import { capitalized, listed, timeOfDay, UNKNOWN_WRITER } from '../facts/words';

export interface Annotation {
  /** In ms since 1970. Undefined if the line has no time. */
  at: number | undefined;
  /** The writer of the line. */
  member: string;
  why: string;
  evidence: Quote[];
  /** These three are there only if the line names its own cause. */
  label: string | undefined;
  help: string | undefined;
  docs: DocLink[];
  /** Undefined if the line shows no problem, or one that has ended. */
  severity: Problem['severity'] | undefined;
}

export interface Excerpt {
  lacks: Lack[];
  /** In the order of time. */
  annotations: Annotation[];
  /** How many earlier annotations are left out. */
  leftOut: number;
  /** These only read and check. */
  steps: AdviceStep[];
}

const MAX_ANNOTATIONS = 20;
const MAX_CHECKS = 3;
const MAX_WRITERS = 7;

const LACKS: Record<Exclude<Lack, 'consistency'>, string> = {
  writers: 'the address or ID of each writer',
  roles: 'each writer’s role changes at info level',
  membership: 'a full member list',
  majority: 'the logs of a majority of the members',
  times: 'times',
  continuity: 'the parts that are marked as left out',
  integrity: 'an intact copy of each damaged file',
  context: 'the lines that are not about Raft, which a filter such as grep removes',
};

function summaryOf({ facts, lacks }: Cluster): string {
  if (facts.some(({ kind }) => kind === 'backend-fails'))
    return 'There is no verdict on a Raft cluster: this Vault’s storage backend decides which node is active.';
  if (facts.some(({ kind }) => kind === 'separate-cluster'))
    return 'There is no verdict on one cluster, because these logs come from separate clusters.';

  const missing = lacks.filter((lack) => lack !== 'consistency');
  if (missing.length === 0)
    return 'There is no verdict on the cluster, because we found none that fits the last lines of all members.';

  const words = { ...LACKS };
  if (facts.some(isWholeList)) words.membership = 'a list of voters that includes every server in them';
  else if (facts.some(({ kind }) => kind === 'masked-list'))
    words.membership = 'a member list with real addresses';
  return `There is no verdict on the cluster, because we did not find ${listed(missing.map((lack) => words[lack]))}.`;
}

const FOR_A_VERDICT: AdviceStep = {
  text: 'For a verdict, open the complete logs of all members together: one file each, at info level, with times and real addresses.',
};

function sentenceOn({ line, shows }: Sign, when: string): string {
  const { self, peer, kind, detail, alias } = line;
  if (shows === 'led') return `${self} was the leader${when}.`;
  if (shows === 'was-elected') return `${self} was the leader${when && `${when} or shortly before`}.`;
  // A client agent only repeats a server's answer.
  if (kind === 'no-leader' && detail === undefined) return `${self} found no leader${when}.`;
  if (shows === 'no-leader') return `${self} had no leader${when}.`;
  if (shows === 'stopped')
    return `${self} ${line.reason === 'sealed' ? 'was sealed' : 'began to stop'}${when}.`;
  if (detail === 'gossip')
    return `${self} heard${when} that ${peer ?? alias ?? 'a server'} had been elected.`;
  const isNamed = peer !== undefined && kind !== 'refuses';
  return `${self} ${isNamed ? `considered ${peer} the leader` : 'had a leader'}${when}.`;
}

/** The most telling statement first, then the last that each writer knew of a leader. */
function opening(cluster: Cluster, all: readonly Annotated[], losses: readonly Loss[]): string[] {
  const end = cluster.facts.at(-1)!.at;
  const when = ({ at, isUntimed }: Fact) => (isUntimed ? '' : ` at ${timeOfDay(at, end, cluster.clock)}`);
  const signs = [...lastSigns(cluster.facts).values()].sort((one, other) => other.line.at - one.line.at);
  // An unknown writer may be the named one, and must not look like a second leader.
  const isRepeat = (sign: Sign) =>
    sign.line.self === UNKNOWN_WRITER && signs.some((other) => other !== sign && other.shows === sign.shows);
  const states = signs
    .filter((sign) => !isRepeat(sign))
    .slice(0, MAX_WRITERS)
    .map((sign) => sentenceOn(sign, when(sign.line)));
  const named = all.filter(({ isNamed, problem }) => isNamed && problem);
  const clearest =
    named.findLast(({ line }) => line.kind.endsWith('dies'))?.why ??
    named.findLast(({ line }) => /^(?:separate-cluster|unlisted-address|other-id)$/.test(line.kind))?.why ??
    named.findLast(({ problem }) => problem!.severity === 'error')?.why ??
    all.findLast(({ line }) => isVaultLock(line))?.why ??
    losses.at(-1)?.why ??
    named.at(-1)?.why;
  if (clearest !== undefined) return [clearest, ...states];
  if (states.length > 0) return states;
  return [
    (all.findLast(({ problem }) => problem) ?? all.at(-1))?.why ??
      'We did not recognize any lines about a leader or an election.',
  ];
}

function annotationOf(one: Annotated, problem: Problem | undefined, cluster: Cluster): Annotation {
  const { line, first, count, evidence, isNamed } = one;
  const since = first.isUntimed ? '' : ` since ${timeOfDay(first.at, line.at, cluster.clock)}`;
  // The middle of a long run of one message is not kept, so a large count is only a lower bound.
  const repeats =
    count > 2 * evidence.length
      ? ` (${plural(count, 'such line')}${count >= 20 ? ' or more' : ''}${since})`
      : '';
  const fix = isNamed ? problem : undefined;
  return {
    at: line.isUntimed ? undefined : line.at,
    member: line.self,
    why: capitalized(one.why) + repeats,
    evidence: quoted(evidence),
    label: fix && PROBLEMS[fix.cause].label,
    help: fix?.help,
    docs: fix?.docs ?? [],
    severity: problem?.severity,
  };
}

export function readExcerpt(cluster: Cluster) {
  const { facts, product, lacks } = cluster;
  const all = annotationsOf(facts, product);
  const losses = statedLosses(cluster);
  // The exit status must not say that all is well if Vault lost its lock, or if the lines show nothing but failed requests.
  const hasLostLock = facts.some(isVaultLock);
  const onlyFails = facts.every(({ kind }) => kind === 'request-fails');
  const problems = new Map<Annotated, Problem>();
  for (const one of all) {
    if (!one.problem) continue;
    const isError = onlyFails || (hasLostLock && one.problem.cause === 'storage-backend');
    problems.set(one, problemOf(isError ? { ...one.problem, severity: 'error' } : one.problem, product));
  }

  // If there are too many annotations, keep the errors and the problems that name their cause, and then the newest.
  const rank = (one: Annotated) =>
    Number(problems.has(one) && one.isNamed) + Number(problems.get(one)?.severity === 'error');
  const selected = new Set(all.toSorted((one, other) => rank(one) - rank(other)).slice(-MAX_ANNOTATIONS));
  const annotations = all
    .filter((one) => selected.has(one))
    .map((one) => annotationOf(one, problems.get(one), cluster));
  // The same advice is given once, at its last line.
  for (const [i, one] of annotations.entries())
    if (annotations.slice(i + 1).some(({ help }) => help === one.help))
      [one.help, one.docs] = [undefined, []];

  const hasCause = [...problems].some(([{ isNamed }, { severity }]) => isNamed && severity === 'error');
  const unnamed = [...problems]
    .filter(([{ isNamed }, { cause }]) => !isNamed && !(hasCause && cause === 'unknown'))
    .sort(([one], [other]) => rank(other) - rank(one));
  const checks = [
    ...new Set(unnamed.flatMap(([, { cause, help }]) => (help ? `${PROBLEMS[cause].label}: ${help}` : []))),
  ].slice(0, MAX_CHECKS);
  const [headline, ...details] = opening(cluster, all, losses).map(capitalized);
  const end: End = {
    at: facts.at(-1)!.at,
    state: 'unknown',
    leader: undefined,
    since: undefined,
    seeking: [],
    down: [],
    headline: headline!,
    details,
  };
  const steps = [...commandsFor(cluster), ...checks.map((text) => ({ text }))];
  const isComplete = lacks.includes('consistency') || facts.some(({ kind }) => kind === 'separate-cluster');
  if (cluster.program !== 'Vault' && !isComplete) steps.push(FOR_A_VERDICT);
  return {
    end,
    problems: [...problems].sort(([one], [other]) => rank(other) - rank(one)).map(([, problem]) => problem),
    losses,
    summary: summaryOf(cluster),
    excerpt: { lacks, annotations, leftOut: all.length - annotations.length, steps } satisfies Excerpt,
  };
}
