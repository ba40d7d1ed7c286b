import axe from 'axe-core';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { test } from './browser';
import type { Person } from './person';

const SIZES = { desktop: [1440, 900], tablet: [1024, 768], phone: [390, 844] } as const;

/** What axe-core objects to, each with the first elements concerned. */
async function objections(page: Page, only?: string): Promise<string[]> {
  const found = await page.evaluate(async (rule) => {
    if (getComputedStyle(document.documentElement).opacity === '0') throw new Error('axe needs `painted`');
    const checker = (globalThis as unknown as { axe: typeof axe }).axe;
    // What is on its way in or out has colours that nobody reads.
    await Promise.all(document.getAnimations().map((animation) => animation.finished.catch(() => null)));
    const run = rule === undefined ? {} : { runOnly: [rule] };
    const { violations } = await checker.run(document, { resultTypes: ['violations'], ...run });
    return violations.map(
      ({ id, nodes }) =>
        `${id}: ${nodes
          .slice(0, 3)
          .map((node) => node.html)
          .join(' ')}`,
    );
  }, only);
  return found;
}

/** Every part of the page that is not always there, opened one after the other. */
async function* parts(she: Person, phone: boolean): AsyncGenerator<string> {
  const { page } = she;
  yield 'the page';
  const { name } = await she.seesLeader();
  await she.clicks(name);
  if (phone) {
    for (const panel of ['Details', 'Events', 'Client', 'Logs']) {
      await page.getByRole('navigation', { name: 'Panels' }).getByRole('button', { name: panel }).click();
      await page.getByRole('region', { name: panel }).waitFor();
      yield `the sheet ${panel}`;
    }
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
  } else {
    if (!(await she.inspector.isVisible())) await she.picks('View', 'Details');
    await page.getByRole('button', { name: 'Deselect' }).waitFor();
    yield 'a replica';
  }
  await page.keyboard.press('y');
  await page.getByRole('region', { name: 'History' }).getByText('Linearizable', { exact: true }).waitFor();
  yield 'the history';
  await page.keyboard.press('y');
  if (phone) await page.keyboard.press('Escape');
  await page.keyboard.press('v');
  await page.getByRole('button', { name: 'Run simple-1' }).click();
  await page.getByText(/^(passed|failed)$/).waitFor();
  yield 'the course tests';
  await page.keyboard.press('Escape');
  await page.getByRole('dialog', { name: 'Course tests' }).waitFor({ state: 'detached' });
  for (const [key, name] of Object.entries({ s: 'Settings', g: 'Cut groups', '?': 'Keyboard shortcuts' })) {
    await page.keyboard.press(key);
    await page.getByRole('dialog', { name }).waitFor();
    yield name;
    await page.keyboard.press('Escape');
    await page.getByRole('dialog', { name }).waitFor({ state: 'detached' });
  }
  await page.keyboard.press('o');
  await page.getByRole('button', { name: 'Paste…' }).waitFor();
  yield 'the menu of scenarios';
  await page.getByRole('button', { name: 'Paste…' }).click();
  await page.getByRole('dialog', { name: 'Paste a scenario' }).waitFor();
  yield 'the dialog to paste';
  await page.keyboard.press('Escape');
  await she.clicks('S1', 'right');
  await page.getByRole('menu', { name: 'S1' }).waitFor();
  yield 'the menu of a replica';
}

/** A lesson, an exercise, and all that teachers have. */
async function* lessons({ page }: Person): AsyncGenerator<string> {
  await page.keyboard.press('j');
  await page.getByRole('button', { name: 'Shrink it' }).waitFor();
  yield 'the list';
  await page.getByRole('button', { name: 'The first election' }).click();
  const lesson = page.getByRole('region', { name: 'Lesson' });
  await lesson.getByRole('button', { name: 'S1', exact: true }).click();
  await lesson.getByText('No, the answer').waitFor();
  yield 'a lesson';
  await page.keyboard.press('j');
  await page.getByRole('button', { name: 'Who wins?' }).click();
  const card = page.getByRole('region', { name: 'Exercise' });
  await card.getByRole('button', { name: 'Hint 1 of 3' }).click();
  yield 'a prediction';
  await page.keyboard.press('j');
  await page.getByRole('button', { name: 'Shrink it' }).click();
  await card.getByRole('list', { name: 'Actions' }).getByRole('checkbox').first().uncheck();
  await card.getByRole('button', { name: 'Check' }).click();
  await card.getByText('Not solved yet').waitFor();
  yield 'an exercise that is not solved yet';
  await page.keyboard.press('j');
  await page.getByRole('button', { name: 'For teachers…' }).click();
  const dialog = page.getByRole('dialog', { name: 'For teachers' });
  await dialog.getByRole('checkbox', { name: /^Two leaders at once/ }).check();
  yield 'setting up a course';
  await dialog.getByRole('radio', { name: 'Hand-ins' }).check();
  const broken = { name: 'ada.json', mimeType: 'application/json', buffer: Buffer.from('{ "hand_in": 1') };
  await dialog.getByLabel('Choose files…', { exact: true }).last().setInputFiles([broken]);
  await dialog.getByRole('button', { name: 'truncated' }).click();
  yield 'the table of hand-ins';
  await dialog.getByRole('radio', { name: 'Write an exercise' }).check();
  await dialog.getByText('can be used').waitFor();
  yield 'an exercise as a form';
  await dialog.getByLabel('Id, in links').fill('No id');
  await dialog.getByText('Something is wrong').waitFor();
  yield 'what is wrong with it';
  await dialog.getByRole('radio', { name: 'JSON' }).check();
  await dialog.getByRole('textbox', { name: 'The exercise, as JSON' }).waitFor();
  yield 'the same as its text';
}

for (const [device, colorScheme] of [
  ['desktop', 'light'],
  ['phone', 'dark'],
] as const) {
  test(`axe-core finds nothing in lessons and for teachers on a ${device}, ${colorScheme}`, async ({
    visit,
  }) => {
    const [width, height] = SIZES[device];
    const she = await visit({ viewport: { width, height }, colorScheme });
    await she.page.evaluate(axe.source);
    const found: Record<string, string[]> = {};
    for await (const part of lessons(she)) {
      const here = await objections(she.page);
      if (here.length > 0) found[part] = here;
    }
    expect(found).toEqual({});
  });
}

for (const [device, [width, height]] of Object.entries(SIZES)) {
  test(`axe-core finds nothing on a ${device}, light and dark`, async ({ visit }) => {
    const she = await visit({ viewport: { width, height }, colorScheme: 'light' });
    await she.seesLeader();
    await she.pause();
    await she.page.evaluate(axe.source);
    const found: Record<string, string[]> = {};
    for await (const part of parts(she, device === 'phone')) {
      const here = await objections(she.page);
      // Only the colours differ in the dark.
      await she.page.emulateMedia({ colorScheme: 'dark' });
      here.push(...(await objections(she.page, 'color-contrast')));
      await she.page.emulateMedia({ colorScheme: 'light' });
      if (here.length > 0) found[part] = here;
    }
    expect(found).toEqual({});
  });
}
