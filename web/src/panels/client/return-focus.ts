/** After a click on Crash, the next typed line would run shortcuts. So the field gets its focus back. */
import { actions } from '../../state/run/run';

/** While the focus is in one of these, the person is not done with it. */
const KEEPS_FOCUS = 'input, textarea, select, [contenteditable], dialog, :popover-open';

/** Calls `focus` after an action with the mouse, if the field had the focus before. Returns a function that stops this. */
export function returnFocusAfterActions(field: HTMLElement, focus: () => void): () => void {
  let wasTyping = false;

  // An action may take several clicks. After a touch, the focus would bring back a keyboard that hides the stage.
  const onPointerDown = ({ pointerType }: PointerEvent): void => {
    wasTyping = pointerType === 'mouse' && (wasTyping || document.activeElement === field);
  };
  // Whoever goes on with a shortcut wants the next key to be one too.
  const onKeyDown = (): void => void (wasTyping = false);

  addEventListener('pointerdown', onPointerDown, true);
  addEventListener('keydown', onKeyDown, true);
  const unsubscribe = actions.subscribe((taken) => {
    if (taken.length === 0) wasTyping = false;
    if (wasTyping && !document.activeElement?.closest(KEEPS_FOCUS)) focus();
  });

  return () => {
    removeEventListener('pointerdown', onPointerDown, true);
    removeEventListener('keydown', onKeyDown, true);
    unsubscribe();
  };
}
