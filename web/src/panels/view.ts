/** Where there is no room for all panels at once, the one that shows. */
import { signal } from '@preact/signals';
import type { ComponentType } from 'preact';

export type View = 'inspector' | 'events' | 'client' | 'logs';

/** null: no sheet is open (phones), the first tab shows (tablets). */
export const view = signal<View | null>(null);

export type Foot = 'logs' | 'history' | 'branches' | 'find' | 'diagram';

/** What stands below the stage: one, or two side by side. A phone has the last of them in its sheet Logs. */
export const feet = signal<readonly Foot[]>(['logs']);

/** Of two that are there the first stays; a phone has room for one. */
export function showFoot(what: Foot): void {
  const [first, second] = feet.value;
  if (room.value === 'phone') {
    feet.value = [what];
    view.value = 'logs';
  } else if (!feet.value.includes(what)) feet.value = first && second ? [first, what] : [what];
}

/** Whether it stands below the stage, on a phone: in the sheet that is open. */
export const isSeen = (what: Foot): boolean =>
  room.value === 'phone' ? view.value === 'logs' && feet.value.at(-1) === what : feet.value.includes(what);

/** The column beside the stage for a person's own program or logs. */
export const workbench = signal<{ name: string; Panel: ComponentType } | null>(null);

export type Room = 'wide' | 'medium' | 'phone';

/** Also one that is held sideways. */
const phone = matchMedia('(max-width: 719px), (max-height: 479px)');
const wide = matchMedia('(min-width: 1280px)');

function measure(): Room {
  return phone.matches ? 'phone' : wide.matches ? 'wide' : 'medium';
}

export const room = signal<Room>(measure());

for (const query of [phone, wide]) {
  query.addEventListener('change', () => {
    room.value = measure();
  });
}

// What the toolbar, the inspector and a key fill in of the client form, which is fetched once the cluster runs.

export type OpName = 'put' | 'get' | 'delete' | 'compare_and_set';

export const client = signal('C1');
export const to = signal('leader');
export const op = signal<OpName>('put');

/** Counts the times that someone asked for the form; it takes the focus then. */
export const asked = signal(0);

export function ask(what: { client?: string; to?: string; op?: OpName }): void {
  if (what.client) client.value = what.client;
  if (what.to) to.value = what.to;
  if (what.op) op.value = what.op;
  view.value = 'client';
  asked.value++;
}
