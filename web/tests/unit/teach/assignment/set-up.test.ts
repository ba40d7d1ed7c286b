/** An assignment that is being set up. */
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { assignmentFileOf } from '../../../../src/share/assignment-link';
import { readStepFile } from '../../../../src/grading/steps';
import { idsOfTasks, ownTexts } from '../../../../src/share/assignment';
import { programFile } from '../../../../src/share/shared-program';
import { stubStorage } from '../../stored';

vi.mock('../../../../src/lessons/exercise/examiner', () => ({
  examine: ({ salt }: { salt: string }) => Promise.resolve(Buffer.from(salt).toString('hex').padEnd(64, '0')),
}));

const downloads = vi.hoisted(() => new Map<string, string>());

vi.mock('../../../../src/ui/download', async (original) => ({
  ...(await original<object>()),
  download: (name: string, _type: string, text: string) => downloads.set(name, text),
}));

let storage: Map<string, string>;

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined }));
  storage = stubStorage('localStorage');
  downloads.clear();
});

/** Loads a fresh page. */
async function loaded() {
  vi.resetModules();
  return {
    form: await import('../../../../src/teach/assignment/form'),
    setUp: {
      ...(await import('../../../../src/teach/assignment/form-message')),
      ...(await import('../../../../src/teach/assignment/set-up')),
      ...(await import('../../../../src/teach/assignment/read-files')),
      ...(await import('../../../../src/teach/assignment/share')),
    },
    useFile: async (): Promise<void> => {
      const { answer, versionQuestions } = await import('../../../../src/teach/assignment/versions');
      await answer(versionQuestions.value[0]!, true);
    },
    salts: await import('../../../../src/teach/salts/salts'),
  };
}

const own = JSON.stringify({ id: 'mine', title: 'Mine', kind: 'schedule' });
const chosen = {
  title: 'Week 5',
  due: 'Friday',
  lessons: ['01-one-server'],
  exercises: ['two-leaders', 'who-wins'],
  budgets: { 'two-leaders': { actions: 5, time_ms: 9000 } },
  own: [{ id: 'mine', title: 'Mine', text: own }],
  steps: [{ id: 'write-vote' }],
};

test('the chosen exercises and the salt survive a reload', async () => {
  const { form, salts } = await loaded();
  form.fillIn(chosen);
  salts.changeFormSalt('between us');
  const again = await loaded();
  expect(again.form.formNow()).toEqual(chosen);
  expect(again.salts.formSalt.value).toBe('between us');
  for (const odd of ['null', '[1]', '{"own":[null],"budgets":{"a":null},"lessons":"x"}', '{']) {
    storage.set('raft-playground.set-up', odd);
    expect((await loaded()).form.formNow().own, odd).toEqual([]);
  }
});

test('sharing an assignment stores its salt with it, and saves a private file', async () => {
  vi.stubGlobal('location', { href: 'https://page/' });
  vi.stubGlobal('navigator', { clipboard: { writeText: () => Promise.resolve() } });
  const { form, setUp, salts } = await loaded();
  form.fillIn(chosen);
  salts.changeFormSalt('between us');
  const assignment = (await setUp.assignmentFromForm())!;
  await setUp.copyLink();
  expect(downloads.get('week-5.private.json')).toContain('between us');
  salts.changeFormSalt(salts.freshSalt());
  const again = await loaded();
  expect(again.salts.saltOf(assignment)).toBe('between us');
  await again.setUp.addFiles([new File([assignmentFileOf(assignment)], 'week-5.course.json')]);
  await again.useFile();
  expect(again.salts.formSalt.value).toBe('between us');
  expect(again.setUp.feedback.value!.text).toBe('“Week 5” is open for editing.');
  for (const odd of ['null', '[1, null, {"key":1}]', '{']) {
    storage.set('raft-playground.salts', odd);
    expect((await loaded()).salts.publishedSalts.value, odd).toEqual([]);
  }
});

