import type { Locator, Route } from 'playwright-core';
import { expect } from 'vitest';
import { HEARTBEATS_HALF_WAY, ORDERLY } from '../clusters';
import { Person } from '../person';
import { test } from './browser';

const said = (she: Person, name: string) => she.replica(name).getAttribute('aria-label');

test('a key pressed during loading takes effect once the cluster runs', async ({ open }) => {
  let comes = (): void => undefined;
  const pressed = new Promise<void>((resolve) => (comes = resolve));
  const page = await open({
    before: (loading) =>
      loading.route(/\.wasm$/, async (route) => {
        await pressed;
        await route.continue();
      }),
  });
  const she = new Person(page);
  await she.stage.waitFor();
  // Nothing happens yet, so the user presses it again.
  for (const key of ['s', 's', '0', 'Space']) await page.keyboard.press(key);
  comes();
  await she.settings.waitFor();
  await she.diagram.waitFor();
  await she.untilClock(10);
  await she.playControls.getByRole('button', { name: 'Pause' }).waitFor();
});

test('the whole page works without a pointer', async ({ visit }) => {
  const she = await visit();
  const { keyboard } = she.page;
  await she.seesLeader();

  // Open a scenario from the menu.
  await keyboard.press('o');
  await she.page.locator('[type="search"]:focus').waitFor();
  await keyboard.press('ArrowDown');
  await keyboard.press('Enter');
  await she.seesRun('An election, step by step');

  // Control time.
  await keyboard.press('Space');
  await keyboard.press('+');
  await keyboard.press('+');
  await she.seesLeader();
  await keyboard.press('Space');
  await she.standsStill();
  const events = await she.counter('Events');
  await keyboard.press('.');
  await expect.poll(() => she.counter('Events')).toBe(events + 1);

  // Select a replica, and open its details again: the tour has closed the panels.
  await keyboard.press('3');
  await she.page
    .getByRole('group', { name: 'Actions for S3' })
    .getByRole('button', { name: 'Details' })
    .press('Enter');
  await expect.poll(() => she.inspector.getByRole('heading', { level: 2 }).innerText()).toMatch(/^S3/);
  await keyboard.press('c');
  await expect.poll(() => said(she, 'S3')).toContain('crashed');
  await keyboard.press('c');
  await expect.poll(() => said(she, 'S3')).toContain('up');
  await keyboard.press('i');
  await she.inspector.getByRole('button', { name: 'Reconnect' }).waitFor();
  await keyboard.press('h');
  await she.inspector.getByRole('button', { name: 'Isolate' }).waitFor();

  // Cut between two groups without drawing, then enter and leave the drawing tool.
  await keyboard.press('g');
  const groups = she.page.getByRole('dialog', { name: 'Partition the network' });
  await groups.waitFor();
  await keyboard.press('Tab');
  await keyboard.press('Tab');
  await keyboard.press('ArrowRight');
  await groups.getByText('12 directed links').waitFor();
  await keyboard.press('Enter');
  await groups.waitFor({ state: 'detached' });
  await expect.poll(() => she.item('Heal all').isEnabled()).toBe(true);
  await keyboard.press('h');
  await expect.poll(() => she.item('Heal all').isDisabled()).toBe(true);
  await keyboard.press('x');
  await she.stage.getByText('Draw a line across links to cut them.').waitFor();
  await keyboard.press('Escape');
  await she.stage.getByText('Draw a line across links to cut them.').waitFor({ state: 'detached' });

  // Type a request and send it with Enter.
  await keyboard.press('p');
  await keyboard.type('put city Os');

  // The Enter that ends an input method's word sends nothing.
  const devTools = await she.page.context().newCDPSession(she.page);
  await devTools.send('Input.imeSetComposition', { text: 'lo', selectionStart: 2, selectionEnd: 2 });
  const handled = { type: 'keyDown', windowsVirtualKeyCode: 229 } as const;
  await devTools.send('Input.dispatchKeyEvent', { ...handled, key: 'Enter', text: '\r' });
  await keyboard.insertText('l');

  // Safari's Escape comes after the composition has ended, and must not leave the field.
  await devTools.send('Input.dispatchKeyEvent', { ...handled, key: 'Escape' });

  // Android's Send key is an ordinary Enter, while the last word is still in composition.
  await devTools.send('Input.imeSetComposition', { text: 'o', selectionStart: 1, selectionEnd: 1 });
  await expect.poll(() => she.request.inputValue()).toBe('put city Oslo');
  await keyboard.press('Enter');
  await expect.poll(() => she.request.inputValue()).toBe('');
  await keyboard.press('Escape');
  await keyboard.press('Space');
  await she.seesAnswer(/put city=.*Oslo .*\bok\b/);

  // The shortcut list names the keys used above.
  await keyboard.press('?');
  const sheet = she.page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await sheet.getByText(/Crash or restart the selected/).waitFor();
  await keyboard.press('Escape');
  await sheet.waitFor({ state: 'detached' });
});

