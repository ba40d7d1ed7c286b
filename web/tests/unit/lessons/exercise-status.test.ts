/** A run has the same status in an assignment and in practice, on its card and in the list. */
import { expect, onTestFinished, test, vi } from 'vitest';
import STALE_READ from '../../../../crate/exercises/11-stale-read/solution.json';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { ASSIGNMENT, STOPPING_RUN, StudentBrowser, textsIn } from '../student-browser';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

test('an assignment plays on from the pause at a stale read, and keeps the solution', async () => {
  const tab = await new StudentBrowser().open();
  tab.openAssignment({ ...ASSIGNMENT, steps: [], exercises: [{ id: 'stale-read' }] });
  await tab.enter('stale-read');
  onTestFinished(tab.watchExercise(tab.exercise.value!));

  await tab.perform({ ...STALE_READ, until_ms: 801 });
  await tab.page.run.ask({ type: 'advance', to: 815_000 });

  await expect.poll(() => tab.label('stale-read')).toBe('Solved');
  expect(textsIn((await tab.save())!).join()).toMatch(/"claim": ?\[\s*true,\s*true/);
});

test('a goal that holds for a moment stays met while the same run plays on', async () => {
  const text = JSON.stringify({
    id: 'own',
    title: 'Own',
    section: '§5.2',
    kind: 'schedule',
    text: ['Make S1 a candidate.'],
    scenario: { replicas: 3, network: { latency_ms: [10, 10] } },
    allowed: [{ do: 'time_out' }, { do: 'crash' }],
    budget: { actions: 2, time_ms: 1000 },
    goal: [{ says: 'S1 is a candidate.', holds: 'S1.role = candidate' }],
  });
  const tab = await new StudentBrowser().open();
  tab.openAssignment({ ...ASSIGNMENT, steps: [], exercises: [{ text }] });
  await tab.goToExercise({ exercise: text, key: ASSIGNMENT.key! });
  const at = tab.exercise.value!;
  onTestFinished(tab.watchExercise(at));

  await tab.perform({ actions: [{ at_ms: 10, do: 'time_out', replica: 'S1' }], until_ms: 15 });
  await expect.poll(() => tab.label('own')).toBe('Solved');
  await tab.page.moment.goTo(100_000);
  await expect.poll(() => tab.goalProgress.value?.met).toEqual([false]);

  await tab.pressCheck();
  expect([tab.partsOf(at), tab.judgement.value?.verdict]).toEqual([['met'], 'solved']);
  expect(await tab.add(), 'asks before it stores a worse answer').toBe(false);

  await tab.page.run.act({ do: 'crash', replica: 'S2' });
  expect(tab.partsOf(at), 'another run').toEqual(['unmet']);
});

test('another homework shows neither the status nor the notice of this one’s answer', async () => {
  const tab = await new StudentBrowser().open();
  await tab.enter('stop-the-cluster');
  await tab.perform(STOPPING_RUN);
  await tab.add();
  expect(tab.page.noticeText()).toContain('now in your submission');

  tab.openAssignment({ ...ASSIGNMENT, title: 'Next week', steps: [], exercises: [{ id: 'stale-read' }] });
  expect(tab.page.noticeText()).toBe('');

  tab.openAssignment({ ...ASSIGNMENT, title: 'Review', steps: [] });
  await tab.settle();
  expect(tab.label('stop-the-cluster')).toBe('');
});