test('below a host’s root, readable keys stay in the tab, and stored salts still open', async () => {
  storage.set('raft-playground.salt', 'between us');
  vi.stubGlobal('location', { href: 'https://page/~teacher/' });
  const stored = (): string => [...storage.values()].join();

  const { form, salts } = await loaded();
  const drafts = await import('../../../../src/teach/own-task/drafts');
  const assignments = await import('../../../../src/teach/assignment/assignments');
  const text = JSON.stringify({ id: 'mine', title: 'Mine', sealed: 'open key' });
  form.fillIn({ ...chosen, own: [{ id: 'mine', title: 'Mine', text }] });
  drafts.edit({ title: 'drafted key' });

  const first = assignments.ensureIdentity();
  assignments.switchTo(assignments.newAssignment());
  for (const secret of ['open key', 'drafted key', salts.formSalt.value])
    expect(stored()).not.toContain(secret);
  expect(stored()).toContain('between us');

  assignments.editAssignment(first);
  expect([salts.formSalt.value, form.ownTasks.value[0]!.text]).toEqual(['between us', text]);

  (await import('../../../../src/teach/salts/secret-storage')).setFilesOnly(false);
  expect((await loaded()).form.ownTasks.value[0]!.text).toBe(text);
  expect(stored()).toContain('drafted key');
});

test('forgotten salts leave the browser, and no other tab brings them back', async () => {
  vi.stubGlobal('location', { href: 'https://page/' });
  vi.stubGlobal('navigator', { clipboard: { writeText: () => Promise.resolve() } });
  const { form, setUp, salts } = await loaded();
  expect(salts.hasStoredSalts()).toBe(false);
  form.fillIn(chosen);
  salts.changeFormSalt('between us');
  await setUp.copyLink();
  const other = await loaded();
  expect(other.salts.publishedSalts.value).toHaveLength(1);
  expect(salts.hasStoredSalts()).toBe(true);
  salts.forgetSalts();
  expect(salts.hasStoredSalts()).toBe(false);
  expect([...storage.values()].join()).not.toContain('between us');
  other.salts.storeSalt('Week 6', 'another key', 'next week');
  expect([...storage.values()].join()).not.toContain('between us');
  const again = await loaded();
  expect(again.salts.formSalt.value).toBe('');
  expect(again.salts.publishedSalts.value.map(({ salt }) => salt)).toEqual(['next week']);
});

test('a salt typed while the link is being made does not become the assignment’s', async () => {
  vi.stubGlobal('location', { href: 'https://page/' });
  vi.stubGlobal('navigator', { clipboard: { writeText: () => Promise.reject(new Error('no')) } });
  const { form, setUp, salts } = await loaded();
  form.fillIn(chosen);
  salts.changeFormSalt('between us');
  const copying = setUp.copyLink();
  salts.changeFormSalt('next week');
  await copying;
  expect(salts.publishedSalts.value.map(({ salt }) => salt)).toEqual(['between us']);
  // Copying the link by hand also counts as sharing it.
  expect(setUp.feedback.value).toMatchObject({ remedy: { text: 'Save the private file again' } });
});

test('a private file is saved again only after a change, also after a reload', async () => {
  vi.stubGlobal('location', { href: 'https://page/' });
  vi.stubGlobal('navigator', { clipboard: { writeText: () => Promise.resolve() } });
  const { form, setUp } = await loaded();
  form.fillIn({ ...chosen, identity: 'shared-earlier' });
  await setUp.copyLink();
  expect(downloads.delete('week-5.private.json')).toBe(true);

  const again = await loaded();
  await again.setUp.copyLink();
  expect(downloads.size).toBe(0);

  again.form.editForm({ due: 'Monday' });
  await again.setUp.copyLink();
  expect(downloads.get('week-5.private.json')).toContain('Monday');
});

test('a new assignment gets a generated salt when it is first shared, and keeps it', async () => {
  const { form, setUp, salts } = await loaded();
  form.fillIn(chosen);
  expect(salts.formSalt.value).toBe('');

  const assignment = (await setUp.assignmentFromForm())!;
  expect(salts.saltOf(assignment)).toMatch(/^[a-z2-9]{20}$/);
  expect((await (await loaded()).setUp.assignmentFromForm())!.key).toBe(assignment.key);
});

