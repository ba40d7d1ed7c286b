import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { cardNamed, sectionLink } from './parts/site';

export interface Leader {
  name: string;
  term: number;
}

/** A selected message, as the inspector shows it. Times in ms. */
export interface SeenMessage {
  name: string;
  from: string;
  to: string;
  sent: number;
  due: number;
}

type Panel = 'inspector' | 'client' | 'events' | 'settings' | 'history' | 'find' | 'diagram' | 'grader';

const KEYS: Partial<Record<Panel, string>> = { history: 'y', find: 'f', diagram: '0', grader: 'v' };

/** A user of the page. Finds elements by their accessible names, and waits for them. */
export class Person {
  readonly page: Page;
  readonly stage: Locator;
  readonly inspector: Locator;
  readonly client: Locator;
  /** The request field. */
  readonly request: Locator;
  readonly events: Locator;
  readonly logs: Locator;
  readonly playControls: Locator;
  readonly toolbar: Locator;
  readonly settings: Locator;
  readonly history: Locator;
  readonly find: Locator;
  readonly diagram: Locator;
  readonly grader: Locator;
  readonly notices: Locator;

  constructor(page: Page) {
    this.page = page;
    this.stage = page.getByRole('main', { name: 'Stage' });
    this.inspector = page.getByRole('region', { name: 'Details' });
    this.client = page.getByRole('region', { name: 'Client' });
    this.request = page.getByRole('textbox', { name: 'Request', exact: true });
    this.events = page.getByRole('region', { name: 'Events' });
    this.logs = this.stage.getByRole('application', { name: /^Log entries/ });
    this.playControls = page.getByRole('contentinfo', { name: 'Playback controls' });
    this.toolbar = page.locator('.toolbar');
    this.settings = page.getByRole('dialog', { name: 'Settings' });
    this.history = page.getByRole('region', { name: 'Request history' });
    this.diagram = page.getByRole('region', { name: 'Message diagram' });
    this.find = page.getByRole('region', { name: 'Find' });
    this.grader = page.getByRole('main', { name: 'Course tests' });
    this.notices = page.locator('.notice');
  }

  // Queries

  replica(name: string): Locator {
    return this.stage.getByRole('button', { name: new RegExp(`^${name}, `) });
  }

  /** Each replica's label, in order: "S3, leader, term 2, up". */
  async replicas(): Promise<string[]> {
    const circles = this.stage.getByRole('button', { name: /^S\d+, / });
    return circles.evaluateAll((all) => all.map((one) => one.getAttribute('aria-label') ?? ''));
  }

  async leaders(): Promise<Leader[]> {
    return (await this.replicas()).flatMap((said) => {
      const found = /^(S\d+), leader(?: deposed)?, term (\d+)/.exec(said);
      return found ? [{ name: found[1]!, term: Number(found[2]) }] : [];
    });
  }

  /** Waits for a leader in a term greater than `above`. */
  async seesLeader(above = 0): Promise<Leader> {
    let found: Leader | undefined;
    await expect
      .poll(async () => (found = (await this.leaders()).find(({ term }) => term > above)), {
        message: `a leader above term ${above}`,
      })
      .toBeDefined();
    return found!;
  }

  /** The virtual time on the clock, in ms. */
  async clock(): Promise<number> {
    return Number(await this.playControls.locator('.digits').getAttribute('data-us')) / 1000;
  }

  async untilClock(ms: number): Promise<void> {
    await expect.poll(() => this.clock(), { message: `${ms} ms of virtual time` }).toBeGreaterThanOrEqual(ms);
  }

  async hash(): Promise<string> {
    return this.playControls.locator('.hash .mono').innerText();
  }

  /** Reads a counter in the bottom bar: "Messages" or "Events". */
  async counter(name: string): Promise<number> {
    const text = this.playControls.locator('.counters div', { hasText: name }).locator('dd');
    return Number((await text.innerText()).replaceAll(',', ''));
  }

  /** The URL, after the page has had one frame to write it. */
  async address(): Promise<URL> {
    await this.seesPictures(1);
    return new URL(this.page.url());
  }

