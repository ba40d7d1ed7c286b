// The build writes VERSION and FILES in front of this: a digest of the files, and their names.

/**
 * Keeps the files of one version of the page, so that it works without a network. A newer version is fetched beside it
 * and waits until a person asks for it: what she has open goes on as it is.
 */
const OURS = `raft-playground ${self.registration.scope} `;
const CACHE = OURS + VERSION;

const PAGE = 'index.html';

/** The version before stays for tabs that still show it and have not fetched all of its parts. */
const KEPT = 2;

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
  const { method, url } = event.request;
  if (method === 'GET' && url.startsWith(self.registration.scope)) event.respondWith(answer(event.request));
});

async function store() {
  const [newest] = (await others()).slice(-1);
  const cache = await caches.open(CACHE);
  // Past the browser's own cache, which may hold a file of the version before under the same name.
  await cache.addAll(FILES.map((name) => new Request(name, { cache: 'no-cache' })));
  const page = await cache.match(PAGE);
  // Some hosts send from the page's file name to its folder, and a browser opens no page that was redirected on its way here.
  if (page.redirected) await cache.put(PAGE, new Response(page.body, page));
  // A version that waits until now was never shown, and will not be: this one takes its place.
  if (self.registration.waiting && newest !== undefined) await caches.delete(newest);
}

/** The versions of the page that are kept beside this one, oldest first. */
const others = async () => (await caches.keys()).filter((name) => name.startsWith(OURS) && name !== CACHE);

async function takeOver() {
  const ours = await others();
  await Promise.all(ours.slice(0, Math.max(0, ours.length + 1 - KEPT)).map((name) => caches.delete(name)));
  await self.clients.claim();
}

async function answer(request) {
  const cache = await caches.open(CACHE);
  const options = { ignoreSearch: true, ignoreVary: true };
  // The page is asked for by its folder or by its file name.
  const wanted = request.url.replace(/[?#].*/s, '') === self.registration.scope ? PAGE : request;
  return (
    (await cache.match(wanted, options)) ?? (await caches.match(wanted, options)) ?? (await fetch(request))
  );
}
