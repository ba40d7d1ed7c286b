import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Frame, Page } from 'playwright-core';
import { expect, inject } from 'vitest';
import { PANELS, type Panel } from '../../src/embed/parameters';
import type { Stamped } from '../../src/engine/protocol/protocol';
import { fragmentOf, readLink } from '../../src/share/link';
import { ORDERLY } from '../clusters';
import { Person } from '../person';
import { test as base } from './browser';
import { DESKTOP, PHONE, type TabOptions } from './tabs';

interface How {
  width?: number;
  height?: number;
  host?: string;
  /** The frame's HTML, in place of one with the address and the size. */
  snippet?: string;
  tab?: TabOptions;
}

interface Fixtures {
  /**
   * Embeds the page, with this URL suffix, in another origin: another site, where browsers deny all storage,
   * or another port of this one.
   */
  embeds: (at: string, how?: How) => Promise<{ page: Page; frame: Frame }>;
}

const test = base.extend<Fixtures>({
  embeds: async ({ tabs, problems }, use) => {
    const site = inject('pageAddress');
    const server = createServer((request, response) => {
      const given = new URL(request.url!, 'http://elsewhere').searchParams;
      response.setHeader('content-type', 'text/html');
      // Chromium gives a frame in an unpainted page only one animation frame per second.
      response.end(
        `<!doctype html><html data-painted><meta name="viewport" content="width=device-width"><title>A course</title>${given.get('html')}`,
      );
    });
    await new Promise<void>((ready) => server.listen(0, ready));
    const { port } = server.address() as AddressInfo;
    await use(async (at, { width = 640, height = 400, host = '127.0.0.1', snippet, tab } = {}) => {
      const page = await tabs.take(`http://${host}:${port}/`, { serviceWorkers: 'allow', ...tab });
      page.on('pageerror', (error) => problems.push(`uncaught: ${error.message}`));
      const html = snippet ?? `<iframe src="${site}${at}" width="${width}" height="${height}"></iframe>`;
      const query = new URLSearchParams({ html });
      await page.goto(`http://${host}:${port}/?${query.toString()}`);
      const frame = page.frames().find((one) => one !== page.mainFrame())!;
      await frame.locator('.embed').waitFor();
      return { page, frame };
    });
    await tabs.release(false);
    server.close();
  },
});

