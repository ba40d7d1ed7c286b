/** Runs the CS 3700 tests on the draft, in one sandbox for each core. The browser keeps the results. */
import { computed, signal } from '@preact/signals';
import type { ProblemReport } from '../../core/pkg/raft_debugger.js';
import { runTest, type TestResult } from '../../grading/run-test';
import { Sandbox } from '../../runtimes/sandbox/sandbox';
import type { ShownFinding } from '../../runtimes/service';
import type { SharedProgram } from '../../../src/share/shared-program';
import { bundledTests, runsOf, type Cs3700Test } from '../../../src/state/controls/grader';
import { writeStorage, readStorage } from '../../../src/state/browser/storage';
import { onAnotherStudent, student } from '../../../src/state/learner/student';
import { pauseFor } from '../../../src/state/run/run';
import { readOnly } from '../../../src/state/read-only';
import { headingOf } from '../../../src/grading/report';
import { NOTHING, withReport, type Finding, type Tally } from '../../../src/grading/tally';
import { Pool } from '../../../src/workers/pool';
import { draft } from '../draft';
import { setupOf, showTrouble } from '../running';

export interface Result {
  tally: Tally;
  /** What went wrong in the tally's findings, by seed. */
  faults: Record<number, ShownFinding | null>;
  /** The remarks on the same seeds. Results that were stored earlier have none. */
  remarks?: Record<number, string[]>;
  /** Why one seed has failed or lost credit: the first of the findings, if there are any. */
  problems?: ProblemReport[];
}

interface Results {
  version: 1;
  /** What was tested. */
  code: string;
  byTest: [name: string, result: Result][];
  /** Who has run the tests. Release 2.0 did not note that. */
  student?: string;
}

const STORAGE_KEY = 'raft-playground.program-results';

/** Each sandbox holds an interpreter of some 100 MB. */
const MAX_SANDBOXES = 16;

const codeOf = ({ main, files, amongOurs }: SharedProgram): string =>
  JSON.stringify([main, files, amongOurs]);

const all = signal(stored());

onAnotherStudent(() => {
  cancel();
  all.value = stored();
});

export const results = computed(() => new Map(all.value?.byTest));
export const areOutdated = computed(
  () => all.value !== null && all.value.code !== (draft.value && codeOf(draft.value)),
);

/** Whether this code has passed each of the CS 3700 tests on every seed that it took. */
export const passesAll = computed(
  () =>
    !areOutdated.value &&
    progress.value === null &&
    bundledTests.value.length > 0 &&
    bundledTests.value.every(({ name }) => {
      const tally = results.value.get(name)?.tally;
      return tally !== undefined && tally.seeds > 0 && tally.passed === tally.seeds;
    }),
);

export const findingOf = ({ faults }: Result, { seed, at, reasons }: Finding): ShownFinding =>
  faults[seed] ?? { at: at ?? 0, text: reasons.join('; ') };

/** The finding that a test's row spells out. */
export const firstFindingOf = (result: Result | undefined): ShownFinding | undefined =>
  result?.tally.findings[0] && findingOf(result, result.tally.findings[0]);

const state = {
  progress: signal<{ done: number; all: number } | null>(null),
};

export const { progress } = readOnly(state);

function stored(): Results | null {
  try {
    const read = JSON.parse(readStorage(STORAGE_KEY) ?? '') as Partial<Results>;
    const isWhole =
      read.version === 1 && read.byTest?.every(([, { tally }]) => Array.isArray(tally.findings));
    const isHers = (read.student ?? student.peek()) === student.peek();
    return isWhole && isHers ? (read as Results) : null;
  } catch {
    return null;
  }
}

let sandboxes: Pool<Sandbox> | undefined;

/** Results so far stay. */
export function cancel(): void {
  sandboxes?.close();
  sandboxes = undefined;
  state.progress.value = null;
}

export async function runTests(tests: readonly Cs3700Test[], seeds: number): Promise<void> {
  cancel();
  const program = draft.peek()!;
  const byTest = new Map(areOutdated.peek() ? [] : results.peek());
  for (const { name } of tests) byTest.delete(name);
  const count = { done: 0, all: tests.length * seeds };
  const show = (): void => {
    all.value = { version: 1, code: codeOf(program), byTest: [...byTest], student: student.peek() };
    writeStorage(STORAGE_KEY, JSON.stringify(all.peek()));
    state.progress.value = { ...count };
  };
  const mine = (sandboxes = new Pool(() => new Sandbox(), Math.min(MAX_SANDBOXES, count.all)));
  const resume = pauseFor();
  showTrouble(null);
  show();
  try {
    await mine.each(runsOf(tests, seeds), async (sandbox, job) => {
      const result = await judged(sandbox, { ...program, ...job }, seeds === 1);
      byTest.set(job.test.name, withVerdict(byTest.get(job.test.name), result));
      count.done += 1;
      show();
    });
  } catch (failure) {
    if (sandboxes === mine) showTrouble((failure as Error).message);
  }
  if (sandboxes === mine) cancel();
  resume();
}

async function judged(sandbox: Sandbox, program: SharedProgram, explainsTiers: boolean): Promise<TestResult> {
  const { verdict, trace, problems } = await runTest(sandbox, setupOf(program), explainsTiers);
  // CS 3700 may well pass a program that needs what our runtimes lack, so such a run gets no row.
  if (!verdict.isTried)
    throw new Error(`${headingOf('not tried')}: ${(verdict.laterError ?? verdict.fault)?.text ?? ''}`);
  return { verdict, trace, problems };
}

function withVerdict(before: Result | undefined, { verdict, problems }: TestResult): Result {
  const { report, fault, remarks } = verdict;
  // A broken rule changes no verdict, but makes the seed worth a look.
  const violation = report.opinion.violation ?? (fault?.rule ? fault.text : null);
  const tally = withReport(before?.tally ?? NOTHING, {
    ...report,
    opinion: { ...report.opinion, violation },
  });
  const faults = { ...before?.faults, [report.seed]: fault };
  const remarked = { ...before?.remarks, [report.seed]: remarks };
  const isShown = (tally.findings[0] ?? report).seed === report.seed;
  return {
    tally,
    problems: isShown ? problems : (before?.problems ?? []),
    remarks: Object.fromEntries(tally.findings.map(({ seed }) => [seed, remarked[seed] ?? []])),
    faults: Object.fromEntries(tally.findings.map(({ seed }) => [seed, faults[seed] ?? null])),
  };
}
