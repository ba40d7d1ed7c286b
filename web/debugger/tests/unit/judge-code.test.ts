/** What the judge of code does when its sandbox fails, or the teacher has changed the step. */
import { beforeAll, expect, test } from 'vitest';
import { judgeCode, TooMuchOutput, type JudgeSandbox } from '../../grading/judge-code';
import { STEPS, stepVersionOf, type CodingStep } from '../../../src/grading/steps';
import { Service } from '../../runtimes/service';
import { starter } from '../../runtimes/starters';
import { codeSubmissionFile, programFile, UNPLAYED } from '../../../src/share/shared-program';
import { realCore } from '../real-core';

const PROGRAM = starter('javascript', 'complete');
const STEP = { ...STEPS[0]!, id: 'short', schedules: 1 };
const TIMEOUT = new Error('one run took more than 120 s');

beforeAll(async () => void (await realCore())());

/** Each sandbox fails with the next of `failures`, until there are none left. */
async function verdictAfter(failures: Error[], changes: Partial<CodingStep> = {}): Promise<string> {
  const service = new Service(() => Promise.reject(new Error('no Python')));
  function startSandbox(): JudgeSandbox {
    const failure = failures.shift();
    return {
      close: () => undefined,
      transcribe: (program, job) =>
        job && failure ? Promise.reject(failure) : service.transcribe(program, job),
    };
  }

  const submission = codeSubmissionFile({
    ...PROGRAM,
    step: STEP.id,
    studentName: 'Ann',
    ...stepVersionOf(STEP),
  });
  const own = [programFile({ ...PROGRAM, ...UNPLAYED, step: { ...STEP, ...changes } })];
  return (await judgeCode(submission, { salt: '', own, cs3700Tests: [], startSandbox })).verdict;
}

test('only counted work costs points', async () => {
  expect(await verdictAfter([TIMEOUT])).toBe('solved');
  expect(await verdictAfter([TIMEOUT, TIMEOUT])).toBe('unjudged');
  expect(await verdictAfter([new TooMuchOutput()])).toBe('too-much-work');
});

test('failing code is for another version only if a graded part of its step changed', async () => {
  expect(await verdictAfter([new TooMuchOutput()], { schedules: 2 })).toBe('other-version');
  expect(await verdictAfter([new TooMuchOutput()], { title: 'New', text: 'New' })).toBe('too-much-work');
});