test('a line that is typed while a client joins stands alone, and keys leave the field', async ({
  visit,
}) => {
  const she = await visit({ panels: '', at: '#play' });
  const { keyboard } = she.page;
  const examples = she.page.getByRole('group', { name: 'Examples' });
  await she.seesLeader();

  // The client cannot join before this script has loaded.
  const held: Route[] = [];
  await she.page.route(/add-member/, (route) => void held.push(route));
  await she.request.fill('C2: put a 1');
  await keyboard.press('Enter');
  await expect.poll(() => held.length).toBe(1);

  await keyboard.type('get a');
  await expect.poll(() => she.request.inputValue()).toBe('get a');
  await keyboard.press('Enter');
  await held[0]!.continue();
  await expect.poll(() => she.request.inputValue()).toBe('');

  await keyboard.press('ArrowDown');
  await examples.waitFor();
  await keyboard.press('Tab');
  await keyboard.press('Escape');
  await examples.waitFor({ state: 'detached' });

  await she.request.clear();
  await examples.waitFor();
  await keyboard.press('F6');
  await examples.waitFor({ state: 'detached' });
});

test('the field refuses several lines, and has the focus again after a click on Crash', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#play' });
  const { name } = await she.seesLeader();

  await she.request.evaluate((field) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'put a 1\nput b 2');
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }));
  });
  await she.page.getByText('Send one line at a time').waitFor();

  await she.stage.locator(`.replica[data-name="${name}"] .body`).click();
  await she.stage.getByRole('button', { name: 'Crash', exact: true }).click();
  await expect.poll(() => said(she, name)).toContain('crashed');
  await she.page.keyboard.type('put a 1');
  await expect.poll(() => she.request.inputValue()).toBe('put a 1');
});

test('in a narrow window, the line after a sent one is typed into the field too', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#play', viewport: { width: 600, height: 800 } });
  const { keyboard } = she.page;
  await she.seesLeader();

  await keyboard.press('p');
  await she.page.getByRole('group', { name: 'Examples' }).waitFor();
  await keyboard.type('put city Oslo');
  await keyboard.press('Enter');
  await expect.poll(() => she.request.inputValue()).toBe('');

  await keyboard.type('get city');
  await expect.poll(() => she.request.inputValue()).toBe('get city');
});

test('Tab reaches the replicas, the messages, the logs and the events, and each shows its focus', async ({
  visit,
}) => {
  const she = await visit();
  await she.seesLeader();
  await she.page.keyboard.press('Space');
  await she.standsStill();
  const reached = new Set<string>();
  const unmarked: string[] = [];
  for (let stops = 0; stops < 60; stops++) {
    await she.page.keyboard.press('Tab');
    const stop = await she.page.evaluate(() => {
      const at = document.activeElement!;
      const style = getComputedStyle(at);
      const rings = [
        at,
        ...at.querySelectorAll('*'),
        at.parentElement!,
        ...(at.parentElement?.children ?? []),
      ];
      const marked = rings.some((one) => {
        const { outlineStyle, outlineWidth, boxShadow, stroke } = getComputedStyle(one);
        if (one.classList.contains('halo')) return stroke !== 'none';
        return (outlineStyle !== 'none' && parseFloat(outlineWidth) > 0) || boxShadow !== 'none';
      });
      const name = at.getAttribute('aria-label') ?? (at.textContent || at.id);
      return { name, marked: marked || style.stroke !== 'none', end: at === document.body };
    });
    if (stop.end) break;
    reached.add(stop.name);
    if (!stop.marked) unmarked.push(stop.name);
  }
  const all = [...reached].join('\n');
  expect(all).toMatch(/^S1, /m);
  expect(all).toMatch(/^Messages in flight/m);
  expect(all).toMatch(/^Log entries/m);
  expect(all).toMatch(/^Events, newest last/m);
  expect(all).toMatch(/^Speed/m);
  expect(unmarked).toEqual([]);
});

