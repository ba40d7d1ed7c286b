/** Whatever a paused frame may say is true of that frame. */
import { expect, test } from 'vitest';
import { Simulator } from '../../../src/engine/simulator';
import { textOf } from '../../../src/stage/steps/sentence';
import { LONG_AGO } from '../../../src/stage/steps/step';
import { stepsAt } from '../../../src/stage/steps/steps';
import { summaryOf } from '../../../src/stage/guide/summary';
import { newRun } from '../../../src/state/run/scenarios';
import { randomBelow, seeds } from '../random';
import { randomAction } from '../random-action';
import { realCore } from '../real-core';
import { frameOf } from '../replies';
import { isTrueOfFrame } from '../sentence-claims';

const load = await realCore();

const EVENTS = 700;

/** On average, one action follows this many events. */
const EVENTS_PER_ACTION = 25;

test.for(seeds(12))('event by event, with seed %i', (seed) => {
  const below = randomBelow(seed);
  const scenario = {
    ...newRun('Random', [12, 22]),
    seed,
    replicas: 3 + below(3),
    raft: { pre_vote: below(3) === 0, check_quorum: below(2) === 0 },
    network: { latency_ms: [5, 30], loss: below(2) / 10 },
  };
  const simulator = new Simulator(load, () => 0);
  simulator.answer({ type: 'open', text: JSON.stringify(scenario) });
  let frame = frameOf(simulator.answer({ type: 'watch', watch: { trays: { count: 4 } } }));

  const untrue = new Set<string>();
  for (let left = EVENTS; left > 0 && !frame.violation; left--) {
    const before = frame;
    const acts = below(EVENTS_PER_ACTION) === 0;
    const reply = simulator.answer(
      acts ? { type: 'act', action: randomAction(frame, below) } : { type: 'step' },
    );
    if (reply.type === 'refused') continue;
    frame = frameOf(reply);

    const steps = stepsAt(frame, {}, before)
      .flatMap((step) => [step, { ...step, ...step.later }])
      .filter(({ at }) => at !== LONG_AGO);
    const briefs = steps.flatMap(({ story }) => story?.brief ?? []);
    for (const sentence of [...steps, ...briefs, summaryOf(frame, {})]) {
      const text = textOf(sentence);
      if (!isTrueOfFrame({ frame, text, step: { id: '', at: 0, ...sentence } }))
        untrue.add(`${frame.now}: ${text}`);
    }
  }
  expect([...untrue]).toEqual([]);
  expect(frame.counters.processed).toBeGreaterThan(100);
});