  async scenario(): Promise<string> {
    return this.page.locator('.menu-button .title').innerText();
  }

  /** The inspector's value for this name. */
  fact(name: string): Locator {
    return this.inspector
      .locator('.facts > div')
      .filter({ has: this.page.getByText(name, { exact: true }) })
      .locator('dd');
  }

  /** Answers to clients, newest first, each in one line. */
  async answers(): Promise<string[]> {
    const list = this.page.getByRole('list', { name: 'Answers, newest first' }).getByRole('listitem');
    return (await list.allInnerTexts()).map((text) => text.replace(/\s+/g, ' '));
  }

  async seesAnswer(like: RegExp): Promise<void> {
    await expect.poll(async () => (await this.answers()).join('\n')).toMatch(like);
  }

  async seesNotice(like: RegExp): Promise<void> {
    await expect.poll(async () => (await this.notices.allInnerTexts()).join('\n')).toMatch(like);
  }

  /** The labels of cut links on the stage. */
  async cutWords(): Promise<string[]> {
    return this.stage.locator('[data-card^="cut"]').allTextContents();
  }

  /** The verdict on each side of a partition. */
  async sides(): Promise<string[]> {
    const said = (await this.stage.locator('.scene-cards').getAttribute('aria-label')) ?? '';
    return said.match(/(?<=The side of )[^;]*/g) ?? [];
  }

  async message(): Promise<SeenMessage> {
    const name = await this.inspector.getByRole('heading', { level: 2 }).innerText();
    const [from = '', to = ''] = (await this.fact('from → to').innerText()).split(/\s*→\s*/);
    const sent = milliseconds(await this.fact('sent').innerText());
    const due = milliseconds(await this.fact('due').innerText());
    return { name, from, to, sent, due };
  }

  /** The items in the list of in-flight messages. Leaves the focus on that list. */
  async inFlight(): Promise<string[]> {
    const list = this.stage.getByRole('listbox', { name: /^Messages in flight/ });
    await list.focus();
    const lines = await list.getByRole('option').allInnerTexts();
    return lines.filter((line) => line !== 'No messages in flight');
  }

  // Actions

  /** Waits for the input handlers, which load once the cluster runs. Only a test is fast enough to notice. */
  async canBegin(): Promise<void> {
    await this.page.waitForFunction(
      () =>
        ['.drop-over', '.time-line', '.top button', '.scene-messages', '.bottom-panels, .tabs'].every(
          (part) => document.querySelector(part) !== null,
        ) && document.querySelector('.loading-cover') === null,
      null,
      { polling: 10 },
    );
  }

  async loadsAgain(): Promise<void> {
    await this.page.reload();
    await this.canBegin();
  }

  /** A menu item, whether or not its menu is open. */
  item(text: string): Locator {
    return this.page.locator('.menu button', { hasText: text });
  }

  async picks(menu: 'View' | 'Tools' | 'More' | 'Options' | 'Network', text: string): Promise<void> {
    await this.page.getByRole('button', { name: menu, exact: true }).click();
    await this.item(text).filter({ visible: true }).click();
  }

  /** Opens one of the toolbar's menus that have a form, and returns it. */
  async opensMenu(name: 'Load' | 'Network' | 'Faults'): Promise<Locator> {
    await this.toolbar.getByRole('button', { name, exact: true }).click();
    const menu = this.toolbar.getByRole('dialog', { name });
    await menu.locator('.menu-form').waitFor();
    return menu;
  }

  /** Follows a link of the header, and then a card of that place. */
  async goesTo(section: string, card?: string): Promise<void> {
    await sectionLink(this.page, section).click();
    if (card !== undefined) await cardNamed(this.page, card).click();
  }

  /** Opens a panel, unless it is open, and returns it. */
  async shows(panel: Panel): Promise<Locator> {
    if (await this[panel].isVisible()) return this[panel];
    if (panel === 'settings') await this.picks('Tools', 'Settings');
    else if (panel === 'client') await this.picks('View', 'Client');
    else if (panel in KEYS) await this.page.keyboard.press(KEYS[panel]!);
    await this[panel].waitFor();
    return this[panel];
  }

