/** The search on a key-value service of MIT's lab. Go must be on the PATH, as under `cargo xtask test programs`. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { notesOnService, readService } from '../../cli/kv/folder';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import { check_linearizable } from '../../../src/engine/pkg/raft_playground.js';
import { clerkOperationsOf, frameAt, operationsOf, variablesAt } from '../../../src/engine/playback/views';
import type { Stamped } from '../../../src/engine/protocol/protocol';
import type { FoundSchedule } from '../../grading/found-schedule';
import { fingerprintOf, type Program } from '../../../src/files/program';
import { searchProgram } from '../../grading/search-program';
import { testOf } from '../../protocols/descriptor';
import { KV } from '../../protocols/kv/descriptor';
import { readProgramFile, type SharedProgram } from '../../../src/share/shared-program';
import { Pool } from '../../../src/workers/pool';
import { expectConsistentBug } from './contradictions';
import { SERVICE_BUGS, writeService, type Design, type ServiceBug } from './kv-folders';
import type { Edit } from './lab-folders';
import { asVariants, inVariant, VARIANT } from './lab-variants';
import { goTo, searched, service, staged } from './run';
import { runCli } from './run-cli';

const cwd = mkdtempSync(join(tmpdir(), 'raft-kv-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const search = (call: string) => runCli(['search', '--first', ...call.split(' ')], cwd);

/** Shrinking would take most of the time, and does not change what a bug is called. */
async function firstBug(program: Program) {
  const stop = new AbortController();
  const { found } = await searchProgram(
    new Pool(() => ({ isOpen: true, close() {} }), 1),
    (_, job) => service.trial(program, job),
    KV.plan({ seeds: 30 }),
    { signal: stop.signal, onBugs: () => stop.abort(new Error('one bug is enough')) },
  );
  return expectConsistentBug(program, found!);
}

const variantIn = (type: string): Edit => [`type ${type} struct`, VARIANT[1]];

/** Raft sends each command twice, which a service with a table of duplicates survives. */
const DELIVERS_TWICE: Edit = [
  '\t\tapplyCh <- message\n',
  '$&\t\tif variant() == "deliversTwice" {\n\t\t\tapplyCh <- message\n\t\t}\n',
];

/** The snapshot is complete, but a restarted server begins with empty maps. */
const NEVER_READS_SNAPSHOT: Edit = [
  '\tkv.restore(persister.ReadSnapshot())\n',
  '\tkv.store, kv.lastSeq = map[string]string{}, map[int64]int64{}\n\tif variant() != "neverReadsSnapshot" {\n$&\t}\n',
];

const [SEND] = SERVICE_BUGS.appends.newSeqForEachTry.edit;
const wrongService = { edit: [SEND, SEND.replace('"KVServer.Do"', '"KV.Do"')] as Edit };

/** `cargo xtask bench search` has all bugs. */
const TESTED = {
  appends: [
    'snapshotWithoutDuplicates',
    'snapshotWithoutStore',
    'localGet',
    'unbufferedChannel',
    'newSeqForEachTry',
  ],
  versions: [
    'restoreDropsStore',
    'trustsTheIndex',
    'ignoresNewTerms',
    'wrongLeaderIsNoTry',
    'staysWithWrongLeader',
  ],
};

