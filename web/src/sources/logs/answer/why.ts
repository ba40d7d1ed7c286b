/**
 * Builds the report that answers "Why is there no leader?" from a cluster's logs.
 *
 * A fact is a log line that we recognize. A loss is one time that the cluster lost its leader. A problem is a fatal
 * error, or something that is still wrong when the logs end. An excerpt is logs that are too incomplete for a verdict.
 */
import { plural } from '../../../engine/words/grammar';
import { CAUSES, PROBLEMS } from '../advice/advice';
import { missingLogs } from '../losses/change';
import { endOf, type End, type Scene } from '../problems/end';
import { isContradicted } from './contradictions';
import { readExcerpt, type Excerpt } from './excerpt';
import { grouped, NEAR, type Cluster, type Fact, type Kind } from '../facts/facts';
import { leadershipsIn } from '../facts/leaders';
import { indexOf, type LineIndex, type Quote } from '../facts/line-index';
import { lossesIn, type Loss } from '../losses/losses';
import { membersAtEnd } from '../problems/members-at-end';
import { problemsOf, type Problem } from './problems';
import type { Scan } from '../cluster/scan';
import { isWarning } from '../dialects/servers';
import { otherStops } from '../facts/stops';
import type { Warning } from '../dialects/warnings';
import { agreeing, capitalized, listed } from '../facts/words';

export type { Loss, Problem };

export interface Report extends Omit<
  Cluster,
  'facts' | 'product' | 'voters' | 'earlierVoters' | 'lacks' | 'longestSilence'
> {
  /** How many lines were read. */
  lines: number;
  hasPreVote: boolean;
  /** How things stand at the end of the logs. */
  end: End;
  /** What is wrong at their end, and every fatal error. */
  problems: Problem[];
  /** In the order of time. */
  losses: Loss[];
  /** One sentence on all losses, or on there being none. */
  summary: string;
  /** The warnings and errors of the servers that nothing above explains. */
  warnings: Warning[];
  hasMoreWarnings: boolean;
  /** Only if the lines allow no verdict on the cluster. `end` then names no leader and nobody who is down. */
  excerpt?: Excerpt;
}

/** Has a side effect: it may add lines to `scan.warnings`. */
export function reportOn(cluster: Cluster, scan: Pick<Scan, 'lines' | 'warnings'>): Report {
  const answer: Answer = cluster.lacks.length > 0 ? readExcerpt(cluster) : verdictOn(cluster);
  const reported = answer.excerpt?.annotations ?? [...answer.losses, ...answer.problems];
  const quoted = reported.flatMap(({ evidence }) => evidence);

  const mentioned = new Set([
    ...quoted.map(({ member, at }) => `${member} ${at}`),
    ...answer.end.down.map(({ member, since }) => `${member} ${since}`),
  ]);
  answer.end.details.push(...otherStops(cluster, ({ self, at }) => mentioned.has(`${self} ${at}`)));

  // Add the recognized warnings only for a single log, or if the answer quotes nothing. Several logs have many
  // warnings that are mere consequences of what the answer already explains.
  if (!answer.excerpt && (cluster.logged.length === 1 || quoted.length === 0))
    for (const fact of unusedWarnings(cluster, quoted)) scan.warnings.add(fact);

  const { program, members, logged, heartbeat, timeout, clock } = cluster;
  return {
    program,
    members,
    logged,
    heartbeat,
    timeout,
    clock,
    lines: scan.lines,
    hasPreVote: cluster.facts.some(({ kind }) => kind === 'pre-candidate'),
    ...answer,
    ...scan.warnings.shown(quoted),
  };
}

type Answer = Pick<Report, 'end' | 'problems' | 'losses' | 'summary' | 'excerpt'>;

function verdictOn(cluster: Cluster): Answer {
  const index = indexOf(cluster);
  const leaderships = leadershipsIn(cluster);
  const losses = lossesIn(index, leaderships);
  const latest = leaderships.at(-1);
  const lastLoss = losses.at(-1);
  const lost = lastLoss?.successor === undefined ? lastLoss : undefined;
  const scene = { ...index, members: membersAtEnd(cluster, latest), latest, lost, losses };
  const end = endOf(scene);
  if (isContradicted(end, cluster)) return readExcerpt({ ...cluster, lacks: ['consistency'] });

  const problems = problemsOf(scene, end);
  return {
    end,
    problems,
    losses: losses.map((loss) => withoutRepetition(loss, problems, index)),
    summary: capitalized(losses.length > 0 ? summaryOfLosses(losses) : summaryIfNoLoss(scene, end, problems)),
  };
}

/** In a long log, only this many of the newest facts are searched for warnings. */
const RECENT_FACTS = 500;

/** The report tells who leads and who is down from these kinds of lines, even where it quotes none of them. */
const ALWAYS_USED: Kind[] = ['lost', 'no-leader', 'candidate', 'follower', 'last-words'];

/** The lines about a connection ("peer-closed", "peer-silent", "peer-back") are one topic. Each other kind is its own. */
const topicOf = ({ kind }: Fact): string => (kind.startsWith('peer-') ? 'peer' : kind);

/** The recognized warnings on the topics that the answer does not use. */
function unusedWarnings({ facts }: Cluster, quoted: readonly Quote[]): Fact[] {
  // An "ends" fact only marks the last line of a log, whatever that line says.
  const recent = facts.slice(-RECENT_FACTS).filter(({ kind }) => kind !== 'ends');
  const quotedTexts = new Set(quoted.map(({ text }) => text));
  const quotedTopics = recent.filter(({ text }) => quotedTexts.has(text)).map(topicOf);

  const usedTopics = new Set([...quotedTopics, ...ALWAYS_USED]);
  return recent.filter((fact) => !usedTopics.has(topicOf(fact)) && isWarning(fact.text));
}

