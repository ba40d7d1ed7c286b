/** Code, answers, marks and a teacher's drafts survive an update of the site. */
import { readFile } from 'node:fs/promises';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { version } from '../../../package.json';
import { addsQuestion, press } from '../../../tests/parts/ask';
import { dialogOf, SALT, saved, usesSalt } from '../../../tests/parts/teach';
import { Person } from '../../../tests/person';
import { before, PREVIOUS_SITE, replaceSite, test, waitUntilCached } from '../../../tests/e2e/hosted';

const DRAFT = {
  id: 'my-draft',
  title: 'Without a leader',
  section: '§5.2',
  kind: 'schedule',
  text: 'Crash the leader, and then',
  scenario: { replicas: 3, actions: [{ at_ms: 50, do: 'time_out', replica: 'S1' }] },
  allowed: [{ do: 'crash', most: 1 }],
  budget: { actions: 1, time_ms: 5000 },
  goal: [{ says: 'S1 is down.', holds: 'not S1.up' }],
};

/** The site is not at its host's root, so the page would first ask where to keep salts. */
async function asTeacher(page: Page): Promise<void> {
  await before(page);
  await page.addInitScript(() => {
    if (window === top && location.protocol === 'http:')
      localStorage.setItem('raft-playground.may-store-secrets', 'true');
  });
}

async function looksForUpdate({ page }: Person): Promise<void> {
  await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
  });
}

async function updates(tab: Person): Promise<void> {
  const loaded = tab.page.waitForEvent('load');
  await tab.notices.getByRole('button', { name: 'Reload' }).click();
  await loaded;
  await tab.page.getByLabel(`This page (version ${version})`).waitFor({ state: 'attached' });
}

test('a student with two open tabs gets a replaced site, and keeps her work', async ({ visit, host }) => {
  host.publish(PREVIOUS_SITE);
  const she = await visit({ site: host.address, serviceWorkers: 'allow', before });
  const { page } = she;
  const choose = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
  const editor = page.locator('.bench .cm-content');
  const type = async (text: string): Promise<void> => {
    await editor.waitFor();
    await editor.press('ControlOrMeta+End');
    await page.keyboard.type(text);
  };
  await she.picks('More', 'Theme: system');
  await waitUntilCached(she);

  replaceSite(host);
  // The editor has not loaded yet, and the host no longer has an earlier release's files.
  await page.evaluate(() => (location.hash = '#write'));
  for (const name of ['Learn by writing it', 'JavaScript', 'Answer a vote Start here']) await choose(name);
  await type('// before');
  const other = new Person(await page.context().newPage());
  await other.page.goto(host.address);
  await she.seesNotice(/A new version of this page/);
  await type(' and after');

  await updates(other);
  await updates(she);
  await type('.');
  await expect.poll(() => editor.innerText()).toContain('// before and after.');
  await expect.poll(() => she.item('Theme: light').count()).toBe(1);
});

test("a student's answers and a teacher's drafts in progress survive a replaced site", async ({
  visit,
  host,
}) => {
  host.publish(PREVIOUS_SITE);
  const teacher = await visit({
    site: host.address,
    serviceWorkers: 'allow',
    permissions: ['clipboard-read', 'clipboard-write'],
    before: asTeacher,
  });
  await teacher.pause();
  await waitUntilCached(teacher);

  // The teacher shares an assignment.
  await teacher.page.evaluate(() => (location.hash = '#teach.set-up'));
  const form = await dialogOf(teacher.page);
  await form.getByLabel('Title').fill('Week 5');
  await usesSalt(teacher.page);
  // Up to release 1.3, the list of tasks is always open.
  const addTask = form.getByRole('button', { name: 'Add a task' });
  if (await addTask.isVisible()) await addTask.click();
  await form.getByRole('checkbox', { name: /^Who can win\?/ }).check();
  await form.getByRole('textbox', { name: 'Puzzles' }).fill('2');
  await form.getByRole('button', { name: 'Copy link' }).click();
  await form.getByText('Link copied.').waitFor();
  const link = await teacher.page.evaluate(() => navigator.clipboard.readText());

  // She goes on editing it, and begins an exercise. Releases have different forms for that, but all edit its JSON.
  await form.getByLabel('Due').fill('Friday');
  const draft = form.getByRole('textbox', { name: 'The exercise, as JSON' });
  const openDraft = async (): Promise<void> => {
    await teacher.page.evaluate(() => (location.hash = '#teach.write'));
    await form.getByRole('radio', { name: 'JSON' }).check();
  };
  await openDraft();
  await draft.press('ControlOrMeta+a');
  await teacher.page.keyboard.insertText(JSON.stringify(DRAFT));
  await form.getByText(`${DRAFT.title} is ready`).waitFor();

  // A student answers one of her two puzzles.
  const student = new Person(await teacher.page.context().newPage());
  await student.page.goto(link);
  const tasks = student.page.getByRole('region', { name: 'Assignment' });
  await tasks.getByLabel('Name or ID').fill('Ann');
  await student.page.keyboard.press('Tab');
  await tasks.getByRole('button', { name: /^Who can win\?/ }).click();
  await tasks.getByRole('checkbox', { name: 'S2' }).check();
  await tasks.getByText('1 of 2 answered').waitFor();

  const submitted = async () => {
    const zip = await saved(student.page, () =>
      tasks.getByRole('button', { name: 'Save submission' }).click(),
    );
    const files = unzipSync(await readFile(zip), { filter: ({ name }) => name.startsWith('puzzles-') });
    const file = strFromU8(Object.values(files)[0]!);
    const { exercise, tag, answers } = JSON.parse(file) as Record<string, unknown>;
    return { exercise, tag, answers };
  };
  const submittedBefore = await submitted();
  expect(submittedBefore).toMatchObject({ tag: 'Ann', answers: expect.anything() as unknown });

  replaceSite(host);
  await looksForUpdate(student);
  await updates(student);
  await updates(teacher);

  await tasks.getByText('1 of 2 answered').waitFor();
  const submittedAfter = await submitted();
  expect(submittedAfter).toEqual(submittedBefore);

  await openDraft();
  await form.getByText(`${DRAFT.title} is ready`).waitFor();
  const exercise = await saved(teacher.page, () => form.getByRole('button', { name: 'Save file' }).click());
  const text = await readFile(exercise, 'utf8');
  expect(JSON.parse(text)).toEqual(DRAFT);

  await form.getByRole('radio', { name: 'Your assignments' }).check();
  await expect.poll(() => form.getByLabel('Due').inputValue()).toBe('Friday');
  await expect.poll(() => form.getByLabel('Salt', { exact: true }).inputValue()).toBe(SALT);
  await expect.poll(() => form.getByRole('textbox', { name: 'Puzzles' }).inputValue()).toBe('2');
});

