/** After a reload, the open lesson or exercise resumes with its run as it was. */
import { beforeEach, expect, test, vi } from 'vitest';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import { realPage, type RealPage } from '../real-page';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

let page: RealPage;
let stored: string | null;
let leaves: () => void;

/** Reloads the page in the same tab. */
async function loaded(): Promise<void> {
  page = await realPage();
  await import('../../../src/lessons/state/opening-speed');
}

beforeEach(async () => {
  stored = null;
  const tab = new EventTarget();
  vi.stubGlobal('addEventListener', tab.addEventListener.bind(tab));
  vi.stubGlobal('removeEventListener', tab.removeEventListener.bind(tab));
  vi.stubGlobal('sessionStorage', { setItem: (_: string, text: string) => (stored = text) });
  await loaded();
  const { beginExercise } = await import('../exercise-modules');
  const { saveOnPageHide } = await import('../../../src/lessons/state/restore');
  await beginExercise({ exercise: 'two-leaders' });
  await page.run.ask({ type: 'advance', to: 200_000 });
  await page.run.act({ do: 'isolate', replica: 'S1' });
  saveOnPageHide();
  leaves = () => tab.dispatchEvent(new Event('pagehide'));
  leaves();
});

const takenUp = async (): Promise<void> =>
  (await import('../../../src/lessons/state/restore')).restoreTask(stored!);

test('the run is the same, and there is no notice', async () => {
  const hash = page.hash();
  await loaded();
  await takenUp();
  expect(page.hash()).toBe(hash);
  expect(page.run.actions.value).toHaveLength(1);
  expect(page.noticeText()).toBe('');
});

test('an exercise keeps the student’s name, under the key that every release has saved', async () => {
  stored = stored!.replace('"tag":""', '"tag":"Ada"');
  await loaded();
  await takenUp();

  const { exercise } = await import('../../../src/lessons/state/current');
  expect(exercise.value!.of.studentName).toBe('Ada');

  const { saveOnPageHide } = await import('../../../src/lessons/state/restore');
  stored = null;
  saveOnPageHide();
  leaves();
  expect(stored).toContain('"tag":"Ada"');
});

test('a notice says so if another version of the page gives a different run', async () => {
  stored = stored!.replace(/"hash":"[0-9a-f]+"/, '"hash":"0"');
  await loaded();
  await takenUp();
  expect(page.noticeText()).toMatch(/has changed because the page was updated/);
});

test('the speed is restored, even if the run was already open', async () => {
  const { OPENING_SPEED, SETTLED_SPEED } = await import('../../../src/state/run/play-controls');
  const [text, to] = [page.run.scenarioText.value!, 3_500_000];
  await page.run.open(text, { to });
  leaves();
  expect(page.run.speed.value).toBe(OPENING_SPEED);
  await loaded();
  await page.run.open(text, { to });
  await page.run.ask({ type: 'advance', to });
  expect(page.run.speed.value).toBe(SETTLED_SPEED);
  await takenUp();
  expect(page.run.speed.value).toBe(OPENING_SPEED);
});
