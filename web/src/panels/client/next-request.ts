/** What a person has entered for the next request. It outlasts the field or the form that shows it. */
import { signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { asked, type Asked, noteFieldReady } from '../layout/request-field';

/** The text of the request field, and the key of the last line that it sent. */
export const line = signal('');
export const ownKey = signal<string | undefined>(undefined);

/** The fields of the forms for students' programs. */
export const client = signal('C1');
export const to = signal('leader');
export const op = signal<'put' | 'get'>('put');
export const key = signal('x');
export const value = signal('1');

export function clearForm(): void {
  line.value = '';
  ownKey.value = undefined;
  client.value = 'C1';
  to.value = 'leader';
  op.value = 'put';
  key.value = 'x';
  value.value = '1';
}

/** Handles each call of `focusRequestField` once, also one from before the component had loaded. */
export function useAsked(handle: (what: Asked) => void): void {
  const what = asked.value;

  // A layout effect, so that the very next keystroke lands in the field.
  useLayoutEffect(() => {
    if (!what) return;
    noteFieldReady();
    handle(what);
  }, [what]);
}
