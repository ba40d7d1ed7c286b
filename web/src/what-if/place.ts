/** Which view "What if?" shows, kept in step with its address. */
import { signal } from '@preact/signals';
import { readWhatIfLink, whatIfFragment, type WhatIfPlace } from '../share/what-if-link';
import { notify, notifyError } from '../state/browser/notices';
import { showInPlace, whatIfAddress } from '../state/places/what-if';
import { readOnly } from '../state/read-only';
import { copied, copyByHand } from '../ui/clipboard';

const state = {
  /** Null until the first address has been read. */
  place: signal<WhatIfPlace | null>(null),
};

export const { place } = readOnly(state);

/** The address of `place`, to distinguish it from one that the user enters. */
let known = '';

whatIfAddress.subscribe((address) => {
  if (address !== known) void follow(address);
});

async function follow(address: string): Promise<void> {
  known = address;
  const read = await readWhatIfLink(address);
  if (known !== address) return;
  if ('view' in read) {
    state.place.value = read;
    return;
  }
  notifyError(read);
  replacePlace(place.peek() ?? { view: 'rules', change: '' });
}

function showAddress(address: string): void {
  known = address;
  showInPlace('whatIf', address);
}

/** Browsers limit how often a page may change its address, so typing updates it only in a pause. */
const TYPING_PAUSE_MS = 350;

/** Changes the view without a new entry in the browser's history. */
export function replacePlace(next: WhatIfPlace): void {
  state.place.value = next;
  const update = async (): Promise<void> => {
    const address = await whatIfFragment(next);
    if (place.peek() === next) showAddress(address);
  };
  setTimeout(() => void update(), TYPING_PAUSE_MS);
}

/** Opens a view, from which Back returns to this one. */
export function goTo(next: WhatIfPlace): void {
  void Promise.all([whatIfFragment(place.peek() ?? next), whatIfFragment(next)]).then(([left, address]) => {
    if (left === address) return;
    // The entry that is left may lack the last keystrokes. The page's router fills in the new one.
    const { href } = location;
    history.replaceState(history.state, '', left);
    history.pushState(history.state, '', href);
    state.place.value = next;
    showAddress(address);
  });
}

export async function copyLink(to: WhatIfPlace): Promise<void> {
  const link = whatIfFragment(to).then((fragment) => location.href.split('#')[0]! + fragment);
  if (await copied(link)) notify('The link was copied.', 'good');
  else copyByHand('The link', await link);
}
