/** Regions and running faults in the page's engine. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { highestLatency, layoutKeys } from '../../../../src/engine/protocol/regions';
import type { Request } from '../../../../src/engine/protocol/requests';
import { Simulator } from '../../../../src/engine/simulator';
import { realCore } from '../../real-core';

const EVERYTHING = readFileSync(
  new URL('../../../../../crate/tests/scenarios/regions.json', import.meta.url),
  'utf8',
);
const PLAIN = '{ "clients": 2 }';
const SECOND = 1_000_000;

const simulator = new Simulator(await realCore(), () => 0);

function ask(request: Request) {
  const reply = simulator.answer(request);
  if (!('frame' in reply) || reply.type === 'restored') throw new Error(JSON.stringify(reply));
  return reply;
}

test('going back restores the layout and the running faults', () => {
  ask({ type: 'open', text: EVERYTHING });
  const times = [0.5, 1, 3.3, 5.2, 7, 9].map((seconds) => seconds * SECOND);
  const stateAt = (to: number) => {
    const { frame, settings } = ask({ type: 'go', to });
    return { hash: frame.hash, cuts: frame.cuts, layout: frame.layout, faults: settings?.faults };
  };

  const forward = times.map(stateAt);
  expect(forward[1]?.layout?.regions[0]).toEqual({
    name: 'West',
    members: ['S1', 'S2', 'C1'],
    isolated: true,
  });
  expect(forward[4]?.faults?.map((fault) => fault.do)).toEqual(['flap', 'random_faults']);
  expect(times.toReversed().map(stateAt).toReversed()).toEqual(forward);
});

test("a reader's layout and faults give the same run from a file and from a link's actions", () => {
  const layout = ask({ type: 'open', text: EVERYTHING }).frame.layout!;

  ask({ type: 'open', text: PLAIN });
  ask({ type: 'advance', to: SECOND });
  const changed = ask({ type: 'act', action: { do: 'layout', ...layoutKeys(layout) } });
  expect(changed.frame.layout).toEqual(layout);
  expect(highestLatency(changed.settings!)).toBe(41);

  ask({ type: 'act', action: { do: 'tune', network: { ordered: true } } });
  ask({ type: 'act', action: { do: 'crash_region', region: 'Central' } });
  expect(simulator.answer({ type: 'act', action: { do: 'crash_region', region: 'North' } }).type).toBe(
    'refused',
  );
  const { actions = [] } = ask({ type: 'act', action: { do: 'random_faults', every_ms: 200 } });

  const to = 3 * SECOND;
  const { hash } = ask({ type: 'advance', to }).frame;
  const { text } = simulator.answer({ type: 'export' }) as { text: string };
  expect(ask({ type: 'open', text, to }).frame.hash).toBe(hash);
  expect(ask({ type: 'open', text: PLAIN, actions, to }).frame.hash).toBe(hash);
});

test('the page learns when a fault has ended by itself', () => {
  ask({ type: 'open', text: PLAIN });
  const started = ask({ type: 'act', action: { do: 'fault', kind: 'isolate', target: 'S2', for_ms: 100 } });
  expect(started.settings?.faults).toEqual([{ id: 1, do: 'fault', text: 'Isolate S2 for 100 ms' }]);

  const { settings } = ask({ type: 'advance', to: SECOND });
  expect(settings).toBeDefined();
  expect(settings?.faults).toBeUndefined();
  expect(simulator.answer({ type: 'past' })).toMatchObject({
    past: { faults: [{ at: 0 }, { at: 100_000 }] },
  });
});
