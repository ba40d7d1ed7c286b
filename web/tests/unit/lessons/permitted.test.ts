/** Which actions an exercise allows, and when they solve it: the page must agree exactly with the judge. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { isBadInput } from '../../../src/engine/core/core';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import { realPage, type RealPage } from '../real-page';

/** The judge waits for this before it answers. */
const judge = vi.hoisted(() => ({ waitsFor: Promise.resolve() }));

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = async (question: ExerciseQuestion) => {
    await judge.waitsFor;
    return askExercise(question);
  };
  const refused = (why: unknown) => {
    if (isBadInput(why)) return { refused: why };
    throw why;
  };
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }), refused);
  return { examine, inquire };
});

let page: RealPage;
let end: () => void;
beforeEach(async () => {
  page = await realPage();
});
afterEach(async () => {
  end();
  page.run.pause();
  // Let pending work finish, so that the next page has the core to itself.
  do await new Promise((resolve) => setImmediate(resolve));
  while (!page.run.still.value);
});

/** Begins an exercise that allows this. With a key it comes from a teacher, so its limits hold. */
async function begins(...allowed: { do: string; most?: number; replicas?: string[] }[]): Promise<void> {
  const exercise = await import('../exercise-modules');
  const { exercise: at } = await import('../../../src/lessons/state/current');
  const own = {
    ...{ id: 'own', title: 'Own', section: '§5', text: 'Own', kind: 'schedule' },
    scenario: { replicas: 4, clients: 1 },
    allowed,
    budget: { actions: 3, time_ms: 1000 },
    goal: [{ says: 'Someone leads.', holds: 'some A: A.role = leader' }],
  };
  await exercise.beginExercise({ exercise: JSON.stringify(own), key: '' });
  end = exercise.watchExercise(at.value!);
  page.run.pause();
}

const done = () => page.run.actions.value.map(({ action }) => action);

test('an action on a replica that is not allowed is refused, with advice', async () => {
  await begins({ do: 'heal', replicas: ['S1'] }, { do: 'request', replicas: ['S1'] });
  const get = { do: 'request', client: 'C1', op: 'get', key: 'x' } as const;
  expect(await page.run.act({ do: 'heal' })).not.toBeNull();
  expect(await page.run.act({ ...get, to: 'leader' })).not.toBeNull();
  expect(done()).toEqual([]);
  expect(page.noticeText()).toBe(
    [
      '"Own" does not allow this. Allowed: only links of S1: heal them one by one.',
      '"Own" does not allow this. Allowed: only to S1: choose a replica by name, not the leader.',
    ].join('\n'),
  );
  const allowed = [
    { do: 'heal', links: [['S1', 'S2']] },
    { ...get, to: 'S1' },
  ] as const;
  expect(await page.run.act({ do: 'heal', links: [['S1', 'S2']] })).toBeNull();
  expect(await page.run.act(allowed[1])).toBeNull();
  expect(done()).toEqual(allowed);
});

test('past actions are matched to allowances so that later ones still fit', async () => {
  await begins({ do: 'cut', most: 1, replicas: ['S1'] }, { do: 'cut', most: 1, replicas: ['S2'] });
  expect(await page.run.act({ do: 'cut', links: [['S1', 'S2']] })).toBeNull();
  expect(await page.run.act({ do: 'cut', links: [['S1', 'S3']] })).toBeNull();
  expect(await page.run.act({ do: 'cut', links: [['S2', 'S3']] })).not.toBeNull();
  expect(page.noticeText()).toBe(
    '"Own" does not allow this. Allowed: cut of S1, S2 at most 2 times. Undo an action to try another.',
  );
});

test('of two simultaneous actions, the second is checked after the first', async () => {
  await begins({ do: 'crash', most: 1 });
  const crashes = ['S1', 'S2'].map((replica) => page.run.act({ do: 'crash', replica }));
  expect(page.run.still.value, 'it is waited for').toBe(false);
  expect((await Promise.all(crashes)).map((why) => why === null)).toEqual([true, false]);
  expect(done()).toEqual([{ do: 'crash', replica: 'S1' }]);
});

test('an action during the opening of the run is checked too', async () => {
  const { exercise: at } = await import('../../../src/lessons/state/current');
  const early = new Promise<unknown>((resolve) => {
    const off = at.subscribe((opened) => {
      if (opened === null) return;
      // By then the run has been requested, but has not arrived.
      queueMicrotask(() => {
        off();
        resolve(page.run.act({ do: 'isolate', replica: 'S1' }));
      });
    });
  });
  await begins({ do: 'crash' });
  expect(await early).not.toBeNull();
  expect(done()).toEqual([]);
});

test('the run with another seed is not that of the exercise', async () => {
  await begins({ do: 'crash' });
  const { isOnStage, submissionOf } = await import('../exercise-modules');
  const { exercise: at } = await import('../../../src/lessons/state/current');
  const { seed } = page.run.settings.value!;
  await page.run.restart(seed + 1);
  expect(isOnStage.value).toBe(false);
  expect(await submissionOf(at.value!)).toBeNull();
  await page.run.restart(seed);
  expect(isOnStage.value).toBe(true);
  expect(await page.run.act({ do: 'isolate', replica: 'S1' })).not.toBeNull();
});

