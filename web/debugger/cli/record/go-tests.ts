/** Counts the runs and failures of each Go test, across edits. The core decides what they show, so it must be loaded. */
import { judge_fix, needs_more_failures } from '../../core/pkg/raft_debugger.js';
import {
  listOf,
  objectOf,
  oneOf,
  optional,
  TEXT,
  WHOLE,
  wholeNumber,
} from '../../../src/engine/playback/rules';
import type { SelectedTest } from '../go-test/pattern';
import { readSection, writeSection } from './folder-record';

/** The ways to run a test. Each has its own failure rate. */
const MODES = ['plain', 'race', 'slow', 'rules'] as const;

export type Mode = (typeof MODES)[number];

/** One run that has failed. */
export interface SeenError {
  seed: number;
  message: string;
  /** The same for errors that differ only in their numbers and values. */
  key: string;
  /** The slow place, in a form that outlasts an edit. */
  place?: string | undefined;
}

/** A failure that is not known to be fixed. */
export interface OpenFailure extends Omit<SeenError, 'key'> {
  /** The last code that has failed, with its errors and its runs. */
  code: string;
  keys: string[];
  failed: number;
  passed: number;
  /** The runs that have passed on later code, each with a new seed. */
  passedSince: number;
}

export interface TestEntry {
  /** With its subtests, if `--run` has chosen some. */
  name: string;
  mode: Mode;
  /** How many runs this code has passed. */
  code: string;
  passed: number;
  /** No check has used this seed, or a higher one. */
  nextSeed: number;
  failure?: OpenFailure | undefined;
}

const COUNT = wholeNumber(0, 1e9);

const FAILURE = objectOf({
  seed: WHOLE,
  message: TEXT,
  place: optional(TEXT),
  code: TEXT,
  keys: listOf(TEXT),
  failed: COUNT,
  passed: COUNT,
  passedSince: COUNT,
});
const ENTRY = objectOf({
  name: TEXT,
  mode: oneOf(...MODES),
  code: TEXT,
  passed: COUNT,
  nextSeed: COUNT,
  failure: optional(FAILURE),
});

export const nameOf = ({ name, subtests }: SelectedTest): string => (subtests ? `${name}/${subtests}` : name);

const countsOf = ({ failed, passed }: OpenFailure) => ({ failed, passed, undecided: 0 });

export const needsMoreFailures = (failure: OpenFailure): boolean => needs_more_failures(countsOf(failure));

export class TestRecord {
  readonly #folder: string;
  readonly #code: string;
  /** The failure that was reported last comes first. */
  #entries: TestEntry[];

  constructor(folder: string, code: string) {
    this.#folder = folder;
    this.#code = code;

    const stored = readSection(folder, 'tests', ENTRY) as TestEntry[];
    this.#entries = stored.map((entry) => (entry.code === code ? entry : { ...entry, code, passed: 0 }));
  }

  of(test: SelectedTest, mode: Mode): TestEntry {
    const name = nameOf(test);
    let entry = this.#entries.find((one) => one.name === name && one.mode === mode);
    if (!entry) {
      entry = { name, mode, code: this.#code, passed: 0, nextSeed: 1 };
      this.#entries.push(entry);
    }
    return entry;
  }

  failing(): TestEntry[] {
    return this.#entries.filter(({ failure }) => failure !== undefined);
  }

  hasFailed(test: SelectedTest): boolean {
    return MODES.some((mode) => this.of(test, mode).failure !== undefined);
  }

  /** On this code. The other modes repeat these seeds, and the race detector's runs may be cut short. */
  passedRuns(test: SelectedTest): number {
    return this.of(test, 'plain').passed + this.of(test, 'slow').passed;
  }

  verdictOn(failure: OpenFailure): ReturnType<typeof judge_fix> | 'same code' {
    return failure.code === this.#code ? 'same code' : judge_fix(countsOf(failure), failure.passedSince);
  }

  /** Only a run that is like the one that failed says something about a fix. */
  addPass(entry: TestEntry, isLikeFailure: boolean): void {
    const { failure } = entry;
    entry.passed += 1;

    if (failure?.code === this.#code) failure.passed += 1;
    else if (failure && isLikeFailure) failure.passedSince += 1;
  }

  addFailure(entry: TestEntry, { key, ...error }: SeenError): void {
    const { failure, passed } = entry;

    if (failure?.code !== this.#code) {
      entry.failure = { ...error, code: this.#code, keys: [key], failed: 1, passed, passedSince: 0 };
    } else if (failure.seed !== error.seed) {
      failure.failed += 1;
      failure.keys = [...new Set([...failure.keys, key])];
    }
  }

  /** Takes the runs of `test`. Their seeds may be ours too, so the larger sample counts, and not the sum. */
  addSample(
    entry: TestEntry,
    { failed, passed }: { failed: number; passed: number },
    errors: readonly SeenError[],
  ): void {
    const { failure } = entry;
    const isOfThisCode = failure?.code === this.#code;

    if (errors[0]) {
      if (isOfThisCode && failure.failed >= failed) return;

      const { key: _, ...error } = errors[0];
      entry.failure = {
        ...error,
        code: this.#code,
        keys: errors.map(({ key }) => key),
        failed,
        passed,
        passedSince: 0,
      };
    } else if (failure && !isOfThisCode && failure.place === undefined) {
      const withSample = { ...failure, passedSince: passed };
      if (this.verdictOn(withSample) === 'fixed') entry.failure = undefined;
    }
  }

  /** The next check tries this failure first. */
  putFirst(entry: TestEntry): void {
    this.#entries = [entry, ...this.#entries.filter((other) => other !== entry)];
  }

  forget(test: SelectedTest): void {
    for (const mode of MODES) this.of(test, mode).failure = undefined;
  }

  /** Leaves out the failures that need no more runs. */
  save(): void {
    const entries = this.#entries.map((entry) => {
      const verdict = entry.failure && this.verdictOn(entry.failure);
      return verdict === 'fixed' || verdict === 'too rare' ? { ...entry, failure: undefined } : entry;
    });
    writeSection(this.#folder, 'tests', entries);
  }
}
