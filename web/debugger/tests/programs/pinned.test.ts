/**
 * Pins the runs of programs, because people have stored links, schedules and submissions that must replay message for
 * message. `RECORD=1` writes `pinned.txt`; existing lines must stay as they are.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { cs3700Tests } from '../../../cli/cs3700-tests';
import type { PlaybackEvent } from '../../../src/engine/playback/events';
import type { Stamped } from '../../../src/engine/protocol/protocol';
import type { Program } from '../../../src/files/program';
import { starter, type Starter } from '../../runtimes/starters';
import { drawn_schedule, type FindingReport } from '../../core/pkg/raft_debugger.js';
import { readProgramFile } from '../../../src/share/shared-program';
import { FIRST_CHECKS } from '../../../src/grading/step-checks';
import { STEPS } from '../../../src/grading/steps';
import { foundIn } from '../../grading/found-schedule';
import { planOf } from '../../grading/step-code';
import { service, setupOf, testFile, type Flat } from './run';
import { edited, WRONG, WRONG_IN_PYTHON } from './wrong-solutions';

const FILE = new URL('pinned.txt', import.meta.url);
const isRecording = process.env['RECORD'] === '1';
const lines = new Set(readFileSync(FILE, 'utf8').split('\n'));
const recorded: string[] = [];
afterAll(() => isRecording && writeFileSync(FILE, `${recorded.join('\n')}\n`));

type Setup = Flat & { program: Program };

/** Runs up to the first fault of a schedule, or to the end of a test. */
async function eventsOf(setup: Setup, actions: readonly Stamped[]): Promise<PlaybackEvent[]> {
  const events: PlaybackEvent[] = [];
  await service.start(setupOf(setup.program, setup), true);
  for (const { at, action } of [...actions, { at: Infinity, action: null }]) {
    for (let now = -1; now < at;) {
      const progress = await service.run(at, false);
      events.push(...progress.events);
      const hasFailed = setup.checks && progress.events.some(({ type }) => type === 'violation');
      if (progress.over || hasFailed) return events;
      ({ now } = progress);
    }
    if (action) await service.act(action);
  }
  return events;
}

/** The keys of an event that the simulator decides. A runtime may come to report more of places and variables. */
const KEYS = 'at type id from to member members name arrives body why cut client op key value outcome text';

/** We may reword a sentence of ours. What a program prints is part of its run. */
const withoutOurSentence = (event: PlaybackEvent) =>
  event.type === 'note' && event.kind === 'output' ? event : { ...event, text: undefined };

async function pin(name: string, setup: Setup, actions: readonly Stamped[] = []) {
  // What a cut does shows in the messages that it loses.
  const events = (await eventsOf(setup, actions))
    .filter(({ type }) => !['variables', 'links'].includes(type))
    .map(withoutOurSentence);
  const { report, fault } = await service.verdict();
  const hash = createHash('sha256').update(JSON.stringify(events, KEYS.split(' ')));
  const verdict = setup.checks ? '' : ` ${report.passed ? 'passes' : 'fails'}`;
  const line = `${name}: ${hash.digest('hex').slice(0, 16)}${verdict}${fault ? ` at ${fault.at}: ${fault.name}` : ''}`;
  recorded.push(line);
  if (!isRecording) expect([...lines].find((one) => one.startsWith(`${name}: `))).toBe(line);
  return fault;
}

const STARTERS: Starter[] = ['store', 'elections', 'replication', 'complete'];
const SCHEDULE = JSON.stringify({ lifetime: 15, replicas: 5, requests: 0, max_packets: 50_000 });

test.each(STARTERS)('the starter "%s" runs as it did', async (which) => {
  for (const { name, text } of cs3700Tests.filter((one) => /crash-3|advanced-[14]/.test(one.name)))
    await pin(`${which}.js ${name}`, { program: starter('javascript', which), test: text, seed: 1 });
  const events = ['part_hard', 'part_end', 'kill_leader'].map((type, nth) => ({ type, time: 1 + nth }));
  const test = testFile({ replicas: 5, requests: 40, drops: 0.1, events });
  await pin(`${which}.py`, { program: starter('python', which), test, seed: 2 });
  await pin(`${which}.js among ours`, {
    program: starter('javascript', which),
    test,
    seed: 3,
    amongOurs: true,
  });
});

test('actions on messages and links do what they did', async () => {
  const actions: Stamped['action'][] = [
    { do: 'cut', links: [['S1', 'S2']] },
    { do: 'duplicate', message: 1 },
    { do: 'delay', message: 2, by_ms: 10.5 },
    { do: 'deliver', message: 3 },
    { do: 'drop', message: 4 },
  ];
  const test = testFile({ replicas: 5, requests: 20, events: [{ type: 'part_easy', time: 1 }] });
  const setup = { program: starter('javascript', 'complete'), test, seed: 1, hop: 8000 };
  const first = (await eventsOf(setup, [])).find(({ type }) => type === 'send')!;
  await pin('by hand', setup, [
    ...actions.map((action) => ({ at: first.at + 1, action })),
    { at: 4e6, action: { do: 'heal', links: [['S1', 'S2']] } },
    { at: 5e6, action: { do: 'heal' } },
  ]);
});

for (const [language, wrong] of [
  ['javascript', WRONG],
  ['python', WRONG_IN_PYTHON],
] as const) {
  test.each(STEPS.filter(({ aim }) => !aim))(
    `$id in ${language}: each wrong solution fails as it did, for its reason`,
    async (step) => {
      // A stored run names the checks of its day.
      const stored = { ...step, checks: [...FIRST_CHECKS] };
      for (const [mistake, name, seed, ...edit] of wrong[step.id]!) {
        const [amongOurs, checks] = [true, stored.checks];
        const { actions } = drawn_schedule(planOf(stored), seed - 1);
        const setup = { program: edited(language, ...edit), test: SCHEDULE, seed, amongOurs, checks };
        const fault = await pin(`${step.id} in ${language} ${mistake}`, setup, actions);
        expect(fault, mistake).toMatchObject({ name });
        expect(seed).toBeLessThanOrEqual(step.schedules);
      }
      expect(new Set(wrong[step.id]!.map(([, name]) => name)).size).toBeGreaterThanOrEqual(4);
    },
  );
}

test.each(['found-by-cli', 'found-on-page', 'found-edge-case'])(
  'the stored schedule %s ends in its stored fault',
  async (name) => {
    const read = readProgramFile(
      readFileSync(new URL(`../../../tests/stored/programs/${name}.program.json`, import.meta.url), 'utf8'),
    );
    if (!('files' in read)) throw new Error(read.message);
    const { test, seed, amongOurs, actions } = read;
    const checks = foundIn(read)!.checks!;
    const fault = await pin(name, { program: read, test: test!.text, seed, amongOurs, checks }, actions);
    const { text: _, ...stored } = JSON.parse(test!.fault!) as FindingReport;
    expect(fault).toMatchObject(stored);
  },
);
