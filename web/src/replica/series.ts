/** A series of cases: the closing cases of a chapter, or endless practice. */
import type { ReplicaBranch } from '../engine/pkg/raft_playground';
import { branchesOf } from './branches';
import { caseOf, neededCasesOf, roundOf, withReturning, type Planned, type Random } from './plan';
import { hasLearned, recordCase } from './progress';

export interface Series {
  /** No case depends on a rule of a later chapter. */
  chapter: number;
  ideas: number[];
  isEndless: boolean;
  /** The case on screen. Undefined at the end. */
  current: Planned | undefined;
  upcoming: Planned[];
  /** Whether each answer so far was right. */
  results: boolean[];
}

export function startSeries(goal: Pick<Series, 'chapter' | 'ideas' | 'isEndless'>, random: Random): Series {
  return withNextCase({ ...goal, current: undefined, upcoming: [], results: [] }, random);
}

/** Stores the result of the case on screen. `broken` is the branch whose rule she broke, if she made a mistake. */
export function recordResult(series: Series, broken: ReplicaBranch | undefined, random: Random): Series {
  recordCase(series.current!.branch, broken);
  let upcoming = broken ? planAfterMiss(series, broken, random) : series.upcoming;

  // The cases that are left were only there to be mixed in.
  if (!series.isEndless && series.ideas.every(hasLearned)) upcoming = [];

  return { ...series, upcoming, results: [...series.results, !broken] };
}

function planAfterMiss(
  { ideas, current, upcoming }: Series,
  broken: ReplicaBranch,
  random: Random,
): Planned[] {
  const branches = branchesOf(ideas);
  const missed = [broken, current!.branch];
  const casesOf = (branch: ReplicaBranch) =>
    branches.includes(branch) ? neededCasesOf([branch], random) : [];

  // The broken rule returns first, even if she has passed it before.
  const returning = casesOf(broken);
  if (returning.length === 0) returning.push(caseOf(broken, random));
  if (broken !== current!.branch) returning.push(...casesOf(current!.branch));

  // Even at the end, another case comes between an explanation and its return.
  const isOther = ({ branch }: Planned) => !missed.includes(branch);
  let others = upcoming.filter(isOther);
  if (others.length === 0) others = roundOf(branches, random).filter(isOther).slice(0, 1);

  return withReturning(others, returning, random);
}

export function withNextCase(series: Series, random: Random): Series {
  const branches = branchesOf(series.ideas);
  let plan = series.upcoming;

  // Practice always knows the case after this one, so that it can be prepared.
  if (series.isEndless && plan.length < 2) plan = [...plan, ...roundOf(branches, random)];

  // This starts a chapter. At its end, another tab may have missed a case in the meantime.
  if (plan.length === 0) plan = neededCasesOf(branches, random);

  const [current, ...upcoming] = plan;
  return { ...series, current, upcoming };
}
