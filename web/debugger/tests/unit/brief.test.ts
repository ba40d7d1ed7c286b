import { expect, test } from 'vitest';
import { briefed, problemOfTest } from '../../cli/check/brief';
import { runCheck, type CheckPart } from '../../grading/check/check';
import type { CheckProblem } from '../../grading/check/problem';
import type { Excerpt, TestExplanation } from '../../core/pkg/raft_debugger.js';

function excerptAt(line: number, marks: Partial<Excerpt> = {}): Excerpt {
  return { place: { file: 'raft.go', line }, lines: [], facts: [], ...marks };
}

function problemTitled(title: string) {
  const excerpts = [
    excerptAt(154, { isCaller: true }),
    excerptAt(146),
    excerptAt(350, { role: 'earlier', isCaller: true }),
    excerptAt(355, { role: 'earlier' }),
  ];
  const report = { title, headline: '', excerpts, facts: [], goroutines: [], manual: '', events: [] };
  const reports = [{ at: 0, isLinked: true, link: '', report }];
  const explanation: TestExplanation = { reports, summary: [], groups: [], notChecked: [], end: 0 };
  return problemOfTest('failed', explanation);
}

test('a data race names its own two lines, and not their callers', () => {
  expect(problemTitled('Data race')).toMatchObject({ place: { line: 146 }, otherPlace: { line: 355 } });
});

test('any other finding begins at the line that calls its helper', () => {
  const { place, otherPlace } = problemTitled('Vote forgotten');
  expect([place?.line, otherPlace]).toEqual([154, undefined]);
});

function failingPart(title: string, problem?: CheckProblem): CheckPart {
  return {
    stages: [{ id: title, title, status: 'not-checked' }],
    isSlow: false,
    run: () => Promise.resolve({ stages: [{ id: title, title, status: 'failed' }], problem }),
    retry: () => Promise.resolve(undefined),
  };
}

test('the heading names the stage of the finding, and not an earlier one that has failed', async () => {
  const problem = { at: 0, text: 'Peer 0 votes twice.', details: [] };
  const parts = [failingPart('sends few RPCs'), failingPart('survives a search', problem)];
  const state = await runCheck(parts, { code: '', schedules: 0, rounds: 0, failures: [] }, () => undefined);

  expect(briefed(problem, state, (file) => file)).toMatchObject({
    error: 'The check “survives a search” fails.',
    finding: problem.text,
  });
});
