/** What `grade` prints of a test: its tally, and what only the command line shows. */
import type { GradeReport } from '../../../src/engine/jobs/cs3700-tests';
import { NOTHING, withReport, type FigureName } from '../../../src/grading/tally';

/** Max failed seeds to list. */
const MAX_NAMED = 5;

type Measure = FigureName | 'without redirects';

export class Row {
  readonly name: string;
  /** Whether invariants are checked: we cannot see inside a student's program. */
  readonly seenInside: boolean;
  tally = NOTHING;
  /** The first seeds that failed, and why. */
  readonly failed: { seed: number; why: string }[] = [];
  readonly remarks: string[] = [];
  /** False if a seed failed on what virtual time lacks. */
  isTried = true;
  /** How many seeds broke one of Raft’s rules; null unless a program ran in virtual time. */
  withBrokenRule: number | null = null;
  /** Counts per value. There are few distinct values, since they count messages or hops. */
  readonly #histograms = new Map<Measure, Map<number | null, number>>();

  constructor(name: string, seenInside = true) {
    this.name = name;
    this.seenInside = seenInside;
  }

  add(report: GradeReport, hasBrokenRule?: boolean): void {
    if (hasBrokenRule !== undefined) this.withBrokenRule = (this.withBrokenRule ?? 0) + Number(hasBrokenRule);
    const { seed, passed, reasons, figures, opinion } = report;
    this.tally = withReport(this.tally, report);
    for (const { name, value } of figures) this.#count(name, value);
    this.#count('without redirects', opinion.latencyWithoutRedirects);
    const objections = [
      opinion.violation,
      opinion.linearizable === 'not linearizable' ? 'the client history is not linearizable' : null,
      opinion.storm ? 'a message storm' : null,
    ].filter((why) => why !== null);
    if ((!passed || objections.length > 0) && this.failed.length < MAX_NAMED)
      this.failed.push({ seed, why: [...reasons, ...objections].join('; ') });
  }

  /** Null if nothing was measured on half of the seeds or more. */
  median(of: Measure): number | null {
    const sorted = [...(this.#histograms.get(of) ?? [])].sort(
      ([a], [b]) => (a ?? Infinity) - (b ?? Infinity),
    );
    let before = Math.floor(this.tally.seeds / 2);
    return sorted.find(([, times]) => (before -= times) < 0)?.[0] ?? null;
  }

  #count(of: Measure, value: number | null): void {
    const histogram = this.#histograms.get(of) ?? new Map<number | null, number>();
    this.#histograms.set(of, histogram.set(value, (histogram.get(value) ?? 0) + 1));
  }
}
