/** Free play off the script: whatever the reader does, the cluster works again once it is repaired. */
import { expect, test } from 'vitest';
import { layoutKeys } from '../../../src/engine/protocol/regions';
import { cutCount, fieldOf, leaderRow, replicaName, replicaNames } from '../../../src/engine/protocol/packed';
import { REPLICA, type Action } from '../../../src/engine/protocol/protocol';
import {
  actionOf,
  FAULT_KINDS,
  FIRST_CHOICE,
  type FaultKind,
} from '../../../src/panels/controls/fault-choice';
import { matches, presetsFor } from '../../../src/panels/regions/presets';
import { memberOf } from '../../../src/state/controls/roles';
import { FREE_PLAY, isFreePlay } from '../../../src/state/run/scenarios';
import { randomBelow, seeds } from '../random';
import { realPage } from '../real-page';

const page = await realPage();
const { run, moment } = page;
const { addSpare } = await import('../../../src/panels/members/add-member');
const { repairEverything } = await import('../../../src/panels/controls/repair');
const { startOver } = await import('../../../src/panels/settings/start-over');
const { switchRule } = await import('../../../src/panels/settings/switch-rule');
const { replicaOffers } = await import('../../../src/state/controls/offers');

const frame = () => run.frame.value!;
const settings = () => run.settings.value!;
const wait = (ms: number) => moment.goTo(frame().now + ms * 1000);
const leader = () => replicaName(leaderRow(frame()));
const put = (value: string): Action => ({
  do: 'request',
  client: 'C1',
  to: 'leader',
  op: 'put',
  key: 'x',
  value,
});
const THREE_REGIONS: Action = { do: 'layout', ...layoutKeys(presetsFor(5, 1).at(-1)!.layout) };

async function act(action: Action): Promise<void> {
  expect(await run.act(action), JSON.stringify(action)).toBeNull();
}

async function openFreePlay(seed = 1): Promise<void> {
  expect(await run.open(FREE_PLAY, { seed, to: 500_000 })).toBeNull();
}

async function expectPutSucceeds(withinMs: number): Promise<void> {
  await act(put('last'));
  await wait(withinMs);
  expect(frame().answers.at(-1)).toMatchObject({ op: 'put x=last', outcome: 'ok' });
}

test('the first put is one request and one log entry', async () => {
  await openFreePlay();
  const before = fieldOf(frame(), 0, REPLICA.LAST);
  await expectPutSucceeds(200);

  expect(frame().answers).toHaveLength(1);
  expect(fieldOf(frame(), 0, REPLICA.LAST)).toBe(before + 1);
});

test('the client leaves an isolated leader', async () => {
  await openFreePlay();
  await expectPutSucceeds(200);
  await act({ do: 'isolate', replica: leader() });
  await expectPutSucceeds(1500);
});

test('starting over, a new seed and a rule switch keep the settings and the regions', async () => {
  const ways = [
    () => startOver(),
    () => startOver({ replicas: 5, clients: 1, seed: 9 }),
    () => switchRule('VoteOncePerTerm', false),
    () => switchRule('VoteOncePerTerm', false).then(() => switchRule('VoteOncePerTerm', true)),
  ];

  for (const way of ways) {
    await openFreePlay();
    await act({ do: 'tune', raft: { election_timeout_ms: [150, 155], pre_vote: true } });
    await act({
      do: 'tune',
      network: { ordered: false },
      asking: { sessions: false },
      workload: { rate: 5 },
    });
    await act(THREE_REGIONS);
    const { raft, network, asking, workload, layout } = settings();

    expect(await way()).toBeNull();
    expect(frame().now).toBe(0);
    expect(settings()).toMatchObject({ raft, network, asking, workload, layout });
  }
});

test.for([1, 3, 7])('regions and links follow a restart with %i replicas', async (replicas) => {
  await openFreePlay();
  await act(THREE_REGIONS);
  await act({ do: 'link', between: ['S1', 'S5'], loss: 0.5 });

  expect(await startOver({ replicas, clients: 2, seed: 1 })).toBeNull();
  expect(settings().layout!.regions.flatMap(({ members }) => members)).toHaveLength(replicas + 2);
  expect(page.noticeText()).toBe('');

  for (const preset of presetsFor(replicas, 2).slice(1)) {
    await act({ do: 'layout', ...layoutKeys(preset.layout) });
    expect(matches(settings().layout!, preset), preset.title).toBe(true);
  }
});

test('a sixth replica can join after the leader was isolated and has rejoined', async () => {
  await openFreePlay();
  const isolated = leader();
  await act({ do: 'isolate', replica: isolated });
  await wait(1000);
  await act(replicaOffers(frame(), isolated).network.does as Action);

  expect(await addSpare()).toBe(true);
  expect(cutCount(frame())).toBe(0);

  await act({ do: 'add', replica: 'S6' });
  await expectPutSucceeds(2000);
  expect(memberOf(fieldOf(frame(), 5, REPLICA.MEMBERSHIP))).toBe('voter');
});

