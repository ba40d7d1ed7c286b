/** What the command line's threads can do. */
import type { MessagePort } from 'node:worker_threads';
import { compareCalls } from '../src/engine/compare-calls';
import { refusable } from '../src/engine/core';
import { coreCalls } from '../src/engine/core-calls';
import { judge_hand_in, judge_live_milestones } from '../src/engine/pkg/raft_playground.js';
import type { Result } from '../src/grading/results';
import { runTest } from '../debugger/grading/run-test';
import { Service, type Setup } from '../debugger/runtimes/service';
import { isCode, withoutSteps } from '../src/share/hand-in-files';
import { judgedWithAny, type Spellings } from '../src/share/salt-spellings';
import { judgeCode, judgeTests } from '../debugger/grading/judge-code';
import { serve } from '../src/workers/serve';
import { loadCore } from './core';
import { courseTests, type CourseTest } from './course-tests';
import { examineVirtually, loadPython } from '../debugger/cli/grade/virtual';
import { startSandbox } from '../debugger/cli/sandbox';
import type { Program } from '../debugger/runtimes/guest';

export type ThreadCalls = Awaited<ReturnType<typeof threadCalls>>;

export function serveInThread(port: MessagePort): void {
  const calls = threadCalls(() => port.postMessage({ progress: null }));
  port.on(
    'message',
    serve(calls, (answer) => port.postMessage(answer)),
  );
}

async function threadCalls(reportProgress: () => void) {
  await loadCore();
  const service = new Service(loadPython);
  return {
    ...coreCalls,
    ...compareCalls(),
    judge,
    judgeTests: (program: Program, tests: readonly CourseTest[]) =>
      judgeTests(program, { courseTests: tests, startSandbox }),
    examine: (setup: Setup, records: boolean) => examineVirtually(service, setup, records, reportProgress),
    runTest: (setup: Setup, explainsTiers: boolean) => runTest(service, setup, explainsTiers),
    milestones: service.milestones.bind(service),
    ask: service.ask.bind(service),
    annotate: service.annotate.bind(service),
    judgeLiveMilestones: refusable(judge_live_milestones),
    trial: service.trial.bind(service),
  };
}

function judge(text: string, salts: Spellings, own: readonly string[]): Promise<Omit<Result, 'file'>> {
  return isCode(text)
    ? judgeCode(text, { salt: salts[0], own, courseTests, startSandbox })
    : judgedWithAny(
        salts,
        (salt) => judge_hand_in({ hand_in: text, salt, own: withoutSteps(own) }),
        ({ verdict }) => verdict === 'wrong-seed',
      );
}
