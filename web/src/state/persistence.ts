let hasAsked = false;

/** Without this, a browser that runs short of disk space may evict people's work. Firefox asks the user. */
export function askForPersistence(): void {
  if (hasAsked || typeof navigator === 'undefined') return;
  hasAsked = true;
  // `navigator.storage` is missing on hosts without HTTPS.
  (navigator as Partial<Navigator>).storage?.persist().catch(() => false);
}
