/** A playback infers from messages what a leader counts. The live run reads that from the leader, so it checks the inference. */
import { expect, test } from 'vitest';
import { rpcOf } from '../../../src/engine/playback/guessed-rpc';
import { mechanismsAt } from '../../../src/engine/playback/mechanisms/mechanisms';
import { PlaybackIndex } from '../../../src/engine/playback/playback-index';
import { Queue } from '../../../src/engine/run/queue';
import { Simulator } from '../../../src/engine/simulator';
import { playbackOfRun } from '../../../src/sources/own-run';
import { scenarios } from '../../../src/state/run/scenario-list';
import { realCore } from '../real-core';
import { frameOf } from '../replies';

const END = 1_500_000;
const MOMENTS = 60;

const instance = (await realCore())();

function exported(text: string): PlaybackIndex {
  const core = instance.open(text, undefined);
  core.keep_journal('ndjson');
  const queue = new Queue(core, instance.memory);
  const { header, events } = playbackOfRun(core, () => queue.runUntil(END, 1), END);
  const inOrder = [...events].sort((one, other) => one.at - other.at);
  core.free();
  return new PlaybackIndex(header, inOrder);
}

// The inference assumes Raft's rules.
const all = await Promise.all(scenarios.map(async ({ id, load }) => ({ id, text: await load() })));
const withAllRules = all.filter(({ text }) => {
  const core = instance.open(text, undefined);
  const { rules } = core.settings();
  core.free();
  return rules.every(({ on }) => on);
});

/** A playback shows no count after a duplicated reply, or without any message. */
const WITH_FEWER_NOTES = ['lossy-network', 'etcd-lone-member-fixed'];

test('each bundled run has the same commit notes live and as a playback', () => {
  const simulator = new Simulator(
    () => instance,
    () => 0,
  );
  const states = new Set<string>();
  for (const { id, text } of withAllRules) {
    const playbackIndex = exported(text);
    expect(playbackIndex.messages.filter(({ event }) => rpcOf(event) !== event.rpc)).toEqual([]);

    simulator.answer({ type: 'open', text });
    // The live run pauses at a violation, before the other events of that instant.
    const end = playbackIndex.violations[0]?.at ?? END;
    const times = [...new Set(playbackIndex.events.map(({ at }) => at))].filter((at) => at < end);
    const stride = Math.ceil(times.length / MOMENTS);
    for (const to of times.filter((_, nth) => nth % stride === 0)) {
      const { commits: shown = [] } = mechanismsAt(playbackIndex, to);
      let live = frameOf(simulator.answer({ type: 'advance', to })).mechanisms?.commits ?? [];
      if (WITH_FEWER_NOTES.includes(id) && shown.length === 0) live = [];
      expect({ id, to, notes: new Set(shown) }).toEqual({ id, to, notes: new Set(live) });
      for (const { state } of shown) states.add(state);
    }
  }
  expect(states).toEqual(new Set(['counting', 'committed', 'earlier-term']));
}, 120_000);

test('a playback is written while its run goes on, and names each entry once for each replica', () => {
  const core = instance.open(JSON.stringify({ clients: 3, workload: { rate: 200 } }), undefined);
  core.keep_journal('ndjson');
  const queue = new Queue(core, instance.memory);

  let [firstAt, entries] = [Infinity, 0];
  for (const event of playbackOfRun(core, () => queue.runUntil(8e6, 1), 8e6).events) {
    firstAt = Math.min(firstAt, queue.now);
    if (event.type === 'log' && event.member === 'S1') entries += event.entries.length;
  }

  expect(firstAt).toBeLessThan(4e6);
  expect(entries).toBe(core.replica('S1').lastIndex);
  core.free();
});

test('entries that a playback repeats or removes copy no log, and a changed one leaves earlier moments alone', () => {
  const entry = (text: string) => ({ term: 1, text });
  const write = (at: number, from: number, ...texts: string[]) =>
    ({ at, type: 'log', member: 'a', from, entries: texts.map(entry) }) as const;

  const writes = [
    write(1, 1, 'x', 'y'),
    write(2, 2, 'y', 'z'),
    write(3, 2),
    write(4, 2, 'y'),
    write(5, 3, 'other'),
  ];
  const replicaStates = new PlaybackIndex({ title: '', members: ['a'] }, writes).replicaStates[0]!.slice(-5);

  const texts = replicaStates.map(({ log, length }) =>
    log
      .slice(0, length)
      .map((entry) => entry?.text)
      .join(' '),
  );
  expect(texts).toEqual(['x y', 'x y z', 'x', 'x y', 'x y other']);
  expect(new Set(replicaStates.slice(0, 4).map(({ log }) => log)).size).toBe(1);
});
