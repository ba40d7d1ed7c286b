/** Leads the user to the field for requests, which loads on demand and may not be there yet. */
import { signal } from '@preact/signals';
import { readOnly } from '../../state/read-only';
import { showPanel } from './open-panels';

/** The client or the replica that the next request is for. */
export interface Asked {
  client?: string;
  to?: string;
  /** What the user has typed while the field was not ready. Enter is a line break. */
  typed?: string;
}

const state = {
  /** A call of `focusRequestField` that the request field or a program's form has yet to handle. */
  asked: signal<Asked | null>(null),
  /** Whether the toolbar has the request field. Otherwise the Client panel has it. */
  hasToolbarField: signal(false),
};

export const { asked, hasToolbarField } = readOnly(state);

/** Moves the focus to where requests are entered. */
export function focusRequestField(what: Asked): void {
  if (!hasToolbarField.value) showPanel('client');
  state.asked.value = what;
}

/** The field calls this when it takes over what was asked. */
export function noteFieldReady(): void {
  state.asked.value = null;
}

/**
 * Keeps a key for the request field while that is still loading. Returns whether it did. After Esc, the field may never
 * appear, so `send` gets the lines that Enter has finished.
 */
export function typeAhead(key: string, send: (lines: string[]) => void): boolean {
  const typed = asked.peek()?.typed;
  if (typed === undefined) return false;

  if (key === 'Escape') {
    state.asked.value = null;
    const finished = typed
      .split('\n')
      .slice(0, -1)
      .filter((line) => line.trim() !== '');
    if (finished.length > 0) send(finished);
  } else if (key === 'Backspace') state.asked.value = { typed: typed.slice(0, -1) };
  else if (key === 'Enter') state.asked.value = { typed: `${typed}\n` };
  else if (key.length === 1) state.asked.value = { typed: typed + key };
  else return false;
  return true;
}

/** Returns the function to call when the toolbar's field is gone. */
export function noteToolbarField(): () => void {
  state.hasToolbarField.value = true;
  return () => void (state.hasToolbarField.value = false);
}
