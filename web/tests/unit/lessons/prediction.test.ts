/** A prediction exercise shows the rest of its run only after the student has answered. */
import { beforeEach, describe, expect, test, vi } from 'vitest';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type * as currentModule from '../exercise-modules';
import { realPage, type RealPage } from '../real-page';

vi.mock('../../../src/lessons/exercise/examiner', () => ({
  examine: (question: ExerciseQuestion) => Promise.resolve(askExercise(question)),
}));

/** "Who wins?" is shown up to this moment, in µs, and asks about later ones. */
const SHOWN = 300_000;

let page: RealPage;
let exercise: typeof currentModule;

const now = () => page.run.frame.value?.now;

beforeEach(async () => {
  page = await realPage();
  exercise = await import('../exercise-modules');
  await exercise.beginExercise({ exercise: 'who-wins', key: '0'.repeat(64) });
});

describe('before the student has answered', () => {
  test('the run stops at its limit, whatever she tries', async () => {
    const seed = page.run.settings.value!.seed;
    const text = page.run.scenarioText.value!;
    const { ask, open, restart, step } = page.run;
    expect(text).toContain('"replicas":5');
    const ways: [string, () => Promise<unknown>][] = [
      ['playing on', () => ask({ type: 'advance', to: 2 * SHOWN })],
      ['steps', step],
      ['a moment of the time line', () => page.moment.goTo(2 * SHOWN)],
      ['the next commit', () => page.moment.jump('commit')],
      ['from the start', () => restart()],
      ['another seed and back', () => restart(seed + 1).then(() => restart(seed))],
      ['another scenario with its seed', () => open(text.replace('"replicas":5', '"replicas":4'), { seed })],
    ];
    for (const [way, tries] of ways) {
      await tries();
      await ask({ type: 'advance', to: 2 * SHOWN });
      expect(now(), way).toBe(SHOWN);
    }
  });

  test('playing pauses, with a notice that says why', async () => {
    await exercise.setName('ada');
    const before = page.noticeText();
    page.run.play();
    await page.run.ask({ type: 'advance', to: SHOWN + 1 });
    expect(page.run.playing.value).toBe(false);
    expect(page.noticeText().replace(before, '').trim()).toBe('Answer first, then the run continues.');
  });

  test('a notice asks for her name first, since the run depends on it', async () => {
    expect(page.noticeText(), 'opening it is no attempt to play it').toBe('');
    page.run.play();
    await page.run.ask({ type: 'advance', to: SHOWN + 1 });
    expect(page.noticeText()).toBe('Type your name or ID first: your run for "Who wins?" depends on it.');
  });

  test('the run cannot be shared, even after the exercise closes, while other runs can', async () => {
    exercise.leaveExercise();
    const shared = (await page.onScreen.runOnScreen())!;
    expect(page.onScreen.whyNotShareable(shared)).toMatch(/would give away/);
    await page.run.restart(1);
    await page.run.ask({ type: 'advance', to: 2 * SHOWN });
    expect(now()).toBe(2 * SHOWN);
    expect(page.onScreen.whyNotShareable(shared)).toBeNull();
  });
});

test('once she has answered it goes on', async () => {
  const { exercise: at } = await import('../../../src/lessons/state/current');
  exercise.showWork({ answers: { leader: 'S1', term: '1', last: '1' } });
  await exercise.reveal(at.value!);
  await page.run.ask({ type: 'advance', to: 2 * SHOWN });
  expect(now()).toBe(2 * SHOWN);
  expect(exercise.judgement.value?.parts).toHaveLength(3);
});

test('an empty text is an answer, and may be the right one', async () => {
  const question = { id: 'x', says: 'What does S1 hold under x?', answer: 'S1.store["x"]', at_ms: 20 };
  const own = { id: 'own', title: 'Own', section: '§5', text: 'Say it', kind: 'predict', shown_until_ms: 10 };
  const text = JSON.stringify({ ...own, scenario: { replicas: 3 }, questions: [question] });
  await exercise.beginExercise({ exercise: text });
  const { exercise: at } = await import('../../../src/lessons/state/current');
  expect(at.value!.predict!.questions.map(exercise.isAnswered)).toEqual([true]);
  expect(exercise.isAnswered({ id: 'n', kind: 'a number' })).toBe(false);
  await exercise.reveal(at.value!);
  expect(exercise.judgement.value?.verdict).toBe('solved');
});
