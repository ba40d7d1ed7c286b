import { expect } from 'vitest';
import { chooses, exercise, lesson, worksAt } from '../learner';
import type { Person } from '../person';
import { violations } from './axe';
import { test } from './browser';

test('a chosen lesson or exercise takes the focus from the list', async ({ visit }) => {
  const she = await visit();
  const focused = () => she.page.evaluate(() => document.activeElement?.textContent);
  await she.page.getByRole('link', { name: 'Learn', exact: true }).focus();
  await chooses(she, 'Crash the only server');
  await expect.poll(focused).toBe('Store a value');
  await she.page.getByRole('link', { name: 'Learn', exact: true }).focus();
  await chooses(she, 'The first election');
  await expect.poll(focused).toBe('Whose timer runs out first?');
  for (const title of ['Two leaders at once', 'Two leaders at once']) {
    await she.page.getByRole('link', { name: 'Learn', exact: true }).focus();
    await chooses(she, title);
    await expect.poll(focused).toBe(title);
  }
});

test('a wrong prediction is not marked as right', async ({ visit }) => {
  const she = await visit();
  await chooses(she, 'The first election');
  await lesson(she).getByRole('button', { name: 'S1', exact: true }).click();
  const outcome = lesson(she).getByText('has more time left than S3');
  await expect.poll(() => outcome.getAttribute('class')).toContain('missed');
  // The chosen option keeps its size and stays in line with the others.
  const sizes = () =>
    lesson(she)
      .locator('.guide-options button')
      .evaluateAll((options) => {
        const boxes = options.map((option) => option.getBoundingClientRect());
        return new Set(boxes.map(({ top, height }) => `${top} ${height}`)).size;
      });
  await expect.poll(sizes).toBe(1);
});

test("on a phone a lesson's task and an exercise's goal are visible, whatever was open before", async ({
  visit,
}) => {
  const she = await visit({ viewport: { width: 390, height: 844 } });
  await she.page.getByRole('button', { name: 'Details' }).click();
  await she.inspector.waitFor();
  await chooses(she, 'Crash the only server');
  await she.inspector.waitFor({ state: 'detached' });
  // The first paragraph has only two lines, so the second counts too.
  for (const text of ['S1 is a server', 'Store the value 1']) {
    await expect.poll(() => linesInSight(she, text)).toBeGreaterThan(1);
  }
  // The task and the logs stay in view beside the form.
  await she.page.getByRole('button', { name: 'Client', exact: true }).click();
  await she.client.getByRole('button', { name: 'Send' }).click({ trial: true });
  await expect.poll(() => she.logsOnStage()).toMatch(/ of [2-9]$/);
  await lesson(she).getByRole('button', { name: 'Put x = 1' }).click({ trial: true });
  await expect.poll(() => linesInSight(she, 'S1 is a server')).toBeGreaterThan(1);

  for (const title of ['A split vote', 'Two leaders at once', 'Figure 8']) {
    await worksAt(she, title);
    await exercise(she).getByRole('button', { name: 'Check' }).scrollIntoViewIfNeeded();
    await she.page.getByRole('button', { name: 'Client', exact: true }).click();
    await expect.poll(() => goalsOutOfSight(she), { message: title }).toBe(0);
  }
  await she.stage.getByRole('button', { name: 'Why?' }).click({ trial: true });
  // A circle of this size shows its term.
  const circle = await she.replica('S1').locator('.body').boundingBox();
  expect(circle!.width).toBeGreaterThanOrEqual(30);
  await exercise(she).getByRole('button', { name: 'Read all' }).click();
  await expect.poll(() => outOfSight(she, '.prose')).toBe(0);
});

test('on a small phone, all choices of a question are in view', async ({ visit }) => {
  const she = await visit({
    panels: '',
    at: '#lesson.02-first-election',
    viewport: { width: 360, height: 640 },
  });
  const overflow = () =>
    lesson(she)
      .locator('.guide-options')
      .evaluate(
        (options) =>
          options.getBoundingClientRect().bottom -
          options.closest('.guide-body')!.getBoundingClientRect().bottom,
      );
  await expect.poll(overflow).toBeLessThan(1);
});

test('the rules are accessible, and print on one page', async ({ open }) => {
  const page = await open({ panels: '', at: '#rules.elections' });
  await page.getByText('Vote for yourself.').waitFor();
  await expect.poll(() => violations(page, true)).toEqual([]);

  const margin = { top: '15mm', right: '15mm', bottom: '15mm', left: '15mm' };
  for (const format of ['Letter', 'A4']) {
    const pdf = await page.pdf({ format, margin });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g), format).toHaveLength(1);
  }
});

