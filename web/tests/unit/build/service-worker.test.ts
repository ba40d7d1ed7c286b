/** Runs the service worker, as the build writes it, against a minimal fake browser and host. */
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { releaseFiles } from '../../../build/offline/plugin';

const SCOPE = 'https://host/raft/';
const WORKER = 'service-worker.js';

type Site = Map<string, Buffer>;

/** An empty module with one custom section, which holds the name. */
const wasmOf = (name: string): Buffer =>
  Buffer.from([0, 97, 115, 109, 1, 0, 0, 0, 0, name.length + 1, name.length, ...Buffer.from(name)]);

function release(name: string, otherFiles: Site = new Map()): Site {
  const page = (text: string) => Buffer.from(`<html><body>${text} of ${name}</body>\n</html>\n`);
  const site: Site = new Map([
    ['index.html', page(`<script src="./assets/index-${name}.js"></script>The page`)],
    ['manual/index.html', page('The manual')],
    ['manual/logs.html', page('Logs')],
    ['sandbox.html', Buffer.from(`<body>The sandbox of ${name}`)],
    ['manual/manual.js', Buffer.from(`manual('${name}');`)],
    [`assets/index-${name}.js`, Buffer.from(`start('${name}');`)],
    [`assets/core-${name}.wasm`, wasmOf(`the core of ${name}`)],
    ['assets/same.js', Buffer.from('neverChanges();')],
    ...otherFiles,
  ]);
  for (const [file, text] of releaseFiles(site)) site.set(file, Buffer.from(text));
  return site;
}

const filesOf = (site: Site): string[] => [...site.keys()].filter((name) => name !== WORKER);

type Address = string | { url: string };

function nameOf(address: Address): string {
  const { pathname } = new URL(typeof address === 'string' ? address : address.url, SCOPE);
  return pathname.slice(new URL(SCOPE).pathname.length);
}

function cacheOf(files: Map<string, Response>) {
  return {
    keys: () => Promise.resolve([...files.keys()].map((name) => ({ url: SCOPE + name }))),
    match: (address: Address) => Promise.resolve(files.get(nameOf(address))?.clone()),
    put: (address: Address, response: Response) => Promise.resolve(void files.set(nameOf(address), response)),
  };
}

type Worker = Map<string, (event: object) => void>;

function send<Result>(worker: Worker, type: string, event: object = {}): Promise<Result> {
  return new Promise((settle) => worker.get(type)!({ waitUntil: settle, respondWith: settle, ...event }));
}

class Browser {
  /** The caches by name, oldest first, as a browser lists them. */
  readonly stored = new Map<string, Map<string, Response>>();
  readonly registration = {
    scope: SCOPE,
    active: null as Worker | null,
    waiting: null as Worker | null,
    unregister: (): void => void (this.registration.active = null),
  };
  /** Answers every request, if it is set. */
  server: (() => Response) | null = null;
  /** What the browser's HTTP cache answers, unless a request bypasses it. */
  readonly httpCache: Site = new Map();
  #host: Site | null = null;

