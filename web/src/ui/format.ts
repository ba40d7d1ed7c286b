/** Number formatting and parsing, and the colours of terms. */
import { count, plural } from '../engine/words/grammar';

export { count, plural };

/** Formats µs as ms: "12,412.3". Always one decimal, so that the text does not jump. */
export function ms(us: number): string {
  return exactMs(us).replace(/\d\d$/, '');
}

/** To the microsecond, for the inspector: "12,412.300". */
export function exactMs(us: number): string {
  if (!Number.isFinite(us)) return '–';
  const whole = Math.round(us);
  return `${count(Math.floor(whole / 1000))}.${String(whole % 1000).padStart(3, '0')}`;
}

/** A short duration: "48.2 ms", "0.35 ms", "1.20 s". */
export function duration(us: number): string {
  if (us >= 1_000_000) return `${(us / 1_000_000).toFixed(2)} s`;
  return `${(us / 1000).toFixed(us >= 10_000 ? 1 : 2)} ms`;
}

export interface Limits {
  min: number;
  max: number;
  whole?: boolean;
}

/** Parses a number, or returns an error that names the limits. */
export function readNumber(text: string, { min, max, whole }: Limits): number | string {
  const n = text.trim() === '' ? NaN : Number(text);
  const kind = whole ? 'a whole number' : 'a number';
  return Number.isFinite(n) && n >= min && n <= max && (!whole || Number.isInteger(n))
    ? n
    : `Enter ${kind} from ${min} to ${max}.`;
}

/** A term's fill, line and text colours. Term 0 is neutral. */
export function colours(term: number): Record<`--cell${'' | '-line' | '-ink'}`, string> {
  const name = termClass(term);
  return term > 0
    ? { '--cell': `var(--${name})`, '--cell-line': `var(--${name}-line)`, '--cell-ink': 'var(--term-ink)' }
    : { '--cell': 'var(--surface)', '--cell-line': 'var(--line-strong)', '--cell-ink': 'var(--ink)' };
}

/** The class that colours something by its term; the number itself is always written beside it. */
export function termClass(term: number): string {
  return term > 0 ? `term-${((term - 1) % 8) + 1}` : 'term-0';
}

/** "replica.py:239 in commit" */
export const placeName = (place: { file: string; line: number; function?: string }): string =>
  `${place.file}:${place.line}${place.function === undefined ? '' : ` in ${place.function}`}`;

/** Shortens the times in one of the core's sentences as `ms` does. */
export const withoutMicroseconds = (text: string): string => text.replace(/(\d\.\d)\d\d(?= ms)/g, '$1');

/** The core's sentences call a freeze a pause, as scenarios do. On the page, only the playback pauses. */
export const withFreezes = (text: string): string =>
  text
    .replace(/\b(is|is not|was|been|be|a) paused\b/g, '$1 frozen')
    .replace(/\b(A|a|the) pause\b/g, '$1 freeze')
    .replace(/^Pause /, 'Freeze ');

/** An event in the page's words. Only a fault is reworded, since other events quote keys and values. */
export const eventText = ({ kind, text }: { kind: string; text: string }): string =>
  withoutMicroseconds(kind === 'fault' ? withFreezes(text) : text);

/** Replaces half of a surrogate pair, which a cut or a paste can leave behind, and which the core refuses. */
export const wellFormed = (text: string): string => text.replace(/\p{Surrogate}/gu, '\ufffd');

/** A share of lost messages: "30%", "0.125%". */
export const lossPercent = (share: number): string => `${Number((100 * share).toPrecision(3))}%`;