  async pause(): Promise<void> {
    await this.playControls.getByRole('button', { name: 'Pause' }).click();
    await this.standsStill();
  }

  async play(): Promise<void> {
    await this.playControls.getByRole('button', { name: 'Play' }).click();
  }

  async step(): Promise<void> {
    await this.playControls.getByRole('button', { name: 'Step', exact: true }).click();
  }

  /** Sets the speed by its name: "1/20", "100". */
  async setSpeed(wanted: string): Promise<void> {
    await this.playControls.getByLabel('Speed').selectOption({ label: `${wanted}× speed` });
  }

  /** Types a line into the request field, wherever that is, and sends it. */
  async asks(line: string): Promise<void> {
    if (!(await this.request.isVisible())) await this.page.keyboard.press('p');
    await this.request.fill(line);
    await this.page.locator('.command').getByRole('button', { name: 'Send' }).click();
  }

  /** Pastes text onto the page itself, with the keyboard. */
  async pastes(text: string): Promise<void> {
    await this.page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await this.page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await this.page.keyboard.press('ControlOrMeta+v');
  }

  /** Pastes a scenario that has a title, and waits until it is on screen. */
  async opens(scenario: { title: string } & Record<string, unknown>): Promise<void> {
    await this.pastes(JSON.stringify(scenario));
    await this.seesRun(scenario.title);
  }

  /**
   * Waits until the scenario with this title and its replicas are on screen. The title must differ from the
   * last one.
   */
  async seesRun(title: string): Promise<void> {
    await expect.poll(() => this.scenario(), { message: 'the title of the run' }).toBe(title);
    await this.seesPictures(2);
  }

  /** Waits for this many frames. Input from before the first frame shows in the second. */
  async seesPictures(count: number): Promise<void> {
    await this.page.evaluate(async (pictures) => {
      for (let i = 0; i < pictures; i++) await new Promise((resolve) => requestAnimationFrame(resolve));
    }, count);
  }

  /** Opens a scenario that ends at `ms`, and waits until it stops there. */
  async standsAt(ms: number, scenario: { title: string } & Record<string, unknown>): Promise<void> {
    await this.setSpeed('1');
    await this.opens({ ...scenario, end_ms: ms });
    await expect.poll(() => this.clock()).toBe(ms);
    await this.standsStill();
  }

  /** Waits until the run is paused and all pending updates are on screen. */
  async standsStill(): Promise<void> {
    const isStill = () =>
      this.page.evaluate(async () => {
        // The label also finds the controls of the last release's site, whose classes may differ.
        const stillControls = '[aria-label="Playback controls"][data-still="true"]';
        const still = (): boolean => document.querySelector(stillControls) !== null;
        // A panel may react to the last frame with more requests, which are drawn in later frames.
        for (let i = 0; i < 3 && (i === 0 || still()); i++) await new Promise(requestAnimationFrame);
        return still();
      });
    await expect.poll(isStill, { message: 'the run stands still', interval: 0 }).toBe(true);
  }

  async showsTable(): Promise<void> {
    await this.stage.getByRole('button', { name: 'Table', exact: true }).click();
    await expect.poll(() => this.logsOnStage()).toMatch(/^table/);
  }

  /** The layout, and how many entries each tray shows: "ring of 4". */
  logsOnStage(): Promise<string | null> {
    return this.stage.locator('.scene-field').getAttribute('data-logs');
  }

  /** Drops a file on the stage. */
  async drops(name: string, text: string): Promise<void> {
    await this.dropsAll([[name, text]]);
  }

  /** Drops several files at once. */
  async dropsAll(files: [name: string, text: string][], target = this.stage): Promise<void> {
    const dataTransfer = await this.page.evaluateHandle((all) => {
      const carried = new DataTransfer();
      for (const [name, text] of all) {
        carried.items.add(new File([text], name, { type: 'application/json' }));
      }
      return carried;
    }, files);
    for (const type of ['dragenter', 'dragover', 'drop']) {
      await target.dispatchEvent(type, { dataTransfer });
    }
  }

