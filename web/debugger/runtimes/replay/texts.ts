/** Writes CS 3700's messages and values short enough for an answer. */

/** `EPOCH` in python/_playground/clock.py. */
const PYTHON_EPOCH = 1_704_067_200;

/** Reports cut CS 3700's random keys and values to this many characters. */
const PREFIX_LENGTH = 8;

const LONGEST_MESSAGE = 1000;

export function shortened(text: string): string {
  return text
    .replace(/(?<=["'])[A-Za-z\d]{32}(?=["'])/g, (word) => `${word.slice(0, PREFIX_LENGTH)}…`)
    .replace(/\b1704067[2-9]\d\d\.\d+/g, (clock) => `<clock ${(Number(clock) - PYTHON_EPOCH).toFixed(4)} s>`);
}

/** Matches a whole word. A long text may also be the beginning of a word, as reports print it. */
export function patternFor(value: string): RegExp {
  const text = value.replace(/(?<=.)…$/, '');
  const escaped = text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const start = /^\w/.test(text) ? '(?<![A-Za-z\\d])' : '';
  const end = /\w$/.test(text) && text.length < PREFIX_LENGTH ? '(?![A-Za-z\\d])' : '';
  return new RegExp(start + escaped + end);
}

export function readMessage(datagram: string): { type: string; src: string; dst: string; fields: object } {
  const named = (value: unknown, otherwise: string) => (typeof value === 'string' ? value : otherwise);
  try {
    const { type, src, dst, ...fields } = JSON.parse(datagram) as Record<string, unknown>;
    return { type: named(type, 'a message'), src: named(src, '?'), dst: named(dst, '?'), fields };
  } catch {
    return { type: 'a message', src: '?', dst: '?', fields: { text: datagram } };
  }
}

/** "AppendEntries from 0000 {term: 1, …}". Lists come last, since the text may be cut. */
export function messageText(datagram: string, direction: 'from' | 'to'): string {
  const { type, src, dst, fields } = readMessage(datagram);
  const parts = Object.entries(fields)
    .sort(([, one], [, other]) => Number(Array.isArray(one)) - Number(Array.isArray(other)))
    .map(([name, value]) => `${name}: ${JSON.stringify(value).slice(0, LONGEST_MESSAGE)}`);
  return shortened(`${type} ${direction} ${direction === 'from' ? src : dst} {${parts.join(', ')}}`);
}