describe.each(['appends', 'versions'] as Design[])('a service with %s', (design) => {
  const bugs: Record<string, (typeof SERVICE_BUGS.appends)['localGet']> = SERVICE_BUGS[design];
  let program: Required<Program>;

  // A build takes seconds, so one build holds all bugs.
  beforeAll(async () => {
    const folder = writeService(join(cwd, design), design, {
      year: design === 'appends' ? 2020 : 2026,
      service: [
        ...asVariants({ ...bugs, ...(design === 'appends' && { wrongService }) }),
        variantIn('KVServer'),
        ...(design === 'versions' ? [variantIn('RSM')] : [NEVER_READS_SNAPSHOT]),
      ],
      raft: [
        DELIVERS_TWICE,
        VARIANT,
        ['applyCh chan ApplyMsg) *Raft', 'applyCh chan ApplyMsg, group ...int) *Raft'],
      ],
    });
    program = await buildRaft(await readService(folder));
  }, 600_000);

  test('passes if it is correct, and reaches every case', async () => {
    const result = await searched(inVariant(program, 'correct'), KV.plan({ seeds: 8 }));
    expect(result).toMatchObject({ result: 'nothing broke', missed: [], rulesOff: [], aimed: 8 });
    expect(result.rules.includes('MaybeAfterRetry')).toBe(design === 'versions');
  });

  test.each(TESTED[design])('%s has its title, layer and function', async (name) => {
    const { fault } = await firstBug(inVariant(program, name));
    expect({ name: fault.name, layer: fault.layer, function: fault.place?.function }).toEqual(
      bugs[name]!.found,
    );
    if (name === 'snapshotWithoutDuplicates') {
      expect(fault.text).toContain('restored a snapshot without its field lastSeq');
      expect(fault.also?.[1].function).toBe('compact');
    }
  });

  test('has a history that the page also finds linearizable, or not', async () => {
    const verdictOf = async (name: string, { replicas, seed, kv, actions, fault }: FoundSchedule) => {
      const player = await staged(
        inVariant(program, name),
        { test: testOf(replicas), seed, kv: kv! },
        actions,
      );
      const { playbackIndex } = await goTo(player, fault.at / 1e6);
      return check_linearizable(JSON.stringify({ operations: clerkOperationsOf(playbackIndex) })).verdict;
    };
    const name = design === 'appends' ? 'noTableOfDuplicates' : 'neverMaybe';
    const found = await firstBug(inVariant(program, name));
    expect([await verdictOf(name, found), await verdictOf('correct', found)]).toEqual([
      'not linearizable',
      'linearizable',
    ]);
  });

  if (design === 'appends')
    test('is shown its start, and not its correct snapshot, if it never reads that snapshot', async () => {
      const { fault } = await firstBug(inVariant(program, 'neverReadsSnapshot'));
      expect(fault).toMatchObject({ layer: 'service', place: { function: 'StartKVServer' } });
      expect(fault.text).toContain('did not restore its state from the saved snapshot');
    });

  if (design === 'appends')
    test('is not blamed for a repeat on applyCh that it survives', async () => {
      expect((await searched(inVariant(program, 'deliversTwice'), KV.plan({ seeds: 2 }))).found).toBeNull();
    });

  if (design === 'appends')
    test('shows its clerks, its history and its maps on the stage', async () => {
      const call = (op: string, at: number) => ({
        at,
        action: { do: 'call', client: 'C2', op, key: 'x', count: 1 },
      });
      const actions = [call('put', 1.5e6), call('append', 1.6e6), call('get', 1.7e6)] as unknown as Stamped[];
      const { playbackIndex } = await goTo(
        await staged(inVariant(program, 'correct'), { test: testOf(3), kv: {} }, actions),
        1.99,
      );
      expect(operationsOf(playbackIndex).filter(({ key }) => key === 'x')).toMatchObject([
        { client: 'C2', op: 'put', value: 'v2;', outcome: 'ok' },
        { op: 'append', value: 'v3;', outcome: 'ok' },
        { op: 'get', result: 'v2;v3;' },
      ]);
      const { variables } = variablesAt(playbackIndex, 0, 1.99e6);
      expect(variables.get('kv.store')?.items?.get('x')).toBe('v2;v3;');
      expect(variables.get('kv.lastSeq')?.items?.size).toBe(2);
    });

  if (design === 'versions')
    test('shows its versions, its errors and its stores on the stage', async () => {
      const actions = (['get', 'put', 'get'] as const).map(
        (op, nth) =>
          ({
            at: 1_100_000 + nth * 200_000,
            action: { do: 'call', client: 'C2', op, key: 'y', count: 1 },
          }) as unknown as Stamped,
      );
      const { playbackIndex } = await goTo(
        await staged(inVariant(program, 'correct'), { test: testOf(3), kv: {} }, actions),
        1.99,
      );
      const { answers, mechanisms } = frameAt(playbackIndex, 1.99e6, 1.99e6, {});
      expect(answers.filter(({ client }) => client === 'C2')).toMatchObject([
        { op: 'get y', result: 'ErrNoKey' },
        { op: 'put y=v2; if version 0', outcome: 'ok' },
        { op: 'get y', value: 'v2; version 1' },
      ]);
      expect(mechanisms!.stores!.map(({ values }) => values[0])).toEqual(Array(3).fill('v2 ver 1'));
      const replies = playbackIndex.messages.filter(({ event }) => event.to === 'C2');
      expect(replies.filter(({ note }) => note === 1).map(({ label }) => label)).toEqual([
        'ErrNoKey',
        'OK',
        'y is v2, version 1',
      ]);
    });

  if (design === 'appends')
    test('is stopped by a clerk that calls a service which does not exist', async () => {
      const { fault } = await firstBug(inVariant(program, 'wrongService'));
      expect(fault.text).toContain(
        'unknown service in Call("KV.Do"): the name before the dot must be KVServer or Raft',
      );
    });
});

