// The build prepends VERSION and FILES: a digest of the files, and their names.

/**
 * Caches one version of the page, so that it works offline. A newer version is fetched alongside and waits until
 * the user asks for it, so that an open page is not disturbed.
 */
const OURS = `raft-playground ${self.registration.scope} `;
const CACHE = OURS + VERSION;

const PAGE = 'index.html';

/** The previous version stays for tabs that still show it and have not fetched all of its parts. */
const MAX_VERSIONS = 2;

self.addEventListener('install', (event) => {
  event.waitUntil(store());
});

self.addEventListener('activate', (event) => {
  event.waitUntil(takeOver());
});

self.addEventListener('message', ({ data }) => {
  if (data === 'take over') void self.skipWaiting();
});

self.addEventListener('fetch', (event) => {
  const { method, url, headers } = event.request;
  // The builds of `raft-playground open` come in a response that outlives this worker.
  if (headers.get('accept') === 'text/event-stream') return;
  if (method === 'GET' && url.startsWith(self.registration.scope)) event.respondWith(answer(event.request));
});

async function store() {
  const [newest] = (await others()).slice(-1);
  const cache = await caches.open(CACHE);
  // Bypass the HTTP cache, which may hold the previous version of a file under the same name.
  await cache.addAll(FILES.map((name) => new Request(name, { cache: 'no-cache' })));
  // Some hosts redirect index.html to its folder, or drop ".html". Browsers refuse a redirected response for a
  // navigation.
  for (const name of FILES.filter((file) => file.endsWith('.html'))) {
    const page = await cache.match(name);
    if (page.redirected) await cache.put(name, new Response(page.body, page));
  }
  // A version that is still waiting was never shown, and this one replaces it.
  if (self.registration.waiting && newest !== undefined) await caches.delete(newest);
}

/** The other cached versions, oldest first. */
const others = async () => (await caches.keys()).filter((name) => name.startsWith(OURS) && name !== CACHE);

async function takeOver() {
  const ours = await others();
  await Promise.all(
    ours.slice(0, Math.max(0, ours.length + 1 - MAX_VERSIONS)).map((name) => caches.delete(name)),
  );
  await self.clients.claim();
}

async function answer(request) {
  const cache = await caches.open(CACHE);
  const options = { ignoreSearch: true, ignoreVary: true };
  // The page and the manual may be requested by their folders.
  const address = request.url.replace(/[?#].*/s, '');
  const wanted = address.endsWith('/') ? address + PAGE : request;
  return (
    (await cache.match(wanted, options)) ?? (await caches.match(wanted, options)) ?? (await fetch(request))
  );
}
