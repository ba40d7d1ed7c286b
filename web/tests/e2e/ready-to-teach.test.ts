/** The ready lecture in a real browser: its first screen, its slides, and each homework's way to a grade. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { Assignment } from '../../src/share/assignment';
import { readAssignmentLink } from '../../src/share/assignment-link';
import { call } from '../command-line';
import { answersTo, untouched } from '../homework';
import { saved } from '../parts/teach';
import { realCore } from '../unit/real-core';
import { zipOf } from '../zips';
import { test } from './browser';
import { isAccessible, LAPTOP } from './tab-key';
import { PHONE } from './tabs';

const CARDS = [
  { card: 'Part 1', option: '1', slide: 'Raft from scratch' },
  { card: 'Part 2', option: '2', slide: 'The log' },
  { card: 'Part 3', option: '3', slide: 'Retries' },
  { card: 'The whole lecture', option: 'lecture', slide: 'Raft from scratch' },
];

test.for(CARDS)(
  '$card is two clicks away, and any browser grades its homework',
  async ({ card, option, slide }, { open, visit }) => {
    (await realCore())();
    const teacher = await open({ permissions: ['clipboard-read', 'clipboard-write'] });
    const clipboard = () => teacher.evaluate(() => navigator.clipboard.readText());
    await teacher.evaluate(() => navigator.clipboard.writeText(''));
    await teacher.getByRole('link', { name: 'Teach', exact: true }).click();
    const part = teacher.getByRole('region', { name: card });
    await part.getByRole('button', { name: /^Copy/ }).click();
    await expect.poll(clipboard).toContain('#course.');
    const { hash } = new URL(await clipboard());
    const [, points] = /min · (\d+) points/.exec(await part.innerText())!;

    await part.getByRole('link', { name: 'Present' }).click();
    await teacher.getByRole('heading', { name: slide, exact: true }).waitFor();

    // Other tests solve each kind of task with clicks. Ann brings her answers along.
    const homework = (await readAssignmentLink(hash)) as Assignment;
    const ann = await visit({ at: hash });
    const list = ann.page.getByRole('region', { name: 'Assignment', exact: true });
    await list.getByRole('heading', { name: homework.title }).waitFor();
    const dataTransfer = await ann.page.evaluateHandle((files) => {
      const carried = new DataTransfer();
      for (const [name, text] of Object.entries(files)) carried.items.add(new File([text], name));
      return carried;
    }, answersTo(homework));
    await list.dispatchEvent('drop', { dataTransfer });
    await expect.poll(() => list.getByLabel('Name or ID').inputValue()).toBe('Ann');
    const zip = await saved(ann.page, () =>
      list.getByRole('button', { name: 'Save submission' }).last().click(),
    );

    const folder = await mkdtemp(join(tmpdir(), 'homework-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    const uploads = [join(folder, 'ann.zip'), join(folder, 'bob.zip')];
    await writeFile(uploads[0]!, await readFile(zip));
    await writeFile(uploads[1]!, zipOf(answersTo(homework, 'Bob', untouched)));

    const grader = await open({ at: '#teach' });
    await grader.locator('.ready input[type="file"]').setInputFiles(uploads);
    await expect
      .poll(() => grader.locator('.grades-table tbody th + td').allInnerTexts())
      .toEqual([points, '0']);

    const { stdout } = await call(['verify', ...uploads, '--homework', option, '--grades', '-']);
    expect(stdout).toMatch(new RegExp(`^Ann,.*,${points},${points},,\\r\\nBob,.*,0,${points},`, 'm'));
  },
);

test('the first screen fits a laptop, asks for no text, and does not scroll sideways on a phone', async ({
  open,
}) => {
  const page = await open({ ...LAPTOP, at: '#teach' });
  const place = page.locator('.place-body');
  await place.getByText(/students can look up the answers/).waitFor();
  await expect.poll(() => place.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0);
  await expect
    .poll(() => place.locator('textarea, input:not([type="radio"], [type="file"])').count())
    .toBe(0);
  await isAccessible(page);

  await page.setViewportSize(PHONE);
  await expect.poll(() => place.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
});
