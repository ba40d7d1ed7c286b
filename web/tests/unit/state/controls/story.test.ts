/** A narrated run that the reader changes is theirs. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { FLIGHT, type Action } from '../../../../src/engine/protocol/protocol';
import { fragmentOf, readLink } from '../../../../src/share/link';
import { readRunFile, runFileOf } from '../../../../src/share/shared-run';
import { scenario, scenarios } from '../../../../src/state/run/scenario-list';
import { randomBelow, sampleSize } from '../../random';
import { realPage } from '../../real-page';

const page = await realPage();
const { run, moment } = page;
const tour = await import('../../../../src/state/controls/tour');
const shown = await import('../../../../src/state/controls/captions');
const { backToStory, hasLeftStory } = await import('../../../../src/state/controls/story');
const { followsStory } = await import('../../../../src/app/story/beats');
const { exportRun } = await import('../../../../src/state/run/export-run');
const { scenarioWith, withRules } = await import('../../../../src/panels/settings/rewrite-scenario');

beforeAll(tour.syncTour);
afterAll(run.pause);

interface Written {
  captions?: unknown[];
  actions?: { at_ms: number }[];
}

const parsed = (text: string) => JSON.parse(text) as Written;
const until = (holds: () => boolean) => vi.waitUntil(holds, { timeout: 60_000, interval: 1 });
const hasEnded = () => shown.captions.value.length > 0 && shown.captions.value.every(({ at }) => at !== null);

async function openStory(text: string): Promise<number[]> {
  await run.open(text, { to: 0 });
  await until(hasEnded);
  return shown.captions.value.map(({ at }) => at!);
}

const PUT = { do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'y', value: '1' } as const;

function everyAction(replica: string, other: string, message: number): Action[] {
  const onReplica = 'crash restart time_out isolate compact transfer add remove pause resume wipe';
  return [
    ...onReplica.split(' ').map((kind) => ({ do: kind, replica }) as Action),
    ...(['align_timers', 'spread_timers', 'heal'] as const).map((kind) => ({ do: kind })),
    ...(['deliver', 'drop', 'duplicate'] as const).map((kind) => ({ do: kind, message })),
    { do: 'delay', message, by_ms: 5 },
    { do: 'cut', links: [[replica, other]] },
    { do: 'partition', groups: [[replica], [other]] },
    { do: 'replace', replica, by: other },
    { do: 'configure', voters: [replica] },
    { do: 'tune', disk: { sync_ms: 7 } },
    PUT,
  ];
}

const texts = await Promise.all(
  scenarios.map(async ({ id, load }, seed) => ({ id, seed, text: await load() })),
);
const stories = texts
  .filter(({ text }) => parsed(text).captions)
  .filter((_, nth) => nth % sampleSize(1, 4) === 0);

test.for(stories)('no caption of $id survives a change (seed $seed)', async ({ text, seed }) => {
  const below = randomBelow(seed);
  const times = await openStory(text);
  await moment.goTo(times.at(-1)!);
  const ending = page.hash();
  const at = below(times.at(-1)!);
  await moment.goTo(at);

  const { replicas } = run.settings.value!;
  const row = below(replicas);
  const message = run.frame.value!.flights[FLIGHT.ID] ?? 0;
  let accepted = 0;
  for (const action of everyAction(`S${row + 1}`, `S${((row + 1) % replicas) + 1}`, message)) {
    const isRefused = (await run.act(action)) !== null;
    expect(hasLeftStory.value, action.do).toBe(!isRefused);
    if (isRefused) continue;
    accepted += 1;
    const exported = parsed(await exportRun());
    expect(shown.captions.value, action.do).toEqual([]);
    expect(exported.captions, action.do).toBeUndefined();
    expect(exported.actions!.at(-1)!.at_ms * 1000, action.do).toBeCloseTo(run.actions.value[0]!.at);
    await backToStory();
    await until(hasEnded);
  }
  expect(accepted).toBeGreaterThan(10);

  const settings = run.settings.value!;
  const cluster = { replicas, clients: settings.clients + 1, seed: settings.seed };
  for (const change of [
    () => run.restart(settings.seed + 1),
    () => run.open(withRules(['MatchNeverFalls'], text)!),
    () => run.open(scenarioWith(cluster, text, settings)),
  ]) {
    await moment.goTo(times.at(-1)!);
    expect([page.hash(), shown.latest.value]).toEqual([ending, times.length]);
    await change();
    await moment.goTo(at);
    expect([hasLeftStory.value, shown.captions.value]).toEqual([true, []]);
    await backToStory();
    await until(hasEnded);
  }
});

async function holds(predicate: string): Promise<void> {
  const reply = await run.ask({ type: 'ask', inquiry: { ask: 'values', of: [predicate] } });
  expect(reply, predicate).toMatchObject({ answer: { values: [{ value: 'true' }] } });
}

test('a put at (c) of Figure 8 leads to (e), also from a link or a file', async () => {
  const times = await openStory(await scenario('figure-8')!.load());
  await moment.goTo(times.at(-1)!);
  await moment.goTo(times[3]!);
  await run.act(PUT);
  await moment.goTo(1_000_000);
  await holds('S1.role = leader and S1.commitIndex = 2 and not S5.up');

  const shared = (await page.onScreen.runOnScreen())!;
  const link = await fragmentOf(shared);
  expect(link).toMatch(/^#3\./);
  for (const read of [await readLink(link), readRunFile(runFileOf(shared))]) {
    expect(await page.opening.openShared(read)).toBe(true);
    expect(page.hash()).toBe(shared.moment.hash);
  }
});

test('after a rule is switched, an action still ends the script', async () => {
  const text = await scenario('figure-8')!.load();
  await run.open(text, { to: 0 });
  await run.open(withRules(['MatchNeverFalls'], text)!, { to: 730_000 });
  await run.act(PUT);
  await moment.goTo(1_000_000);
  await holds('S1.role = leader and not S5.up');
});

test('the introduction follows only its put, and crashes after the answer', async () => {
  const put = { at: 500_000, action: { ...PUT, to: 'leader' } };
  const crash = (at: number) => ({ at, action: { do: 'crash', replica: 'S2' } as const });
  await run.open('{ "replicas": 5, "clients": 1 }', { actions: [put], to: 900_000 });
  const now = run.frame.value!;
  expect(followsStory([put, crash(900_000)], now)).toBe(true);
  expect(followsStory([put, crash(500_001)], now)).toBe(false);
  expect(followsStory([crash(1)], now)).toBe(false);
});

test('a run that was stored with the whole script keeps it, without the captions', async () => {
  const actions = [{ at: 730_000, action: PUT }];
  await run.open(await scenario('figure-8')!.load(), { actions, to: 1_000_000 });
  await holds('S5.role = leader and not S1.up');
  expect(shown.captions.value).toEqual([]);
  expect(await fragmentOf((await page.onScreen.runOnScreen())!)).toMatch(/^#3\./);
});
