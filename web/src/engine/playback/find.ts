/** Find in a playback: words of its events and messages, or a known field such as `S1.term >= 3`. */
import type { Found, Valued } from '../protocol/find-protocol';
import type { BadInput } from '../protocol/protocol';
import { countBy, lastBy, type Standing, type PlaybackIndex } from './playback-index';

const FIELDS = ['role', 'term', 'votedFor', 'leader', 'commitIndex'] as const;

const WRONG: BadInput = {
  place: 'column 1',
  message: `in this run you can search for text, or compare one field, as in S1.term >= 3. The fields are ${FIELDS.join(', ')}`,
};

export function findIn(playbackIndex: PlaybackIndex, predicate: string): Found[] | BadInput {
  const words = /^says "(.*)"$/s.exec(predicate)?.[1]?.replace(/\\(.)/g, '$1');
  const matches =
    words === undefined ? becomesTrue(playbackIndex, predicate) : saying(playbackIndex, words.toLowerCase());
  return (
    matches
      ?.filter(({ at }, nth) => at !== matches[nth - 1]?.at)
      .map(({ at, text }) => ({ at, processed: countBy(playbackIndex.events, at), description: text })) ??
    WRONG
  );
}

function saying({ lines, messages }: PlaybackIndex, words: string): { at: number; text: string }[] {
  const has = (text = ''): boolean => text.toLowerCase().includes(words);
  // Every message has a field "leader", so only values count.
  const sent = messages
    .filter(({ event }) => has(event.name) || (has(event.body) && has(event.body?.replace(/"\w+":/g, ''))))
    .map(({ event: { at, from, to, name } }) => ({ at, text: `${from} sends ${name} to ${to}` }));
  return [...lines.filter(({ text }) => has(text)), ...sent].sort((one, other) => one.at - other.at);
}

function fieldOf(playbackIndex: PlaybackIndex, expression: string) {
  const [, who, name = ''] = /^(.+)\.(\w+)$/.exec(expression.trim()) ?? [];
  const field = FIELDS.find((known) => known.toLowerCase() === name.replace('_', '').toLowerCase());
  const standings =
    playbackIndex.standings[
      playbackIndex.header.members.findIndex((one) => [one, playbackIndex.keyOf(one)].includes(who ?? ''))
    ];
  const read = (standing: Standing): string =>
    standing[field!] === null ? 'none' : String(standing[field!] ?? 'unknown');
  return field && standings && { standings, read };
}

function becomesTrue(
  playbackIndex: PlaybackIndex,
  predicate: string,
): { at: number; text: string }[] | undefined {
  const [, left = '', sign = '', right = ''] = /^([^<>=!]+)([<>=!]=?)\s*(\S+)$/.exec(predicate) ?? [];
  const field = fieldOf(playbackIndex, left);
  if (field === undefined) return undefined;
  const holds = field.standings.map((standing) => {
    const value = field.read(standing);
    if (value === 'unknown') return false;
    if (value === right || playbackIndex.keyOf(value) === right) return sign.endsWith('=') && sign !== '!=';
    return (
      sign === '!=' || (sign.startsWith('<') && +value < +right) || (sign.startsWith('>') && +value > +right)
    );
  });
  return field.standings
    .filter((_, nth) => holds[nth] && !holds[nth - 1])
    .map((standing) => ({ at: standing.at, text: `${left.trim()} is ${field.read(standing)}` }));
}

export function valueAt(playbackIndex: PlaybackIndex, now: number, expression: string): Valued {
  const field = fieldOf(playbackIndex, expression);
  return field ? { value: field.read(lastBy(field.standings, now)!) } : { wrong: WRONG.message };
}
