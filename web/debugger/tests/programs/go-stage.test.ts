/** What the stage gets of a Raft of MIT's lab. Go must be on the PATH. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import type { EventOf, PlaybackEvent } from '../../../src/engine/playback/events';
import type { Player } from '../../../src/engine/playback/player';
import { frameAt } from '../../../src/engine/playback/views';
import { testOf } from '../../protocols/descriptor';
import { programFile, readProgramFile, UNPLAYED } from '../../../src/share/shared-program';
import { BUGS, writeLab } from './lab-folders';
import { PRINTS } from './open-lab';
import { goTo, planForLab, searched, service, setupOf, staged } from './run';

const folder = mkdtempSync(join(tmpdir(), 'raft-go-'));
const lines = writeLab(
  folder,
  2025,
  ...PRINTS,
  ['Debug = false', 'Debug = true'],
  BUGS.unsavedVote.edit,
  // Fields with usual names that must lose against the Raft's own.
  ['\tme        int\n', '$&\tvoted bool\n\tlastCommittedIndex, electionEpoch int\n'],
  ['votedFor', 'myVote'],
).split('\n');
const program = await buildRaft(await readLab(folder)).finally(() => rmSync(folder, { recursive: true }));

const FREE_PLAY = { test: testOf(3), lab: { part: 'D', snapshotEvery: 2 } } as const;

const eventsOf = <Type extends PlaybackEvent['type']>({ playbackIndex }: Player, type: Type) =>
  playbackIndex.events.filter((event): event is EventOf<Type> => event.type === type);

test('free play shows RPCs with their fields and lines, variables, printed lines, and logs past snapshots', async () => {
  const player = await goTo(await staged(program, FREE_PLAY), 5.5);
  const sends = eventsOf(player, 'send');
  const append = sends.find(({ name, body }) => name === 'AppendEntries' && body!.includes('v1'))!;
  expect(JSON.parse(append.body!)).toMatchObject({ Index: 0, Entries: [{ Command: 'v1' }] });
  expect(lines[append.place!.line - 1]).toContain('.Call(');
  const replicaStates = player.playbackIndex.replicaStatesAt(player.now);
  // The first vote may be split. Go's maps and the timeouts draw from one generator, so that depends on the build.
  const term = replicaStates[0]!.term!;
  const reply = sends.find(
    ({ name, body }) => name === 'RequestVoteReply' && body!.includes(`"Term":${term},`),
  )!;
  expect(lines[reply.place!.line - 1]).toContain(') RequestVote(');
  const change = eventsOf(player, 'variables').findLast(({ changes }) =>
    changes.some(({ name }) => name === 'next'),
  )!;
  expect(lines[change.place!.line - 1]).toMatch(/Unlock|Wait|^\s*(\}|return)$/);
  expect(eventsOf(player, 'note').map(({ text }) => text)).toEqual([`wins term ${term}`]);
  expect(replicaStates.map(({ role }) => role!).sort()).toEqual(['follower', 'follower', 'leader']);
  expect(replicaStates.map(({ snapshot }) => snapshot)).toEqual([4, 4, 4]);
  const drawnAt = (now: number) => frameAt(player.playbackIndex, now, now, {}).mechanisms!;
  const winner = replicaStates.findIndex(({ role }) => role === 'leader');
  expect(drawnAt(reply.at).tallies).toContainEqual({
    candidate: winner,
    counts: [{ has: 1, needs: 2, of: 3 }],
  });
  expect(drawnAt(append.at).commits).toMatchObject([{ index: 1, state: 'counting', counts: [{ has: 1 }] }]);
  expect(drawnAt(append.at).clients).toEqual([
    { client: 0, current: { op: 'Start v1', outcome: '', result: 'waiting' } },
  ]);
  for (const { log, commitIndex } of replicaStates)
    expect([log.map((entry) => entry?.text), commitIndex]).toEqual([['v1', 'v2', 'v3', 'v4', 'v5'], 5]);
});

test('a peer that does not lead refuses a command, and each command is given once', async () => {
  const player = await goTo(await staged(program, FREE_PLAY), 1.5);
  const to = `S${player.playbackIndex.replicaStatesAt(player.now).findIndex(({ role }) => role === 'follower') + 1}`;
  const start = (value: string) =>
    player.request({
      type: 'act',
      action: { do: 'request', client: 'C1', to, op: 'put', key: 'command', value },
    });
  const replies = [await start('v1'), await start('" x'), await start('')];
  expect(replies.map(({ type }) => type)).toEqual(['refused', 'refused', 'acted']);
  await goTo(player, 1.9);
  expect(eventsOf(player, 'answer').map(({ outcome }) => outcome)).toEqual(['ok', 'fail']);
});

test('a found schedule breaks the same rule at the same time on the stage', async () => {
  const { found, variables } = await searched(program, planForLab(100));
  expect(variables).toEqual({
    term: 'term',
    role: 'role',
    votedFor: 'myVote',
    log: 'log',
    commitIndex: 'commitIndex',
  });
  const { seed, replicas, lab, actions, fault } = found!;
  const player = await goTo(await staged(program, { test: testOf(replicas), seed, lab: lab! }, actions), 60);
  expect(eventsOf(player, 'violation')[0]).toMatchObject({
    at: fault.at,
    text: fault.text,
    place: fault.place,
  });
});

test('a calm that a person disturbs is not judged', async () => {
  const actions = ['S1', 'S2'].map((replica) => ({
    at: 1_000_100,
    action: { do: 'isolate', replica } as const,
  }));
  const lab = { part: 'B', snapshotEvery: 0, calm: 1_000_000 } as const;
  const player = await goTo(await staged(program, { ...FREE_PLAY, lab }, actions), 33);
  expect([player.now, eventsOf(player, 'violation')]).toEqual([33_000_000, []]);
});

test('its file reads back whole, and a damaged build is named as that', async () => {
  const shared = { ...UNPLAYED, ...program };
  expect(readProgramFile(programFile(shared))).toEqual(shared);
  const damaged = { ...program, go: { ...program.go, wasm: program.go.wasm.slice(0, 4000) } };
  await expect(service.start(setupOf(damaged, FREE_PLAY), true)).rejects.toThrow(/is damaged/);
});