test("an embed stores nothing, registers no service worker and leaves the host page's URL alone", async ({
  embeds,
}) => {
  const { page, frame } = await embeds('?embed&theme=dark', { host: 'localhost' });
  const address = page.url();
  await frame.getByRole('button', { name: /leader, term/ }).waitFor();
  await frame.getByRole('button', { name: 'Pause' }).click();
  await expect.poll(() => new URL(frame.url()).hash).toMatch(/^#3\./);
  const stored = await frame.evaluate(async () => ({
    local: localStorage.length,
    session: sessionStorage.length,
    cookies: document.cookie,
    workers: (await navigator.serviceWorker.getRegistrations()).length,
    caches: (await caches.keys()).length,
    databases: (await indexedDB.databases()).length,
    theme: document.documentElement.dataset['theme'],
  }));
  expect(stored).toEqual({
    local: 0,
    session: 0,
    cookies: '',
    workers: 0,
    caches: 0,
    databases: 0,
    theme: 'dark',
  });
  expect(page.url()).toBe(address);
});

test('an embed leaves the assignment that its tab has open', async ({ open }) => {
  const key = 'raft-playground.course';
  const page = await open({
    at: '?embed#scenario.figure-7',
    before: (tab) => tab.addInitScript((name) => sessionStorage.setItem(name, 'week-5'), key),
  });
  await page.getByRole('region', { name: 'Tour' }).waitFor();
  await expect.poll(() => page.evaluate((name) => sessionStorage.getItem(name), key)).toBe('week-5');
});

test('an embed runs in another origin, and its link opens the full page at the same run', async ({
  embeds,
}) => {
  const { page, frame } = await embeds('?embed', { width: 320, height: 240 });
  await frame.getByRole('button', { name: /leader, term/ }).waitFor();
  await frame.getByRole('button', { name: 'Pause' }).click();
  await frame.locator('.play-controls[data-still="true"]').waitFor();
  const clock = await frame.locator('.digits').innerText();
  const link = frame.getByRole('link', { name: 'Open in Raft Playground' });
  await link.hover();
  await expect.poll(() => link.getAttribute('href')).toMatch(/\/#3\./);
  const [opened] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
  const she = new Person(opened);
  await expect.poll(() => she.playControls.locator('.digits').innerText()).toBe(clock);
  expect(new URL(opened.url()).search).toBe('');
  await expect.poll(() => opened.evaluate(() => window.opener as unknown)).toBeNull();
});

test('panels without a stage take the full width', async ({ open }) => {
  for (const panels of ['events', 'events,inspector,client']) {
    const page = await open({ at: `?embed=${panels}`, viewport: { width: 900, height: 400 } });
    const widths = () =>
      page
        .locator('.embed-side > *')
        .evaluateAll((all) => all.reduce((sum, one) => sum + one.getBoundingClientRect().width, 0));
    await expect.poll(widths, { message: panels }).toBe(900);
  }
});

/** The part of each panel that a reader came for, and its least height. */
const CONTENT: Record<Panel, [selector: string, height: number]> = {
  stage: ['.scene-field', 160],
  logs: ['.scene-field[data-logs^="table"]', 160],
  transport: ['.play-controls', 36],
  diagram: ['.diagram-field', 60],
  history: ['.history', 160],
  events: ['.embed-side [aria-label="Events"]', 120],
  inspector: ['.embed-side [aria-label="Details"]', 120],
  client: ['.embed-side [aria-label="Client"]', 120],
  toolbar: ['.toolbar', 28],
  sentence: ['.say', 40],
};

const SIZES = [
  { width: 320, height: 240 },
  { width: 374, height: 620 },
  { width: 600, height: 300 },
  { width: 800, height: 440 },
  { width: 1200, height: 700 },
];

/** Scrolls as a reader can, and returns the panels of which less than their least height or the whole room shows. */
function hiddenPanels(wanted: (readonly [Panel, [string, number]])[]): Panel[] {
  const isShown = (selector: string, min: number): boolean => {
    const content = document.querySelector(selector);
    if (!content || content.getBoundingClientRect().height < min) return false;

    let seen = content.getBoundingClientRect().height;
    for (let outer = content.parentElement; outer; outer = outer.parentElement) {
      const [box, room] = [content.getBoundingClientRect(), outer.getBoundingClientRect()];
      const { overflowY } = getComputedStyle(outer);
      if (overflowY === 'auto') return seen >= min && room.height >= 100 && room.bottom <= innerHeight + 1;
      if (overflowY !== 'visible')
        seen = Math.min(seen, Math.min(box.bottom, room.bottom) - Math.max(box.top, room.top));
    }
    return seen >= min && content.getBoundingClientRect().bottom <= innerHeight + 1;
  };
  return wanted.filter(([, content]) => !isShown(...content)).map(([panel]) => panel);
}

test.for(PANELS)('%s is shown at every size, beside each other panel', async (one, { open }) => {
  const later = PANELS.slice(PANELS.indexOf(one) + 1);
  // The last panel has been in every pair, so it gets all the others at once.
  const choices = later.length > 0 ? later.map((other) => [one, other]) : [PANELS];
  const page = await open({ at: '?embed', reducedMotion: 'reduce' });

  for (const panels of choices) {
    await page.goto(`${inject('pageAddress')}?embed=${panels.join()}#scenario.figure-7`);
    const wanted = panels.map((panel) => [panel, CONTENT[panel]] as const);
    for (const size of SIZES) {
      await page.setViewportSize(size);
      const message = `${panels.join()} at ${size.width}×${size.height}`;
      await expect.poll(() => page.evaluate(hiddenPanels, wanted), { message }).toEqual([]);
    }
  }
});

test('an embed with the stage and the logs switches between table and ring', async ({ embeds }) => {
  const { frame } = await embeds('?embed=stage,transport,logs,diagram', { width: 800, height: 440 });
  const logs = () => frame.locator('.scene-field').getAttribute('data-logs');
  await expect.poll(logs).toMatch(/^table/);
  await frame.getByRole('button', { name: 'Ring' }).click();
  await expect.poll(logs).not.toMatch(/^table/);
  await frame.getByRole('button', { name: 'Table' }).click();
  await expect.poll(logs).toMatch(/^table/);
});

test.for([
  { device: 'a laptop', tab: { viewport: DESKTOP } },
  { device: 'a phone', tab: { viewport: PHONE, isMobile: true, hasTouch: true } },
])(
  'on $device, a reader of the copied snippet can put, get, crash and cut',
  async ({ tab }, { visit, embeds }) => {
    const she = await visit({ panels: '', permissions: ['clipboard-read', 'clipboard-write'] });
    await she.seesLeader();
    await she.page.getByRole('button', { name: 'Share' }).click();
    await she.page.getByRole('button', { name: 'Copy embed HTML' }).click();
    await she.seesNotice(/The HTML for this run was copied/);
    const snippet = await she.page.evaluate(() => navigator.clipboard.readText());

    const { page, frame } = await embeds('', { snippet, tab });
    const button = (name: string | RegExp) => frame.getByRole('button', { name, exact: true });
    // An answer is on screen only for a while, so the frame collects what it announces.
    const announced = await frame.evaluateHandle(() => {
      const texts: string[] = [];
      const announcer = document.querySelector('.announcer')!;
      new MutationObserver(() => texts.push(announcer.textContent)).observe(announcer, { childList: true });
      return texts;
    });
    const answer = (text: RegExp) =>
      expect.poll(async () => (await announced.jsonValue()).join('\n')).toMatch(text);
    await button(/leader, term/).waitFor();
    await expect
      .poll(() => frame.locator('.scene-field').getAttribute('data-logs'))
      .toMatch(/^ring of [2-4]/);

    await button(/^C1/).locator('.body').click();
    await button('Send a request…').click();
    await frame.getByRole('textbox', { name: 'Request' }).pressSequentially('put x blue');
    await button('Send').click();
    await answer(/^put.*blue.*: ok/m);
    await button(/^Get\b/).click();
    await answer(/^get.*blue/m);
    await button(/^Put x=/).click();
    await frame.locator('.scene-caption b').waitFor();
    await button('Pause').click();

    await button(/leader, term/)
      .locator('.body')
      .click();
    await button('Crash').click();
    await button(/^S\d, down/).waitFor();

    await button('Network').click();
    await frame.getByText('Cut links').click();
    const field = (await frame.locator('.scene-field').boundingBox())!;
    await page.mouse.move(field.x + 4, field.y + 0.55 * field.height);
    await page.mouse.down();
    await page.mouse.move(field.x + field.width - 4, field.y + 0.55 * field.height, { steps: 8 });
    await page.mouse.up();
    await button('Network').click();
    const heal = frame.locator('.menu button', { hasText: 'Heal all' });
    await expect.poll(() => heal.getAttribute('aria-disabled')).not.toBe('true');

    await frame.getByText('Partition…').click();
    await frame.getByRole('dialog').waitFor();
  },
);

test('a finger scrolls the page around an embed, unless it drags the crown', async ({ embeds }) => {
  const address = `${inject('pageAddress')}?embed`;
  const snippet = `<iframe src="${address}" width="100%" height="440"></iframe><div style="height: 3000px"></div>`;
  const tab = { viewport: PHONE, isMobile: true, hasTouch: true };
  const { page, frame } = await embeds('', { snippet, tab, host: 'localhost' });
  const finger = await page.context().newCDPSession(page);

  const touch = (type: 'touchStart' | 'touchMove', x: number, y: number) =>
    finger.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x, y }] });
  const lift = () => finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  // Sent at once, so that a busy machine does not turn the drag into a long press.
  const dragUp = (x: number, y: number) =>
    Promise.all([touch('touchStart', x, y), ...[30, 45, 60].map((up) => touch('touchMove', x, y - up))]);

  const leader = frame.locator('[data-state="leader"] .body');
  await leader.waitFor();
  await frame.getByRole('button', { name: 'Pause' }).click();
  await frame.locator('.play-controls[data-still="true"]').waitFor();
  const circle = (await leader.boundingBox())!;
  const [x, y] = [circle.x + circle.width / 2, circle.y + circle.height / 2];

  await dragUp(x, y);
  // The crown's code loads with the first press, and the crown then appears with the next move.
  let moves = 0;
  const crownsAfterMove = async () => {
    await touch('touchMove', x + (++moves % 2), y - 60);
    return frame.locator('.held-crown').count();
  };
  await expect.poll(crownsAfterMove).toBe(1);
  await lift();
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(0);

  const field = (await frame.locator('.scene-field').boundingBox())!;
  await dragUp(field.x + 4, field.y + field.height - 4);
  await lift();
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
});

