/** The parts of an assignment that need a real browser and server: zip files and the autograder. */
import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { strToU8, unzipSync, zipSync } from 'fflate';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { askExercise } from '../../src/engine/jobs/ask-exercise';
import { assignmentFileOf, assignmentFragment } from '../../src/share/assignment-link';
import { picksTasks, saved, usesSalt } from '../parts/teach';
import { realCore } from '../unit/real-core';
import { test } from './browser';
import { PHONE } from './tabs';
import { RECORD_FILE } from '../../src/share/submission-files';

const PUZZLES = 'puzzles-v2-safe-medium-3';

test('the autograder from the page grades a submission with the points of the form', async ({
  skip,
  open,
}) => {
  const page = await open({ at: '#teach' });
  const dialog = await picksTasks(page);
  await dialog.getByLabel('Title').fill('Week 5');
  await usesSalt(page);
  await dialog.getByRole('checkbox', { name: /^Which entries are safe/ }).check();
  await dialog.getByRole('textbox', { name: 'Points' }).fill('6');
  await dialog.getByRole('checkbox', { name: /^Two leaders at once/ }).check();
  await dialog.getByRole('button', { name: 'Copy link' }).click();
  await dialog.getByText(/Students cannot open this link/).waitFor();
  const zip = await saved(page, () => dialog.getByRole('button', { name: 'Gradescope autograder' }).click());

  const folder = await mkdtemp(join(tmpdir(), 'autograder-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const write = async (name: string, bytes: Uint8Array): Promise<void> => {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), bytes);
  };
  for (const [name, bytes] of Object.entries(unzipSync(await readFile(zip))))
    await write(`source/${name}`, bytes);

  (await realCore())();
  const ann = { exercise: PUZZLES, studentName: 'Ann', key: askExercise({ ask: 'key', salt: 'between us' }) };
  const answers = askExercise({ ask: 'puzzles', ...ann }).map(({ answer }, nth) => (nth < 2 ? answer : null));
  const answered = strToU8(askExercise({ ask: 'submission', ...ann, answers }));
  await write('submission/week-5-ann.zip', zipSync({ [`${PUZZLES}.json`]: answered }));

  const env = { AUTOGRADER: folder, PATH: `${dirname(process.execPath)}:/usr/bin:/bin` };
  skip(process.platform === 'win32', 'Gradescope starts an autograder with bash');
  execFileSync('bash', [join(folder, 'source/run_autograder')], { env });
  const results: unknown = JSON.parse(await readFile(join(folder, 'results/results.json'), 'utf8'));
  expect(results).toMatchObject({
    score: 4,
    visibility: 'after_due_date',
    tests: [
      { name: PUZZLES, score: 4, max_score: 6 },
      { name: 'two-leaders', score: 0, max_score: 6 },
      { name: 'Your upload', visibility: 'visible', output: 'No answer for: two-leaders' },
    ],
  });

  await dialog.getByRole('radio', { name: 'Submissions' }).check();
  await dialog.locator('input[type="file"]').last().setInputFiles(join(folder, 'submission/week-5-ann.zip'));
  await expect.poll(() => dialog.getByRole('row', { name: /^Ann/ }).innerText()).toMatch(/^Ann\s+4\s/);
});

const SHORT_ASSIGNMENT = { title: 'Week 7', lessons: [], exercises: [{ id: 'puzzles-v2-winners-easy-2' }] };

async function openPuzzles(page: Page): Promise<Locator> {
  const list = page.getByRole('region', { name: 'Assignment', exact: true });
  await list.getByLabel('Name or ID').fill('Ada');
  await list.getByLabel('Name or ID').press('Tab');
  await list.getByRole('button', { name: /^Who can win/ }).click();
  return list;
}

test('a tab shows the answers that another tab gives', async ({ open }) => {
  const at = await assignmentFragment(SHORT_ASSIGNMENT);
  const first = await open({ at });
  const choice = (await openPuzzles(first)).getByRole('checkbox', { name: 'S2' });
  await choice.check();

  const second = await first.context().newPage();
  await second.goto(first.url().split('#')[0]! + at);
  await (await openPuzzles(second)).getByRole('checkbox', { name: 'S2', checked: true }).click();
  await expect.poll(() => choice.isChecked()).toBe(false);
});

test('an unpacked submission brings its drafts, like its zip, also beside another file', async ({ open }) => {
  const at = await assignmentFragment({ ...SHORT_ASSIGNMENT, exercises: [{ id: 'stop-the-cluster' }] });
  const folder = await mkdtemp(join(tmpdir(), 'unpacked-'));
  onTestFinished(() => rm(folder, { recursive: true }));

  (await realCore())();
  const run = { actions: [], until_ms: 100 };
  const answer = askExercise({ ask: 'submission', exercise: 'stop-the-cluster', studentName: 'Ada', ...run });
  const draft = JSON.stringify({ ...run, actions: [{ at_ms: 50, do: 'crash', replica: 'S1' }] });
  await writeFile(join(folder, 'stop-the-cluster.json'), answer);
  await writeFile(join(folder, RECORD_FILE), JSON.stringify({ tasks: { 'stop-the-cluster': { draft } } }));
  await writeFile(join(folder, '.DS_Store'), '');
  await writeFile(join(folder, 'notes.txt'), 'Due on Friday at 23:59:00');

  const page = await open({ at });
  const task = page
    .getByRole('region', { name: 'Assignment' })
    .getByRole('button', { name: /^Stop the cluster/ });
  await task.waitFor();

  // A script cannot put a folder into a drop, but the browser's own protocol can.
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: [folder], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await browser.send('Input.dispatchDragEvent', { type, x: 300, y: 200, data });

  await page.getByText('Loaded the submission of Ada.').waitFor();
  await task.click();
  await expect.poll(() => page.getByText(/^\d of 6 actions/).innerText()).toMatch(/^1 of/);
});

test('with blocked storage, the page says so and offers the file', async ({ open }) => {
  const blockStorage = (): void => {
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('Access is denied', 'SecurityError');
      },
    });
  };
  const at = await assignmentFragment(SHORT_ASSIGNMENT);
  const page = await open({ at, panels: null, before: (tab) => tab.addInitScript(blockStorage) });
  await page.getByText('This browser cannot save your work.').waitFor();

  const list = await openPuzzles(page);
  await list.getByRole('checkbox', { name: 'S2' }).check();
  const zip = await saved(page, () => list.getByRole('button', { name: 'Download submission' }).click());
  const files = unzipSync(await readFile(zip));
  expect(Object.keys(files)).toEqual(['puzzles-v2-winners-easy-2.json', RECORD_FILE]);
});

test('on a phone, a student opens an assignment’s file from the first screen of Learn', async ({ open }) => {
  const page = await open({ viewport: PHONE, at: '#learn' });
  const button = page.getByRole('button', { name: 'Open an assignment' });
  await expect.poll(async () => (await button.boundingBox())!.y).toBeLessThan(PHONE.height / 2);

  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button.click()]);
  const file = assignmentFileOf({ title: 'Week 5', lessons: [], exercises: [{ id: 'two-leaders' }] });
  await chooser.setFiles({ name: 'a.course.json', mimeType: 'application/json', buffer: Buffer.from(file) });
  await page.getByRole('region', { name: 'Assignment' }).getByRole('heading', { name: 'Week 5' }).waitFor();
});
