/** What the page does with the actions that a link brings. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Action, Stamped } from '../../../src/engine/protocol/protocol';
import { crossing } from '../../../src/panels/controls/crossing';
import { messagesOf } from '../../../src/stage/steps/step';
import { newRun } from '../../../src/state/run/scenarios';
import { guidedPage } from '../guided-page';

// There is no document to style here.
vi.mock('../../../src/add-styles', () => ({ addStyles: vi.fn() }));

const RULE = 'CandidateLogUpToDate';
const PUT = { do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' } as const;

/** Without the rule, S1 wins although it has missed a put. */
const MISSED_PUT: Stamped[] = [
  { at: 400_000, action: { do: 'tune', network: { latency_ms: [5, 9] } } },
  { at: 500_000, action: { do: 'isolate', replica: 'S1' } },
  { at: 500_001, action: PUT },
  { at: 900_000, action: { do: 'heal' } },
  { at: 900_001, action: { do: 'time_out', replica: 'S1' } },
];

/** Runs the actions up to a time, and then opens that moment as a link. */
async function openLink(keys: object, actions: Stamped[], to: number, isNew = true) {
  const scenario = { ...newRun('Test', [12, 22]), ...keys };
  const text = JSON.stringify(scenario);
  const page = await guidedPage(scenario);
  const { openShared } = await import('../../../src/panels/share/opening');

  await page.run.open(text, { actions, to });
  const linked = page.look().frame;
  const moment = { now: to, processed: linked.counters.processed, hash: linked.hash };
  await openShared(
    { scenario: { text, name: 'Test' }, seed: 1, actions, moment, view: {} },
    undefined,
    isNew,
  );

  const { canWatchFromStart, watchFromStart } = await import('../../../src/app/linked-run/link-buttons');
  const { switchRule } = await import('../../../src/panels/settings/switch-rule');
  const { goTo } = await import('../../../src/state/run/moment');
  const { notices } = await import('../../../src/state/browser/notices');
  return { ...page, linked, canWatchFromStart, watchFromStart, switchRule, goTo, notices };
}

test.for([0, 30])('a link plays to its moment and stops there, with a load of %i', async (rate) => {
  const page = await openLink({ workload: { rate } }, MISSED_PUT, 612_345);
  expect(page.canWatchFromStart.value).toBe(true);

  await page.watchFromStart();
  expect(page.look().frame.now).toBe(0);
  await page.watch(100_000, () => !page.run.playing.value);
  expect(page.look().frame).toMatchObject({ now: 612_345, end: 612_345, hash: page.linked.hash });
  expect(page.run.actions.value).toEqual(MISSED_PUT);

  page.run.play();
  await page.watch(10_000);
  expect(page.look().frame.now).toBeGreaterThan(612_345);
});

test('an action of the reader cancels the stop', async () => {
  const page = await openLink({}, MISSED_PUT, 300_000);
  await page.watchFromStart();
  await page.run.act({ do: 'crash', replica: 'S5' });
  await page.watch(30_000);
  expect(page.look().frame.now).toBeGreaterThan(300_000);

  page.run.pause();
  expect(page.canWatchFromStart.value).toBe(false);
});

test('after a reload, the reader’s own actions do not count as a link’s', async () => {
  const page = await openLink({}, [{ at: 400_000, action: PUT }], 500_000, false);
  expect(page.canWatchFromStart.value).toBe(false);

  await page.switchRule(RULE, false);
  expect(page.run.actions.value).toEqual([]);
});

test('switching a rule keeps the actions, and switching back gives the same violation', async () => {
  const page = await openLink({ rules_off: [RULE] }, MISSED_PUT, 1_000_000);
  const { violation, hash } = page.linked;
  expect(violation).not.toBeNull();

  await page.switchRule(RULE, true);
  await page.goTo(1_000_000);
  expect(page.run.actions.value).toEqual(MISSED_PUT);
  expect(page.look().frame.violation).toBeNull();
  expect(page.notices.value).toEqual([]);

  await page.switchRule(RULE, false);
  await page.goTo(1_000_000);
  expect(page.look().frame).toMatchObject({ violation, hash });

  await page.run.restart();
  await page.switchRule(RULE, true);
  expect(page.run.actions.value).toEqual([]);
});

test('a notice names an action that cannot happen with the rule', async () => {
  const { linked } = await openLink({ rules_off: [RULE] }, MISSED_PUT, 920_000);
  const needingLeader: Action[] = [
    { do: 'drop', message: Math.max(...messagesOf(linked).map(({ id }) => id)) },
    { do: 'fault', kind: 'crash', target: 'leader' },
  ];

  for (const action of needingLeader) {
    const page = await openLink({ rules_off: [RULE] }, [...MISSED_PUT, { at: 920_000, action }], 1_000_000);
    await page.switchRule(RULE, true);
    expect(page.notices.value[0]?.text).toMatch(/“(drop|crash) the .*” at 920.0 ms cannot happen/);

    await page.switchRule(RULE, false);
    expect(page.notices.value).toEqual([]);
  }
});