test('dialogs opened in quick succession all open', async ({ visit }) => {
  const she = await visit();
  await she.pause();
  const names = { '?': 'Keyboard shortcuts', g: 'Partition the network', s: 'Settings' };
  for (let round = 0; round < 3; round++) {
    for (const [key, name] of Object.entries(names)) {
      await she.page.keyboard.press(key);
      await she.page.getByRole('dialog', { name }).waitFor();
      await she.page.keyboard.press('Escape');
      await she.page.getByRole('dialog').waitFor({ state: 'detached' });
    }
  }
});

test('keys typed while Find loads do not affect the run', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(700, ORDERLY);
  const field = she.find.getByRole('combobox', { name: /Predicate|Words/ });
  // The first use fetches the panel's code.
  await she.page.keyboard.press('f');
  await she.page.keyboard.type('em some', { delay: 0 });
  await field.waitFor();
  await expect.poll(() => she.clock()).toBe(700);
  await expect.poll(() => she.page.getByRole('dialog').count()).toBe(0);
  await expect.poll(() => she.page.getByText('Election timers run out').count()).toBe(0);
  await field.fill('not S3.up');
  await expect.poll(() => field.inputValue()).toBe('not S3.up');
});

test('Space presses a button focused by keyboard, but toggles play after a click', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(100, ORDERLY);
  await she.clicks('S3');
  await she.inspector.getByRole('button', { name: 'Crash', exact: true }).click();
  const restart = she.inspector.getByRole('button', { name: 'Restart' });
  await restart.waitFor();
  await she.page.keyboard.press('Space');
  await she.playControls.getByRole('button', { name: 'Pause' }).waitFor();
  await she.page.keyboard.press('Space');
  await she.standsStill();
  await expect.poll(() => said(she, 'S3')).toContain('crashed');

  // A clicked replica is already selected, so Space toggles play there too.
  await she.clicks('S3');
  await she.page.keyboard.press('Space');
  await she.playControls.getByRole('button', { name: 'Pause' }).waitFor();
  await she.page.keyboard.press('Space');
  await she.standsStill();

  await she.inspector.getByRole('button', { name: 'Deselect' }).focus();
  while (!(await isFocused(restart))) await she.page.keyboard.press('Tab');
  await she.page.keyboard.press('Space');
  await expect.poll(() => said(she, 'S3')).toContain('up');
});

test('keyboard focus stays in place when the pressed button stops being available', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(HEARTBEATS_HALF_WAY, ORDERLY);
  await she.clicks('S3');
  await she.page.keyboard.press('i');
  const heal = she.item('Heal all');
  await expect.poll(() => heal.isEnabled()).toBe(true);
  const network = she.toolbar.getByRole('button', { name: 'Network' });
  await network.focus();
  await she.page.keyboard.press('Enter');
  await she.toolbar.getByRole('switch').waitFor();
  for (let tabs = 0; tabs < 12 && !(await isFocused(heal)); tabs++) await she.page.keyboard.press('Tab');
  await she.page.keyboard.press('Enter');
  await expect.poll(() => heal.isDisabled()).toBe(true);
  await expect.poll(() => isFocused(network)).toBe(true);

  await expect.poll(() => she.inFlight()).toHaveLength(4);
  await she.page.keyboard.press('ArrowDown');
  await she.page.keyboard.press('Enter');
  await she.inspector.getByRole('button', { name: 'Drop' }).focus();
  await she.page.keyboard.press('Enter');
  await she.inspector.getByText(/^Dropped manually/).waitFor();
  await expect.poll(() => isFocused(she.inspector)).toBe(true);
});

const isFocused = (element: Locator): Promise<boolean> =>
  element.evaluate((one) => one === document.activeElement);

test.for([
  ['the core', /\.wasm$/],
  ['the Client panel', /\/client-[^/]*\.js$/],
] as const)('a request that is typed before %s has loaded loses no letter', async ([, file], { open }) => {
  let comes = (): void => undefined;
  const typed = new Promise<void>((resolve) => (comes = resolve));
  const page = await open({
    panels: null,
    before: (loading) => loading.route(file, (route) => typed.then(() => route.continue())),
  });
  const she = new Person(page);
  await she.stage.waitFor();
  if (!file.test('core.wasm')) await page.getByRole('region', { name: 'Introduction' }).waitFor();

  await page.keyboard.type('pput color red\nget co');
  comes();
  await page.keyboard.type('lor');

  await expect.poll(() => she.request.inputValue()).toBe('get color');
  await she.seesAnswer(/put color=red/);
});