test('an action that replaces a later one is allowed', async () => {
  await begins({ do: 'crash', most: 1 });
  await page.run.ask({ type: 'advance', to: 1000 });
  expect(await page.run.act({ do: 'crash', replica: 'S1' })).toBeNull();
  await page.run.ask({ type: 'go', to: 500 });
  expect(await page.run.act({ do: 'crash', replica: 'S2' })).toBeNull();
  expect(done()).toEqual([{ do: 'crash', replica: 'S2' }]);
});

test('requests after an action wait for it, even advances', async () => {
  await begins({ do: 'crash' });
  let answers = () => undefined as void;
  judge.waitsFor = new Promise((resolve) => (answers = resolve));
  const then = page.run.frame.value!.now;
  const crash = page.run.act({ do: 'crash', replica: 'S1' });
  const goesOn = page.run.ask({ type: 'advance', to: then + 500_000 });
  answers();
  expect(await crash).toBeNull();
  await goesOn;
  expect(page.run.actions.value.map(({ at }) => at)).toEqual([expect.closeTo(then, -1)]);
  const again = page.run.act({ do: 'crash', replica: 'S2' });
  const undone = page.run.ask({ type: 'undo' });
  expect(await again).toBeNull();
  await undone;
  expect(done()).toEqual([{ do: 'crash', replica: 'S1' }]);
});

test('practice may go past the limits, but not use other actions or be submitted', async () => {
  const { beginExercise, submissionOf, watchExercise } = await import('../exercise-modules');
  const { exercise } = await import('../../../src/lessons/state/current');
  await beginExercise({ exercise: 'stop-the-cluster' });
  end = watchExercise(exercise.value!);

  for (const replica of ['S1', 'S2', 'S3', 'S4'])
    expect(await page.run.act({ do: 'crash', replica })).toBeNull();
  expect(await page.run.act({ do: 'isolate', replica: 'S5' })).not.toBeNull();
  expect(await submissionOf(exercise.value!)).toBeNull();

  await page.run.ask({ type: 'undo' });
  expect(await submissionOf(exercise.value!)).toContain('"S3"');
});

test('no action is allowed after the time limit', async () => {
  await begins({ do: 'crash' });
  await page.run.ask({ type: 'advance', to: 1_000_000 });
  expect(await page.run.act({ do: 'crash', replica: 'S1' })).not.toBeNull();
  // By then somebody leads, which solves it.
  expect(page.noticeText()).toContain(
    '"Own" does not allow this. Allowed: at most 1,000 ms. Go back on the timeline.',
  );
});

test('meeting the whole goal solves the exercise without asking', async () => {
  await begins({ do: 'crash' });
  const { exercise } = await import('../../../src/lessons/state/current');
  const { isSolved } = await import('../../../src/lessons/state/progress');
  const at = exercise.value!;
  const solved = () => isSolved({ ...at.of, kind: at.kind });
  expect(solved()).toBe(false);
  await page.run.ask({ type: 'advance', to: 1_000_000 });
  await expect.poll(solved).toBe(true);
  await expect.poll(() => page.noticeText()).toBe('You solved “Own”.');
});

test('the network is cut into groups by cutting the links between them', async () => {
  await begins({ do: 'partition' });
  const across = [1, 2].flatMap((one) => [3, 4].map((other) => [`S${one}`, `S${other}`] as [string, string]));
  const links = across.flatMap(([one, other]) => [
    [one, other] as [string, string],
    [other, one] as [string, string],
  ]);
  expect(await page.run.act({ do: 'cut', links: links.slice(1) })).not.toBeNull();
  expect(await page.run.act({ do: 'cut', links })).toBeNull();
});

test('the engine reports an action that is invalid in itself', async () => {
  await begins({ do: 'crash' });
  expect(await page.run.act({ do: 'crash', replica: 'S9' })).toMatchObject({ place: 'action.replica' });
});

test('forbidden and used-up actions are disabled in advance, with the reason', async () => {
  await begins({ do: 'crash', most: 1, replicas: ['S1', 'S2'] });
  const { forbids, replicaOffers, whyNot } = await import('../../../src/state/controls/offers');
  const crash = (name: string) => whyNot(replicaOffers(page.run.frame.value!, name).power);
  await expect
    .poll(() => [crash('S2'), crash('S3')])
    .toEqual([undefined, expect.stringContaining('does not allow')]);
  expect(forbids.value?.kinds('request')).toBe('"Own" does not allow this.');
  expect(forbids.value?.kinds('request', 'crash')).toBeUndefined();
  await page.run.act({ do: 'crash', replica: 'S1' });
  await expect.poll(() => crash('S2')).toContain('Undo');
  expect(page.noticeText()).toBe('');
});