test('after a switch and a reload, actions are still compared with the link’s own run', async () => {
  const stored = new Map<string, string>();
  vi.stubGlobal('sessionStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  onTestFinished(() => void vi.stubGlobal('sessionStorage', undefined));

  const fault: Stamped = { at: 920_000, action: { do: 'fault', kind: 'crash', target: 'leader' } };
  await openLink({ rules_off: [RULE] }, [...MISSED_PUT, fault], 1_000_000);
  const reloaded = await openLink({}, [...MISSED_PUT, fault], 1_000_000, false);

  await reloaded.switchRule(RULE, false);
  expect(reloaded.notices.value).toEqual([]);

  await reloaded.switchRule(RULE, true);
  expect(reloaded.notices.value[0]?.text).toContain('at 920.0 ms cannot happen');
});

test('after a switch and a reload, a rule that was off keeps its switch', async () => {
  const stored = new Map<string, string>();
  vi.stubGlobal('sessionStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  onTestFinished(() => void vi.stubGlobal('sessionStorage', undefined));

  const page = await openLink({ rules_off: [RULE] }, MISSED_PUT, 1_000_000);
  await page.switchRule(RULE, true);
  const switched = page.run.scenarioText.value!;

  const reloaded = await guidedPage({});
  await reloaded.run.open(switched);
  const { original } = await import('../../../src/panels/settings/switch-rule');
  expect(original.value.off).toEqual([RULE]);
});

/** S1 leads, and these actions follow each other at once. */
function linkAfter(actions: Action[], to: number, keys = {}) {
  const stamped = actions.map((action, nth) => ({ at: 400_000 + nth, action }));
  return openLink({ first_leader: 'S1', ...keys }, stamped, to);
}

const crash = (replica: string): Action => ({ do: 'crash', replica });
const OUTAGE = [crash('S3'), crash('S4'), crash('S5'), PUT];
const THREE_GROUPS: Action = { do: 'partition', groups: [['S1', 'S2'], ['S3', 'S4'], ['S5']] };
const NO_RETRIES = { asking: { retry_ms: 0, sessions: true } };

test.for<[string, Action[], object]>([
  ['waits, because S3, S4 and S5 are down', OUTAGE, {}],
  ['waits, because S3, S4 and S5 are down', OUTAGE, { rules_off: [RULE] }],
  ['split into {S1, S2}, {S3, S4} and {S5}', [THREE_GROUPS, PUT], {}],
  ['The network loses every message', [{ do: 'tune', network: { loss: 1 } }, PUT], {}],
  [
    'waits at S1, which has no majority',
    [
      { do: 'isolate', replica: 'S1' },
      { ...PUT, to: 'S1' },
    ],
    {},
  ],
  [
    'a replica that cannot reach S1',
    [
      { do: 'isolate', replica: 'S2' },
      { do: 'time_out', replica: 'S2' },
      { ...PUT, to: 'S2' },
    ],
    {},
  ],
  [
    'it or its answer was lost',
    [
      { do: 'fault', kind: 'crash', target: 'S2', for_ms: 100 },
      { ...PUT, to: 'S2' },
    ],
    { ...NO_RETRIES, raft: { pre_vote: true } },
  ],
])('a link opens on why its request waits: %s', async ([reason, actions, keys]) => {
  const page = await linkAfter(actions, 2_400_000, keys);
  expect(page.look().text).toContain(reason);
});

test('stepping on from such a link tells the events again', async () => {
  const page = await linkAfter([THREE_GROUPS, PUT], 2_400_000);
  const texts = [];
  for (let steps = 0; steps < 60; steps++) {
    await page.run.step();
    texts.push(page.look().text);
  }
  expect(texts.join()).toMatch(/vote/);
});

test('another link tells its whole last action, but not an old one', async () => {
  const cut: Action = { do: 'cut', links: crossing(['S1'], ['S2', 'S3', 'S4'], 'AB') };
  expect((await linkAfter([cut], 405_000)).look().text).toContain('links from S1 to S2, S3 and S4 are cut.');

  expect((await linkAfter([crash('S5')], 405_000)).look().text).toMatch(/^S5 crashes/);
  expect((await linkAfter([crash('S5')], 900_000)).look().text).toMatch(/^S1 leads/);
});

test('a replay skips to each action, and then to the link’s moment with its sentence', async () => {
  const page = await linkAfter(OUTAGE, 2_400_000);
  const { text } = page.look();
  const { skipAhead } = await import('../../../src/app/linked-run/link-buttons');

  await page.watchFromStart();
  for (const { at } of page.run.actions.value) {
    await skipAhead();
    expect([page.look().frame.now, page.run.playing.value]).toEqual([at, true]);
  }

  await skipAhead();
  expect(page.look()).toMatchObject({ text, frame: { hash: page.linked.hash } });
  expect(page.run.playing.value).toBe(false);
});
