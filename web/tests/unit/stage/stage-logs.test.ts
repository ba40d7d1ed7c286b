/** Which entries the logs show, and what they claim about them, in runs of the real core. */
import { beforeAll, expect, test } from 'vitest';
import type { Instance } from '../../../src/engine/core/core';
import { fieldOf } from '../../../src/engine/protocol/packed';
import { REPLICA, type Frame } from '../../../src/engine/protocol/protocol';
import { Simulator } from '../../../src/engine/simulator';
import { namerOf } from '../../../src/stage/labels/facts';
import { isCommitted } from '../../../src/stage/replicas/entries';
import { sceneOf } from '../../../src/stage/replicas/frame-scene';
import { entryAt } from '../../../src/stage/input/hit';
import { centerOf } from '../../../src/stage/layout/label-layout';
import { markScene } from '../../../src/stage/labels/scene-marks';
import { restingShapes } from '../../../src/stage/scene/resting';
import { tileBox } from '../../../src/stage/layout/trays';
import { loadSummary, troubleUnderLoad } from '../../../src/stage/guide/summary';
import { layOutScene } from '../../../src/stage/layout/layout';
import { realCore } from '../real-core';
import { frameOf } from '../replies';

let instance: Instance;
beforeAll(async () => void (instance = (await realCore())()));

/** S1 leads first. Returns a function that goes on to a time in ms. */
function opened(actions: object[], settings: object = {}): (ms: number) => Frame {
  const election = { at_ms: 1, do: 'time_out', replica: 'S1' };
  const scenario = {
    replicas: 5,
    clients: 1,
    seed: 1,
    network: { latency_ms: [10, 10] },
    actions: [election, ...actions],
    ...settings,
  };
  const simulator = new Simulator(
    () => instance,
    () => 0,
  );

  frameOf(simulator.answer({ type: 'open', text: JSON.stringify(scenario) }));
  simulator.answer({ type: 'watch', watch: { trays: { count: 8 } } });
  return (ms) => frameOf(simulator.answer({ type: 'advance', to: ms * 1000 }));
}

const TABLE = layOutScene(
  { width: 1350, height: 508 },
  { view: 'table', replicas: 5, clients: 1, columns: 8 },
);

const puts = (count: number, from: number, every: number): object[] =>
  Array.from({ length: count }, (_, nth) => ({
    at_ms: from + nth * every,
    do: 'request',
    client: 'C1',
    to: 'S1',
    op: 'put',
    key: 'x',
    value: String(nth),
  }));

test('the logs follow the new leader, although the old one has more entries', () => {
  const frame = opened([{ at_ms: 100, do: 'isolate', replica: 'S1' }, ...puts(30, 110, 5)])(1000);

  expect(fieldOf(frame, 0, REPLICA.LAST)).toBe(31);
  expect(frame.trays?.first).toBe(1);
});

test('a crashed replica shows what it knew to be committed, and learns nothing', () => {
  const at = opened([...puts(2, 100, 15), { at_ms: 140, do: 'crash', replica: 'S1' }]);

  for (const ms of [139, 141, 1000]) {
    const frame = at(ms);
    expect([isCommitted(frame, 0, 2), isCommitted(frame, 0, 3)], `${ms}`).toEqual([true, false]);
  }
  expect(isCommitted(at(1001), 1, 3)).toBe(true);
});

test.each([3, 50])('messages that overtake each other are no repair, with a put every %i ms', (every) => {
  const at = opened(puts(80, 700, every), {
    network: { latency_ms: [240, 260] },
    raft: { election_timeout_ms: [1000, 2000], heartbeat_ms: 100 },
  });

  for (let ms = 0; ms < 6000; ms += 20) expect(at(ms).mechanisms?.repairs ?? [], `${ms}`).toEqual([]);
  expect(at(8000).counters.ok).toBe(80);
});

test('a new leader repairs a follower that missed entries', () => {
  const at = opened([
    { at_ms: 100, do: 'crash', replica: 'S2' },
    ...puts(3, 110, 5),
    { at_ms: 180, do: 'crash', replica: 'S1' },
    { at_ms: 200, do: 'restart', replica: 'S2' },
    { at_ms: 210, do: 'time_out', replica: 'S3' },
  ]);

  expect(at(400).mechanisms?.repairs).toMatchObject([{ follower: 1, step: 'accepted' }]);
});

test('a log that ends before the visible entries says where it ends', () => {
  const frame = opened([{ at_ms: 90, do: 'crash', replica: 'S5' }, ...puts(20, 100, 5)])(400);
  const drawn = JSON.stringify(restingShapes(sceneOf(frame, String), TABLE));

  expect(drawn.match(/ends at \d+/g)).toEqual(['ends at 1']);
});

test('the pointer finds the entry under it, also far into a log', () => {
  const at = opened(puts(20, 100, 5));
  const point = centerOf(tileBox(TABLE.replicas[2]!, TABLE.trays!, 1));
  const picks = [90, 150, 400].map((ms) => entryAt(TABLE, sceneOf(at(ms), String), point));

  expect(picks).toMatchObject([null, { replica: 'S3', index: 4 }, { replica: 'S3', index: 15 }]);
});

test('a table marks the four indexes where the run has them, and names each once', () => {
  const at = opened(puts(5, 100, 15));

  for (let ms = 100; ms < 260; ms += 7) {
    const frame = at(ms);
    const scene = sceneOf(frame, String);
    markScene(scene, frame, { showsMarkers: true });

    for (const [row, { log }] of scene.replicas.entries()) {
      expect(Object.fromEntries(log!.markers!.map(({ name, index }) => [name, index])), `${ms}`).toEqual({
        commitIndex: fieldOf(frame, row, REPLICA.COMMIT),
        lastApplied: fieldOf(frame, row, REPLICA.APPLIED),
        ...(row > 0 && { nextIndex: frame.progress[2 * row], matchIndex: frame.progress[2 * row + 1] }),
      });
    }
    const names = JSON.stringify(restingShapes(scene, TABLE)).match(/\w+Index|lastApplied/g);
    expect(names).toEqual(['nextIndex', 'matchIndex', 'commitIndex', 'lastApplied']);
  }
});

test('under load, the sentence says what each entry waits for', () => {
  const crashes = ['S2', 'S3', 'S4', 'S1'].map((replica, nth) => ({
    at_ms: 100 + 10 * nth,
    do: 'crash',
    replica,
  }));
  const at = opened(crashes);

  expect(loadSummary(at(115), {})).toBe('S1 commits each entry once 2 of its 4 followers have stored it.');
  expect([115, 125, 135].map((ms) => troubleUnderLoad(at(ms), namerOf({})))).toEqual([
    undefined,
    { what: 'S1 leads, but has no majority.', claim: 'S2, S3 and S4 are down.' },
    { what: 'No leader can be elected.', claim: '4 replicas are down, so no majority is left.' },
  ]);
  expect(loadSummary(opened([], { voters: 3 })(100), {})).toContain('1 of its 2 voting followers');
  expect(loadSummary(opened([], { replicas: 1 })(100), {})).toContain('without waiting');
});
