import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { requestText } from '../../../src/engine/playback/words';
import { check_linearizable } from '../../../src/engine/pkg/raft_playground.js';
import { linesOf } from '../../../src/engine/playback/format';
import { PlaybackIndex } from '../../../src/engine/playback/playback-index';
import { operationsOf } from '../../../src/engine/playback/views';
import { Queue } from '../../../src/engine/run/queue';
import { bandsOf } from '../../../src/panels/history/bands';
import { bytesOfBlob } from '../../../src/sources/input';
import { playbackOfRun } from '../../../src/sources/own-run';
import { openSources } from '../../../src/sources/sources';
import { realCore } from '../real-core';

const instance = (await realCore())();

async function playbackIndexOf(...texts: string[]): Promise<PlaybackIndex> {
  const inputs = texts.map((text) => ({ name: 'file', bytes: bytesOfBlob(new Blob([text])) }));
  const { playback } = await openSources(inputs, (history, options) =>
    Promise.resolve(check_linearizable(history, options)),
  );
  return new PlaybackIndex(playback.header, playback.events);
}

test('a Jepsen history keeps its times, and its nemesis steps become bands', async () => {
  const playbackIndex = await playbackIndexOf(`
    {:process 0 :type :invoke :f :write :value 1 :time 1000}
    {:process :nemesis :type :info :f :start-partition :time 2000}
    {:process :nemesis :type :info :f :start-partition :value [:isolated {"n1" #{"n2"}}] :time 3000}
    {:process :nemesis :type :info :f :kill :value "n3" :time 4000}
    {:process :nemesis :type :info :f :start :value :all :time 5000}
    {:process 0 :type :ok :f :write :value 1 :time 6000}
    {:process :nemesis :type :info :f :stop-partition :time 7000}`);
  expect(operationsOf(playbackIndex)).toMatchObject([{ invoked: 1, returned: 6 }]);
  expect(bandsOf(playbackIndex.faults)).toMatchObject([
    { from: 2, to: 7, text: 'start-partition isolated n1: n2' },
    { from: 4, to: 5, text: 'kill n3' },
  ]);
});

test('a log without times keeps its order, and so its verdict', async () => {
  const lines = [
    '0 :invoke :write 1',
    '0 :ok :write 1',
    ':nemesis :info :start nil',
    '0 :invoke :write 2',
    '0 :ok :write 2',
    '1 :invoke :read nil',
    '1 :ok :read 1',
  ];
  const playbackIndex = await playbackIndexOf(lines.map((line) => `INFO  jepsen.util - ${line}\n`).join(''));
  expect(check_linearizable({ operations: operationsOf(playbackIndex) }).verdict).toBe('not linearizable');
  expect(bandsOf(playbackIndex.faults)).toMatchObject([{ from: 2000, to: Infinity, text: 'start' }]);
});

test('annotations come in the history or beside it', async () => {
  const operations = [
    { client: 'a', op: 'put', key: 'x', value: '1', invoked: 1, returned: 9, outcome: 'ok' },
  ];
  const playbackIndex = await playbackIndexOf(
    JSON.stringify({ operations, annotations: [{ start: 2, end: 4, description: 'cut' }] }),
    JSON.stringify([{ Tag: 'n1', Start: 5, End: 7, Description: 'down' }]),
  );
  expect(bandsOf(playbackIndex.faults).map(({ text }) => text)).toEqual(['cut', 'n1: down']);
  await expect(playbackIndexOf('{"operations": [], "annotations": [1]}')).rejects.toThrow(
    'annotations[0] must look',
  );
  await expect(playbackIndexOf('{"operations": [{}]}')).rejects.toThrow('operations[0]');
});

test('a run of our own, written as a playback, ends with the same terms and logs', async () => {
  const core = instance.open(
    readFileSync(new URL('../../../../crate/scenarios/figure-8.json', import.meta.url), 'utf8'),
    undefined,
  );
  core.keep_journal('ndjson');
  const queue = new Queue(core, instance.memory);
  const playbackIndex = await playbackIndexOf(
    [...linesOf(playbackOfRun(core, () => queue.runUntil(3e6, 1), 3e6))].join(''),
  );
  const replicaStates = playbackIndex.replicaStatesAt(3e6);
  expect(replicaStates.some(({ length }) => length > 0)).toBe(true);
  for (const [row, { log, length }] of replicaStates.entries()) {
    const entries = [1, 2, 3, 4, 5, 6].flatMap((index) => core.entry(`S${row + 1}`, index) ?? []);
    expect(entries).toMatchObject(log.slice(0, length));
  }
  expect(playbackIndex.faults).toEqual(expect.arrayContaining(core.faults()));
  expect(operationsOf(playbackIndex)).toHaveLength(core.history().operations.length);
});

test('a Jepsen history gets no verdict on the page if a read of nil decides it', async () => {
  const write = '0 :invoke :write 1\n0 :ok :write 1\n';
  const read = '1 :invoke :read nil\n1 :ok :read nil\n';

  const lostWrite = await playbackIndexOf(write + read);
  expect(lostWrite.header.doubt).toContain('--nil empty');
  expect(operationsOf(lostWrite).at(-1)).toMatchObject({ op: 'get', outcome: 'ok', result: null });
  expect(requestText({ op: 'get', key: '' })).toBe('get register');
  expect((await playbackIndexOf(read + write)).header.doubt).toBeUndefined();
});