test('adding a replica keeps the other branches, and the rest of the current one', async () => {
  const state = () => ({
    answers: frame().answers,
    processed: frame().counters.processed,
    replicas: frame().replicas.slice(0, 5 * REPLICA.STRIDE),
  });

  await openFreePlay();
  await act({ do: 'tune', workload: { rate: 200 } });

  const ends = [];
  for (const fault of ['crash', 'pause'] as const) {
    await moment.goTo(1_000_000);
    await act({ do: fault, replica: leader() });
    await moment.goTo(4_000_000);
    ends.push(state());
    await moment.goTo(900_000);
    if (fault === 'crash') await act(put('other branch'));
  }

  await moment.goTo(2_000_000);
  expect(await addSpare()).toBe(true);
  await act({ do: 'add', replica: 'S6' });
  expect(frame().branch).toBe(2);

  for (const [branch, end] of ends.entries()) {
    await moment.goTo(4_000_000, branch);
    expect(state()).toEqual(end);
  }
});

/** One of the things that the stage, its menus and the editor of regions offer. */
function randomAction(below: (limit: number) => number): Action {
  const pick = <T>(all: readonly T[]): T => all[below(all.length)]!;
  const replicas = replicaNames(settings().replicas);
  const replica = pick(replicas);
  const other = pick(replicas.filter((name) => name !== replica));

  const fault = actionOf({
    ...FIRST_CHOICE,
    kind: pick(Object.keys(FAULT_KINDS) as FaultKind[]),
    target: pick(['leader', 'follower', 'any', replica]),
    timing: pick(['lasting', 'once', 'repeated'] as const),
    downMs: 50 + below(800),
    transfers: below(2) === 0,
  });
  const offer = pick(Object.values(replicaOffers(frame(), replica)).filter(({ not }) => !not)).does as Action;

  const choices: Action[] = [
    fault,
    fault,
    offer,
    offer,
    put(String(below(100))),
    { do: 'align_timers' },
    { do: 'cut', links: [[replica, other]] },
    { do: 'tune', workload: { rate: below(20) } },
    { do: 'tune', raft: { pre_vote: below(2) === 0, check_quorum: below(2) === 0 } },
    { do: 'link', between: [replica, other], latency_ms: [1, 1 + below(40)] },
    { do: 'layout', ...layoutKeys(pick(presetsFor(replicas.length, 1)).layout) },
  ];

  const regions = settings().layout?.regions ?? [];
  if (regions.length > 0) {
    const region = pick(regions).name;
    choices.push({ do: 'isolate_region', region }, { do: 'crash_region', region });
    choices.push({ do: 'move', member: pick([replica, 'C1']), to: region });
  }
  return pick(choices);
}

async function actAtRandom(below: (limit: number) => number): Promise<void> {
  for (let step = 0; step < 12; step++) {
    await act(randomAction(below));
    await wait(below(400));
    if (below(10) === 0) await moment.undo();
  }
}

test.for(seeds(20))('after random actions and a repair, the next put succeeds (seed %i)', async (seed) => {
  const below = randomBelow(seed);
  await openFreePlay(seed);
  await actAtRandom(below);

  if (below(2) === 0) {
    const { answers, replicas } = frame();
    expect(await addSpare()).toBe(true);
    expect(frame().answers, 'a spare does not change the past').toEqual(answers);
    expect(frame().replicas.slice(0, replicas.length)).toEqual(replicas);
    await act({ do: 'add', replica: 'S6' });
  }
  await actAtRandom(below);

  await act({ do: 'tune', workload: { rate: 0 } });
  await repairEverything();
  await expectPutSucceeds(5000);
  expect(frame().violation).toBeNull();
});

test('free play has revision 6, and is still recognized in a run that was saved with revision 2 to 5', () => {
  const scenario = JSON.parse(FREE_PLAY) as { revision: number };
  expect(scenario.revision).toBe(6);

  expect(isFreePlay(FREE_PLAY)).toBe(true);
  expect(isFreePlay(JSON.stringify({ ...scenario, revision: 2 }))).toBe(true);
  expect(isFreePlay(JSON.stringify({ ...scenario, revision: 3 }))).toBe(true);
  expect(isFreePlay(JSON.stringify({ ...scenario, revision: 4 }))).toBe(true);
  expect(isFreePlay(JSON.stringify({ ...scenario, revision: 5 }))).toBe(true);
  expect(isFreePlay(JSON.stringify({ ...scenario, replicas: 3 }))).toBe(false);
});