test('a dropped assignment file opens for editing, and the previous assignment can be restored', async () => {
  const { form, setUp } = await loaded();
  form.fillIn(chosen);
  const assignment = (await setUp.assignmentFromForm())!;
  form.editForm({ title: 'Another' });
  await setUp.addFiles([new File([assignmentFileOf(assignment)], 'week-5.course.json')]);
  expect({ ...form.formNow(), exercises: [...form.exercises.value].sort() }).toEqual({
    ...chosen,
    identity: assignment.identity,
    version: expect.objectContaining({ history: assignment.history }) as object,
  });
  setUp.feedback.value!.remedy!.press();
  expect(setUp.feedback.value, 'it was said of what has changed').toBeNull();
  expect(form.title.value).toBe('Another');
});

test('exercises that need a salt are named while there is none', async () => {
  const { form, setUp, salts } = await loaded();
  await setUp.loadBundled();
  form.fillIn(chosen);
  expect(setUp.unsalted.value, 'a new assignment will get one').toEqual([]);
  form.editForm({ identity: 'shared-earlier' });
  expect(setUp.unsalted.value).toEqual(['Who wins?']);
  salts.changeFormSalt('between us');
  expect(setUp.unsalted.value).toEqual([]);
});

describe('a step of the teacher’s', () => {
  const step = { id: 'my-vote', title: 'Vote', text: '', checks: [], faults: [], schedules: 1 };
  const files = { 'a.py': 'class Replica:\n    def on_vote(self):\n        return "secret"\n' };
  const run = { test: null, seed: 1, amongOurs: true, meanings: {}, actions: [], now: 0 };
  const fileWith = (more: object) =>
    new File([programFile({ ...run, main: 'a.py', files, step, ...more })], 'vote.program.json');

  test('goes into the assignment after the bundled ones, and comes back from its file', async () => {
    const { form, setUp, useFile } = await loaded();
    await setUp.addFiles([fileWith({})]);
    form.editForm({ steps: [...form.steps.value, { id: 'write-commit' }, { id: 'write-vote' }] });
    const assignment = (await setUp.assignmentFromForm())!;
    expect(idsOfTasks(assignment)).toEqual(['write-vote', 'write-commit', 'my-vote']);
    expect(ownTexts(assignment).map(readStepFile)).toMatchObject([step]);
    form.editForm({ steps: [] });
    await setUp.addFiles([new File([assignmentFileOf(assignment)], 'a.course.json')]);
    await useFile();
    expect(await setUp.assignmentFromForm()).toEqual(assignment);
  });

  test('never takes her solution along', async () => {
    const { form, setUp } = await loaded();
    await setUp.addFiles([fileWith({ typed: true })]);
    expect(setUp.feedback.value?.text).toContain('may contain a solution');
    expect(form.steps.value).toEqual([]);
    await setUp.addFiles([fileWith({ ofFile: { methods: [] } })]);
    expect([setUp.feedback.value?.text, form.steps.value]).toEqual([
      expect.stringContaining('whole solution'),
      [],
    ]);
    await setUp.addFiles([fileWith({ ofFile: { methods: ['on_vote'] } })]);
    const [text] = ownTexts((await setUp.assignmentFromForm())!);
    expect(text).toContain('TODO');
    expect(text).not.toContain('secret');
  });

  test('cannot share its id with an exercise', async () => {
    const { form, setUp } = await loaded();
    form.fillIn(chosen);
    await setUp.addFiles([fileWith({ step: { ...step, id: 'who-wins' } })]);
    expect(setUp.missing.value).toContain('have the same id, who-wins');
  });
});

test('storing a salt or an answer asks for persistent storage', async () => {
  const persist = vi.fn(() => Promise.resolve(true));
  vi.stubGlobal('navigator', { storage: { persist } });

  const { salts } = await loaded();
  expect(persist).not.toHaveBeenCalled();
  salts.changeFormSalt('between us');
  expect(persist).toHaveBeenCalledTimes(1);

  vi.resetModules();
  const { replaceAnswer } = await import('../../../../src/lessons/answers/store');
  replaceAnswer(
    { kind: 'schedule', exercise: 'a', owner: 'ann/week-5' },
    { text: '{"hand_in":1}', score: 1 },
  );
  expect(persist).toHaveBeenCalledTimes(2);
});
