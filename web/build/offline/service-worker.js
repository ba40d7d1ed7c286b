// The build prepends VERSION, the release's ID, and FILES. For each file's name, FILES has its SHA-256 hash, or the
// text that it must contain if it is an HTML page.

/**
 * Caches one version of the page, so that it works offline. A newer version is fetched alongside and waits until
 * the user asks for it, so that an open page is not disturbed. Only our own caches are ever deleted.
 */
const OURS = `raft-playground ${self.registration.scope} `;
const CACHE = OURS + VERSION;

const PAGE = 'index.html';

/** Each cache has its FILES under this name, so that the next version can check it. */
const MANIFEST = 'cached-files.json';

/** A cache gets this entry when its version becomes active. */
const SHOWN = 'was-shown';

/** On these hosts, the user's other projects may use our port at another time. */
const IS_LOOPBACK = /^(([\w.-]+\.)?localhost\.?|127(\.\d+){3}|\[::1\])$/.test(
  new URL(self.registration.scope).hostname,
);

/** How long a page waits to learn whose server has the port. */
const SERVER_WAIT_MS = 500;

self.addEventListener('install', (event) => {
  event.waitUntil(install());
});

self.addEventListener('activate', (event) => {
  event.waitUntil(takeOver());
});

self.addEventListener('message', ({ data }) => {
  if (data === 'take over') void self.skipWaiting();
});

self.addEventListener('fetch', (event) => {
  const { method, url, headers, destination } = event.request;
  // The builds of `raft-playground open` come in a response that outlives this worker.
  if (headers.get('accept') === 'text/event-stream') return;
  if (method !== 'GET' || !url.startsWith(self.registration.scope)) return;

  const opensLocalPage = IS_LOOPBACK && destination === 'document';
  event.respondWith(opensLocalPage ? answerUnlessReplaced(event) : answer(event.request));
});

/** A browser keeps a worker whose update fails, so our cached page would hide the other project for good. */
async function answerUnlessReplaced(event) {
  const replaced = unregisterIfReplaced();
  // A slow server's project appears at the next reload.
  event.waitUntil(replaced);

  const timeout = new Promise((resolve) => setTimeout(resolve, SERVER_WAIT_MS, false));
  const isReplaced = await Promise.race([replaced, timeout]);
  return isReplaced ? fetch(event.request) : answer(event.request);
}

/** The caches stay, because open tabs still load their scripts from there. */
async function unregisterIfReplaced() {
  if (!(await isAnotherProjectServed())) return false;

  await self.registration.unregister();
  return true;
}

async function isAnotherProjectServed() {
  try {
    const response = await fetch('service-worker.js', { cache: 'no-store', redirect: 'manual' });
    // A proxy answers in this way while the server behind it is down.
    if (response.status >= 500) return false;

    // Some servers send their own page for every path. Every release's worker has both of these texts.
    const text = await response.text();
    return !(text.startsWith('const VERSION = ') && text.includes('raft-playground '));
  } catch {
    // No server answers, which is what the offline copy is for.
    return false;
  }
}

/** If this fails, the active version stays, and the browser tries again when it next looks for an update. */
async function install() {
  const names = Object.keys(FILES);
  const responses = await Promise.all(names.map(download));

  const { active, neverShown } = await cachesByUse();
  // A damaged page may never get as far as offering the update.
  const mustTakeOver = self.registration.active && (active === undefined || (await isDamaged(active)));

  // A site may go back to an earlier version. The caches must still be listed in the order of installation.
  if (active !== CACHE) await caches.delete(CACHE);
  await store(new Map(names.map((name, nth) => [name, responses[nth]])));

  // The user may have switched to the waiting version in the meantime.
  if (neverShown && neverShown !== CACHE && self.registration.waiting) await caches.delete(neverShown);
  if (mustTakeOver) void self.skipWaiting();
}

/** The active version's cache, and a waiting version's if we are sure that no tab uses it. */
async function cachesByUse() {
  const versions = await completeCaches();
  const [newest, previous] = [versions.at(-1), versions.at(-2)];
  if (!self.registration.waiting) return { active: newest };

  // If the site went back to the active version, the waiting worker shares the active cache.
  if (previous === undefined || (await wasShown(newest))) return { active: newest };

  if (await wasShown(previous)) return { active: previous, neverShown: newest };

  return {};
}

