/** The results of one test of CS 3700 over several seeds: sums, and the seeds that are worth a look. */
import type { GradeReport } from '../engine/jobs/cs3700-tests';

type Figure = GradeReport['figures'][number];
export type FigureName = Figure['name'];
export type Tier = NonNullable<Figure['tier']>;

/** As CS 3700 prints them, best first. */
export const TIERS: readonly Tier[] = ['bonus', 'full', 'partial', 'none'];

export interface Range {
  /** The browser stores a program's results with these two keys, so they keep their names. */
  least: number;
  most: number;
}

export interface FigureTally {
  name: FigureName;
  bounds: [number, number, number] | null;
  /** Null if nothing was measured. */
  range: Range | null;
  /** How many seeds earned each tier; all 0 if there are no bounds. */
  tiers: Record<Tier, number>;
}

/** A seed that is worth a look, and the time at which to look. */
export interface Finding {
  seed: number;
  /** Whether CS 3700 fails it; if not, only our own checks object. */
  failed: boolean;
  reasons: string[];
  at: number | null;
}

export interface Tally {
  /** Seeds graded. */
  seeds: number;
  passed: number;
  figures: FigureTally[];
  linearizable: number;
  notLinearizable: number;
  violated: number;
  storms: number;
  withoutRedirects: Range | null;
  /** The first findings, failed seeds before all others, and how many there are in all. */
  findings: Finding[];
  found: number;
  warnings: string[];
  /** Seeds whose worker died. */
  lost: number;
}

/** Further findings are only counted. */
export const MAX_FINDINGS = 20;

export const NOTHING: Tally = {
  seeds: 0,
  passed: 0,
  figures: [],
  linearizable: 0,
  notLinearizable: 0,
  violated: 0,
  storms: 0,
  withoutRedirects: null,
  findings: [],
  found: 0,
  warnings: [],
  lost: 0,
};

export function withReport(tally: Tally, report: GradeReport): Tally {
  const { passed, figures, opinion, warnings } = report;
  const finding = findingOf(report);
  return {
    ...tally,
    seeds: tally.seeds + 1,
    passed: tally.passed + Number(passed),
    figures: figures.map((figure) => withFigure(tally, figure)),
    linearizable: tally.linearizable + Number(opinion.linearizable === 'linearizable'),
    notLinearizable: tally.notLinearizable + Number(opinion.linearizable === 'not linearizable'),
    violated: tally.violated + Number(opinion.violation !== null),
    storms: tally.storms + Number(opinion.storm),
    withoutRedirects: widened(tally.withoutRedirects, opinion.latencyWithoutRedirects),
    findings: finding ? withFinding(tally.findings, finding) : tally.findings,
    found: tally.found + Number(finding !== null),
    warnings,
  };
}

function withFigure({ figures }: Tally, { name, value, bounds, tier }: Figure): FigureTally {
  const before = figures.find((figure) => figure.name === name);
  const tiers = before?.tiers ?? { bonus: 0, full: 0, partial: 0, none: 0 };
  return {
    name,
    bounds,
    range: widened(before?.range ?? null, value),
    tiers: tier === null ? tiers : { ...tiers, [tier]: tiers[tier] + 1 },
  };
}

function widened(range: Range | null, value: number | null): Range | null {
  if (value === null) return range;
  return { least: Math.min(range?.least ?? value, value), most: Math.max(range?.most ?? value, value) };
}

/** Everything that speaks against a run: CS 3700's reasons, figures that earn nothing, and our own objections. */
function findingOf({ seed, passed, reasons, figures, opinion, failedAt }: GradeReport): Finding | null {
  const all = [...reasons];
  for (const { name, value, bounds, tier } of figures) {
    if (tier === 'none') all.push(`${name} ${value ?? '–'}: no credit, the limit is ${bounds?.[2] ?? '–'}`);
  }
  if (opinion.violation !== null) all.push(opinion.violation);
  if (opinion.linearizable === 'not linearizable') all.push('The client history is not linearizable.');
  if (opinion.storm) all.push('There was a message storm.');
  return all.length === 0 ? null : { seed, failed: !passed, reasons: all, at: failedAt };
}

/** Seeds that CS 3700 fails come first, then the lowest. They must be sorted, since workers answer in any order. */
function withFinding(findings: readonly Finding[], finding: Finding): Finding[] {
  const rank = ({ failed, seed }: Finding) => (failed ? 0 : 1e15) + seed;
  return [...findings, finding].sort((a, b) => rank(a) - rank(b)).slice(0, MAX_FINDINGS);
}

/** The worst tier that any seed earned, which marks the figure; null if there are no bounds. */
export const worstTier = ({ tiers }: FigureTally): Tier | null =>
  TIERS.findLast((tier) => tiers[tier] > 0) ?? null;

/** The best tier that at least this many seeds earned or surpassed. */
export function tierOf({ tiers }: FigureTally, seeds: number): Tier {
  let reached = 0;
  return TIERS.find((tier) => (reached += tiers[tier]) >= seeds) ?? 'none';
}
