import { expect, test } from 'vitest';
import { firstFailure, marksOf } from '../../teach/first-failure';
import { judgeCode } from '../../grading/judge-code';
import type { FailedRun } from '../../grading/failed-run';
import { searchProgram } from '../../grading/search-program';
import { STEPS, type CodingStep } from '../../../src/grading/steps';
import { planOf, starterOf } from '../../grading/step-code';
import type { Program } from '../../../src/files/program';
import { codeSubmissionFile, programFile } from '../../../src/share/shared-program';
import { linesOf, writtenLines } from '../../teach/written';
import { Pool } from '../../../src/workers/pool';
import { service } from './run';
import { edited } from './wrong-solutions';

async function shownToTeacher(program: Program, step: CodingStep) {
  const settings = { test: null, seed: 1, amongOurs: true, meanings: {}, actions: [], now: 0 };
  let run: FailedRun | undefined;
  const { reason } = await judgeCode(codeSubmissionFile({ step: step.id, studentName: 'ada', ...program }), {
    salt: 'dill',
    own: [programFile({ ...program, ...settings, step })],
    cs3700Tests: [],
    startSandbox: () => ({ transcribe: (...job) => service.transcribe(...job), close: () => undefined }),
    onFailure: (failed) => (run = failed),
  });
  const failure = (await firstFailure(service, program, run!, reason))!;
  const [code, given] = [program.files[program.main]!, starterOf(STEPS[0]!, 'javascript', () => undefined)];
  const own = writtenLines(code, given.files[given.main]!, 'javascript', []);
  const lines = marksOf(failure, program.main, own)?.failing.map((line) => linesOf(code)[line - 1]!.trim());
  return { ...failure, reason, lines };
}

const RESPONDS = ['this.respond(msg, { voteGranted });'];

test('a teacher sees the failure that the student’s own Check gave, and the line that sent the message', async () => {
  const program = edited('javascript', 'byIndex) >= 0', 'byIndex) > 0');
  const pool = new Pool(() => ({ isOpen: true, close: () => undefined }), 1);
  const { found } = await searchProgram(pool, (_, job) => service.trial(program, job), planOf(STEPS[0]!));
  const { finding, isOfCheck, lines } = await shownToTeacher(program, STEPS[0]!);
  expect([isOfCheck, finding, lines]).toEqual([true, found!.fault, RESPONDS]);
});

test('a failure in a hidden schedule is the judge’s, and has its line too', async () => {
  const program = edited('javascript', ' && isUpToDate', '');
  const step = { ...STEPS[0]!, id: 'short', schedules: 2 };
  const { finding, isOfCheck, reason, lines } = await shownToTeacher(program, step);
  expect([isOfCheck, reason]).toEqual([
    false,
    `Vote for an older log, in hidden schedule 1: ${finding.text}`,
  ]);
  expect(lines).toEqual(RESPONDS);
});
