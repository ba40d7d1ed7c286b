/** Keeps the second half of a double click from pressing whatever has appeared under the pointer. */

/** The usual limit of a double click, in real ms. */
const DOUBLE_CLICK_MS = 500;

/** In px. A second tap lands near the first one, but not on it. */
const SIZE = 48;

/** Call this from a button that is about to be replaced. It covers the place of the click for a moment. */
export function absorbSecondClick({ detail, clientX, clientY, currentTarget }: MouseEvent): void {
  const isFromKeyboard = detail === 0;
  if (isFromKeyboard || !(currentTarget instanceof Element)) return;

  const cover = document.createElement('div');
  Object.assign(cover.style, {
    position: 'fixed',
    zIndex: '1000',
    left: `${clientX - SIZE / 2}px`,
    top: `${clientY - SIZE / 2}px`,
    width: `${SIZE}px`,
    height: `${SIZE}px`,
    touchAction: 'manipulation',
  });

  // The focus must stay where the first click has put it.
  cover.addEventListener('mousedown', (event) => event.preventDefault());
  (currentTarget.closest('dialog') ?? document.body).append(cover);
  setTimeout(() => cover.remove(), DOUBLE_CLICK_MS);
}

/** A held Enter key would press a button again and again. A held space bar presses it once. */
export function ignoreHeldEnter(event: KeyboardEvent): void {
  if (event.repeat && event.key === 'Enter') event.preventDefault();
}