  readonly #caches = {
    keys: () => Promise.resolve([...this.stored.keys()]),
    delete: (name: string) => Promise.resolve(this.stored.delete(name)),
    open: (name: string) => {
      if (!this.stored.has(name)) this.stored.set(name, new Map());
      return Promise.resolve(cacheOf(this.stored.get(name)!));
    },
    match: (address: Address, { cacheName }: { cacheName?: string }) => {
      const searched = [...this.stored].filter(([name]) => name === (cacheName ?? name));
      const found = searched.flatMap(([, files]) => files.get(nameOf(address)) ?? []);
      return Promise.resolve(found[0]?.clone());
    },
  };

  /** The host redirects every request, as some do for HTML. */
  readonly #fetch = (address: Address, { cache = '' } = {}) => {
    if (this.server) return Promise.resolve(this.server());
    if (!this.#host) return Promise.reject(new Error('there is no network'));

    const name = nameOf(address);
    const file = (cache === 'reload' ? undefined : this.httpCache.get(name)) ?? this.#host.get(name);
    const response = new Response(file && new Uint8Array(file), { status: file ? 200 : 404 });
    return Promise.resolve(Object.defineProperty(response, 'redirected', { value: true }));
  };

  /** Installs the site's worker, and then goes offline. */
  async visits(site: Site): Promise<void> {
    const worker: Worker = new Map();
    const outcome = { waits: this.registration.active !== null };
    const self = {
      registration: this.registration,
      clients: { claim: () => Promise.resolve() },
      skipWaiting: () => (outcome.waits = false),
      addEventListener: worker.set.bind(worker),
    };
    const given = {
      self,
      caches: this.#caches,
      fetch: this.#fetch,
      Response,
      TextDecoder,
      crypto,
      URL,
      setTimeout: () => 0,
    };
    runInNewContext(site.get(WORKER)!.toString(), given);

    this.#host = site;
    await send(worker, 'install').finally(() => (this.#host = null));
    this.registration.waiting = worker;
    if (!outcome.waits) await this.acceptsUpdate();
  }

  async acceptsUpdate(): Promise<void> {
    const worker = this.registration.waiting!;
    Object.assign(this.registration, { active: worker, waiting: null });
    await send(worker, 'activate');
  }

  /** Release 1.3 stored whatever the host sent, and no hashes. */
  cachedWithoutHashes(site: Site): void {
    const files = filesOf(site).map((name) => [name, new Response(new Uint8Array(site.get(name)!))] as const);
    this.stored.set(`raft-playground ${SCOPE} active`, new Map(files));
    this.registration.active = new Map();
  }

  async opens(at: string): Promise<string> {
    const request = {
      method: 'GET',
      url: this.registration.scope + at,
      destination: 'document',
      headers: new Headers(),
    };
    const response = await send<Response>(this.registration.active!, 'fetch', {
      request,
      waitUntil: () => undefined,
    });
    expect(response.redirected, 'a navigation would fail').toBe(false);
    return response.text();
  }

  async runs(site: Site): Promise<void> {
    for (const name of filesOf(site)) expect(await this.opens(name), name).toBe(site.get(name)!.toString());
  }

  /** The cached releases' names. */
  get versions(): string[] {
    return [...this.stored.values()].map((files) => /index-(\w+)/.exec([...files.keys()].join())?.[1] ?? '');
  }
}

const [OLD, NEW] = [release('old'), release('new')];

/** What a host may send for one of a site's files during an upload. */
const FAULTS: Record<string, (site: Site, name: string) => Buffer | undefined> = {
  missing: () => undefined,
  empty: () => Buffer.alloc(0),
  'another page': (site, name) => site.get(name === 'index.html' ? 'manual/index.html' : 'index.html'),
  stale: (_, name) => release('stale').get(name.replace(/-\w+/, '-stale')),
  'cut off': (site, name) => site.get(name)!.subarray(0, Math.floor(0.6 * site.get(name)!.length)),
};

function withFault(site: Site, name: string, fault: string): Site {
  const wrong = FAULTS[fault]!(site, name);
  const broken = new Map(site);
  if (wrong) broken.set(name, wrong);
  else broken.delete(name);
  return broken;
}

const EVERY_FAULT = filesOf(NEW)
  .flatMap((name) => Object.keys(FAULTS).map((fault) => ({ name, fault })))
  .filter(({ name, fault }) => name !== 'assets/same.js' || fault !== 'stale');

test.for(EVERY_FAULT)('if $name is $fault, the old release stays until the next visit', async (one) => {
  const browser = new Browser();
  await browser.visits(OLD);

  await expect(browser.visits(withFault(NEW, one.name, one.fault))).rejects.toThrow(one.name);
  expect(browser.versions).toEqual(['old']);
  await browser.runs(OLD);

  await browser.visits(NEW);
  await browser.runs(OLD);
  await browser.acceptsUpdate();
  await browser.runs(NEW);
});

test('a host may add a script to every page, and the HTTP cache may hold a wrong copy', async () => {
  const site = new Map(NEW);
  for (const name of filesOf(NEW).filter((file) => file.endsWith('.html')))
    site.set(name, Buffer.from(NEW.get(name)!.toString().replace('</body>', '<script></script>$&')));

  const browser = new Browser();
  browser.httpCache.set('manual/manual.js', OLD.get('manual/manual.js')!);
  await browser.visits(site);
  await browser.runs(site);
});

test.for(filesOf(OLD))('a new release takes over unasked if the cache has lost %s', async (name) => {
  const browser = new Browser();
  await browser.visits(OLD);
  [...browser.stored.values()][0]!.delete(name);
  const others = ['raft-playground https://host/other/ 1', `raft-playground-python ${SCOPE}`];
  for (const other of others) browser.stored.set(other, new Map());

  await browser.visits(NEW);
  await browser.runs(NEW);
  expect([...browser.stored.keys()]).toEqual(expect.arrayContaining(others));
});

test('a new release takes over from a cache without hashes, because it cannot be checked', async () => {
  const browser = new Browser();
  browser.cachedWithoutHashes(OLD);
  await browser.visits(NEW);
  await browser.runs(NEW);
});

test('in whatever order releases are published, the active cache stays until the user reloads', async () => {
  const sites = [OLD, NEW, release('third')];
  const choices = [...sites, 'reload'] as const;
  const length = 3;

  for (let order = 0; order < choices.length ** length; order++) {
    const browser = new Browser();
    let [shown, published] = [OLD, OLD];
    await browser.visits(release('first'));
    await browser.visits(OLD);
    await browser.acceptsUpdate();

    for (const digit of order.toString(choices.length).padStart(length, '0')) {
      const choice = choices[Number(digit)]!;
      if (choice === 'reload') {
        if (browser.registration.waiting) await browser.acceptsUpdate();
        shown = published;
      } else if (choice !== published) {
        published = choice;
        await browser.visits(published);
      }
      expect(await browser.opens(''), `order ${order}`).toBe(shown.get('index.html')!.toString());
    }
  }
});

test('a host may optimize an icon, but may not send a page in its place', async () => {
  const icon = 'icon-512.png';
  const site = release('new', new Map([[icon, Buffer.from('PNG, as built')]]));
  const browser = new Browser();
  await expect(browser.visits(withFault(site, icon, 'another page'))).rejects.toThrow(icon);

  site.set(icon, Buffer.from('PNG, optimized'));
  await browser.visits(site);
  // The icon is no damage either, so the next release waits.
  await browser.visits(release('next'));
  await browser.runs(site);
});

test('a version that was never shown is replaced by the next, and shown ones stay', async () => {
  const browser = new Browser();
  await browser.visits(release('first'));
  await browser.visits(release('seen'));
  await browser.acceptsUpdate();
  await browser.visits(release('unseen'));
  expect(browser.versions, 'it may still be asked for').toEqual(['first', 'seen', 'unseen']);
  await browser.visits(release('next'));
  expect(browser.versions).toEqual(['first', 'seen', 'next']);

  await browser.acceptsUpdate();
  expect(browser.versions, 'the one before it stays for tabs that show it').toEqual(['seen', 'next']);
  expect(await browser.opens('assets/index-seen.js')).toBe("start('seen');");

  await browser.visits(release('seen'));
  await browser.acceptsUpdate();
  expect(browser.versions, 'a site may go back').toEqual(['next', 'seen']);
});

test('offline, the page and the manual open by folder and by file name', async () => {
  const browser = new Browser();
  await browser.visits(NEW);
  for (const at of ['', 'index.html', '?embed', 'index.html?embed=stage', '#1.abc', 'index.html#teach'])
    expect(await browser.opens(at), at).toContain('The page of new');
  expect(await browser.opens('manual/')).toContain('The manual of new');
  for (const at of ['manual/logs.html#histories', 'manual/logs', 'manual/logs?from=mail#histories'])
    expect(await browser.opens(at), at).toContain('Logs of new');
});

const OTHER_PAGE = 'Another project';
const answering = (status: number) => () => new Response(OTHER_PAGE, { status });

test.for([
  { host: 'localhost:8080', what: 'status 404', server: answering(404), stays: false },
  { host: '127.0.0.1:8080', what: 'one page for every path', server: answering(200), stays: false },
  { host: '[::1]:8080', what: 'a redirect', server: answering(302), stays: false },
  { host: 'app.localhost', what: 'status 401', server: answering(401), stays: false },
  { host: 'localhost:8080', what: 'status 500', server: answering(500), stays: true },
  { host: 'localhost:8080', what: 'no answer', server: null, stays: true },
  {
    host: 'localhost:8080',
    what: 'a new release',
    server: () => new Response(String(NEW.get(WORKER))),
    stays: true,
  },
  { host: 'localhost.example.org', what: 'status 404', server: answering(404), stays: true },
])('after $what on $host, the worker stays: $stays', async ({ host, server, stays }) => {
  const browser = new Browser();
  browser.registration.scope = `http://${host}/raft/`;
  await browser.visits(OLD);

  browser.server = server;
  expect(await browser.opens('')).toBe(stays ? String(OLD.get('index.html')) : OTHER_PAGE);
  expect(browser.registration.active !== null).toBe(stays);
  expect(browser.versions).toEqual(['old']);
});
