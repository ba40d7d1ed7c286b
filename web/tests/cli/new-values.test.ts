/** A pause below 1 ms is refused when it is entered, but a run that was saved with one still opens. */
import { expect, test } from 'vitest';
import { Simulator } from '../../src/engine/simulator';
import { runFileOf } from '../../src/share/shared-run';
import { call } from '../command-line';
import { realCore } from '../unit/real-core';

const loadCore = await realCore();

const text = '{"revision": 6, "replicas": 3, "asking": {"retry_ms": 0.5}}';
const action = { do: 'tune', raft: { resend_ms: 0.5 } } as const;
const actions = [{ at: 1000, action }];

test('the page refuses a new file and a new setting, but opens a link', () => {
  const simulator = new Simulator(loadCore);

  expect(simulator.answer({ type: 'open', text, isNew: true })).toMatchObject({
    why: { place: 'scenario.asking.retry_ms' },
  });
  expect(simulator.answer({ type: 'open', text, actions, to: 2000 })).toMatchObject({
    settings: { asking: { retry_ms: 0.5 }, raft: { resend_ms: 0.5 } },
  });
  expect(simulator.answer({ type: 'act', action })).toMatchObject({
    why: { place: 'action.raft.resend_ms' },
  });
});

test('the command line refuses a scenario, but runs a saved run', async () => {
  expect(await call(['run', '-'], text)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('expected 0, or at least 1 ms') as string,
  });

  const moment = { now: 2000, processed: 1, hash: '0'.repeat(16) };
  const saved = runFileOf({ scenario: { text, name: 'saved' }, seed: 1, actions, moment, view: {} });
  expect((await call(['run', '-'], saved)).status).toBe(0);
});
