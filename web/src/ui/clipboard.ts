/** Copies texts, or shows them if the browser does not let the page copy. */
import { signal } from '@preact/signals';
import { showDialog } from './dialogs';
import { readOnly } from '../state/read-only';

const state = {
  /** A text to copy by hand, and what it is, such as "The link to this moment". */
  byHand: signal({ what: '', text: '' }),
};

export const { byHand } = readOnly(state);

/**
 * Copies a text once it is ready, unless it turns out to be null. Returns whether it was copied.
 *
 * Call it before anything is awaited: WebKit, and so Safari, lets a page copy only within the click or key press itself. The
 * text may come later, as a promise.
 */
export async function copied(text: Promise<string | null>): Promise<boolean> {
  const item = text.then((made) => {
    if (made === null) throw new Error('there is nothing to copy');
    return new Blob([made], { type: 'text/plain' });
  });
  // A browser that refuses to copy never awaits the item, and would report its rejection as uncaught.
  item.catch(() => undefined);
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': item })]);
    return true;
  } catch {
    // Try the plain text below.
  }
  const made = await text;
  if (made === null) return false;
  try {
    // Firefox before 127 has no ClipboardItem.
    await navigator.clipboard.writeText(made);
    return true;
  } catch {
    // The clipboard needs a secure context and, in a frame, permission.
    return false;
  }
}

/** Shows a text, selected, for users to copy themselves. */
export function copyByHand(what: string, text: string): void {
  state.byHand.value = { what, text };
  showDialog('copy');
}
