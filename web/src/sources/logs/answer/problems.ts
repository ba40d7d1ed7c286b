/**
 * Why there is no leader, or why a member cannot join: the order in which the causes are tried. Each quotes the program's own error.
 * Causes that a line names come first; those that are inferred only explain what is left.
 *
 * A diagnosis stands until a line ends it, refutes it or gives a more specific cause. Silence ends nothing, but an
 * error that doesn't repeat in the last minute "may be over".
 */
import { PROBLEMS, worded, type ProblemCause } from '../advice/advice';
import { annotationsOf } from './annotations';
import type { Case, Found } from '../problems/case';
import { cannotJoin, namedFailures, silentPeers } from '../problems/connection-problems';
import { electionsOf, noMajority, nonVoters, noPeers, unanswered } from '../problems/election-problems';
import type { End, Scene } from '../problems/end';
import type { Product } from '../facts/facts';
import { fatalErrors } from '../problems/fatal-errors';
import { quoted, type Quote } from '../facts/line-index';
import {
  clockDrift,
  fullDisks,
  notEstablished,
  notListed,
  quota,
  removed,
  slowDisks,
  slowMembers,
  wiped,
} from '../problems/member-problems';
import type { DocLink } from '../advice/vendor-docs';
import { capitalized } from '../facts/words';

export interface Problem {
  cause: ProblemCause;
  /** An error keeps a member from having a leader, or has ended its process. */
  severity: 'error' | 'warning';
  /** The time of the first quoted line, in ms since 1970. */
  at: number;
  members: string[];
  why: string;
  evidence: Quote[];
  missing: string | undefined;
  help: string | undefined;
  /** The vendor's pages on which `help` rests. */
  docs: DocLink[];
  /** How to force a new cluster, which can lose data. */
  lastResort: string | undefined;
  lastResortDocs: DocLink[];
}

const MAX_QUOTED = 8;

function bootstrapConflicts({ cluster, lines, end }: Case): Found[] {
  // A server that cannot bootstrap can still be added by a leader.
  const kinds =
    end.state === 'leader' ? (['two-bootstraps'] as const) : (['two-bootstraps', 'other-expect'] as const);
  return kinds.flatMap((kind) => {
    if (lines(kind).length === 0) return [];
    const annotations = annotationsOf(cluster.facts, cluster.product);
    return annotations.findLast(({ line, problem }) => line.kind === kind && problem)?.problem ?? [];
  });
}

/** The causes that keep members from having a leader, or from joining. */
function blocking(one: Case, deaths: readonly Found[]): Found[] {
  const { seekers, end } = one;
  const full = fullDisks(one);
  const named = [notEstablished, namedFailures, wiped, removed, notListed, bootstrapConflicts].flatMap(
    (find) => find(one),
  );

  // A cause that a line names for certain makes most of the inferred causes needless.
  const isNamed = named.some(({ isDoubtful }) => !isDoubtful);
  const waiting = isNamed ? [] : noPeers(one);
  // Members that died of their own errors need no second problem which says that they are down.
  const died = new Set(deaths.flatMap(({ members }) => members));
  const isExplained = ({ members }: Found) => seekers.length === 0 && members.every((name) => died.has(name));
  const inferred =
    waiting.length > 0
      ? waiting
      : [...(isNamed ? [] : nonVoters(one)), ...noMajority(one).filter((found) => !isExplained(found))];
  const joining = waiting.length > 0 ? [] : cannotJoin(one);
  const explained = new Set(
    [...full, ...joining].flatMap(({ members, isDoubtful }) => (isDoubtful ? [] : members)),
  );
  const hasUnexplainedSeeker = seekers.some(
    (member) => !explained.has(member.name) || (joining.length > 0 && electionsOf(member) > 0),
  );
  const rest =
    !isNamed && inferred.every(({ isDoubtful }) => isDoubtful) && hasUnexplainedSeeker ? unanswered(one) : [];
  const all = [...full, ...named, ...inferred, ...joining, ...rest];
  if (end.state !== 'no-leader' || all.length + deaths.length > 0) return all;
  const why = 'We did not find out why no leader is elected.';
  return [{ cause: 'unknown', members: [], why, evidence: [one.cluster.facts.at(-1)] }];
}

/** Problems that are usually effects of another one. The report lists them only if it has no better explanation. */
const SYMPTOMS = /^(?:lost-contact|candidate|buffer-full|timeouts|stranger|behind|request-fails|gossip)$/;

/** What single lines show since the last election. */
function symptoms({ cluster, latest }: Scene): Found[] {
  const since = latest?.began?.at ?? -Infinity;
  const facts = cluster.facts.filter(({ at }) => at >= since);
  const found = annotationsOf(facts, cluster.product).flatMap(({ problem }) => problem ?? []);
  return found.filter(({ cause }) => SYMPTOMS.test(cause));
}

export function problemsOf(scene: Scene, end: End): Problem[] {
  const one: Case = {
    ...scene,
    end,
    seekers: scene.members.filter(({ name }) => end.seeking.includes(name)),
  };
  const deaths = fatalErrors(scene);
  const all = [...deaths, ...blocking(one, deaths)];
  all.push(...silentPeers(one, all));
  if (!deaths.some(({ cause }) => cause === 'quota')) all.push(...quota(one));
  all.push(...clockDrift(one), ...slowDisks(one));
  const isVague = all.every(({ cause, isDoubtful }) => isDoubtful ?? /^(?:unknown|slow-disk)$/.test(cause));
  if (all.every(({ isDoubtful }) => isDoubtful)) all.push(...slowMembers(one));
  // In the logs of a whole cluster, a lost leader or a working one says more than its symptoms.
  const isPartial = scene.cluster.logged.length === 1 || end.state !== 'leader';
  if (isVague && isPartial && scene.losses.length === 0) all.push(...symptoms(one));
  return all.map((found) => problemOf(found, scene.cluster.product));
}

export function problemOf(found: Found, product: Product): Problem {
  const { cause, severity = 'error', members, why, missing } = found;
  const help = worded(found.help ?? PROBLEMS[cause].advice, product);
  const lastResort = worded(found.lastResort, product);
  const evidence = quoted(found.evidence.filter(Boolean).slice(0, MAX_QUOTED));
  return {
    cause,
    severity,
    at: evidence[0]!.at,
    members,
    why: capitalized(why),
    evidence,
    missing,
    help: help.text,
    docs: help.docs,
    lastResort: lastResort.text,
    lastResortDocs: lastResort.docs,
  };
}
