/** What a person has entered for the next request. It outlasts the field or the form that shows it. */
import { batch, signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { readOnly } from '../../state/read-only';
import { asked, noteFieldReady, type Asked } from '../layout/request-field';

/** The fields of the forms for students' programs. */
interface RequestForm {
  client: string;
  to: string;
  op: 'put' | 'get';
  key: string;
  value: string;
}

const FIRST_FORM: RequestForm = { client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' };

const state = {
  /** The text of the request field. */
  line: signal(''),
  /** The key of the last line that the field has sent. The examples go on with it. */
  ownKey: signal<string | undefined>(undefined),
  form: signal(FIRST_FORM),
};

export const { line, ownKey, form } = readOnly(state);

export function typeLine(text: string): void {
  state.line.value = text;
}

export function noteSentKey(key: string | undefined): void {
  state.ownKey.value = key;
}

export function editForm(changed: Partial<RequestForm>): void {
  state.form.value = { ...form.peek(), ...changed };
}

export function clearForm(): void {
  batch(() => {
    state.line.value = '';
    state.ownKey.value = undefined;
    state.form.value = FIRST_FORM;
  });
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