/** If the leader died in this loss, the problem that quotes the same death. */
function problemWithSameDeath(
  loss: Loss,
  problems: readonly Problem[],
  index: LineIndex,
): Problem | undefined {
  const { leader, cause, at } = loss;
  if (leader === undefined || (cause !== 'crash' && cause !== 'disk-error')) return undefined;

  const death = index.last('dies', leader, at + NEAR);
  if (!death) return undefined;

  const showsDeath = (quote: Quote) => quote.member === leader && Math.abs(quote.at - death.at) <= NEAR;
  if (!loss.evidence.some(showsDeath)) return undefined;
  return problems.find(({ evidence }) => evidence.some(showsDeath));
}

/** A leader's death is both a problem and a loss. The problem gives the error and the advice, so the loss refers to it. */
function withoutRepetition(loss: Loss, problems: readonly Problem[], index: LineIndex): Loss {
  const problem = problemWithSameDeath(loss, problems, index);
  if (!problem) return { ...loss, why: capitalized(loss.why) };

  const { leader, earlier = [] } = loss;
  const others = earlier.map(({ member }) => member);
  const down =
    others.length > 0 ? ` ${agreeing(others, 'was', 'were')} already down, so no majority was left.` : '';
  const help = `See “${PROBLEMS[problem.cause].label}” above.`;
  return { ...loss, why: `The leader ${leader!} died.${down}`, help, docs: [] };
}

/** Whether nobody leads, or the logs show a lost leader, a member that seeks one in vain, or any other error. */
export const showsFailure = ({ losses, end, problems }: Report): boolean =>
  end.state === 'no-leader' ||
  losses.length > 0 ||
  end.seeking.length > 0 ||
  problems.some(({ severity }) => severity === 'error');

function summaryOfLosses(losses: Loss[]): string {
  const causes = [...grouped(losses, ({ cause }) => cause)].sort((a, b) => b[1].length - a[1].length);
  const named = causes.map(
    ([cause, { length }]) => CAUSES[cause].label.toLowerCase() + (length > 1 ? ` (${length})` : ''),
  );
  return `The leader was lost ${losses.length === 1 ? 'once' : plural(losses.length, 'time')}: ${named.join(', ')}.`;
}

/** The kinds of lines that show a cluster under strain, with the summary's words for each. */
const STRAIN_WARNINGS: [Kind, string][] = [
  ['slow-sync', 'a slow disk'],
  ['slow-write', 'slow writes'],
  ['late-heartbeat', 'late heartbeats'],
  ['no-contact', 'followers that do not answer'],
  ['buffer-full', 'full send buffers'],
];

/** The problems that already report such strain. */
const STRAIN_PROBLEMS: Problem['cause'][] = ['overloaded', 'slow-disk', 'lost-contact', 'buffer-full'];

/** What the logs warn about although no leader was lost, as phrases such as "a slow disk". */
function warningPhrases(scene: Scene, end: End, problems: Problem[]): string[] {
  const hasLine = (kind: Kind) => scene.lines(kind).length > 0;
  const isStrainReported = problems.some(({ cause }) => STRAIN_PROBLEMS.includes(cause));
  const phrases = isStrainReported
    ? []
    : STRAIN_WARNINGS.filter(([kind]) => hasLine(kind)).map(([, words]) => words);

  // The lines in which a member gives up on its leader. `end.seeking` already reports those who still have none.
  const giveUps = scene
    .lines('lost')
    .filter(({ self, peer }) => peer !== undefined && !end.seeking.includes(self));
  if (giveUps.length > 0) {
    const lastHadLeaderAt = (member: string) => scene.members.find(({ name }) => name === member)!.ledAt;
    const areBack = giveUps.every(({ self, at }) => lastHadLeaderAt(self) >= at);
    const who = listed(giveUps.map(({ self }) => self));
    phrases.push(`a leader that ${who} stopped following${areBack ? ' for a while' : ''}`);
  } else if (end.state === 'leader' && end.seeking.length === 0 && hasLine('no-leader')) {
    phrases.push('an earlier time without a leader');
  }
  return phrases;
}

/** The summary if we found no loss: what we know of the leader, what the logs warn about, and which logs are missing. */
function summaryIfNoLoss(scene: Scene, end: End, problems: Problem[]): string {
  const { cluster, latest } = scene;
  const phrases = warningPhrases(scene, end, problems);
  const warned = phrases.length > 0 ? ` The logs do warn about ${listed(phrases)}.` : '';
  const absentLogs = missingLogs(cluster, cluster.members);

  if (latest) {
    const missing = absentLogs ? ` Missing: ${absentLogs}` : '';
    return `${lastLeaderSentence(latest.leader, end, cluster)}${warned}${missing}`;
  }
  if (end.state === 'no-leader') return `We found no leader in these lines.${warned}`;

  const unknown = `We did not find out who the leader was.${warned}`;
  if (problems.length > 0) return unknown;

  const ending = absentLogs ? `, and ${absentLogs}` : '.';
  return `${unknown} Missing: the lines around an election, at info level${ending}`;
}

function lastLeaderSentence(leader: string, { state }: End, { logged }: Cluster): string {
  if (state === 'no-leader')
    return `${leader} was the last leader, and we found no line in which it loses leadership.`;
  if (state === 'unknown') return `We could not find out whether ${leader} still leads.`;
  if (logged.length > 1) return `We found no lost leader: ${leader} is still the leader at the end.`;
  return 'We found no lost leader.';
}
