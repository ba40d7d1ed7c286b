/** The time range of a film, and the times of its frames. */

/** Frames per second. */
export const RATE = 25;

/** The longest film, in seconds. */
const LONGEST = 60;

export interface Span {
  /** µs of virtual time. */
  from: number;
  to: number;
  /** Virtual seconds per second of film. */
  speed: number;
}

/** The film's length in seconds. */
export const lengthOf = ({ from, to, speed }: Span): number => (to - from) / 1e6 / speed;

/** The time of each frame in whole µs, including both ends of the range. */
export function momentsOf(span: Span): number[] {
  const steps = Math.max(1, Math.round(lengthOf(span) * RATE));
  const { from, to } = span;
  return Array.from({ length: steps + 1 }, (_, i) => Math.round(from + ((to - from) * i) / steps));
}

/** Parses a range typed in ms, for a run that ends at `end` ms. Returns a message if it is invalid. */
export function spanOf(from: string, to: string, speed: number, end: number): Span | string {
  const [first, last] = [readMs(from), readMs(to)];
  if (first === null || last === null || last > end * 1000)
    return `Enter times from 0 to ${end.toLocaleString('en')} ms.`;
  if (first >= last) return 'The end must come after the start.';
  const span = { from: first, to: last, speed };
  const length = lengthOf(span);
  return length <= LONGEST
    ? span
    : `The video would be ${seconds(length)} long, and the limit is ${LONGEST} s. Choose a shorter span or a higher speed.`;
}

/** Parses milliseconds into whole microseconds. */
function readMs(text: string): number | null {
  const plain = text.replaceAll(',', '').trim();
  const us = Math.round(Number(plain) * 1000);
  return plain === '' || !Number.isFinite(us) || us < 0 ? null : us;
}

export const seconds = (s: number): string =>
  `${s < 10 ? +s.toFixed(1) : Math.round(s).toLocaleString('en')} s`;
