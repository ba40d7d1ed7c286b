import { expect, test } from 'vitest';
import type { Stall } from '../../src/engine/words/stalls';
import { call } from '../command-line';

const both = (one: string, other: string) => [
  [one, other],
  [other, one],
];

/** S1 leads. From 1 s on it reaches only S3, whose lease keeps S2 and S4 from electing another. */
const STUCK = {
  replicas: 5,
  raft: { pre_vote: true },
  workload: { rate: 20, gets: 0 },
  end_ms: 5000,
  actions: [
    { at_ms: 20, do: 'time_out', replica: 'S1' },
    { at_ms: 1000, do: 'crash', replica: 'S5' },
    { at_ms: 1000, do: 'cut', links: [...both('S1', 'S2'), ...both('S1', 'S4')] },
  ] as object[],
};

async function stallsOf(more: object[], changes = {}): Promise<Stall[]> {
  const scenario = { ...STUCK, ...changes, actions: [...STUCK.actions, ...more] };
  const { stdout } = await call(['run', '-', '--json'], JSON.stringify(scenario));
  return (JSON.parse(stdout) as { stalls: Stall[] }).stalls;
}

test('run says when a majority could talk and nothing was committed, and still exits with 0', async () => {
  const { status, stdout } = await call(['run', '-'], JSON.stringify(STUCK));
  expect(stdout).toMatch(
    /^stalled +For [34],\d{3} ms, from 1,\d{3} ms to the end, a majority \(S2, S3, S4\) could talk and \d+ writes waited/m,
  );
  expect(status).toBe(0);
});

test('a stall ends with the next commit, or when the majority is gone', async () => {
  const [healed] = await stallsOf([{ at_ms: 3000, do: 'heal' }]);
  expect(healed!.until).toBeGreaterThan(3e6);
  expect(healed!.until).toBeLessThan(3.5e6);
  const down = await stallsOf([
    { at_ms: 2500, do: 'crash', replica: 'S4' },
    { at_ms: 3500, do: 'restart', replica: 'S4' },
  ]);
  expect(down).toMatchObject([{ until: 2.5e6 }, { from: 3.5e6, until: 5e6 }]);
});

test('a stall names the majority that could talk all along', async () => {
  const [stall] = await stallsOf([{ at_ms: 900, do: 'tune', network: { loss: 0.99 } }]);
  expect(stall!.from).toBeLessThan(1e6);
  expect(stall!.majority).toEqual(['S2', 'S3', 'S4']);
});

test('nobody can talk over a network that loses everything', async () => {
  expect(await stallsOf([{ at_ms: 900, do: 'tune', network: { loss: 1 } }])).toEqual([]);
  expect(await stallsOf([], { network: { loss: 1 } })).toEqual([]);
});

test('a link that is cut in one direction keeps two replicas from talking', async () => {
  expect(await stallsOf([{ at_ms: 1000, do: 'cut', links: [['S4', 'S2']] }])).toEqual([]);
});

test('a cluster without writes, or one that elects another leader, has no stall', async () => {
  expect(await stallsOf([], { workload: { rate: 20, gets: 1 } })).toEqual([]);
  expect(await stallsOf([], { raft: { pre_vote: true, check_quorum: true } })).toEqual([]);
});

test('run notes a removed replica that keeps forcing elections, and still exits with 0', async () => {
  const actions = [
    { at_ms: 10, do: 'time_out', replica: 'S1' },
    { at_ms: 300, do: 'remove', replica: 'S3' },
  ];
  const { status, stdout } = await call(['run', '-'], JSON.stringify({ end_ms: 2000, actions }));
  expect(stdout).toMatch(/^note +S3 was removed from the cluster.* stop S3, or let replicas ignore/m);
  expect(status).toBe(0);
});
