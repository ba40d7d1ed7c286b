import { beforeEach, expect, test, vi } from 'vitest';
import { Simulator } from '../../../../src/engine/simulator';
import { scenario } from '../../../../src/state/run/scenario-list';
import { FREE_PLAY } from '../../../../src/state/run/scenarios';
import { firstFile, secondFile } from '../../real-core';

// Each test begins with a core that has loaded nothing.
beforeEach(() => vi.resetModules());

test('the core runs without its second file until it first needs it', async () => {
  let loaded = 0;
  const { loadWasm } = await import('../../../../src/engine/core/wasm');
  const load = await loadWasm({
    first: firstFile(),
    rest: () => {
      loaded += 1;
      return secondFile();
    },
  });
  const simulator = new Simulator(load, () => 0);
  simulator.answer({ type: 'open', text: FREE_PLAY });
  simulator.answer({ type: 'advance', to: 2_000_000 });
  simulator.answer({ type: 'act', action: { do: 'crash', replica: 'S1' } });
  expect(loaded).toBe(0);

  const cs3700Test = await scenario('advanced-4')!.load();
  expect(simulator.answer({ type: 'open', text: cs3700Test })).toMatchObject({ type: 'opened' });
  expect(simulator.answer({ type: 'export' })).toMatchObject({ type: 'export' });
  expect(loaded).toBe(1);

  // A new instance has an empty table, which the same module fills.
  const another = new Simulator(load, () => 0);
  expect(another.answer({ type: 'open', text: cs3700Test })).toMatchObject({ type: 'opened' });
  expect(loaded).toBe(1);
});

test('the run on screen goes on if the second file cannot be fetched', async () => {
  let gone = true;
  const { loadWasm } = await import('../../../../src/engine/core/wasm');
  const load = await loadWasm({
    first: firstFile(),
    rest: () => {
      if (gone) throw new Error('the rest of the core could not be fetched');
      return secondFile();
    },
  });
  const simulator = new Simulator(load, () => 0);
  simulator.answer({ type: 'open', text: FREE_PLAY, seed: 7 });
  const before = simulator.answer({ type: 'advance', to: 500_000 });
  const hash = 'frame' in before ? before.frame.hash : '';
  const cs3700Test = await scenario('advanced-4')!.load();
  const reply = simulator.answer({ type: 'open', text: cs3700Test });
  expect(reply).toMatchObject({ type: 'restored', frame: { hash } });
  expect(reply.type === 'restored' && reply.text).toContain('could not be fetched');
  gone = false;
  expect(simulator.answer({ type: 'open', text: cs3700Test })).toMatchObject({ type: 'opened' });
});

test('two copies of the core in one program each load their own second file', async () => {
  const copy = async () => {
    vi.resetModules();
    const rest = vi.fn(secondFile);
    await (await import('../../../../src/engine/core/wasm')).loadWasm({ first: firstFile(), rest });
    return { rest, core: await import('../../../../src/engine/pkg/raft_playground.js') };
  };
  const [one, other] = [await copy(), await copy()];
  expect(one.core.check_linearizable({ operations: [] }, {}).verdict).toBe('linearizable');
  expect(one.rest).toHaveBeenCalledOnce();
  expect(other.rest).not.toHaveBeenCalled();
});
