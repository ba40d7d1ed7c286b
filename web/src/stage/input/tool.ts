/** What the pointer does on the stage: the active tool, and the open menu. */

import { signal } from '@preact/signals';
import { can } from '../../state/run/run';

/** What dragging on the empty stage does. The toolbar switches it; while Shift is held, a drag cuts. */
export type Tool = 'select' | 'cut';

export const tool = signal<Tool>('select');

// Which replica or link has its menu open, and where. The menu itself is loaded when it is first opened.

export type Target = { x: number; y: number } & (
  | { kind: 'replica'; name: string }
  /** Two replicas, by number. */
  | { kind: 'link'; ends: [number, number] }
);

export const target = signal<Target | null>(null);

export function openMenu(at: Target): void {
  if (can('act')) target.value = at;
}
