/** The core gives times to the microsecond. An answer shows decimals only where two times would look equal. */
import type { Explanation } from '../../engine/protocol/protocol';
import { count } from '../../ui/format';

/** A time in a sentence, as in "at 1,250.300 ms" and "from 150.000 to 300.000 ms". A changed setting keeps its value. */
const TIME = /(^|[^→] )(\d[\d,]*\.\d{1,3})(?= ms\b| to [\d,.]+ ms\b)/g;

export interface Times {
  /** A time in µs, as milliseconds. */
  format: (us: number) => string;
  /** The sentence with its times in that form. */
  shorten: (text: string) => string;
}

/** `askedAt` is the moment that the answer describes, in µs. */
export function timesOf({ verdict, reasons }: Explanation, askedAt: number): Times {
  const moments = reasons.flatMap((reason) => reason.moments);
  const texts = [verdict, ...[...reasons, ...moments].map(({ text }) => text)];
  const written = texts.flatMap((text) => [...text.matchAll(TIME)].map((match) => microsOf(match[2]!)));

  // With zero among them, a short wait is never "0 ms".
  const all = [0, Math.round(askedAt), ...moments.map(({ at }) => at), ...written];

  const format = (time: number): string => {
    const us = Math.round(time);
    const isUnique = (decimals: number) =>
      all.every((other) => other === us || rounded(other, decimals) !== rounded(us, decimals));

    // A whole number needs no decimals: the time that is close to it gets them.
    const decimals = us % 1000 === 0 ? 0 : ([0, 1, 2].find(isUnique) ?? 3);
    return rounded(us, decimals);
  };
  return {
    format,
    shorten: (text) =>
      text.replace(TIME, (_, before: string, time: string) => before + format(microsOf(time))),
  };
}

function microsOf(milliseconds: string): number {
  return Math.round(1000 * Number(milliseconds.replaceAll(',', '')));
}

function rounded(us: number, decimals: number): string {
  const units = Math.round(us / 10 ** (3 - decimals));
  const [whole, fraction] = (units / 10 ** decimals).toFixed(decimals).split('.');
  return count(Number(whole)) + (fraction ? `.${fraction}` : '');
}
