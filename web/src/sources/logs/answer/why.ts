/** "Why is there no leader?": the report on a cluster's logs. */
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

export function reportOn(cluster: Cluster, { lines, warnings }: Pick<Scan, 'lines' | 'warnings'>): Report {
  const answer: Answer = cluster.lacks.length > 0 ? readExcerpt(cluster) : verdictOn(cluster);
  const reported = answer.excerpt?.annotations ?? [...answer.losses, ...answer.problems];
  const quoted = reported.flatMap(({ evidence }) => evidence);

  const mentioned = new Set([
    ...quoted.map(({ member, at }) => `${member} ${at}`),
    ...answer.end.down.map(({ member, since }) => `${member} ${since}`),
  ]);
  answer.end.details.push(...otherStops(cluster, ({ self, at }) => mentioned.has(`${self} ${at}`)));

  // The logs of a whole cluster have many known warnings that only follow from the diagnosis.
  if (!answer.excerpt && (cluster.logged.length === 1 || quoted.length === 0))
    for (const fact of unusedWarnings(cluster, quoted)) warnings.add(fact);
  const { program, members, logged, heartbeat, timeout, clock } = cluster;
  return {
    program,
    members,
    logged,
    heartbeat,
    timeout,
    clock,
    lines,
    hasPreVote: cluster.facts.some(({ kind }) => kind === 'pre-candidate'),
    ...answer,
    ...warnings.shown(quoted),
  };
}

type Answer = Pick<Report, 'end' | 'problems' | 'losses' | 'summary' | 'excerpt'>;

function verdictOn(cluster: Cluster): Answer {
  const index = indexOf(cluster);
  const leaderships = leadershipsIn(cluster);
  const losses = lossesIn(index, leaderships);
  const [latest, last] = [leaderships.at(-1), losses.at(-1)];
  const lost = last?.successor === undefined ? last : undefined;
  const scene = { ...index, members: membersAtEnd(cluster, latest), latest, lost, losses };
  const end = endOf(scene);
  if (isContradicted(end, cluster)) return readExcerpt({ ...cluster, lacks: ['consistency'] });

  const problems = problemsOf(scene, end);
  return {
    end,
    problems,
    losses: losses.map((loss) => withoutRepetition(loss, problems, index)),
    summary: capitalized(losses.length > 0 ? summaryOf(losses) : withoutLoss(scene, end, problems)),
  };
}

/** Of a long log, the last known lines are enough. */
const LAST_LINES = 500;

/** Known warnings of a kind that no diagnosis quotes. */
function unusedWarnings({ facts }: Cluster, quoted: readonly Quote[]): Fact[] {
  const texts = new Set(quoted.map(({ text }) => text));
  const familyOf = ({ kind }: Fact) => kind.replace(/^peer-.*/, 'peer');
  const last = facts.slice(-LAST_LINES).filter(({ kind }) => kind !== 'ends');
  const used = new Set(last.filter(({ text }) => texts.has(text)).map(familyOf));
  // The headline rests on the lines of an election.
  for (const kind of ['lost', 'no-leader', 'candidate', 'follower', 'last-words']) used.add(kind);
  return last.filter((fact) => !used.has(familyOf(fact)) && isWarning(fact.text));
}

/** A leader's death is a problem and a loss. The problem tells its error, and what to do. */
function withoutRepetition(loss: Loss, problems: readonly Problem[], { last }: LineIndex): Loss {
  const { leader, cause, at, earlier = [] } = loss;
  const isDeath = leader !== undefined && (cause === 'crash' || cause === 'disk-error');
  const death = isDeath ? last('dies', leader, at + NEAR) : undefined;
  const isItsLine = (quote: Quote) => quote.member === leader && Math.abs(quote.at - death!.at) <= NEAR;
  const covering =
    death && loss.evidence.some(isItsLine) && problems.find(({ evidence }) => evidence.some(isItsLine));
  if (!covering) return { ...loss, why: capitalized(loss.why) };
  const others = earlier.map(({ member }) => member);
  const down =
    others.length > 0 ? ` ${agreeing(others, 'was', 'were')} already down, so no majority was left.` : '';
  const help = `See “${PROBLEMS[covering.cause].label}” above.`;
  return { ...loss, why: `The leader ${leader!} died.${down}`, help, docs: [] };
}

/** Whether nobody leads, or the logs show a lost leader, a member that seeks one in vain, or any other error. */
export const showsFailure = ({ losses, end, problems }: Report): boolean =>
  end.state === 'no-leader' ||
  losses.length > 0 ||
  end.seeking.length > 0 ||
  problems.some(({ severity }) => severity === 'error');

function summaryOf(losses: Loss[]): string {
  const causes = [...grouped(losses, ({ cause }) => cause)].sort((a, b) => b[1].length - a[1].length);
  const named = causes.map(
    ([cause, { length }]) => CAUSES[cause].label.toLowerCase() + (length > 1 ? ` (${length})` : ''),
  );
  return `The leader was lost ${losses.length === 1 ? 'once' : plural(losses.length, 'time')}: ${named.join(', ')}.`;
}

const WARNINGS: [Kind, string][] = [
  ['slow-sync', 'a slow disk'],
  ['slow-write', 'slow writes'],
  ['late-heartbeat', 'late heartbeats'],
  ['no-contact', 'followers that do not answer'],
  ['buffer-full', 'full send buffers'],
];

function withoutLoss({ cluster, lines, members, latest }: Scene, end: End, problems: Problem[]): string {
  const last = latest?.leader;
  const seen = WARNINGS.filter(([kind]) => lines(kind).length > 0).map(([, words]) => words);
  if (problems.some(({ cause }) => /^(?:overloaded|slow-disk|lost-contact|buffer-full)$/.test(cause)))
    seen.length = 0;
  const doubters = lines('lost').filter(
    ({ self, peer }) => peer !== undefined && !end.seeking.includes(self),
  );
  if (doubters.length > 0) {
    const areBack = doubters.every(({ self, at }) => members.find(({ name }) => name === self)!.ledAt >= at);
    seen.push(
      `a leader that ${listed(doubters.map(({ self }) => self))} stopped following${areBack ? ' for a while' : ''}`,
    );
  } else if (end.state === 'leader' && end.seeking.length === 0 && lines('no-leader').length > 0)
    seen.push('an earlier time without a leader');
  const warned = seen.length > 0 ? ` The logs do warn about ${listed(seen)}.` : '';
  const absent = missingLogs(cluster, cluster.members);
  if (last !== undefined && end.state === 'no-leader')
    return `${last} was the last leader, and we found no line in which it loses leadership.${warned}${absent ? ` Missing: ${absent}` : ''}`;
  if (last !== undefined) {
    const state =
      end.state === 'leader'
        ? `found no lost leader${cluster.logged.length > 1 ? `: ${last} is still the leader at the end` : ''}`
        : `could not find out whether ${last} still leads`;
    return `We ${state}.${warned}${absent ? ` Missing: ${absent}` : ''}`;
  }
  if (end.state === 'no-leader') return `We found no leader in these lines.${warned}`;
  if (problems.length > 0) return `We did not find out who the leader was.${warned}`;
  return `We did not find out who the leader was.${warned} Missing: the lines around an election, at info level${absent ? `, and ${absent}` : '.'}`;
}
