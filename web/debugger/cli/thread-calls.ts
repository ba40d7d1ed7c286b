/** What the debugger adds to the command line's threads. */
import { cs3700Tests, type Cs3700Test } from '../../cli/cs3700-tests';
import { refusable } from '../../src/engine/core/core';
import { judge_live_milestones } from '../core/pkg/raft_debugger.js';
import type { Program } from '../../src/files/program';
import { judgeCode, judgeTests } from '../grading/judge-code';
import { runTest } from '../grading/run-test';
import { Service, type Setup } from '../runtimes/service';
import { loadDebuggerCore } from './core';
import { examineVirtually, loadPython } from './grade/virtual';
import { startSandbox } from './sandbox';

/** Most threads never run a program, so the first such call loads the debugger's core. */
function withCore<Args extends unknown[], Answer>(call: (...args: Args) => Answer) {
  return (...args: Args): Answer => {
    loadDebuggerCore();
    return call(...args);
  };
}

export function programCalls(reportProgress: () => void) {
  const service = new Service(loadPython);
  return {
    judgeTests: withCore((program: Program, tests: readonly Cs3700Test[]) =>
      judgeTests(program, { cs3700Tests: tests, startSandbox }),
    ),
    examine: withCore((setup: Setup, records: boolean) =>
      examineVirtually(service, setup, records, reportProgress),
    ),
    runTest: withCore((setup: Setup, explainsTiers: boolean) => runTest(service, setup, explainsTiers)),
    milestones: withCore(service.milestones.bind(service)),
    ask: withCore(service.ask.bind(service)),
    annotate: withCore(service.annotate.bind(service)),
    judgeLiveMilestones: withCore(refusable(judge_live_milestones)),
    trial: withCore(service.trial.bind(service)),
  };
}

export const judgeCodeInSandbox = withCore((text: string, salt: string, own: readonly string[]) =>
  judgeCode(text, { salt, own, cs3700Tests, startSandbox }),
);
