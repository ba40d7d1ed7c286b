import { beforeAll, describe, expect, test } from 'vitest';
import type { Instance } from '../../../../src/engine/core/core';
import { DROPPED_FLIGHT } from '../../../../src/engine/protocol/outcomes';
import { FLIGHT } from '../../../../src/engine/protocol/protocol';
import type { Action, Frame } from '../../../../src/engine/protocol/protocol';
import type { Request } from '../../../../src/engine/protocol/requests';
import { Simulator } from '../../../../src/engine/simulator';
import { randomBelow, seeds } from '../../random';
import { realCore } from '../../real-core';
import { frameOf } from '../../replies';

/** Everything at once: requests, snapshots, slow disks, loss. */
const BUSY = JSON.stringify({
  title: 'Busy',
  replicas: 5,
  clients: 3,
  seed: 1,
  network: { latency_ms: [1, 12], loss: 0.03, duplication: 0.03 },
  disk: { sync_ms: 2 },
  raft: { pre_vote: true, check_quorum: true, snapshot_threshold: 40 },
  workload: { rate: 800, gets: 0.4 },
});

/** Max time between two user actions, in µs. */
const PACE = 150_000;

describe('a random run on the real core', () => {
  let load: () => Instance;

  beforeAll(async () => {
    load = await realCore();
  });

  function opened(seed: number) {
    const simulator = new Simulator(load, () => 0);
    const ask = (body: Request): Frame => frameOf(simulator.answer(body));
    ask({ type: 'open', text: BUSY, seed });
    const runTo = (to: number): Frame => {
      simulator.answer({ type: 'advance', to });
      return ask({ type: 'watch', watch: {} });
    };
    return { simulator, ask, runTo };
  }

  test.each(seeds(6))('has the same state at each moment, wherever the seek starts (seed %i)', (seed) => {
    const below = randomBelow(seed);
    const { simulator, ask, runTo } = opened(seed);
    const seen: Frame[] = [runTo(0)];
    for (let nth = 0; nth < 40; nth++) {
      seen.push(runTo(seen.at(-1)!.now + 1 + below(PACE)));
      if (below(3) === 0) simulator.answer({ type: 'act', action: anything(below) });
    }
    // An action may run at the same time as a frame, so only later frames are comparable.
    const candidates = seen.filter(({ now }, nth) => nth === 0 || now > seen[nth - 1]!.now + 1);
    for (let nth = 0; nth < 60; nth++) {
      const { counters, hash, now, flights } = candidates[below(candidates.length)]!;
      const back = ask({ type: 'go', processed: counters.processed });
      expect([back.hash, back.counters.processed], `at ${now}`).toEqual([hash, counters.processed]);
      expect(back.flights, `in flight at ${now}`).toEqual(flights);
      if (below(4) === 0) runTo(back.now + below(PACE));
    }
  });

  test.each(seeds(4))('reports each dropped message with its own record (seed %i)', (seed) => {
    const below = randomBelow(seed);
    const { ask, runTo } = opened(seed);
    const known = new Set<number>();
    for (let nth = 0; nth < 20; nth++) {
      // Most are sent after one frame and dropped before the next, and seeking back brings new ones.
      const { now, dropped } = ask({ type: 'advance', to: (nth + 1) * PACE });
      for (let from = 0; from < dropped.length; from += DROPPED_FLIGHT.STRIDE) {
        const [id, sent] = [dropped[from + FLIGHT.ID]!, dropped[from + FLIGHT.SENT]!];
        expect(known, `message ${id} ends once`).not.toContain(id);
        expect(dropped[from + DROPPED_FLIGHT.AT], `message ${id} ends when it was to`).toBe(
          dropped[from + FLIGHT.DUE],
        );
        expect(sent).toBeLessThanOrEqual(now);
        known.add(id);
      }
      if (below(3) === 0) {
        runTo(now + PACE);
        ask({ type: 'go', to: now });
      }
    }
    expect(known.size).toBeGreaterThan(100);
  });

  test.each(seeds(4))('has branches that each equal a fresh run with the same actions (seed %i)', (seed) => {
    const below = randomBelow(seed);
    const { simulator, ask, runTo } = opened(seed);
    const ends = new Map<number, { end: number; hash: string }>();
    let last = runTo(PACE * 4);
    for (let nth = 0; nth < 8; nth++) {
      ends.set(last.branch, { end: last.now, hash: last.hash });
      ask({ type: 'go', to: below(last.now) });
      simulator.answer({ type: 'act', action: anything(below) });
      last = runTo(last.end + 1 + below(PACE));
    }
    ends.set(last.branch, { end: last.now, hash: last.hash });
    const answer = simulator.answer({ type: 'timeline' });
    const branches = answer.type === 'timeline' ? answer.timeline.branches : [];
    for (const { number } of branches) {
      const { end, hash } = ends.get(number)!;
      expect(ask({ type: 'go', to: end, branch: number }).hash, `branch ${number}`).toBe(hash);
    }
    // There is one core at a time, so this invalidates the earlier session.
    for (const { number, actions } of branches) {
      const { end, hash } = ends.get(number)!;
      const alone = new Simulator(load, () => 0);
      alone.answer({ type: 'open', text: BUSY, seed, actions, to: end });
      expect(frameOf(alone.answer({ type: 'watch', watch: {} })).hash, `branch ${number}`).toBe(hash);
    }
    expect(branches.length).toBeGreaterThan(2);
  });
});

function anything(below: (limit: number) => number): Action {
  const replica = `S${1 + below(5)}`;
  const actions: Action[] = [
    { do: 'crash', replica },
    { do: 'restart', replica },
    { do: 'time_out', replica },
    { do: 'isolate', replica },
    { do: 'heal' },
    { do: 'compact', replica },
    { do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: String(below(100)) },
  ];
  return actions[below(actions.length)]!;
}
