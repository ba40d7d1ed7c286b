/** Runs the check on the draft, with the same parts as the command line. */
import { computed, effect, signal } from '@preact/signals';
import { loadCoreOnPage } from '../../core/on-page';
import { variablesIn } from '../../../src/engine/playback/variables';
import { runCheck, type CheckState } from '../../grading/check/check';
import { cs3700Parts } from '../../grading/check/cs3700';
import { failureIn, recordFor } from '../../grading/check/record';
import { savedReportIn } from '../../grading/check/saved-failure';
import { headingOf } from '../../../src/grading/report';
import { runTest } from '../../grading/run-test';
import { codeIn } from '../../../src/files/program';
import { Sandbox } from '../../runtimes/sandbox/sandbox';
import { bundledTests, loadTests } from '../../../src/state/controls/grader';
import { pauseFor } from '../../../src/state/run/run';
import { bundledScenarios } from '../../../src/state/run/scenarios';
import { readOnly } from '../../../src/state/read-only';
import { Pool } from '../../../src/workers/pool';
import { reasonOf } from '../../../src/workers/serve';
import { draft, programsOpened } from '../draft';
import { showTab } from '../panes';
import { version } from './panel';

/** Each sandbox holds an interpreter of some 100 MB. */
const MAX_SANDBOXES = 16;

const state = {
  checkState: signal<CheckState | null>(null),
  /** Why the last check has no result. */
  checkError: signal<string | null>(null),
};

export const { checkState, checkError } = readOnly(state);

const sandboxes = signal<Pool<Sandbox> | null>(null);
const checkedVersion = signal('');
let record = recordFor('');

export const isCheckRunning = computed(() => sandboxes.value !== null);
export const isCheckOutdated = computed(() => checkedVersion.value !== version.value);

export function cancelCheck(): void {
  sandboxes.peek()?.close();
  sandboxes.value = null;
}

programsOpened.subscribe(() => {
  cancelCheck();
  state.checkState.value = null;
  state.checkError.value = null;
  record = recordFor('');
});

// A failure that was saved opens with its report.
effect(() => {
  const program = draft.value;
  if (program === null || checkState.value !== null || isCheckRunning.peek()) return;

  const saved = savedReportIn(program);
  if (!saved) return;

  const { stage, problem } = saved;
  const replay = { ...program, now: program.now || problem.at };
  record.failures = [failureIn(replay, stage, problem)];
  checkedVersion.value = program.test?.code ?? '';
  state.checkState.value = {
    result: 'broken',
    stages: [stage],
    problem,
    replay,
    activity: '',
    warnings: [],
    advice: [],
  };
});

export async function checkDraft(): Promise<void> {
  cancelCheck();
  const program = codeIn(draft.peek()!);
  const variables = variablesIn(draft.peek()!.meanings);
  const pool = new Pool(() => new Sandbox(), MAX_SANDBOXES);
  const isCurrent = (): boolean => sandboxes.peek() === pool;

  sandboxes.value = pool;
  checkedVersion.value = version.peek();
  state.checkState.value = null;
  state.checkError.value = null;
  showTab('Progress');

  // A check that is canceled must not change the record.
  const own = { ...recordFor(version.peek(), record) };

  const resume = pauseFor();
  try {
    await Promise.all([loadCoreOnPage(), loadTests(bundledScenarios)]);
    const parts = cs3700Parts<Sandbox>({
      program,
      variables,
      pool,
      record: own,
      tests: bundledTests.peek(),
      milestones: (sandbox, setup, nth) => sandbox.milestones(setup, nth),
      test: runTest,
      annotate: (sandbox, ...args) => sandbox.annotate(...args),
      trial: (sandbox, job) => sandbox.trial(program, job),
    });
    await runCheck(parts, own, (reached) => {
      if (isCurrent()) state.checkState.value = reached;
    });

    if (isCurrent()) record = own;
  } catch (failure) {
    if (isCurrent()) state.checkError.value = `${headingOf('not tried')}: ${reasonOf(failure)}`;
  }

  if (isCurrent()) cancelCheck();
  resume();
}
