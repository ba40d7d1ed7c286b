import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import type { Instance } from '../../../../src/engine/core/core';
import { withStoredRevision } from '../../../../src/engine/run/revision';
import { withGrader } from '../../../../src/files/test-file';
import { Queue } from '../../../../src/engine/run/queue';
import { realCore } from '../../real-core';

/** One line for each scenario: its file, the time of its last event, the records in its trace, its hash. */
const crate = new URL('../../../../../crate/', import.meta.url);
const recorded = readFileSync(new URL('tests/trace_hashes.txt', crate), 'utf8').trim().split('\n');

/** Informational events, which a run's hash and count ignore (`Record::is_aside`). */
const ASIDE = /^S\d+ (has not heard from a leader in time$|ignores S\d+'s late )/;

/** How long a scenario without an end is run, in ms. */
const WITHOUT_END = 3000;

/**
 * The real core with the page's queue gives the trace that the headless driver recorded. The scenarios with message
 * actions pin what each action does to the queue.
 */
describe('same scenario, seed and actions: same trace', () => {
  let load: () => Instance;

  beforeAll(async () => {
    load = await realCore();
  });

  function line(file: string): string {
    const instance = load();
    // "#new" after a CS 3700 test's file marks a new run; without it, the run is as in version 1 links.
    const [path = '', isNew] = file.split('#');
    const text = readFileSync(new URL(path, crate), 'utf8');
    const core = instance.open(isNew ? text : withStoredRevision(withGrader(text)), undefined);
    const queue = new Queue(core, instance.memory);
    const end = (core.settings().end_ms ?? WITHOUT_END) * 1000;
    while (queue.nextTime() <= end) queue.step();
    const events = core.events(queue.events, undefined, undefined, ['election', 'vote', 'replication']);
    const records = queue.events - events.filter(({ text }) => ASIDE.test(text)).length;
    return `${file} ${queue.now} ${records} ${core.hash()}`;
  }

  test.each(recorded.map((expected) => [expected.split(' ')[0]!, expected]))('%s', (file, expected) => {
    expect(line(file)).toBe(expected);
  });
});
