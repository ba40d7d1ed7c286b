/** What `check` does for a CS 3700 program in any language: the same milestones and tests, in real time. */
import { basename } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { refusable, type Refusable } from '../../../../src/engine/core/core';
import { judge_live_test, type LiveMilestones } from '../../../core/pkg/raft_debugger.js';
import { ownSeed } from '../../../../src/files/test-file';
import type { CheckState, CheckPart } from '../../../grading/check/check';
import { testsPart, type PlayedTest, type Test } from '../../../grading/check/cs3700-tests';
import { milestoneParts, type MilestoneRun, type PlayedMilestones } from '../../../grading/check/milestones';
import { Pool } from '../../../../src/workers/pool';
import { cs3700Tests } from '../../../../cli/cs3700-tests';
import type { CheckCall, Checker } from '../../protocol';
import { ProgramRecord } from '../../record/programs';
import { Failure } from '../../../../cli/status';
import { codeFilesIn, unbuiltSource } from './files';
import type { Launcher } from './launcher';
import { RealTimeRun } from './run';

/** A run of milestones ends once they are decided, which is tested this often, in ms. */
const MILESTONE_INTERVAL = 1000;

/** Each time reads the whole run, so a run with many messages is judged less often. That would cause lag otherwise. */
const MS_PER_NOTE = 0.25;

export function realTimeCheck(launcher: Launcher): Checker {
  const { folder, call: command } = launcher;

  return {
    options: [],
    stateOf: async () => JSON.stringify(await codeFilesIn(folder)),

    async prepare(_, call, use) {
      const files = await codeFilesIn(folder);
      const stored = new ProgramRecord(folder, folder, JSON.stringify([command, files]));

      const tests = testsPart({
        tests: cs3700Tests,
        record: stored.record,
        // Two runs at once would slow each other down, and share their replicas' files.
        pool: new Pool(() => ({ isOpen: true, close: () => undefined }), 1, 1),
        play: (_worker, test, seed) => playTest(launcher, call, test, seed),
      });
      const parts = [...milestoneParts((run) => playMilestones(launcher, call, run)), tests];

      return use({
        main: folder,
        pathOf: (file) => file,
        stored,
        intro: introOf(launcher, unbuiltSource(files)),
        parts: parts.map(withDoubtAboutFixes),
        conclude: needingOneVerdict,
        json: () => ({ realTime: true }),
      });
    },
  };
}

function introOf({ call, build }: Launcher, unbuilt: string | undefined): string[] {
  const command = call.map((word) => (word === process.execPath ? basename(word) : word)).join(' ');
  const intro = [
    `${command} runs in real time, so there are no marked lines, no exact replay and no search. The milestones take about a minute, and the tests 11 minutes.`,
  ];

  if (unbuilt !== undefined && build !== undefined)
    intro.push(
      `${unbuilt} seems newer than your last build, and check does not build. To do that, run:`,
      ...build,
    );
  return intro;
}

const withDoubtAboutFixes = (part: CheckPart): CheckPart => ({
  ...part,

  async retry(earlier) {
    const retried = await part.retry(earlier);
    if (retried?.verdict !== 'fixed') return retried;
    return { ...retried, evidence: 'it passed once, and runs in real time differ' };
  },
});

/** On a very busy computer, a program that only says hello would otherwise pass. */
function needingOneVerdict(state: CheckState): CheckState {
  const hasServed = state.stages.some(
    ({ id, status }) => ['answers', 'tests'].includes(id) && status === 'passed',
  );
  if (state.problem || hasServed) return state;

  const problem = {
    at: 0,
    text: 'too few runs had a verdict. Check again when this computer is idle.',
    details: [],
  };
  return { ...state, result: 'not tried', problem };
}

function answerOf<T>(reply: Refusable<T>): T {
  if ('refused' in reply) throw new Failure(`The run has no verdict, because ${reply.refused.message}`);
  return reply.answer;
}

async function playMilestones(
  launcher: Launcher,
  call: CheckCall,
  test: MilestoneRun,
): Promise<PlayedMilestones> {
  const run = new RealTimeRun(launcher, { ...test, name: `milestones ${test.name}` }, ownSeed(test.text));
  const ended = run.play(call.signal);
  let step: LiveMilestones;

  try {
    do {
      const interval = Math.max(MILESTONE_INTERVAL, MS_PER_NOTE * run.live.notes.length);
      await Promise.race([ended, pause(interval, undefined, { ref: false })]);

      // A thread judges, so that the replicas' datagrams do not have to wait.
      step = answerOf(
        await call.pool.run((thread) => thread.call('judgeLiveMilestones', [run.snapshot(), test.nth])),
      );
      if (step.do === 'switch' && run.live.now() * 1000 < step.before) run.live.switchTo(step.test);
    } while (step.do !== 'stop');
  } finally {
    run.live.stop();
    await ended;
  }

  const [problem] = step.problems;
  const warned = step.verdict.stages.filter(({ status }) => status === 'warning');
  const warnings = step.warnings.map(({ text }, nth) => ({ text, stage: warned[nth]?.id }));
  return { stages: step.verdict.stages, warnings, ...(problem && run.reportOf(problem)) };
}

async function playTest(launcher: Launcher, call: CheckCall, test: Test, seed: number): Promise<PlayedTest> {
  const run = new RealTimeRun(launcher, test, seed);
  await run.play(call.signal);

  const report = run.live.exam.report();
  if (report.passed) return { report, mayBeBadLuck: false };

  const { problem, ...doubts } = answerOf(refusable(judge_live_test)(run.snapshot()));
  return { report, ...doubts, ...(problem && run.reportOf(problem)) };
}
