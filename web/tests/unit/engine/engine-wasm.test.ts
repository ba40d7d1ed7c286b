import { beforeAll, describe, expect, test } from 'vitest';
import type { Instance } from '../../../src/engine/core/core';
import { REPLICA, ROLE } from '../../../src/engine/protocol/protocol';
import type { Action } from '../../../src/engine/protocol/protocol';
import { Simulator } from '../../../src/engine/simulator';
import { FIRST_SCENARIO } from '../../../src/state/run/scenarios';
import { realCore } from '../real-core';
import { frameOf } from '../replies';

/** The session around the real core, as `cargo xtask build` leaves it. */
describe('the real core', () => {
  let load: () => Instance;
  let text: string;

  beforeAll(async () => {
    load = await realCore();
    text = FIRST_SCENARIO;
  });

  function opened(seed = 7): Simulator {
    const simulator = new Simulator(load, () => 0);
    simulator.answer({ type: 'open', text, seed });
    return simulator;
  }

  test('elects one leader within a second', () => {
    const frame = frameOf(opened().answer({ type: 'advance', to: 1_000_000 }));
    const roles = Array.from(
      { length: frame.replicas.length / REPLICA.STRIDE },
      (_, i) => frame.replicas[i * REPLICA.STRIDE + REPLICA.ROLE],
    );
    expect(roles.filter((role) => role === ROLE.LEADER).length).toBe(1);
    expect(frame.violation).toBeNull();
  });

  test('returns the newest log entries as the logs grow', () => {
    const simulator = opened();
    simulator.answer({ type: 'watch', watch: { trays: { count: 3 } } });
    const { trays, replicas } = frameOf(simulator.answer({ type: 'advance', to: 10_000_000 }));
    const last = Math.max(...[0, 1, 2, 3, 4].map((i) => replicas[i * REPLICA.STRIDE + REPLICA.LAST]!));
    expect(last).toBeGreaterThan(3);
    expect(trays?.first).toBe(last - 2);
    expect(trays?.logs[0]?.entries[2]?.[0]).toBeGreaterThan(0);
  });

  test('gives the same run for the same seed, in one go or event by event', () => {
    const whole = frameOf(opened().answer({ type: 'advance', to: 300_000 }));
    const simulator = opened();
    let steps = frameOf(simulator.answer({ type: 'step' }));
    while (steps.next <= 300_000) steps = frameOf(simulator.answer({ type: 'step' }));
    expect(steps.hash).toBe(whole.hash);
  });

  test('a saved run with user actions replays to the same hash', () => {
    const simulator = opened();
    const acts: Action[] = [
      { do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '3' },
      { do: 'crash', replica: 'S2' },
      { do: 'cut', links: [['S1', 'S3']] },
      { do: 'restart', replica: 'S2' },
    ];
    let to = 400_123;
    for (const action of acts) {
      simulator.answer({ type: 'advance', to });
      expect(simulator.answer({ type: 'act', action }).type).toBe('acted');
      expect(simulator.answer({ type: 'act', action: { do: 'time_out', replica: 'S4' } }).type).toBe('acted');
      to += 170_001;
    }
    const live = frameOf(simulator.answer({ type: 'advance', to: 2_000_000 }));
    const saved = simulator.answer({ type: 'export' });
    const replay = new Simulator(load, () => 0);
    replay.answer({ type: 'open', text: saved.type === 'export' ? saved.text : '' });
    expect(frameOf(replay.answer({ type: 'advance', to: 2_000_000 })).hash).toBe(live.hash);
  });

  test('refuses bad input with its place, and stays unchanged', () => {
    const simulator = opened();
    const before = frameOf(simulator.answer({ type: 'advance', to: 400_000 }));
    expect(simulator.answer({ type: 'open', text: '{ "replicas": ' })).toMatchObject({ type: 'refused' });
    const reply = simulator.answer({ type: 'act', action: { do: 'crash', replica: 'S99' } });
    expect(reply).toMatchObject({ type: 'refused' });
    expect(reply.type === 'refused' && reply.why.place).not.toBe('');
    expect(frameOf(simulator.answer({ type: 'watch', watch: {} })).hash).toBe(before.hash);
  });

  test('a panic becomes an Error with its message, and the next instance works', () => {
    const core = load().open(text, 7);
    // No user input makes the core panic, but a table larger than memory does.
    expect(() => core.log_tiles(1, 2 ** 32 - 1)).toThrow(/capacity overflow/);
    expect(load().open(text, 7).hash()).toMatch(/^[0-9a-f]{16}$/);
  });

  test('a simulator whose core was taken over reports it, and leaves the core to the other', () => {
    const [former, other] = [opened(), opened()];
    expect(() => former.answer({ type: 'advance', to: 300_000 })).toThrow(
      /another Simulator has taken over the core/,
    );
    expect(other.answer({ type: 'advance', to: 300_000 })).toMatchObject({ type: 'frame' });
  });

  test('a failure restores the run in a fresh instance', () => {
    let failing = false;
    const simulator = new Simulator(
      () => {
        const instance = load();
        return {
          memory: instance.memory,
          isNewest: () => instance.isNewest(),
          checkNewValues: (input: object | string, place: string) => instance.checkNewValues(input, place),
          freshSeed: () => instance.freshSeed(),
          open(file, seed) {
            const core = instance.open(file, seed);
            const act = core.act.bind(core);
            core.act = (now) => {
              if (failing) throw new WebAssembly.RuntimeError('unreachable');
              act(now);
            };
            return core;
          },
        };
      },
      () => 0,
    );
    simulator.answer({ type: 'open', text, seed: 7 });
    const before = frameOf(simulator.answer({ type: 'advance', to: 500_000 }));
    failing = true;
    const reply = simulator.answer({ type: 'act', action: { do: 'crash', replica: 'S1' } });
    expect(reply).toMatchObject({ type: 'restored', frame: { now: before.now, hash: before.hash } });
  });
});
