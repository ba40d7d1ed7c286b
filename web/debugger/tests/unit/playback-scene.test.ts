/** At seeded random moments of a program's run, the scene shows what the playback tells, and nothing more. */
import { expect, test } from 'vitest';
import { PlaybackIndex } from '../../../src/engine/playback/playback-index';
import { frameAt } from '../../../src/engine/playback/views';
import { entryText } from '../../../src/engine/playback/words';
import { commandOf } from '../../../src/stage/replicas/entries';
import { flightsOf } from '../../../src/stage/messages/frame-flights';
import { sceneOf } from '../../../src/stage/replicas/frame-scene';
import { randomBelow, seeds } from '../../../tests/unit/random';
import { starter } from '../../runtimes/starters';
import { goTo, staged, testFile } from '../programs/run';
import { edited } from '../programs/wrong-solutions';

const PROGRAMS = {
  correct: starter('javascript', 'complete'),
  // Its followers store another command under the same index and term.
  buggy: edited(
    'javascript',
    'Infinity, entry)',
    "Infinity, { key: 'bug', value: this.id, term: entry.term })",
  ),
};

const frameOf = (playbackIndex: PlaybackIndex, now: number) =>
  frameAt(playbackIndex, now, now, { trays: { count: 2 } });

/** Returns whether two trays show different commands at one index. */
function checkTrays(playbackIndex: PlaybackIndex, now: number): boolean {
  const { replicas, first } = sceneOf(frameOf(playbackIndex, now), String);

  for (const [row, { term, log, length, commitIndex = 0 }] of playbackIndex.replicaStatesAt(now).entries()) {
    const told = log.slice(0, length).map((entry, nth) => ({
      term: entry!.term,
      command: commandOf(entryText(entry!.text)) || undefined,
      state: nth < commitIndex ? 'committed' : 'pending',
    }));
    const shown = replicas[row]!;
    expect(shown.term).toBe(term);
    expect(shown.log!.tiles).toEqual([told[first - 1] ?? null, told[first] ?? null]);
    expect(shown.log!.lastTile).toEqual(length > 0 && length < first ? told.at(-1) : null);
  }
  return new Set(replicas.flatMap(({ log }) => log!.tiles[0]?.command ?? [])).size > 1;
}

/** Returns how many messages carry entries. */
function checkFlights(playbackIndex: PlaybackIndex, now: number): number {
  const frame = frameOf(playbackIndex, now);
  const flights = flightsOf(frame, [], null);
  expect(frame.entryTerms).toBeUndefined();

  for (const { id, from, to, content } of flights) {
    const { event, rpc } = playbackIndex.messages.find((message) => message.event.id === id)!;
    if (!rpc) continue;

    expect([playbackIndex.header.members[from], playbackIndex.header.members[to]]).toEqual([
      event.from,
      event.to,
    ]);

    // These programs send what their own logs hold, so a tile read from a message must look like the sender's.
    const { log, length } = playbackIndex.replicaStatesAt(event.at)[from]!;
    if (content.kind === 'entries') {
      const previous = rpc.previous![0];
      const sent = log.slice(previous, previous + Math.min(3, rpc.entries!));
      const tiles = sent.map((entry) => ({ term: entry!.term, command: commandOf(entryText(entry!.text)) }));
      expect(content).toMatchObject({ first: previous + 1, count: rpc.entries, tiles });
    }
    if (content.kind === 'vote-request')
      expect(content.last).toMatchObject({ index: length, term: log[length - 1]?.term ?? 0 });
    if (content.kind === 'reply') {
      expect(content.isYes).toBe(rpc.accepted);
      expect(content.word).not.toMatch(/\d/);
    }
  }
  return flights.filter(({ content }) => content.kind === 'entries').length;
}

const RUNS = seeds(2).flatMap((seed) => (['correct', 'buggy'] as const).map((kind) => ({ kind, seed })));

test.each(RUNS)('a $kind program with seed $seed', { timeout: 120_000 }, async ({ kind, seed }) => {
  const { playbackIndex } = await goTo(
    await staged(PROGRAMS[kind], { seed, test: testFile({ requests: 20 }) }),
    4,
  );
  const below = randomBelow(seed);
  const moments = Array.from(
    { length: 120 },
    () => playbackIndex.messages[below(playbackIndex.messages.length)]!.at,
  );

  const withDifferentLogs = moments.filter((now) => checkTrays(playbackIndex, now));
  expect(withDifferentLogs.length > 0).toBe(kind === 'buggy');
  expect(moments.filter((now) => checkFlights(playbackIndex, now) > 0)).not.toEqual([]);

  // Messages alone do not tell what a replica has stored.
  const traffic = new PlaybackIndex(
    playbackIndex.header,
    playbackIndex.events.filter(({ type }) => type === 'send' || type === 'receive'),
  );
  for (const { term, log } of sceneOf(frameOf(traffic, Math.max(...moments)), String).replicas) {
    expect([term, log!.last, log!.tiles]).toEqual([undefined, null, [null, null]]);
  }
});
