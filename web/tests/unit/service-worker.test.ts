/** Runs the real service worker file against a minimal fake browser. */
import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';

const SOURCE = readFileSync(new URL('../../build/offline/service-worker.js', import.meta.url), 'utf8');

interface Waits {
  waitUntil(done: Promise<void>): void;
}

interface Asks {
  request: { method: string; url: string; headers: Headers };
  respondWith(answer: Promise<string>): void;
}

const SCOPE = 'https://host/raft/';
const FILES = ['index.html', 'assets/index.js', 'manual/index.html', 'manual/logs.html'];

/** A cached file: its name, and whether the host redirected the request. */
interface Cached {
  name: string;
  redirected: boolean;
}

class Response {
  readonly name: string;
  readonly redirected = false;

  constructor(_: unknown, { name }: Cached) {
    this.name = name;
  }
}

/** A browser that finds a newer version on each visit. */
class Browser {
  /** The caches by name, oldest first, as a browser lists them. */
  readonly #stored = new Map<string, Map<string, Cached>>();
  readonly #registration: { scope: string; waiting: string | null } = { scope: SCOPE, waiting: null };
  readonly #redirects: boolean;
  #asks: ((event: Asks) => void) | undefined;

  readonly #caches = {
    keys: () => Promise.resolve([...this.#stored.keys()]),
    open: (name: string) => {
      const files = this.#stored.get(name) ?? new Map<string, Cached>();
      this.#stored.set(name, files);
      const at = (file: string | { url: string }) =>
        new URL(typeof file === 'string' ? file : file.url, SCOPE).pathname;
      const put = (file: string, cached: Cached) => Promise.resolve(void files.set(at(file), cached));
      return Promise.resolve({
        put,
        addAll: (all: { url: string }[]) =>
          Promise.all(all.map(({ url }) => put(url, { name: url, redirected: this.#redirects }))),
        match: (file: string | { url: string }) => Promise.resolve(files.get(at(file))),
      });
    },
    match: () => Promise.resolve(undefined),
    delete: (name: string) => Promise.resolve(this.#stored.delete(name)),
  };

  /** `redirects`: whether the host redirects index.html to its folder. */
  constructor(redirects = false) {
    this.#redirects = redirects;
  }

  /** The cached versions. */
  get versions(): string[] {
    return [...this.#stored.keys()].map((name) => name.split(' ').at(-1)!);
  }

  /** The response for a URL within the page's scope while offline. */
  async opens(at: string): Promise<string> {
    let answer: Promise<unknown> | undefined;
    this.#asks!({
      request: { method: 'GET', url: SCOPE + at, headers: new Headers() },
      respondWith(given) {
        answer = given;
      },
    });
    const cached = (await answer) as Cached;
    return cached.redirected ? 'nothing, since it was redirected' : cached.name;
  }

  /** Installs a version, which then waits. Returns a function that activates it, as the user would. */
  async fetches(version: string): Promise<() => Promise<void>> {
    const listeners = new Map<string, (event: Waits & Asks) => void>();
    const self = {
      registration: this.#registration,
      clients: { claim: () => Promise.resolve() },
      addEventListener: (type: string, listener: (event: Waits & Asks) => void) =>
        listeners.set(type, listener),
    };
    const Request = function (this: { url: string }, url: string) {
      this.url = url;
    };
    const fetch = () => Promise.reject(new Error('there is no network'));
    const given = { self, caches: this.#caches, Request, Response, fetch, VERSION: version, FILES };
    runInNewContext(SOURCE, given);
    this.#asks = listeners.get('fetch') as ((event: Asks) => void) | undefined;
    const happens = async (type: string): Promise<void> => {
      let all: Promise<void> | undefined;
      const waitUntil = (done: Promise<void>) => (all = done);
      listeners.get(type)!({ waitUntil } as unknown as Waits & Asks);
      await all;
    };
    await happens('install');
    this.#registration.waiting = version;
    return async () => {
      this.#registration.waiting = null;
      await happens('activate');
    };
  }
}

test('a version that was never shown is replaced by the next, and shown ones stay', async () => {
  const browser = new Browser();
  await (
    await browser.fetches('first')
  )();
  await (
    await browser.fetches('seen')
  )();
  await browser.fetches('unseen');
  expect(browser.versions, 'it may still be asked for').toEqual(['first', 'seen', 'unseen']);
  const takesOver = await browser.fetches('next');
  expect(browser.versions).toEqual(['first', 'seen', 'next']);
  await takesOver();
  expect(browser.versions, 'the one before it stays for tabs that show it').toEqual(['seen', 'next']);
});

test('offline, the page and the manual open by folder and by file name, whether or not the host redirects', async () => {
  for (const redirects of [false, true]) {
    const browser = new Browser(redirects);
    await browser.fetches('first');
    for (const at of ['', 'index.html', '?embed', 'index.html?embed=stage', '#1.abc', 'index.html#teach']) {
      expect(await browser.opens(at), at).toBe('index.html');
    }
    expect(await browser.opens('manual/')).toBe('manual/index.html');
    expect(await browser.opens('manual/logs.html#histories')).toBe('manual/logs.html');
  }
  const browser = new Browser();
  await browser.fetches('first');
  expect(await browser.opens('assets/index.js')).toBe('assets/index.js');
});
