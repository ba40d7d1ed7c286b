/** Once the cluster is calm, its voters are what the user last asked for, or she was told why not. */
import { expect, test } from 'vitest';
import { leaderRow, replicaName, rowsOf } from '../../../../src/engine/protocol/packed';
import type { Action } from '../../../../src/engine/protocol/protocol';
import { newRun } from '../../../../src/engine/run/new-run';
import type { MemberRole } from '../../../../src/state/controls/member-goal';
import { randomBelow, sampleSize, seeds } from '../../random';
import { realPage } from '../../real-page';

const page = await realPage();
const { run, moment, notices } = page;
const { addReplica } = await import('../../../../src/panels/members/add-member');
const { changeMembers } = await import('../../../../src/state/controls/members');
const { currentPartOf, hasReadyLeader, wantedPartOf } =
  await import('../../../../src/state/controls/member-goal');
const { isCut, take } = await import('../../../../src/state/controls/offers');

const frame = () => run.frame.value!;
const parts = (of = currentPartOf): MemberRole[] => rowsOf(frame()).map((row) => of(frame(), row));
const leader = () => replicaName(leaderRow(frame()));

async function wait(ms: number): Promise<void> {
  const taken = run.actions.value.length;
  await moment.goTo(frame().now + ms * 1000);
  // A notice first asks for its reason.
  await run.ask({ type: 'timeline' });

  // A change that has waited for the leader is sent on arrival, and only a later frame shows what came of it.
  if (run.actions.value.length > taken) await wait(1);
}

async function openCluster(seed = 1): Promise<void> {
  const scenario = { ...newRun('Members'), replicas: 5, raft: { pre_vote: true } };
  expect(await run.open(JSON.stringify(scenario), { seed, to: 1_000_000 })).toBeNull();
}

/** How often a notice has said that a change has failed. */
let failures = 0;
let lastFailure = 0;
notices.notices.subscribe((shown) => {
  const failure = shown.find(
    ({ id, text }) => id > lastFailure && text.includes('did not change as you asked'),
  );
  if (failure) [failures, lastFailure] = [failures + 1, failure.id];
});

/** Presses a button in a replica's details or menu. Returns the notice that it shows. */
async function press(does: Action): Promise<string | null> {
  for (const { id } of notices.notices.value) notices.dismiss(id);
  take({ text: '', does });

  for (let turns = 0; turns < 2; turns++) await run.ask({ type: 'timeline' });
  return page.noticeText() || null;
}

/** Each of these seeds has failed once. */
const FAILED = [
  1000, 697872, 800819, 903766, 1315554, 1378906, 1719423, 2178725, 2582594, 2685541, 3105248, 3184438,
  3224033, 3548712, 4008014, 4237665, 4245584, 4633615, 4681129,
];

test.each([...FAILED, ...seeds(sampleSize(100, 20))])('no click drops a change (seed %i)', async (seed) => {
  const below = randomBelow(seed);
  await openCluster(seed);

  /** The model: each click that is not refused changes only what it names. */
  let wanted = parts();
  failures = 0;
  const row = () => below(wanted.length);
  const part = () => (['voter', 'voter', 'learner', 'none'] as const)[below(4)]!;
  const whom = () => (below(5) === 0 ? replicaName(row()) : undefined);

  /** After a notice, she starts from what the controls show. */
  function readNotices(): void {
    if (failures > 0) {
      expect(parts(wantedPartOf), 'a notice without a cause').not.toEqual(wanted);
      wanted = parts(wantedPartOf);
    }
    failures = 0;
  }

  async function click(edit: [number, MemberRole][], send: () => Promise<string | null>): Promise<void> {
    const refusal = await send();
    const isRefused = refusal !== null && !refusal.includes('did not change as you asked');
    if (!isRefused) for (const [at, value] of edit) wanted[at] = value;
  }

  const inDetails = (at: number, value: MemberRole) => {
    const replica = replicaName(at);
    const as = value === 'learner' ? ({ as: 'learner' } as const) : {};
    const action: Action = value === 'none' ? { do: 'remove', replica } : { do: 'add', replica, ...as };
    return click([[at, value]], () => press(action));
  };

  async function replace(old: number, by: number): Promise<void> {
    if (wanted[old] !== 'voter' || wanted[by] !== 'none') return;

    const action: Action = { do: 'replace', replica: replicaName(old), by: replicaName(by) };
    await click(
      [
        [old, 'none'],
        [by, 'voter'],
      ],
      () => press(action),
    );
  }

  function inDialog(adds: boolean): Promise<void> {
    const chosen = Array.from({ length: below(3) }, (): [number, MemberRole] => [row(), part()]);
    const edit = Object.fromEntries(chosen.map(([at, value]) => [replicaName(at), value]));
    const request = { ...(chosen.length > 0 && { edit }), ask: whom() };

    if (!adds || wanted.length === 8) return click(chosen, () => changeMembers(request));
    return click([...chosen, [wanted.length, 'voter']], () => addReplica(request));
  }

  const harm = (what: 'crash' | 'isolate' | 'pause') => {
    const replica = below(2) === 0 && leaderRow(frame()) >= 0 ? leader() : replicaName(row());
    return run.act({ do: what, replica });
  };

  const moves = [
    ...[0, 1, 2].map(() => () => inDetails(row(), part())),
    () => replace(row(), row()),
    () => inDialog(false),
    () => inDialog(true),
    () => inDialog(true),
    () => harm((['crash', 'isolate', 'pause'] as const)[below(3)]!),
  ];

  for (let step = 0; step < 8; step++) {
    await moves[below(moves.length)]!();
    await wait([0, 1, 10, 25, 40, 80, 400, 4000][below(8)]!);
    readNotices();
    if (hasReadyLeader(frame())) expect(parts(wantedPartOf), 'the controls show').toEqual(wanted);
  }

  await run.act({ do: 'heal' });
  for (const replica of rowsOf(frame()).map(replicaName)) {
    await run.act({ do: 'resume', replica });
    await run.act({ do: 'restart', replica });
  }
  // A change that has waited for the leader is sent when a frame shows that it can be.
  for (let turns = 0; turns < 2; turns++) await wait(8000);
  readNotices();
  expect(parts()).toEqual(wanted);
});

