/** Every fault of a host shows on the timeline and on the stage. `crate/src/wasm/views/hosts.rs` chooses how. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MARK, MARKED } from '../../../src/engine/protocol/marks';
import { REPLICA } from '../../../src/engine/protocol/protocol';
import { Simulator } from '../../../src/engine/simulator';
import { realCore } from '../real-core';
import { frameOf } from '../replies';

const load = await realCore();

const TYPES = readFileSync(new URL('../../../src/engine/pkg/raft_playground.d.ts', import.meta.url), 'utf8');
const DECLARATION = /export type HostFaultName =.*?;/s.exec(TYPES)![0];
const NAMES = [...DECLARATION.matchAll(/'(\w+)'/g)].map((match) => match[1]!);

/** Some faults apply only after another action, or with a further key. */
const BEFORE: Record<string, string> = { resume: 'pause', rejoin: 'remove' };
const KEYS: Record<string, object> = { clock: { rate: 2 } };

const WITHOUT_MARK = ['backup'];
const WITHOUT_NOTE = ['backup', 'resume', 'rejoin'];

test.each(NAMES)('%s has a mark, and a note while it lasts', (name) => {
  const actions = [
    { at_ms: 1, do: 'time_out', replica: 'S1' },
    ...(BEFORE[name] ? [{ at_ms: 480, do: BEFORE[name], replica: 'S3' }] : []),
    { at_ms: 600, do: name, replica: 'S3', ...KEYS[name] },
  ];
  const simulator = new Simulator(load, () => 0);
  simulator.answer({ type: 'open', text: JSON.stringify({ replicas: 3, actions }) });
  const frame = frameOf(simulator.answer({ type: 'advance', to: 601_000 }));

  const reply = simulator.answer({ type: 'timeline' });
  const marks = reply.type === 'timeline' ? [...reply.timeline.branches[0]!.marks] : [];
  const hasMark = marks.some(
    (what, nth) =>
      nth % MARK.STRIDE === MARK.WHAT && what >= MARKED.PAUSE && marks[nth + MARK.AT] === 600_000,
  );

  expect(hasMark).toBe(!WITHOUT_MARK.includes(name));
  expect(frame.replicas[2 * REPLICA.STRIDE + REPLICA.NOTE] !== 0).toBe(!WITHOUT_NOTE.includes(name));
});
