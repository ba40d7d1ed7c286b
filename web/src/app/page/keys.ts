/** Decides whether a key press is a shortcut, or belongs to a field, a control or a dialog. */
import { importOrNotify } from '../../state/browser/parts';
import { redo, undo } from '../../state/run/moment';
import { singleKeys } from '../../state/run/preferences';
import { typeAhead } from '../../panels/layout/request-field';
import { openPlace } from '../../ui/dialogs';
import { leaveControl } from '../../ui/focus';
import { isInputMethodKey } from '../../ui/input-method';
import { takeBufferedKeys } from '../start/early-keys';
import { BINDINGS, isFindLoading, leave, nextRegion, stopWaitingForFind } from './shortcuts';

/** Elements that take letters as input. */
const FIELDS =
  'input:not([type="range"], [type="checkbox"], [type="radio"]), textarea, select:not(.play-controls > *), [contenteditable]';
/** These need only the arrows, so Space still plays after the speed was set. */
const SLIDERS = '[type="range"], select';
const CONTROLS = 'button, a, [type="checkbox"], [type="radio"], [role="button"]';

/** Keys that a focused control uses itself. Lists and logs handle theirs before they bubble here. */
const CONTROL_KEYS = new Set([' ', 'Enter', 'ArrowLeft', 'ArrowRight', 'Delete']);

/** Whether the focus was moved by keyboard. Recorded at focus time: on any keydown, `:focus-visible` turns true. */
let isByKeyboard = true;

function onFocus({ target }: FocusEvent): void {
  stopWaitingForFind();
  isByKeyboard = target instanceof Element && target.matches(':focus-visible');
}

/** Keys that may be held down. */
const REPEATED = new Set(['.', 'ArrowRight', ',', 'ArrowLeft', '[', ']']);

/** Handles the keys that were pressed while this loaded, and all others until the returned function is called. */
export function listenToKeys(): () => void {
  addEventListener('keydown', onKey);
  addEventListener('focusin', onFocus);
  for (const event of takeBufferedKeys()) onKey(event);

  return () => {
    removeEventListener('keydown', onKey);
    removeEventListener('focusin', onFocus);
  };
}

function onKey(e: KeyboardEvent): void {
  if (isInputMethodKey(e)) return;
  // Modal dialogs and menus handle their own keys, and nothing behind them should act.
  if (document.querySelector('dialog:modal, [popover]:popover-open:not(.command-popup)')) return;

  // The stage's shortcuts rest while a place hides it.
  if (openPlace.peek() && e.key !== 'F6') {
    if (e.key === 'Escape' && !e.defaultPrevented) leave();
    return;
  }

  if ((e.ctrlKey || e.metaKey) && !e.altKey && undoes(e)) return;
  if (e.defaultPrevented || e.ctrlKey || e.metaKey || e.altKey) return;

  if (!goesToField(e) && !goesToControl(e)) runShortcut(e);
}

const isIn = ({ target }: KeyboardEvent, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;

function sendWithoutField(lines: string[]): void {
  void importOrNotify(() => import('../../panels/client/send-line')).then((part) => part?.sendLines(lines));
}

/** Whether the key is typed into a field: the one with the focus, or one that is still loading. */
function goesToField(e: KeyboardEvent): boolean {
  if (isIn(e, FIELDS) && e.key !== 'F6') {
    if (e.key !== 'Escape') return true;

    // Esc leaves the field. In a sheet, it also closes the sheet.
    leaveControl();
    if (!isIn(e, '.sheet')) return true;
  }

  const isText = e.key.length === 1 || e.key === 'Enter';
  const isTypedAhead = typeAhead(e.key, sendWithoutField) || (isText && isFindLoading());
  // Space and Enter would press the button that has the focus.
  if (isTypedAhead) e.preventDefault();
  return isTypedAhead;
}

/** Whether the button or slider with the focus uses the key itself. */
function goesToControl(e: KeyboardEvent): boolean {
  if (CONTROL_KEYS.has(e.key) && isIn(e, CONTROLS)) {
    if (e.key !== ' ' || isByKeyboard) return true;

    // After a click, Space plays. Leave the clicked control, or some browsers would press it again on keyup.
    leaveControl();
  }
  return /^Arrow(Left|Right)$/.test(e.key) && isIn(e, SLIDERS);
}

function runShortcut(e: KeyboardEvent): void {
  if (e.key === 'F6' && e.shiftKey) {
    e.preventDefault();
    nextRegion(true);
    return;
  }

  const isCharacter = e.key.length === 1;
  if (isCharacter && e.key !== ' ' && !singleKeys.peek()) return;

  const key = isCharacter ? e.key.toLowerCase() : e.key;
  const binding = Object.values(BINDINGS).find(({ on }) => on.includes(key));
  if (!binding) return;

  e.preventDefault();
  if (!e.repeat || REPEATED.has(key)) binding.run(key);
}

/** Handles Ctrl+Z and Ctrl+Shift+Z, except in fields, which have their own undo. */
function undoes(e: KeyboardEvent): boolean {
  const key = e.key.toLowerCase();
  if (e.defaultPrevented || (key !== 'z' && key !== 'y')) return false;
  if (isIn(e, FIELDS)) return false;

  e.preventDefault();
  void (key === 'y' || e.shiftKey ? redo() : undo());
  return true;
}