  /** Picks a scenario from the menu. */
  async chooses(title: string): Promise<void> {
    await this.page.getByRole('button', { name: /^Scenario: / }).click();
    await this.page
      .getByRole('main', { name: 'Scenarios' })
      .locator('section :is(a, button)')
      .getByText(title, { exact: true })
      .click();
    await this.seesRun(title);
    // A tour waits at its start.
    const play = this.playControls.getByRole('button', { name: 'Play' });
    if (await play.isVisible()) await play.click();
  }

  /** Clicks a replica's circle. Its accessible element is larger, since it includes the label. */
  async clicks(name: string, button: 'left' | 'right' = 'left'): Promise<void> {
    const { x, y } = await this.placeOf(name);
    await this.page.mouse.click(x, y, { button });
  }

  /** Crashes a replica by the button in the inspector. */
  async crashes(name: string): Promise<void> {
    await this.clicks(name);
    await this.inspector.getByRole('button', { name: 'Crash', exact: true }).click();
    await expect.poll(() => this.replica(name).getAttribute('aria-label')).toContain('crashed');
  }

  /** Drags the mouse through points of the page. */
  async drags(...points: Point[]): Promise<void> {
    const [first, ...rest] = points;
    await this.page.mouse.move(first!.x, first!.y);
    await this.page.mouse.down();
    for (const { x, y } of rest) await this.page.mouse.move(x, y, { steps: 8 });
    await this.page.mouse.up();
  }

  /** The centre of a replica's circle or a client's box, in page coordinates. */
  async placeOf(name: string): Promise<Point> {
    const body = this.stage.locator(`[data-name="${name}"] .body`);
    // A layout change recreates the circles, so one that was just found may be gone.
    let box: Awaited<ReturnType<Locator['boundingBox']>> = null;
    await expect
      .poll(async () => (box = await body.boundingBox()), { message: `${name} on the stage` })
      .not.toBeNull();
    const { x, y, width, height } = box!;
    return { x: x + width / 2, y: y + height / 2 };
  }

  /**
   * A point on the path between two replicas, from 0 (sender) to 1 (receiver). The opposite direction runs a
   * few pixels beside it.
   */
  async onTheWay(from: string, to: string, share: number): Promise<Point> {
    const sender = await this.placeOf(from);
    const isForward = Number(from.slice(1)) < Number(to.slice(1));
    const link = this.stage.locator(`[data-link="${isForward ? `${from} ${to}` : `${to} ${from}`}"]`);
    const [ends, place] = await Promise.all([
      link.getAttribute('d'),
      this.stage.locator(`[data-name="${from}"]`).getAttribute('transform'),
    ]);
    const [left = 0, top = 0] = place!.match(/[\d.]+/g)!.map(Number);

    // A link is a quadratic curve.
    const [ax = 0, ay = 0, cx = 0, cy = 0, bx = 0, by = 0] = ends!.slice(1).split(/[ Q]/).map(Number);
    const t = isForward ? share : 1 - share;
    const along = (a: number, c: number, b: number) => (1 - t) ** 2 * a + 2 * t * (1 - t) * c + t ** 2 * b;
    const aside = (isForward ? 4 : -4) / Math.hypot(bx - ax, by - ay);
    return {
      x: sender.x - left + along(ax, cx, bx) - (by - ay) * aside,
      y: sender.y - top + along(ay, cy, by) + (bx - ax) * aside,
    };
  }

  /** Moves the mouse back along a link from its receiver, until it points at a message. */
  async findsMessage(from: string, to: string): Promise<Point> {
    for (let share = 0.9; share > 0; share -= 0.05) {
      const point = await this.onTheWay(from, to, share);
      await this.page.mouse.move(point.x, point.y);
      await this.seesPictures(2);
      if ((await this.stage.locator('[data-over="message"]').count()) > 0) return point;
    }
    throw new Error(`no message from ${from} to ${to}`);
  }
}

export interface Point {
  x: number;
  y: number;
}

/** Parses "1,234.500 ms". */
const milliseconds = (text: string): number => Number(text.replace(/[^\d.]/g, ''));