test.for([
  [390, 844],
  [1366, 768],
] as const)('at %i×%i the map fits one screen, and is accessible', async ([width, height], { open }) => {
  const page = await open({ panels: '', at: '#learn', viewport: { width, height } });
  const map = page.getByRole('region', { name: 'Chapters' });
  await expect.poll(() => map.getByRole('listitem').count()).toBe(12);
  await expect
    .poll(() => map.evaluate((element) => element.getBoundingClientRect().bottom))
    .toBeLessThan(height);
  await expect.poll(() => violations(page, true)).toEqual([]);
});

test.for([
  [390, 844],
  [1024, 768],
])('at %i×%i an exercise opens with its goal visible', async ([width, height], { visit }) => {
  const she = await visit({ viewport: { width: width!, height: height! } });
  for (const title of ['Two leaders at once', 'Tune the timeouts', 'Figure 8', 'Find the bug']) {
    await chooses(she, title);
    await exercise(she).getByRole('heading', { name: title }).waitFor();
    await expect.poll(() => exercise(she).locator('.goal li').count()).toBeGreaterThan(1);
    await expect.poll(() => goalsOutOfSight(she), { message: title }).toBe(0);
  }
  await she.picks('Options', 'Save a submission');
  await exercise(she).getByLabel('Name or ID').waitFor();
  await expect.poll(() => outOfSight(she, '#student-name')).toBe(0);
});

test('a phone in landscape shows lesson, stage and tools side by side, and a panel replaces the lesson', async ({
  visit,
}) => {
  const she = await visit({ viewport: { width: 844, height: 390 } });
  await chooses(she, 'Crash the only server');
  await expect.poll(() => linesInSight(she, 'Raft keeps a service')).toBeGreaterThan(2);
  await she.toolbar.getByRole('button', { name: 'Network' }).click({ trial: true });
  await she.replica('S1').click({ trial: true });
  await she.setSpeed('1');

  // The form replaces the text until it closes.
  const tab = she.page.getByRole('button', { name: 'Client', exact: true });
  await tab.click();
  await she.asks('put x 1');
  await tab.click();
  await lesson(she).getByText('Done', { exact: true }).waitFor();

  await chooses(she, 'A network partition');
  await lesson(she).waitFor();
  const back = she.page.getByRole('button', { name: 'Back to the lesson' });
  await expect.poll(() => back.isVisible()).toBe(false);
  await she.page.getByRole('navigation', { name: 'Panels' }).getByRole('button', { name: 'Client' }).click();
  await expect.poll(() => lesson(she).isVisible()).toBe(false);
  await back.click();
  await expect.poll(() => lesson(she).isVisible()).toBe(true);
});

/** The number of visible lines of a paragraph. */
async function linesInSight(she: Person, text: string): Promise<number> {
  const paragraph = lesson(she).locator('p').filter({ hasText: text }).first();
  return paragraph.evaluate((element) => {
    const room = element.closest('.guide-body')!.getBoundingClientRect();
    const { top, bottom } = element.getBoundingClientRect();
    const seen = Math.min(bottom, room.bottom) - Math.max(top, room.top);
    // Layout rounds each line down to a 64th of a pixel.
    return Math.floor((seen + 0.1) / parseFloat(getComputedStyle(element).lineHeight));
  });
}

const goalsOutOfSight = (she: Person): Promise<number> => outOfSight(she, '.goal li');

/** The number of an exercise's parts that are scrolled out of view. */
function outOfSight(she: Person, parts: string): Promise<number> {
  return exercise(she)
    .locator('.guide-body')
    .evaluate((body, all) => {
      const room = body.getBoundingClientRect();
      const found = [...body.querySelectorAll(all)].map((part) => part.getBoundingClientRect());
      return found.filter(({ top, bottom }) => top < room.top || bottom > room.bottom).length;
    }, parts);
}

test('Learn leads to the real bugs, and the gallery’s list to its other chapters', async ({ visit }) => {
  const she = await visit();
  const gallery = she.page.getByRole('main', { name: 'Scenarios' });
  const topOf = async (name: string) => (await gallery.getByRole('heading', { name }).boundingBox())!.y;
  await she.page.keyboard.press('j');
  await she.page.getByRole('link', { name: 'All practice', exact: true }).click();
  await she.page.getByRole('link', { name: /^Bugs that really happened/ }).click();
  await expect.poll(() => gallery.locator(':focus').innerText()).toContain('two single-server changes');
  const top = await topOf('Bugs that really happened');
  expect(top).toBeLessThan(200);
  await gallery
    .getByRole('navigation', { name: 'Chapters' })
    .getByRole('button', { name: 'The log' })
    .click();
  await expect.poll(async () => Math.abs((await topOf('The log')) - top)).toBeLessThan(2);
});
