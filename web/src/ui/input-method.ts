/** The `keyCode` of a key that an input method has handled. */
const HANDLED = 229;

/** Whether a key belongs to an input method, which uses it to choose, confirm or cancel a word. */
export function isInputMethodKey(event: KeyboardEvent): boolean {
  // Safari ends a composition before its last key arrives, and marks that key only with this code.
  // oxlint-disable-next-line typescript/no-deprecated
  if (event.keyCode === HANDLED) return true;

  // Android's keyboards keep the last word in composition, even in English. Their Send key is an ordinary Enter.
  return event.isComposing && event.key !== 'Enter';
}