test.for(['diagram', 'history'])('a finger on the %s scrolls back to the stage', async (panel, { open }) => {
  const at = `?embed=stage,${panel}#scenario.figure-7`;
  const page = await open({ at, viewport: { width: 374, height: 260 }, isMobile: true, hasTouch: true });
  const finger = await page.context().newCDPSession(page);
  const chart = page.locator(`.${panel}-chart`);
  const scrolled = () => page.locator('.embed-main').evaluate((main) => main.scrollTop);

  await page.getByRole('region', { name: 'Tour' }).waitFor();
  await chart.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  const before = await scrolled();
  const { x, y, width } = (await chart.boundingBox())!;
  for (const down of [5, 35, 65, 95]) {
    const touchPoints = [{ x: x + width / 2, y: y + down }];
    await finger.send('Input.dispatchTouchEvent', {
      type: down === 5 ? 'touchStart' : 'touchMove',
      touchPoints,
    });
  }
  await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect.poll(scrolled).toBeLessThan(before);
});

const MANUAL = readFileSync(new URL('../../docs/embed.md', import.meta.url), 'utf8');

/** The manual's value, and the one that it gave up to release 1.11. */
const SANDBOXES = [
  /`(allow-scripts [^`]*)`/.exec(MANUAL)![1]!,
  'allow-scripts allow-same-origin allow-popups',
];

const inSandbox = (sandbox: string, panels: string): How => ({
  snippet: `<iframe sandbox="${sandbox}" src="${inject('pageAddress')}?embed=${panels}" width="900" height="800"></iframe>`,
  tab: { acceptDownloads: true },
});

const ALL_CONTROLS = 'stage,toolbar,history,transport';

test.for(SANDBOXES)('requests and dialogs work with sandbox="%s"', async (sandbox, { embeds }) => {
  const { frame } = await embeds('', inSandbox(sandbox, `${ALL_CONTROLS},client`));
  await frame.getByRole('button', { name: /leader, term/ }).waitFor();
  const answers = frame.getByRole('list', { name: 'Answers, newest first' });

  const request = frame.getByRole('textbox', { name: 'Request', exact: true });
  await request.fill('put a 1');
  await request.press('Enter');
  await answers.getByText('put a=1').waitFor();
  await request.fill('put b 2');
  await frame.getByRole('button', { name: 'Send' }).click();
  await answers.getByText('put b=2').waitFor();

  for (const [item, button] of [
    ['Partition', 'Cut'],
    ['Change members', 'Change'],
  ] as const) {
    await frame.getByRole('button', { name: 'Network', exact: true }).click();
    await frame.locator('.menu button', { hasText: item }).click();
    await frame.locator('dialog').getByRole('button', { name: button, exact: true }).click();
    await frame.locator('dialog').waitFor({ state: 'detached' });
  }
});

async function savesHistory(frame: Frame): Promise<void> {
  await frame.getByRole('button', { name: /^Put/ }).click();
  await frame.locator('.history').getByRole('button', { name: 'SVG' }).click();
}

test('the manual’s sandbox allows downloads, and the earlier one opens the file in a tab', async ({
  embeds,
}) => {
  const allowed = await embeds('', inSandbox(SANDBOXES[0]!, ALL_CONTROLS));
  await Promise.all([allowed.page.waitForEvent('download'), savesHistory(allowed.frame)]);

  const { page, frame } = await embeds('', inSandbox(SANDBOXES[1]!, ALL_CONTROLS));
  await savesHistory(frame);
  const [tab] = await Promise.all([
    page.context().waitForEvent('page'),
    frame.getByRole('button', { name: 'Open it in a new tab' }).click(),
  ]);
  await tab.waitForURL(/^blob:/);
});

test('the link to the full page has a put that was sent in the same instant', async ({ embeds }) => {
  const { page, frame } = await embeds('', inSandbox(SANDBOXES[0]!, ALL_CONTROLS));
  await frame.getByRole('button', { name: /leader, term/ }).waitFor();

  const opening = page.context().waitForEvent('page');
  await frame.getByRole('button', { name: /^Put/ }).evaluate((put: HTMLElement) => {
    put.click();
    document.querySelector<HTMLElement>('.whole-page')!.click();
  });
  const tab = await opening;
  await tab.waitForURL(/#\d/);

  const run = await readLink(new URL(tab.url()).hash);
  expect(run).toMatchObject({ actions: [{ action: { do: 'request', op: 'put' } }] });
});

test('the history keeps its rows below a long note, and an embed ignores a dropped file', async ({
  embeds,
}) => {
  const actions = [
    ...['S2', 'S3', 'S4'].map((replica) => ({ at: 200_000, action: { do: 'crash', replica } })),
    { at: 210_000, action: { do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' } },
  ] as Stamped[];
  const moment = { now: 3_000_000, processed: 10_000, hash: '0'.repeat(16) };
  const scenario = { name: 'Waiting', text: JSON.stringify(ORDERLY) };
  const link = await fragmentOf({ scenario, seed: 7, actions, moment, view: {}, revision: 1 });

  const { frame } = await embeds(`?embed=stage,history,transport${link}`, { width: 620, height: 620 });
  await expect.poll(() => frame.locator('.history').innerText()).toContain('majority');
  await expect
    .poll(async () => (await frame.locator('.history-rows').boundingBox())?.height)
    .toBeGreaterThan(40);

  const isLeftToBrowser = await frame.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['{"raft_playground_progress":1}'], 'raft-progress.json'));
    return dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
  });
  expect(isLeftToBrowser).toBe(false);
});

test('after a new replica, starting over still shows the author’s run', async ({ visit, open }) => {
  const author = await visit();
  await author.standsAt(300, ORDERLY);
  // The crash must come before the scenario's end, where the run stops.
  while ((await author.clock()) === 300) {
    await author.page.keyboard.press(',');
    await author.standsStill();
  }
  await author.crashes('S3');
  await expect
    .poll(async () => JSON.stringify(await readLink((await author.address()).hash)))
    .toContain('crash');

  const she = new Person(
    await open({ at: `?embed=stage,toolbar,transport${(await author.address()).hash}` }),
  );
  const crashed = () => she.replica('S3').getAttribute('aria-label');
  await expect.poll(crashed).toContain('crashed');
  await she.page.getByRole('button', { name: 'Network', exact: true }).click();
  await she.page.locator('.menu button', { hasText: 'Change members' }).click();
  await she.page.getByRole('button', { name: 'Add S6' }).click();
  await she.page.locator('dialog').waitFor({ state: 'detached' });

  await she.page.getByRole('button', { name: 'Start the run over' }).click();
  await expect.poll(() => she.replicas()).toHaveLength(5);
  await she.setSpeed('1');
  await expect.poll(crashed).toContain('crashed');
});
