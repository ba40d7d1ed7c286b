/** Lets the browser ask before the user closes or reloads the page, whenever that would lose work. */
export function askBeforeLeaving(wouldLoseWork: () => boolean): void {
  // Node has no page to leave.
  if (typeof addEventListener !== 'function') return;

  addEventListener('beforeunload', (event) => {
    if (!wouldLoseWork()) return;

    event.preventDefault();
    // oxlint-disable-next-line typescript/no-deprecated -- Chrome before 119 asks only if this is set.
    event.returnValue = true;
  });
}
