/** Offline support: caches the page's files on the first visit. A new version is offered, and never reloads the page. */
import { notify } from '../../state/browser/notices';

/** Next to the page, so that its scope covers all the page's files. */
const WORKER = 'service-worker.js';

export async function cacheForOffline(): Promise<void> {
  // Service workers need a secure context, and the dev server has none.
  if (!('serviceWorker' in navigator) || import.meta.env.DEV) return;
  try {
    const registration = await navigator.serviceWorker.register(new URL(WORKER, document.baseURI));
    if (registration.waiting) offer(registration.waiting);
    // The browser looks for a new version as the page loads, so one may be on its way already.
    offerOnceInstalled(registration.installing);
    registration.addEventListener('updatefound', () => offerOnceInstalled(registration.installing));

    const checkForUpdate = (): void => {
      if (!document.hidden && navigator.onLine) registration.update().catch(() => undefined);
    };
    // Chromium's own check waits until the page is idle, which may take minutes on a busy machine.
    if (registration.active) checkForUpdate();
    // A tab can stay open for weeks without loading the page again.
    document.addEventListener('visibilitychange', checkForUpdate);
  } catch {
    // A browser may refuse to cache, as in a private window. The page then needs the network.
  }
}

function offerOnceInstalled(fresh: ServiceWorker | null): void {
  fresh?.addEventListener('statechange', () => {
    // Without a controller this is the first install, not an update.
    if (fresh.state === 'installed' && navigator.serviceWorker.controller) offer(fresh);
  });
}

function offer(fresh: ServiceWorker): void {
  notify('A new version of this page is available.', 'info', {
    text: 'Reload',
    press: () => {
      // Another tab may have switched to this version already, or a newer one may have replaced it.
      if (fresh.state !== 'installed') location.reload();
      navigator.serviceWorker.addEventListener('controllerchange', () => location.reload());
      fresh.postMessage('take over');
    },
  });
}
