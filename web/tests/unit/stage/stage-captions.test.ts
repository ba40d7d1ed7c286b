/** The caption and the labels of the stage stay true as a run goes on. */
import { beforeAll, describe, expect, test } from 'vitest';
import type { Instance } from '../../../src/engine/core/core';
import { isDeposed, replicaName } from '../../../src/engine/protocol/packed';
import type { Frame } from '../../../src/engine/protocol/protocol';
import { Simulator } from '../../../src/engine/simulator';
import { whoLeads } from '../../../src/stage/guide/summary';
import { cardContents, type Room } from '../../../src/stage/labels/card-contents';
import { realCore } from '../real-core';
import { frameOf } from '../replies';

let load: () => Instance;
beforeAll(async () => void (load = await realCore()));

const CLUSTER = {
  replicas: 3,
  clients: 1,
  raft: { election_timeout_ms: [3000, 6000] },
  network: { latency_ms: [10, 10] },
};

/** Opens a run, and returns a function that goes to a time in ms. */
function opened(actions: object[]): (ms: number) => Frame {
  const simulator = new Simulator(load, () => 0);
  frameOf(simulator.answer({ type: 'open', text: JSON.stringify({ ...CLUSTER, actions }) }));
  return (ms) => {
    simulator.answer({ type: 'go', to: ms * 1000 });
    return frameOf(simulator.answer({ type: 'advance', to: ms * 1000 }));
  };
}

const sideLines = (frame: Frame, room: Room): string[][] =>
  cardContents(frame, room, {}).flatMap((card) => (card.kind === 'side' ? [card.look.lines] : []));

describe('a follower that missed a put', () => {
  const actions = [
    { at_ms: 1, do: 'time_out', replica: 'S1' },
    { at_ms: 45, do: 'crash', replica: 'S3' },
    { at_ms: 50, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
    { at_ms: 100, do: 'time_out', replica: 'S2' },
    { at_ms: 125, do: 'restart', replica: 'S3' },
    { at_ms: 200, do: 'request', client: 'C1', to: 'S2', op: 'put', key: 'x', value: '2' },
  ];

  test('the caption about its log ends with the repair, and returns when you go back', () => {
    const at = opened(actions);
    expect(at(165).caption).toBeNull();
    expect(at(135).caption?.text).toContain("S3's log ends at 1");
  });

  test('the caption follows a put to its answer', () => {
    const at = opened(actions);
    expect([205, 215, 245].map((ms) => at(ms).caption?.text)).toEqual([
      'C1 has sent put x=2 to S2, and waits for the answer',
      "C1's put x=2 waits at S2: entry 4 must be committed first",
      "C1's put x=2 is done: S2 applied it as entry 4",
    ]);
  });
});

describe('an isolated leader whose successor crashes', () => {
  const actions = [
    { at_ms: 1, do: 'time_out', replica: 'S1' },
    { at_ms: 45, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
    { at_ms: 100, do: 'isolate', replica: 'S1' },
    { at_ms: 101, do: 'time_out', replica: 'S2' },
    { at_ms: 150, do: 'request', client: 'C1', to: 'S2', op: 'put', key: 'x', value: '2' },
    { at_ms: 200, do: 'crash', replica: 'S2' },
    { at_ms: 205, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
  ];

  test('stays marked as replaced until it steps down, but not when it wins again', () => {
    const at = opened([
      ...actions,
      { at_ms: 250, do: 'heal' },
      { at_ms: 250, do: 'restart', replica: 'S2' },
      { at_ms: 400, do: 'time_out', replica: 'S3' },
      { at_ms: 600, do: 'time_out', replica: 'S1' },
    ]);
    expect([110, 190, 240].map((ms) => isDeposed(at(ms), 0))).toEqual([false, true, true]);
    expect(whoLeads(at(240), replicaName)).toBe('There is no leader, but S1 thinks it still leads.');
    expect(whoLeads(at(700), replicaName)).toBe('S1 leads term 4.');
  });

  test('a side says whether it has a majority, and names its replicas that are up', () => {
    expect(sideLines(opened(actions)(240), 'roomy')).toContainEqual(['No majority: S1']);
  });

  test('in a single row, a waiting request takes the place of an earlier answer', () => {
    const frame = opened(actions)(240);
    const bubble = cardContents(frame, 'tight', {}).find(({ kind }) => kind === 'client');
    expect(bubble?.look).toMatchObject({ recent: [], current: { state: 'waiting' } });
  });
});
