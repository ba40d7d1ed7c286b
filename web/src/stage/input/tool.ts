/** What the pointer does on the stage: the active tool, and the open menu. */

import { signal } from '@preact/signals';
import { readOnly } from '../../state/read-only';
import { can } from '../../state/run/run';

/** What dragging on the empty stage does. The toolbar switches it; while Shift is held, a drag cuts. */
export type Tool = 'select' | 'cut';

/** A replica or link, and where its menu opens. */
export type Target = { x: number; y: number } & (
  | { kind: 'replica'; name: string }
  /** Two replicas, by number. */
  | { kind: 'link'; ends: [number, number] }
);

const state = {
  tool: signal<Tool>('select'),
  /** Null while no menu is open. The menu itself is loaded when it is first opened. */
  target: signal<Target | null>(null),
};

export const { tool, target } = readOnly(state);

export function startCutting(): void {
  state.tool.value = 'cut';
}

export function stopCutting(): void {
  state.tool.value = 'select';
}

export function openMenu(at: Target): void {
  if (can('act')) state.target.value = at;
}

export function closeMenu(): void {
  state.target.value = null;
}
