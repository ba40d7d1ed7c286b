import { expect } from 'vitest';
import { Simulator } from '../../src/engine/simulator';
import { failureOf, type Failure } from '../../src/share/failure';
import { readLink } from '../../src/share/link';
import { textToReplay } from '../../src/share/shared-run';
import { realCore } from '../unit/real-core';

const loadCore = await realCore();

/** The hash that the page's engine reaches with a cluster's link, which must open the history unless an invariant broke. */
export async function hashOfLink(link: string): Promise<string> {
  const run = await readLink(new URL(link).hash);
  if ('place' in run || typeof run.scenario === 'string') throw new Error(JSON.stringify(run));

  // Test files share this module. A session from an earlier file would use a core that another file has replaced.
  const simulator = new Simulator(loadCore);
  const { scenario, seed, actions, moment } = run;
  simulator.answer({ type: 'open', text: textToReplay(scenario.text, run), seed, actions, to: moment.now });
  const reply = simulator.answer({ type: 'go', processed: moment.processed });
  if (reply.type !== 'frame') throw new Error(JSON.stringify(reply));

  expect(reply.frame.hash).toBe(moment.hash);
  expect(run.view).toEqual(reply.frame.violation ? {} : { foot: 'history' });
  return reply.frame.hash;
}

/** What a cluster's link says has failed. */
export async function failureOfLink(link: string): Promise<Failure | null> {
  const run = await readLink(new URL(link).hash);
  if ('place' in run) throw new Error(JSON.stringify(run));
  return failureOf(run);
}
