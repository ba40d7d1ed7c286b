/** What the debugger adds to the command line's threads. */
import { courseTests, type CourseTest } from '../../cli/course-tests';
import { refusable } from '../../src/engine/core';
import { judge_live_milestones } from '../../src/engine/pkg/raft_playground.js';
import type { Program } from '../../src/engine/program';
import { judgeCode, judgeTests } from '../grading/judge-code';
import { runTest } from '../grading/run-test';
import { Service, type Setup } from '../runtimes/service';
import { examineVirtually, loadPython } from './grade/virtual';
import { startSandbox } from './sandbox';

export function programCalls(reportProgress: () => void) {
  const service = new Service(loadPython);
  return {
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

export const judgeCodeInSandbox = (text: string, salt: string, own: readonly string[]) =>
  judgeCode(text, { salt, own, courseTests, startSandbox });
