/** The subset of Playwright's `Page` that the tests use, on top of happy-dom. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type UserEvent, userEvent } from '@testing-library/user-event';
import { Storage } from 'happy-dom';
import { onTestFinished } from 'vitest';
import { Locator } from './locator';
import { LoadedPage, type Profile } from './window';

const WAIT_LIMIT_FRAMES = 600;

export class Tab {
  readonly profile: Profile;
  #user: UserEvent | undefined;
  #loaded: LoadedPage | undefined;
  readonly #root = new Locator(this);

  constructor(viewport: Profile['viewport'], problems: string[]) {
    const [localStorage, sessionStorage] = [new Storage(), new Storage()];
    this.profile = { viewport, localStorage, sessionStorage, clipboard: '', downloads: [], problems };
  }

  get document(): Document {
    return this.#loaded!.window.document;
  }

  get user(): UserEvent {
    return this.#user!;
  }

  // Navigation

  url = (): string => this.document.location.href;

  async goto(address: string): Promise<void> {
    const [path, fragment] = address.split('#');
    if (fragment !== undefined && this.#loaded && this.url().split('#')[0] === path) {
      this.document.location.hash = fragment;
    } else await this.#load(address, 'navigate');
  }

  reload = () => this.#load(this.url(), 'reload');

  /** Releases the page, because Vitest keeps a test's fixtures until its file ends. */
  async close(): Promise<void> {
    await this.#loaded?.close();
    this.#loaded = this.#user = this.#edited = undefined;
  }

  async #load(address: string, type: NavigationTimingType): Promise<void> {
    await this.close();
    this.#loaded = new LoadedPage(address, this.profile);
    const { window } = this.#loaded;
    Object.assign(window.performance, { getEntriesByType: () => [{ type }] });
    const clipboard = Object.getOwnPropertyDescriptor(window.navigator, 'clipboard')!;
    this.#user = userEvent.setup({ document: this.document, delay: null, pointerEventsCheck: 0 });
    Object.defineProperty(window.navigator, 'clipboard', clipboard);
    if (this.#initScript) this.run(this.#initScript);
    this.#loaded.start();
    await this.frame();
  }

  // Time

  frame = () => this.#loaded!.frame();

  async until<Found>(awaited: string, look: () => Found | false | undefined): Promise<Found> {
    for (let frames = 0; frames < WAIT_LIMIT_FRAMES; frames++) {
      await this.frame();
      const found = look();
      if (found !== false && found !== undefined) return found;
    }
    throw new Error(`waited in vain for ${awaited}`);
  }

  waitForFunction = (code: unknown) => this.until(String(code), () => Boolean(this.run(code)));

  /** Only the download event is supported. Like a browser, it passes over earlier downloads. */
  async waitForEvent() {
    const { downloads } = this.profile;
    downloads.length = 0;
    const file = await this.until('a download', () => downloads.shift());
    const folder = await mkdtemp(join(tmpdir(), 'download-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    await writeFile(join(folder, file.name), new Uint8Array(await file.arrayBuffer()));
    return { suggestedFilename: () => file.name, path: () => join(folder, file.name) };
  }

  // Scripts

  #initScript: unknown;
  addInitScript = (code: unknown) => (this.#initScript = code);
  run = (code: unknown, ...given: unknown[]) => this.#loaded!.run(code, ...given);

  /** Frames keep running while the function is pending. */
  async evaluate(code: unknown, given?: unknown): Promise<unknown> {
    let ended = false;
    const result = Promise.resolve(this.run(code, given)).finally(() => (ended = true));
    result.catch(() => undefined);
    await this.until(String(code), () => ended);
    return result;
  }

  evaluateHandle = (code: unknown, given: unknown) => this.evaluate(code, given);
  context = () => ({ grantPermissions: () => undefined });

  // Elements

  locator = this.#root.locator.bind(this.#root);
  getByRole = this.#root.getByRole.bind(this.#root);
  getByText = this.#root.getByText.bind(this.#root);
  getByLabel = this.#root.getByLabel.bind(this.#root);

  fire(at: Element, type: string, fields = {}): void {
    const event = new this.#loaded!.window.Event(type, { bubbles: true, cancelable: true });
    at.dispatchEvent(Object.assign(event, fields));
  }

  // Input

  /** The field with an uncommitted edit. */
  #edited: Element | undefined;

  edit(field: HTMLInputElement, text: string): void {
    field.focus();
    field.value = text;
    this.#edited = field;
    field.addEventListener('blur', () => this.#commit(), { once: true });
    this.fire(field, 'input');
  }

  #commit(): void {
    const field = this.#edited;
    this.#edited = undefined;
    if (field) this.fire(field, 'change');
  }

  readonly keyboard = {
    press: async (keys: string): Promise<void> => {
      await this.frame();
      const modal = this.document.querySelector<HTMLDialogElement>('dialog:modal');
      if (keys === 'ControlOrMeta+v') {
        const clipboardData = { getData: () => this.profile.clipboard };
        this.fire(this.document.activeElement!, 'paste', { clipboardData });
        return;
      }
      if (keys === 'Enter') this.#commit();
      const held = keys.split(/\+(?=.)/);
      const key = held.pop()!.replace('Space', ' ');
      const typed = key.length > 1 ? `{${key}}` : key.replace(/[[{]/, '$&$&');
      await this.user.keyboard(
        [...held.map((one) => `{${one}>}`), typed, ...held.map((one) => `{/${one}}`)].join(''),
      );
      if (key === 'Escape') modal?.close();
    },
    type: async (text: string): Promise<void> => {
      for (const key of text) await this.keyboard.press(key);
    },
  };

  /** Only the stage has coordinates, which the page computes itself, so the mouse works only there. */
  readonly mouse = {
    boxOf: (body: Element) => {
      const place = /translate\((\S+) (\S+)\)/.exec(body.parentElement?.getAttribute('transform') ?? '');
      if (!place || !body.hasAttribute('r')) throw new Error('only replicas have a place here');
      const r = Number(body.getAttribute('r'));
      return { x: Number(place[1]) - r, y: Number(place[2]) - r, width: 2 * r, height: 2 * r };
    },
    click: async (x: number, y: number, { button = 'left' } = {}): Promise<void> => {
      const bodies = [...this.document.querySelectorAll('.scene-nodes .replica .body')];
      const hit = bodies.find((body) => {
        const box = this.mouse.boxOf(body);
        return x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;
      });
      const target = hit ?? this.document.querySelector('.scene-field')!;
      const keys = button === 'left' ? '[MouseLeft]' : '[MouseRight]';
      await this.user.pointer({ keys, target, coords: { clientX: x, clientY: y } });
    },
  };
}