test('a written answer, its mark and a draft of questions survive a replaced site', async ({
  visit,
  host,
}) => {
  host.publish(PREVIOUS_SITE);
  const teacher = await visit({
    site: host.address,
    serviceWorkers: 'allow',
    permissions: ['clipboard-read', 'clipboard-write'],
    before: asTeacher,
  });
  const { page } = teacher;
  await teacher.pause();
  await waitUntilCached(teacher);

  const editor = page.getByRole('complementary', { name: /^Write questions/ });
  const beginTask = async (title: string): Promise<void> => {
    await page.evaluate(() => (location.hash = '#teach.write'));
    await press(await dialogOf(page), /^No run/);
    await editor.getByLabel('Title').fill(title);
  };

  await beginTask('Majorities');
  await addsQuestion(editor, 'Written', 'Why a majority?', 4);
  await press(editor, /^Add to/);
  await press(editor, 'Share the assignment');
  const teach = await dialogOf(page);
  await teach.getByLabel('Title').fill('Week 5');
  await usesSalt(page);
  await press(teach, 'Copy link');
  await teach.getByText('Link copied.').waitFor();

  const student = new Person(await page.context().newPage());
  await student.page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await press(student.page.getByRole('region', { name: 'Assignment' }), /^Majorities/);
  const card = student.page.getByRole('region', { name: 'Exercise' });
  const answer = card.getByRole('textbox', { name: /Why a majority/ });
  await card.getByLabel('Name or ID').fill('Ann');
  await card.getByLabel('Name or ID').press('Tab');
  await answer.fill('Any two overlap.');
  await card.getByText('In your submission: answered.').waitFor();

  const total = () => teach.locator('.grades-table tbody th + td').innerText();
  const submitAndGrade = async (): Promise<void> => {
    const zip = await saved(student.page, () => press(card, 'Save submission'));
    const file = { name: 'ann.zip', mimeType: 'application/zip', buffer: await readFile(zip) };
    await teacher.goesTo('Teach');
    await teach.getByRole('radio', { name: 'Submissions' }).check();
    await teach.getByLabel('Choose files…', { exact: true }).last().setInputFiles(file);
  };

  await submitAndGrade();
  await press(teach, 'Mark the next one');
  await teach.getByRole('textbox', { name: 'Points' }).fill('2.5');
  await press(teach, 'Done');
  await expect.poll(total).toBe('2.5');

  await beginTask('Unfinished');
  const question = await addsQuestion(editor, 'Number', 'How many of five', 3);

  replaceSite(host);
  await looksForUpdate(student);
  await updates(student);
  await updates(teacher);

  await expect.poll(() => answer.inputValue()).toBe('Any two overlap.');
  await expect.poll(() => editor.getByLabel('Title').inputValue()).toBe('Unfinished');
  await expect.poll(() => question.getByLabel('Question').inputValue()).toBe('How many of five');
  await expect.poll(() => question.getByLabel('Points').inputValue()).toBe('3');

  await submitAndGrade();
  await expect.poll(total).toBe('2.5');
});
