/** `search` on a Raft with a RawNode. Go must be on the PATH, as under `cargo xtask test programs`. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { buildRawNode } from '../../cli/rawnode/build';
import { readRawNode } from '../../cli/rawnode/folder';
import { lacksConsequence } from '../../grading/report';
import { RAW_NODE } from '../../protocols/rawnode/descriptor';
import { freshCache } from '../fresh-cache';
import { BUGS, writeRawNode, type Edit, type Library } from './rawnode-folders';
import { goTo, searched, staged, testFile } from './run';
import { runCli } from './run-cli';

const cwd = mkdtempSync(join(tmpdir(), 'raft-rawnode-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const search = (call: string) =>
  runCli(['search', '--first', '--unsandboxed', ...call.split(' ')], cwd, { ...process.env, GOPROXY: 'off' });
const write = (name: string, library: Library, ...edits: Edit[]): string =>
  writeRawNode(join(cwd, name), library, ...edits);

async function built(library: Library, ...edits: Edit[]) {
  write(library, library, ...edits);
  return buildRawNode(await readRawNode(join(cwd, library)));
}

test('a correct Raft passes with either interface, as far as it goes, and its files stay as they are', () => {
  write('all/etcd', 'etcd');
  write('all/3a', 'tinykv');
  write('all/2a', 'tinykv', ['r.handleSnapshot(m)', '']);
  const files = () => readdirSync(join(cwd, 'all'), { recursive: true });
  const before = files();
  const { stdout, status } = search('--seeds 30 --csv -- all/etcd all/3a all/2a/raft/raft.go');
  expect(stdout.split('\r\n').slice(1, -1)).toEqual([
    'all/etcd,nothing broke,,30,,,,0',
    'all/3a,nothing broke,3A,30,,,,0',
    'all/2a/raft/raft.go,nothing broke,2A,30,,,,0',
  ]);
  expect([status, files()]).toEqual([0, before]);
});

test('a solution that ends with 2A is not blamed for what only the store asks of it', () => {
  const noSnapshots: Edit = ['r.handleSnapshot(m)', ''];
  const fromIndexOne: Edit = ['first, _ := storage.FirstIndex()', '$&; if first > 1 { panic("compacted") }'];
  write(
    'early/peers',
    'tinykv',
    noSnapshots,
    ['append(config.peers, all.Nodes...)', 'config.peers'],
    ['hard, all, _ :=', 'hard, _, _ :='],
  );
  write('early/index', 'tinykv', noSnapshots, fromIndexOne);
  write('early/snapshots', 'tinykv', fromIndexOne);
  const { stdout } = search('--seeds 12 --csv -- early/peers early/index early/snapshots');
  expect(stdout.split('\r\n').slice(1, -1)).toEqual([
    'early/peers,nothing broke,2A,12,,,,0',
    'early/index,nothing broke,2A,12,,,,0',
    expect.stringMatching(/^early\/snapshots,broken,3A,.*panics: compacted/),
  ]);
});

test('a bug comes with its line, and its schedule runs again after the fix', () => {
  const raft = write('vote', 'tinykv', BUGS.voteNotLoaded.edit);
  const found = JSON.parse(search('--json --out found.json -- vote').stdout) as { notes: string[] };
  const line = raft.slice(0, raft.indexOf('r.Vote = 0')).split('\n').length;
  expect(found).toMatchObject({
    name: 'Vote forgotten',
    places: expect.arrayContaining([expect.objectContaining({ function: 'handleVote' })]) as unknown,
    also: { file: 'raft.go', line, function: 'newRaft' },
  });
  expect(found.notes.join()).toContain('Your kv/raftstore was not');
  write('vote', 'tinykv');
  expect(search('--again found.json -- vote').stdout).toMatch(/^Fixed\./);
});

test('check only searches, and the next check begins with the bug that it has found', () => {
  write('checked', 'tinykv', BUGS.voteNotLoaded.edit);
  const env = { ...process.env, ...freshCache(join(cwd, 'cache')), GOPROXY: 'off' };
  const check = () => runCli(['check', 'checked'], cwd, env);

  const { status, stdout } = check();
  expect(status, stdout).toBe(1);
  expect(stdout).toMatch(/^Checking .*\n {2}FAIL +survives a search.*Vote forgotten/);
  expect(check().stdout).toContain('Still fails: the bug “Vote forgotten”.');
});

test.each(['endlessTransfer', 'unconfirmedRead'] as const)('%s is found in its function', async (name) => {
  const { library, title, inFunction, edit } = BUGS[name];
  const { found } = await searched(await built(library, edit), RAW_NODE.plan({ seeds: 20 }));
  expect(found?.fault).toMatchObject({ name: title, place: { function: inFunction } });
  // Neither a stall nor a stale read can lose a committed entry.
  expect(lacksConsequence(found!)).toBe(false);
});

test('entries that outlive a conflicting snapshot are not called accepted', async () => {
  const rest = 'log.entries[min(own.index-log.base()+1, uint64(len(log.entries))):]';
  const only = '[]entry{{Term: own.term, Index: own.index}}';
  const program = await built('tinykv', [only, `append(${only}, ${rest}...)`]);
  const { found } = await searched(program, RAW_NODE.plan({ seeds: 20 }));
  expect(found?.fault).toMatchObject({
    text: expect.stringMatching(/installs a snapshot with index \d+ and keeps its later entries/) as unknown,
    place: { function: 'handleSnapshot' },
  });
});

test('a panic and a loop that never ends have their lines', async () => {
  for (const [code, text] of [
    ['panic("no append")', 'panics: no append'],
    ['for r.id > 0 {}', 'loops millions of times'],
  ] as const) {
    const program = await built('tinykv', ['last := m.Index + uint64(len(m.entries))', `$&; ${code}`]);
    const { found } = await searched(program, RAW_NODE.plan({ seeds: 1 }));
    expect(found?.fault).toMatchObject({
      text: expect.stringContaining(text) as unknown,
      place: { function: 'handleAppend' },
    });
  }
});

test('a Raft that cannot be tried is told why', () => {
  write('old', 'etcd', [', StepDownOnRemoval', '']);
  write('other', 'etcd', ['func (rn *RawNode) ReportSnapshot', 'func (rn *RawNode) Renamed']);
  write('typo', 'tinykv', ['r.elapsed++', 'r.elapse++']);
  write('skeleton', 'tinykv', ['return rn, nil', 'return nil, nil']);
  write('loose', 'tinykv');
  rmSync(join(cwd, 'loose/go.mod'));
  const rows = search('--seeds 1 --csv -- old other typo skeleton loose').stdout.split('\r\n').slice(1, -1);
  expect(rows).toEqual(
    [
      /^old,not tried,.*older than 3\.6.*3\.6, 3\.7/,
      /^other,not tried,.*does not recognize its interface/,
      /^typo,does not compile,.*raft\.go:\d+:4: r\.elapse undefined/,
      /^skeleton,not tried,.*part 2A of TinyKV is not finished/,
      /^loose,not tried,.*is not in a Go module/,
    ].map((row): unknown => expect.stringMatching(row)),
  );
});

test('a solution that holds values of its store is built without the database', () => {
  write(
    'store',
    'tinykv',
    ['"slices"', '$&\n"example.com/tinykv/kv/store"'],
    ['type RawNode struct {', 'func done(c *store.Callback) { c.Done() }\n$&'],
  );
  mkdirSync(join(cwd, 'store/kv/store'), { recursive: true });
  const callback = 'type Callback struct{ Txn *badger.Txn }\nfunc (*Callback) Done() {}';
  writeFileSync(
    join(cwd, 'store/kv/store/callback.go'),
    `package store\nimport "example.org/badger"\n${callback}\n`,
  );
  expect(search('--seeds 1 -- store').stdout).toMatch(/^Nothing broke/);
});

test('a solution that takes a number from its store is built without the rest', () => {
  write(
    'number',
    'tinykv',
    ['"slices"', '$&\n"example.com/tinykv/kv/util"'],
    ['r.Vote = hard.vote', '$&; if util.Seven != 7 { panic("another number") }'],
  );
  mkdirSync(join(cwd, 'number/kv/util'), { recursive: true });
  const code = 'const Seven uint64 = 7 // always\r\nfunc Open() { badger.Open("") }';
  writeFileSync(join(cwd, 'number/kv/util/util.go'), `package util\nimport "example.org/badger"\n${code}\n`);
  expect(search('--seeds 1 -- number').stdout).toMatch(/^Nothing broke/);
});

test('on the stage, a member is added and takes over, and the run is the same each time', async () => {
  const program = await built('etcd');
  const orders = [
    { at: 1_200_000, action: { do: 'add', replica: 'S4' } },
    { at: 1_600_000, action: { do: 'transfer', replica: 'S4' } },
    { at: 2_000_000, action: { do: 'remove', replica: 'S1' } },
  ] as const;
  const play = async () =>
    (
      await goTo(
        await staged(program, { test: testFile({ replicas: 5 }), rawNode: { spares: 2 } }, [...orders]),
        3,
      )
    ).playbackIndex;
  const playbackIndex = await play();
  const replicaStates = playbackIndex.replicaStatesAt(3e6);
  expect(replicaStates.map(({ membership }) => membership)).toEqual([
    'none',
    'voter',
    'voter',
    'voter',
    'none',
  ]);
  expect(replicaStates[3]).toMatchObject({ role: 'leader' });
  expect(replicaStates[3]!.log.map((entry) => entry?.text)).toEqual(
    expect.arrayContaining(['c1', 'add 4', 'remove 1']),
  );
  // A new node has nothing until its snapshot comes, and the founders begin with one.
  expect(playbackIndex.replicaStatesAt(1000).map(({ length, snapshot }) => length - snapshot)).toEqual([
    0, 0, 0, 0, 0,
  ]);
  const filled = playbackIndex.replicaStates[3]!.find(({ length }) => length > 0)!;
  expect(filled.snapshot).toBe(filled.length);
  expect(replicaStates[3]!.voters).toEqual([['Node 2', 'Node 3', 'Node 4']]);
  const snapshot = playbackIndex.messages.find(({ event }) => event.name === 'MsgSnap')!.event;
  expect(snapshot).toMatchObject({ to: 'Node 4', place: { function: 'sendAppend' } });
  expect(JSON.stringify(playbackIndex.variables[3])).toMatch(/"Progress".*match=\d+ next=\d+/);
  expect((await play()).events).toEqual(playbackIndex.events);
});
