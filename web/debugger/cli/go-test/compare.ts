/** Compares failure rates before and after an edit. The core decides what the counts show. */
import { compare_failure_rates, type RunCounts } from '../../core/pkg/raft_debugger.js';
import { pathKey } from '../../../cli/paths';
import { Failure } from '../../../cli/status';
import { readSection, writeSection } from '../record/folder-record';
import type { SelectedTest } from './pattern';
import { TALLY, readResults } from './read';
import {
  runsIn,
  type Comparison,
  type FolderResult,
  type Plan,
  type Tally,
  type TestResult,
} from './results';
import { FLAG, TEXT, objectOf } from '../../../src/engine/playback/rules';

const countsOf = ({ passed, failed, noVerdict, notTried }: Tally): RunCounts => ({
  passed,
  failed,
  undecided: noVerdict + notTried,
});

/** Returns nothing if the test never failed. The core must be loaded. */
export function comparisonOf(before: Tally, { runs, planned }: TestResult): Comparison | undefined {
  if (before.failed + runs.failed === 0) return undefined;
  // Ctrl+C drops the runs that take longest, and those may be the ones that hang.
  if (runsIn(runs) < planned || runs.passed + runs.failed === 0) return undefined;
  return { before, ...compare_failure_rates(countsOf(before), countsOf(runs)) };
}

/** The results for this folder in the file of `--against`. */
export async function earlierResult(file: string, folder: string, plan: Plan): Promise<FolderResult> {
  const all = await readResults(file);
  const matching = all.length === 1 ? all : all.filter((one) => pathKey(one.folder) === pathKey(folder));
  const [earlier, ...more] = matching;
  if (earlier === undefined || earlier.tests.length === 0)
    throw new Failure(`${file} has no runs of ${folder}`);
  if (more.length > 0)
    throw new Failure(`${file} has several results for ${folder}. Join them with merge --json`);
  if (earlier.plan.race !== plan.race || earlier.plan.timeout !== plan.timeout)
    throw new Failure(
      `${file} was made with a different --race or --timeout, so its failure rates are not comparable`,
    );
  if (earlier.plan.slowPlaces !== plan.slowPlaces)
    throw new Failure(
      `${file} was made ${plan.slowPlaces ? 'without' : 'with'} --slow-places, so its failure rates are not comparable`,
    );
  const hasSubtests = [earlier.plan, plan].some(({ run }) => run.includes('/'));
  if (hasSubtests && earlier.plan.run !== plan.run)
    throw new Failure(`${file} was made with --run "${earlier.plan.run}", which may select other subtests`);
  if (earlier.plan.count === 1)
    throw new Failure(`${file} has a single seed, which gives no failure rate. Regenerate it with --count`);
  return earlier;
}

/** The runs of one test on one version of the code. */
interface Version {
  /** The test, with the options that change its failure rate. */
  test: string;
  code: string;
  runs: Tally;
  /** Whether these runs showed that an earlier failure has gone, which settles the versions before them. */
  settles: boolean;
}

const VERSION = objectOf({ test: TEXT, code: TEXT, runs: TALLY, settles: FLAG });

const MAX_VERSIONS = 2000;

/** Remembers how often each test of a folder failed on each version of its code. */
export class History {
  readonly #folder: string;
  readonly #code: string;
  readonly #plan: Plan;
  /** The newest first. */
  #versions: Version[];

  constructor(folder: string, code: string, plan: Plan) {
    this.#folder = folder;
    this.#code = code;
    this.#plan = plan;
    this.#versions = readSection(folder, 'samples', VERSION) as Version[];
  }

  /**
   * The runs to compare with: the last version that failed, so that a failure stays open over several edits until
   * enough runs have passed. If none is open, the last version.
   */
  before(test: SelectedTest): Tally | undefined {
    const key = this.#keyOf(test);
    const others = this.#versions.filter((one) => one.test === key && one.code !== this.#code);
    return (others.find(({ runs, settles }) => runs.failed > 0 || settles) ?? others[0])?.runs;
  }

  /** The largest sample of this very code. A smaller one that passes must not hide its failures. */
  now(test: SelectedTest): Tally | undefined {
    return this.#current(test)?.runs;
  }

  add(test: SelectedTest, runs: Tally, comparison: Comparison | undefined): void {
    const known = this.#current(test);
    const settles = comparison?.verdict === 'fails less often' && runs.failed === 0;
    const fresh = { test: this.#keyOf(test), code: this.#code, runs, settles };
    const stored = known && isBetterEvidence(known.runs, runs) ? known : fresh;
    this.#versions = [stored, ...this.#versions.filter((one) => one !== known)].slice(0, MAX_VERSIONS);
  }

  save(): void {
    writeSection(this.#folder, 'samples', this.#versions);
  }

  #current(test: SelectedTest): Version | undefined {
    const key = this.#keyOf(test);
    return this.#versions.find((one) => one.test === key && one.code === this.#code);
  }

  #keyOf({ name, subtests = '' }: SelectedTest): string {
    const { race, timeout, scheduler, slowPlaces } = this.#plan;
    return JSON.stringify([name, subtests, race, timeout, scheduler, ...(slowPlaces ? ['slow places'] : [])]);
  }
}

/** A sample with a failure beats one without, and otherwise the larger one wins. */
function isBetterEvidence(one: Tally, other: Tally): boolean {
  if (one.failed > 0 !== other.failed > 0) return one.failed > 0;
  return runsIn(one) > runsIn(other);
}
