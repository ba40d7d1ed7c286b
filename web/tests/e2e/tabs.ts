/**
 * The browser tabs that tests run in. Starting a renderer and painting without a GPU cost more than the tests
 * themselves, so tabs are reused and paint only on request. Styles, layout, hit testing and focus are real
 * either way.
 */
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';

export interface TabOptions extends BrowserContextOptions {
  /** Paints the page, draws the messages on the stage and plays transitions, as screenshots need. */
  painted?: boolean;
  /** Prepares the tab before the page loads, with init scripts, routes or listeners. Such a tab is not reused. */
  before?: (page: Page) => Promise<unknown>;
}

interface Tab {
  page: Page;
  painted: boolean;
  reusable: boolean;
}

export const DESKTOP = { width: 1440, height: 900 };
export const TABLET = { width: 1024, height: 768 };
export const PHONE = { width: 390, height: 844 };

export class Tabs {
  readonly #browser: Browser;
  readonly #site: string;
  readonly #idle = new Set<Tab>();
  readonly #taken: Tab[] = [];

  constructor(browser: Browser, site: string) {
    this.#browser = browser;
    this.#site = site;
  }

  /** An empty tab with its own empty storage. */
  async take(site: string, options: TabOptions): Promise<Page> {
    const { viewport, colorScheme = null, reducedMotion = null, ...others } = options;
    const { painted = false, before, ...fixed } = others;
    const reusable = site === this.#site && before === undefined && Object.keys(fixed).length === 0;
    const idle = [...this.#idle].find((tab) => reusable && tab.painted === painted);
    const tab = idle ?? { page: await this.#create(painted, fixed), painted, reusable };
    this.#idle.delete(tab);
    this.#taken.push(tab);
    await tab.page.setViewportSize(viewport ?? DESKTOP);
    await tab.page.emulateMedia({ colorScheme, reducedMotion });
    await before?.(tab.page);
    return tab.page;
  }

  /** Takes back the tabs of a test. A failed test may have left a key or button pressed, so its tabs are closed. */
  async release(failed: boolean): Promise<void> {
    for (const tab of this.#taken.splice(0)) {
      if (failed || !tab.reusable || tab.page.isClosed()) await tab.page.context().close();
      else {
        await this.#empty(tab.page);
        this.#idle.add(tab);
      }
    }
  }

  async #create(painted: boolean, options: BrowserContextOptions): Promise<Page> {
    // The service worker would fetch the whole site in each test.
    const context = await this.#browser.newContext({ serviceWorkers: 'block', ...options });
    // Only a hang should fail. On a busy machine, an action can take longer than the default of 30 s.
    context.setDefaultTimeout(180_000);
    const page = await context.newPage();
    await page.addInitScript(quickFrames);
    if (!painted) await page.addInitScript(noPaint);
    return page;
  }

  async #empty(page: Page): Promise<void> {
    const context = page.context();
    for (const other of context.pages()) if (other !== page) await other.close();
    await page.unrouteAll();
    // The page saves its state as it unloads, so leave first. A file of the same site keeps the renderer alive.
    await page.goto(`${this.#site}favicon.svg`);
    await page.evaluate(async () => {
      localStorage.clear();
      sessionStorage.clear();
      for (const { name } of await indexedDB.databases()) indexedDB.deleteDatabase(name!);
      for (const name of await caches.keys()) await caches.delete(name);
    });
    await context.clearPermissions();
    await page.mouse.move(0, 0);
  }
}

/** Gives the page every second frame and reports 100 ms for each, the most that one frame may advance. */
function quickFrames(): void {
  const nextFrame = requestAnimationFrame;
  const later = setTimeout;
  const waiting = new Map<number, FrameRequestCallback>();
  let [last, now, asked] = [0, 0, false];
  const frame = (): void => {
    asked = false;
    now += 100;
    for (const [id, draw] of [...waiting]) if (waiting.delete(id)) draw(now);
  };
  globalThis.requestAnimationFrame = (draw) => {
    if (!asked) later(() => nextFrame(frame), 17);
    asked = true;
    waiting.set(++last, draw);
    return last;
  };
  globalThis.cancelAnimationFrame = (id) => void waiting.delete(id);
}

/** Removes the two-second delays before the page rewrites its URL and caches itself. */
export function withoutDelays(): void {
  const later = setTimeout;
  globalThis.setTimeout = ((does: () => void, ms?: number) =>
    later(does, ms === 2000 ? 0 : ms)) as typeof later;
}

/**
 * Chromium skips painting transparent content. The stage's paint worker never replies, so nothing waits for
 * it.
 */
function noPaint(): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(
    ':root:not([data-painted]) { &, dialog, ::backdrop { opacity: 0 !important } } * { transition: none !important }',
  );
  document.adoptedStyleSheets.push(sheet);
  const idle = { postMessage: () => undefined, terminate: () => undefined };
  globalThis.Worker = new Proxy(Worker, {
    construct: (real, given: [URL], made) =>
      String(given[0]).includes('painter') ? idle : (Reflect.construct(real, given, made) as Worker),
  });
}