// `kv-tested.test.ts` does the same for `test`.
test.runIf(process.env['EVERY_BUG']).each(['appends', 'versions'] as Design[])(
  'other names and unused fields move the blame for no bug of the service with %s',
  async (design) => {
    const bugs: Record<string, ServiceBug> = SERVICE_BUGS[design];
    const folder = writeService(join(cwd, `disguised-${design}`), design, {
      service: [
        ...asVariants(bugs),
        variantIn('KVServer'),
        ...(design === 'versions' ? [variantIn('RSM')] : []),
      ],
      isDisguised: true,
    });
    const program = await buildRaft(await readService(folder));

    for (const [bug, { found }] of Object.entries(bugs)) {
      const { fault } = await firstBug(inVariant(program, bug));
      expect
        .soft({ name: fault.name, layer: fault.layer, function: fault.place?.function }, bug)
        .toEqual(found);
    }
  },
);

test('the command line names the layer and the line, and runs the schedule again after the fix', () => {
  const folder = writeService(join(cwd, 'own'), 'versions', {
    service: [SERVICE_BUGS.versions.neverMaybe.edit],
  });
  const line = readFileSync(join(folder, 'client.go'), 'utf8').split('\n').indexOf('\treturn reply.Err') + 1;
  const { stdout, status } = search('--out found.json -- own/src/kvraft1');
  const text = stdout.replaceAll(/\s+/g, ' ');
  expect(text).toContain('ErrVersion after a retry: In the clerk: C1 returns ErrVersion for Put("x"');
  expect(text).toContain(`own/src/kvraft1/client.go:${line}`);
  expect(text).not.toContain('lost no committed entry');
  expect(status).toBe(1);
  // The page only shows the source in a report if it knows that the report is about this code.
  const dropped = readProgramFile(readFileSync(join(cwd, 'found.json'), 'utf8')) as SharedProgram;
  expect(dropped.test?.code).toBe(fingerprintOf(dropped.files));
  writeService(join(cwd, 'own'), 'versions');
  expect(search('--again found.json -- own/src/kvraft1/rsm').stdout).toMatch(/^Fixed\.\n/);
  expect(search('--again found.json -- own').stderr).toContain(
    'contains a schedule for a key-value service in Go',
  );
});

test('other folders are told what the search runs', async () => {
  const root = join(cwd, 'others');
  const folder = writeService(root, 'appends');
  expect(await notesOnService(root)).toEqual([
    expect.stringMatching(/key-value service too, search the folder .*kvraft$/),
  ]);
  await expect(readService(root)).rejects.toThrow('is not a key-value service');

  mkdirSync(join(root, 'src/shardkv'));
  writeFileSync(join(root, 'src/shardkv/server.go'), 'package shardkv\n\nimport "6.824/raft"\n');
  await expect(readLab(join(root, 'src/shardkv'))).rejects.toThrow('belongs to the sharded lab');

  writeService(root, 'appends', {
    service: [['index, _, leads := kv.rf.Start(op)', '// Call kv.rf.Start(op).']],
  });
  await expect(readService(folder)).rejects.toThrow('is not implemented yet');
  expect(await notesOnService(root)).toEqual([]);
});
