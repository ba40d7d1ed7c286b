/** Find in a playback: words of its events and messages, or a known field such as `S1.term >= 3`. */
import type { Found, Valued } from '../protocol/find-protocol';
import type { BadInput } from '../protocol/protocol';
import { countBy, lastBy, type ReplicaState, type PlaybackIndex } from './playback-index';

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
  const replicaStates =
    playbackIndex.replicaStates[
      playbackIndex.header.members.findIndex((one) => [one, playbackIndex.keyOf(one)].includes(who ?? ''))
    ];
  const read = (replicaState: ReplicaState): string =>
    replicaState[field!] === null ? 'none' : String(replicaState[field!] ?? 'unknown');
  return field && replicaStates && { replicaStates, read };
}

function becomesTrue(
  playbackIndex: PlaybackIndex,
  predicate: string,
): { at: number; text: string }[] | undefined {
  const [, left = '', sign = '', right = ''] = /^([^<>=!]+)([<>=!]=?)\s*(\S+)$/.exec(predicate) ?? [];
  const field = fieldOf(playbackIndex, left);
  if (field === undefined) return undefined;
  const holds = field.replicaStates.map((replicaState) => {
    const value = field.read(replicaState);
    if (value === 'unknown') return false;
    if (value === right || playbackIndex.keyOf(value) === right) return sign.endsWith('=') && sign !== '!=';
    return (
      sign === '!=' || (sign.startsWith('<') && +value < +right) || (sign.startsWith('>') && +value > +right)
    );
  });
  return field.replicaStates
    .filter((_, nth) => holds[nth] && !holds[nth - 1])
    .map((replicaState) => ({ at: replicaState.at, text: `${left.trim()} is ${field.read(replicaState)}` }));
}

export function valueAt(playbackIndex: PlaybackIndex, now: number, expression: string): Valued {
  const field = fieldOf(playbackIndex, expression);
  return field ? { value: field.read(lastBy(field.replicaStates, now)!) } : { wrong: WRONG.message };
}
