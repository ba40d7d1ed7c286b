/** Which answer to an exercise goes into the submission. */
import { expect, test, vi } from 'vitest';
import type { Judgement } from '../../src/engine/exercise-protocol';
import { stubStorage } from './stored';

const TASK = { exercise: 'tune-timeouts', kind: 'tune' } as const;

async function openTab() {
  vi.resetModules();
  const { keepIfBest, keptAnswer } = await import('../../src/lessons/course-answers');
  return {
    check: (name: string, score: number) =>
      keepIfBest(TASK, JSON.stringify({ hand_in: 1, name }), { verdict: 'unsolved', score } as Judgement),
    submitted: () => keptAnswer(TASK)?.text,
  };
}

test('only a better answer replaces the kept one, also from another tab', async () => {
  stubStorage('localStorage');
  const [one, other] = [await openTab(), await openTab()];
  one.check('first', 0.4);
  other.check('better', 0.8);
  one.check('worse', 0.6);
  one.check('as good', 0.8);
  expect(one.submitted()).toContain('better');
});

test('an answer lasts for the visit if the browser refuses to store it', async () => {
  vi.stubGlobal('localStorage', undefined);
  const tab = await openTab();
  tab.check('first', 0.4);
  expect(tab.submitted()).toContain('first');
});

test('code counts as passed only while it is the code that passed', async () => {
  stubStorage('localStorage');
  const { hasPassedCheck, keepPassedCode } = await import('../../src/lessons/code-steps');
  const code = (text: string) => ({ main: 'a.js', files: { 'a.js': text } });
  expect(hasPassedCheck('write-vote', code('right'))).toBe(false);
  // As the last release stores it.
  localStorage.setItem('raft-playground.steps-solved', 'write-vote');
  expect(hasPassedCheck('write-vote', code('right'))).toBe(true);
  keepPassedCode('write-vote', code('right'));
  expect(hasPassedCheck('write-vote', code('right'))).toBe(true);
  expect(hasPassedCheck('write-vote', code('edited'))).toBe(false);
});