const wasShown = async (cacheName) => (await caches.match(SHOWN, { cacheName })) !== undefined;

async function download(name) {
  // The HTTP cache may hold the previous version under the same name. It may even hold a wrong copy that the host
  // confirms as current, so the second attempt bypasses it.
  for (const cache of ['no-cache', 'reload']) {
    const response = await fetch(name, { cache });
    const bytes = await response.arrayBuffer();
    // Some hosts redirect index.html to its folder, or drop ".html". Browsers refuse a redirected response for a
    // navigation, so we store a copy.
    if (response.ok && (await isRight(name, bytes, FILES[name]))) return new Response(bytes, response);
    if (response.ok && cache === 'reload' && isPicture(name, bytes)) return new Response(bytes, response);
  }
  throw new Error(`The host's ${name} does not belong to release ${VERSION}.`);
}

async function isRight(name, bytes, expected) {
  // Some hosts add a script to every page, so a page has no fixed hash.
  if (name.endsWith('.html')) return new TextDecoder().decode(bytes).includes(expected);

  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  return Array.from(hash, (byte) => byte.toString(16).padStart(2, '0')).join('') === expected;
}

/** Some hosts optimize pictures, and no code depends on their bytes. But a host's error page is no picture. */
function isPicture(name, bytes) {
  if (!/\.(png|svg|webp)$/.test(name) || bytes.byteLength === 0) return false;
  return !/<(!doctype )?html/i.test(new TextDecoder().decode(bytes));
}

async function store(responses) {
  const cache = await caches.open(CACHE);

  await cache.put(MANIFEST, new Response(JSON.stringify(FILES)));
  const others = [...responses].filter(([name]) => name !== PAGE);
  await Promise.all(others.map(([name, response]) => cache.put(name, response)));
  // The page comes last, so a cache that has it is complete.
  await cache.put(PAGE, responses.get(PAGE));
}

/** The cached versions, oldest first. Deletes what an interrupted installation has left. */
async function completeCaches() {
  const complete = [];
  for (const cacheName of await ourCaches()) {
    if (await caches.match(PAGE, { cacheName, ignoreVary: true })) complete.push(cacheName);
    else await caches.delete(cacheName);
  }
  return complete;
}

const ourCaches = async () => (await caches.keys()).filter((name) => name.startsWith(OURS));

async function isDamaged(cacheName) {
  const cache = await caches.open(cacheName);
  const manifest = await cache.match(MANIFEST);
  if (!manifest) return true;

  for (const [name, expected] of Object.entries(await manifest.json())) {
    const stored = await cache.match(name, { ignoreVary: true });
    if (!stored) return true;

    const bytes = await stored.arrayBuffer();
    if (!isPicture(name, bytes) && !(await isRight(name, bytes, expected))) return true;
  }
  return false;
}

async function takeOver() {
  const ours = await ourCaches();
  const earlier = ours.slice(0, Math.max(0, ours.indexOf(CACHE)));
  // The previous version stays for tabs that still show it and have not fetched all of its parts.
  const previous = (await Promise.all(earlier.map(wasShown))).lastIndexOf(true);
  // If no cache has the mark, we cannot tell which one those tabs use. The next update deletes them.
  if (previous >= 0) await Promise.all(earlier.slice(0, previous).map((name) => caches.delete(name)));

  const cache = await caches.open(CACHE);
  // A full disk must not stop the update.
  await cache.put(SHOWN, new Response()).catch(() => undefined);
  await self.clients.claim();
}

async function answer(request) {
  const options = { ignoreSearch: true, ignoreVary: true };
  // The page and the manual may be requested by their folders.
  const address = request.url.replace(/[?#].*/s, '');
  const wanted = address.endsWith('/') ? address + PAGE : request;
  const own = await caches.match(wanted, { ...options, cacheName: CACHE });
  if (own) return own;

  // Some hosts drop ".html" from addresses and links, so that is how readers bookmark a page.
  const page = await caches.match(`${address}.html`, { ...options, cacheName: CACHE });
  if (page) return page;

  // Only an asset's name says which version it belongs to. Any other file of another cache would mix two versions.
  const isAsset = address.startsWith(`${self.registration.scope}assets/`);
  const earlier = isAsset ? await caches.match(wanted, options) : undefined;
  return earlier ?? fetch(request);
}
