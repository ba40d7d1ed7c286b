/**
 * A frame's `sandbox` blocks forms, and so does a tab that such a frame has opened. The browser then fires no `submit`
 * event. Our forms never leave the page, so this fires the event itself.
 */
import { isInputMethodKey } from './input-method';

function submit(form: HTMLFormElement, event: Event): void {
  event.preventDefault();
  if (form.reportValidity())
    form.dispatchEvent(new SubmitEvent('submit', { bubbles: true, cancelable: true }));
}

const isSubmitButton = (element: Element | null): element is HTMLButtonElement =>
  element instanceof HTMLButtonElement && element.type === 'submit';

function onClick(event: MouseEvent): void {
  const button = event.target instanceof Element ? event.target.closest('button') : null;
  if (!event.defaultPrevented && isSubmitButton(button) && button.form) submit(button.form, event);
}

/** If the form has a submit button, Enter clicks that. */
function onKeyDown(event: KeyboardEvent): void {
  if (event.defaultPrevented || event.key !== 'Enter' || isInputMethodKey(event)) return;

  const form = event.target instanceof HTMLInputElement ? event.target.form : null;
  if (form && ![...form.elements].some(isSubmitButton)) submit(form, event);
}

export function submitFormsInSandbox(): void {
  addEventListener('click', onClick);
  addEventListener('keydown', onKeyDown);
}
