import { describe, expect, test } from 'vitest';
import type { Player } from '../../../src/engine/playback/player';
import type { Action } from '../../../src/engine/protocol/protocol';
import { starter } from '../../runtimes/starters';
import { goTo, judged, service, staged, testFile } from './run';

const leaderOf = ({ playbackIndex, now }: Player): string => {
  const terms = playbackIndex
    .replicaStatesAt(now)
    .map(({ role, term, downSince }) => (role === 'leader' && !downSince ? term! : 0));
  return `S${terms.indexOf(Math.max(1, ...terms)) + 1}`;
};

async function act(player: Player, action: Action): Promise<void> {
  expect(await player.request({ type: 'act', action })).toMatchObject({ type: 'acted' });
}

const REQUEST = { do: 'request', client: 'C1', to: 'leader', key: 'color' } as const;

describe.each(['python', 'javascript'] as const)('%s', (language) => {
  const program = starter(language, 'complete');

  test('a key outlasts a crash and restart of every copy', async () => {
    const player = await goTo(await staged(program), 2);
    await act(player, { ...REQUEST, op: 'put', value: 'red' });
    await goTo(player, 3);
    for (const replica of ['S1', 'S2', 'S3']) {
      await act(player, { do: 'crash', replica, torn: true });
      await act(player, { do: 'restart', replica });
    }
    expect(leaderOf(player)).toBe('S0');
    await act(player, { ...REQUEST, op: 'get' });
    await goTo(player, 6);
    expect(player.playbackIndex.operations.at(-1)?.answer).toMatchObject({ outcome: 'ok', value: 'red' });
  });

  test('a paused leader keeps its role until it resumes and hears of its successor', async () => {
    const player = await goTo(await staged(program), 2);
    const replica = leaderOf(player);
    const replicaState = () => player.playbackIndex.replicaStatesAt(player.now)[Number(replica.slice(1)) - 1];
    await act(player, { do: 'pause', replica });
    expect(leaderOf(await goTo(player, 4))).not.toBe(replica);
    expect(replicaState()).toMatchObject({ role: 'leader', isPaused: true });
    await act(player, { do: 'resume', replica });
    await goTo(player, 5);
    expect(replicaState()).toMatchObject({ role: 'follower', isPaused: false });
  });

  test('acting in the past starts a branch, the same as a run with that action, and the old one goes on', async () => {
    const player = await goTo(await goTo(await staged(program), 4), 2);
    const leader = leaderOf(player);
    const action = { do: 'isolate', replica: leader } as const;
    await act(player, action);
    expect(leaderOf(await goTo(player, 5))).not.toBe(leader);
    const branched = player.playbackIndex.events;
    await player.request({ type: 'go', to: 0, branch: 0 });
    expect(leaderOf(await goTo(player, 5))).toBe(leader);
    expect(player.playbackIndex.events).toEqual((await goTo(await staged(program), 5)).playbackIndex.events);
    expect(branched).toEqual(
      (await goTo(await staged(program, {}, [{ at: 2e6, action }]), 5)).playbackIndex.events,
    );
  });

  test('watching a run does not change it', async () => {
    const test = testFile({ requests: 40, drops: 0.2, events: [{ type: 'kill_leader', time: 2 }] });
    await goTo(await staged(program, { test }), 9);
    expect(await service.verdict()).toEqual(await judged(program, test));
  });

  test('one copy among ours follows, and leads', async () => {
    const roles = new Set<string | undefined>();
    for (let seed = 1; seed <= 20 && roles.size < 2; seed++) {
      const { playbackIndex } = await goTo(
        await staged(program, { seed, amongOurs: true, test: testFile({ requests: 20, mix: 0.3 }) }),
        9,
      );
      const [own, ...ours] = playbackIndex.replicaStatesAt(9e6);
      roles.add(own?.role);
      expect(playbackIndex.violations).toEqual([]);
      expect(playbackIndex.tallies.at(-1)?.ok).toBe(20);
      expect(ours.map(({ commitIndex }) => commitIndex)).toEqual([own?.length, own?.length]);
    }
    expect(roles).toEqual(new Set(['follower', 'leader']));
  });
});

test('a dropped message never arrives, a delayed one late, and undo takes it back', async () => {
  const player = await goTo(await staged(starter('javascript', 'complete'), { hop: 8000 }), 2);
  const { at } = player.playbackIndex.messages[0]!;
  await player.request({ type: 'go', to: at + 1 });
  await act(player, { do: 'drop', message: 1 });
  await act(player, { do: 'delay', message: 2, by_ms: 10 });
  const flights = async () =>
    (await goTo(player, 2)).playbackIndex.messages.slice(0, 2).map(({ ends }) => ends - at);
  expect(await flights()).toEqual([1, 18_000]);
  await player.request({ type: 'undo' });
  expect(await flights()).toEqual([1, 8000]);
  await player.request({ type: 'redo' });
  expect(await flights()).toEqual([1, 18_000]);
});