test('a removal in the details keeps the voter that is catching up', async () => {
  await openCluster();
  const removed = leader() === 'S3' ? 'S4' : 'S3';
  expect(await addReplica({})).toBeNull();

  await run.act({ do: 'isolate', replica: 'S6' });
  await wait(100);
  expect(await press({ do: 'remove', replica: removed })).toBeNull();

  await run.act({ do: 'heal' });
  await wait(2000);
  expect(parts().filter((part) => part === 'voter')).toHaveLength(5);
  expect(parts()[5]).toBe('voter');
  expect(page.noticeText()).toBe('');
});

/** Lets time pass in small steps, as when the run plays. */
async function play(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 10) await wait(10);
}

test('removing the leader right after an Add joins that change', async () => {
  await openCluster();
  const removed = leaderRow(frame());
  const wanted = Array.from({ length: 6 }, (_, row) => (row === removed ? 'none' : 'voter'));

  expect(await addReplica({})).toBeNull();
  expect(await press({ do: 'remove', replica: leader() })).toBeNull();
  expect(parts(wantedPartOf)).toEqual(wanted);

  await play(1500);
  expect(parts()).toEqual(wanted);
  expect(page.noticeText()).toBe('');
});

test.for([0, 10, 20, 30, 40, 60, 80])(
  'a frozen former leader can be removed %i ms after an Add',
  async (ms) => {
    await openCluster();
    const frozen = leaderRow(frame());
    await run.act({ do: 'pause', replica: leader() });
    await wait(2000);

    expect(await addReplica({})).toBeNull();
    await play(ms);
    expect(await press({ do: 'remove', replica: replicaName(frozen) })).toBeNull();

    await play(1000);
    expect(parts()).toEqual(Array.from({ length: 6 }, (_, row) => (row === frozen ? 'none' : 'voter')));
  },
);

test('a change that still waits is no part of a branch that begins before its click', async () => {
  await openCluster();
  await addReplica({});
  await wait(1);
  await press({ do: 'remove', replica: leader() });

  await moment.goTo(frame().now - 500);
  expect(parts(wantedPartOf)).toEqual(Array(6).fill('voter'));
  await run.act({ do: 'heal' });
  await play(1500);
  expect(parts()).toEqual(Array(6).fill('voter'));
});

test('a change that the leader gives up says why', async () => {
  await openCluster();
  expect(await addReplica({ edit: { S1: 'none' } })).toBeNull();
  await run.act({ do: 'crash', replica: 'S6' });

  await wait(5000);
  expect(page.noticeText()).toMatch(/did not change as you asked\. S\d gives up .* S6 has not caught up\./);
});

test('a change without a leader leaves the pending one alone', async () => {
  await openCluster();
  await addReplica({});
  await run.act({ do: 'crash', replica: leader() });
  expect(await press({ do: 'remove', replica: 'S2' })).toMatch(/waiting for a leader/);

  await wait(3000);
  expect(parts()).toEqual(Array(6).fill('voter'));
});

test.for([
  ['a majority', 3, 5],
  ['a minority', 2, 5],
  ['the leader alone', 1, 5],
  ['one of three', 2, 4],
] as const)(
  'during a partition, a new replica joins the leader’s side, which is %s',
  async ([, size, end]) => {
    await openCluster();
    const rows = [leaderRow(frame()), ...rowsOf(frame()).filter((row) => row !== leaderRow(frame()))];
    const sides = [rows.slice(0, size), rows.slice(size, end), rows.slice(end)];
    const groups = sides.filter((side) => side.length > 0).map((side) => side.map(replicaName));
    await run.act({ do: 'partition', groups });

    expect(await addReplica({})).toBeNull();
    const cutsOfNew = rows.map((row) => [isCut(frame(), 5, row), isCut(frame(), row, 5)]);
    expect(cutsOfNew).toEqual(rows.map((_, nth) => [nth >= size, nth >= size]));
    expect(run.actions.value.map(({ action }) => action.do)).toEqual(['partition', 'cut', 'add']);
  },
);

test('an isolated leader stays isolated, and the next leader adds the new replica', async () => {
  await openCluster();
  const isolated = leaderRow(frame());
  await run.act({ do: 'isolate', replica: leader() });

  expect(await addReplica({})).toBeNull();
  expect([isCut(frame(), isolated, 5), isCut(frame(), 5, isolated)]).toEqual([true, true]);

  await wait(3000);
  expect(parts()).toEqual(Array(6).fill('voter'));
});

test('one cut link is no partition, so a new replica reaches everyone', async () => {
  await openCluster();
  const other = leader() === 'S1' ? 'S2' : 'S1';
  await run.act({
    do: 'cut',
    links: [
      [leader(), other],
      [other, leader()],
    ],
  });

  expect(await addReplica({})).toBeNull();
  expect(run.actions.value.map(({ action }) => action.do)).toEqual(['cut', 'add']);
});
