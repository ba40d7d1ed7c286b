/** A link from a report to one moment of its run. */

export type GoTo = ((at: number) => void) | undefined;

/** `at` is in µs. A problem of the whole run has the time 0, and gets no link. */
export function MomentLink({ at, onGoTo }: { at: number; onGoTo: GoTo }) {
  if (!onGoTo || at === 0) return null;

  return (
    <button class="go bug-time" onClick={() => onGoTo(at)}>
      Go to {(at / 1e6).toFixed(3)} s
    </button>
  );
}
