/** A teacher on a shared host, where other pages can read the browser's storage. */
import { readFile } from 'node:fs/promises';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { picksTasks, saved, usesSalt } from '../parts/teach';
import { test } from './page';

const SALT = 'between us';

const storageOf = (page: Page): Promise<string> =>
  page.evaluate(() =>
    Array.from({ length: localStorage.length }, (_, nth) =>
      localStorage.getItem(localStorage.key(nth)!),
    ).join(),
  );

test('below a host’s root, the page asks before it makes a salt', async ({ open }) => {
  const page = await open({ at: '#teach', asksToStore: true });
  await page.getByRole('radio', { name: 'Your assignments' }).check();
  await page.getByRole('button', { name: 'Store them' }).waitFor();
  await expect.poll(() => page.getByRole('button', { name: 'Copy link' }).count()).toBe(0);
  await page.getByRole('button', { name: 'Store them' }).click();

  const dialog = await picksTasks(page);
  await dialog.getByLabel('Title').fill('Week 5');
  await dialog.getByRole('checkbox', { name: /^Who can win\?/ }).check();

  const file = await saved(page, () => dialog.getByRole('button', { name: 'Copy link' }).click());
  const salt = await dialog.getByLabel('Salt', { exact: true }).inputValue();
  const privateText = await readFile(file, 'utf8');
  expect(privateText).toContain(salt);

  await page.reload();
  await expect.poll(() => dialog.getByLabel('Salt', { exact: true }).inputValue()).toBe(salt);
  await expect.poll(() => dialog.getByRole('button', { name: 'Store them' }).count()).toBe(0);

  // The private file is enough in a browser that has nothing, and its salt does not reach the students' file.
  const other = await open({ at: '#teach' });
  const form = await picksTasks(other);
  await form.getByLabel('Add files…').setInputFiles({
    name: 'week-5.private.json',
    mimeType: 'application/json',
    buffer: Buffer.from(privateText),
  });
  await expect.poll(() => form.getByLabel('Salt', { exact: true }).inputValue()).toBe(salt);
  const forStudents = await saved(other, () => form.getByRole('button', { name: 'Save file' }).click());
  const studentsText = await readFile(forStudents, 'utf8');
  expect(studentsText).not.toContain(salt);
});

test('a private file is enough to grade in another browser', async ({ open }) => {
  const page = await open({ at: '#teach.hand-ins', asksToStore: true });
  async function drop(name: string): Promise<void> {
    const buffer = await readFile(new URL(`../stored/${name}`, import.meta.url));
    const file = { name: name.replace('-2.0', ''), mimeType: 'application/json', buffer };
    await page.getByLabel('Choose files…', { exact: true }).last().setInputFiles(file);
  }

  await drop('week-5-2.0.private.json');
  await expect.poll(() => page.getByLabel('Salt', { exact: true }).inputValue()).toBe(SALT);
  await drop('two-leaders-of-assignment.json');
  await page.getByText('1 file: 1 solved').waitFor();
  await expect.poll(() => storageOf(page)).not.toContain(SALT);
});

test('a salt moves from the browser to its file, which is needed to share again', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const storage = () => storageOf(page);
  const dialog = await picksTasks(page);
  const field = dialog.getByLabel('Salt', { exact: true });
  const save = () => dialog.getByRole('button', { name: 'Save file' }).click();
  const textOf = async (press: () => Promise<void>) => readFile(await saved(page, press), 'utf8');

  await dialog.getByText('Grading options').click();
  await dialog.getByText(/^Any page on .* can read the salts/).waitFor();
  await dialog.getByLabel('Title').fill('Week 5');
  await usesSalt(page);
  await dialog.getByRole('checkbox', { name: /^Who can win\?/ }).check();
  const assignment = await textOf(save);
  await expect.poll(storage).toContain(SALT);

  const choice = dialog.getByRole('switch', { name: 'Keep salts in files only' });
  await choice.check();
  await expect.poll(storage).not.toContain(SALT);

  await page.reload();
  await save();
  await dialog.getByText(/^Open the private file of “Week 5” first/).waitFor();

  const buffer = Buffer.from(`\ufeff${SALT}\r\n`, 'utf16le');
  await dialog.getByLabel('Open…').setInputFiles([{ name: 'a.salt.txt', mimeType: 'text/plain', buffer }]);
  await expect.poll(() => field.inputValue()).toBe(SALT);
  const sharedAgain = await textOf(save);
  expect(sharedAgain).toBe(assignment);

  await dialog.getByRole('button', { name: 'New assignment' }).click();
  await expect.poll(() => field.inputValue()).not.toBe(SALT);
  await expect.poll(storage).not.toContain(SALT);
  await expect.poll(storage).not.toContain(await field.inputValue());
});

test('several salts are saved in one zip, even if their assignments share a title', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const dialog = await picksTasks(page);
  const field = dialog.getByLabel('Salt', { exact: true });

  for (const salt of [SALT, 'Größe 盐']) {
    await dialog.getByLabel('Title').fill('Week 5');
    await usesSalt(page, salt);
    await dialog.getByRole('checkbox', { name: /^Who can win\?/ }).check();
    await saved(page, () => dialog.getByRole('button', { name: 'Save file' }).click());
    await dialog.getByRole('button', { name: 'New assignment' }).click();
    await expect.poll(() => field.inputValue()).not.toBe(salt);
  }

  // After a reload, the page no longer knows that files have these salts.
  await page.reload();
  await dialog.getByText('Grading options').click();
  const choice = dialog.getByRole('switch', { name: 'Keep salts in files only' });
  const files = unzipSync(await readFile(await saved(page, () => choice.click())));
  expect(Object.values(files).map((bytes) => strFromU8(bytes))).toEqual([`${SALT}\n`, 'Größe 盐\n']);
});

test('a salt is generated, and can be typed only to reopen an assignment that has it', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const dialog = await picksTasks(page);
  const field = dialog.getByLabel('Salt', { exact: true });
  const save = () => dialog.getByRole('button', { name: 'Save file' }).click();
  await expect.poll(() => field.getAttribute('readonly')).not.toBeNull();

  await dialog.getByLabel('Title').fill('Week 5');
  await dialog.getByRole('checkbox', { name: /^Who can win\?/ }).check();
  const assignment = await readFile(await saved(page, save), 'utf8');
  const salt = await field.inputValue();
  expect(salt).toMatch(/^[a-z2-9]{20}$/);

  await dialog.getByRole('button', { name: 'Forget all saved salts' }).click();
  await dialog.getByRole('button', { name: 'Forget them for good?' }).click();
  await field.fill('raft');
  await save();
  await dialog.getByText('Enter the salt of “Week 5” first.').waitFor();

  await field.fill(salt);
  await expect.poll(() => field.getAttribute('readonly')).not.toBeNull();
  const sharedAgain = await readFile(await saved(page, save), 'utf8');
  expect(sharedAgain).toBe(assignment);
});

test('a salt that the browser may delete can be saved beside that warning', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const dialog = await picksTasks(page);
  await dialog.getByText('Grading options').click();
  await usesSalt(page);
  await dialog.getByText(/^This browser may delete your salt/).waitFor();

  const file = await saved(page, () => dialog.getByRole('button', { name: 'Save the salt' }).click());
  const text = await readFile(file, 'utf8');
  expect(text).toBe(`${SALT}\n`);
});
