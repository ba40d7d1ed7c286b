/** A report's sentence, in which each time is a link to that moment of the run. */

/** A time without decimals could also be a duration, unless a preposition says otherwise. */
const TIME = /(\b\d+\.\d{3} s\b|(?<=\b(?:at|from|to|by|since) )\d+ s\b|(?<=\bat )\d+\.\d{3} ms\b)/;

/** Times in seconds are rounded to milliseconds, so the event may be this much later, in µs. */
const ROUNDING = 499;

export type GoTo = ((at: number) => void) | undefined;

export function TimedText({ text, onGoTo }: { text: string; onGoTo: GoTo }) {
  if (!onGoTo) return <>{text}</>;

  const parts = text.split(TIME).map((part, nth) => {
    if (nth % 2 === 0) return part;

    const amount = parseFloat(part);
    const at = part.endsWith('ms') ? Math.round(amount * 1e3) : Math.round(amount * 1e6) + ROUNDING;
    return (
      <button key={nth} class="go bug-time" title="Go to this moment" onClick={() => onGoTo(at)}>
        {part}
      </button>
    );
  });
  return <>{parts}</>;
}
