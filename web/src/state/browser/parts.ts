/** Fetches parts of the page that a first visit does not show, when they are needed. */
import { notify } from './notices';

/** Returns what `load` imports. If that fails, shows a notice and returns null. */
export async function importOrNotify<Part>(load: () => Promise<Part>): Promise<Part | null> {
  try {
    return await load();
  } catch {
    notify('Part of the page could not be loaded. Try again.', 'bad');
    return null;
  }
}
