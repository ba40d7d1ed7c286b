/** The example store's files under damage and crashes. */
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Invitation, Write } from '../../src/library/index';
import { library } from './replica-network';

interface Owner {
  cluster: string;
  replica: string;
}
interface State {
  kept: Write[];
  keep: (writes: unknown[]) => void;
  check: () => void;
  sessions_kept: number;
  join: Invitation;
}
interface StateFile {
  ChangedFile: new () => Error;
  DamagedFile: new () => Error;
  createState: (file: string, owner: Owner, lines?: Buffer) => void;
  openState: (file: string, owner: Owner) => State;
  positionOf: (file: string, owner: Owner) => { term: number; lastIndex: number };
}
interface ClusterFolder {
  REPLICAS: string[];
  fileOf: (folder: string, replica: string) => string;
  lockFolder: (folder: string) => () => void;
  prepareFiles: (folder: string) => string;
}

const example = (name: string): Promise<unknown> =>
  import(new URL(`../../examples/${name}`, import.meta.url).href);
const { ChangedFile, DamagedFile, createState, openState, positionOf } = (await example(
  'state-file.mjs',
)) as StateFile;
const { REPLICAS, fileOf, lockFolder, prepareFiles } = (await example('cluster-folder.mjs')) as ClusterFolder;

/** Written by release 1.1.0. */
const RELEASED = 'tests/stored/example-store';

function releasedWrites(replica: string): unknown[] {
  const lines = fs.readFileSync(fileOf(RELEASED, replica), 'utf8').trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line) as unknown);
}

const OWNER = { cluster: 'a', replica: '0001' };
const WRITES = releasedWrites(OWNER.replica);
const NEXT_WRITE = { write: WRITES.length + 1, term: 2, votedFor: null };

let top: string;
let file: string;
let whole: Buffer;

beforeEach(() => {
  top = fs.mkdtempSync(join(tmpdir(), 'raft-files-'));
  file = join(top, 'state');
  createState(file, OWNER);
  openState(file, OWNER).keep(WRITES);
  whole = fs.readFileSync(file);
});

afterEach(() => {
  vi.restoreAllMocks();
  fs.rmSync(top, { recursive: true });
});

/** Runs `work` as if its process were killed after this many calls that can change the disk. Returns whether it finished. */
function killedAfter(calls: number, work: () => void): boolean {
  const killed = new Error('killed');
  let remaining = calls;

  for (const name of ['writeSync', 'writeFileSync', 'fsyncSync', 'renameSync', 'rmSync'] as const) {
    const original = fs[name] as (...args: unknown[]) => number;
    vi.spyOn(fs, name).mockImplementation((...args: unknown[]) => {
      if (remaining-- <= 0) throw killed;
      return original(...args);
    });
  }

  try {
    work();
    return true;
  } catch (error) {
    if (error !== killed) throw error;
    return false;
  } finally {
    vi.restoreAllMocks();
  }
}

test.each<[string, (before: Buffer, byte: number, after: Buffer) => Buffer[]]>([
  ['a flipped bit', (before, byte, after) => [before, Buffer.of(byte ^ 1), after]],
  ['a missing byte', (before, _, after) => [before, after]],
  ['an extra byte', (before, byte, after) => [before, Buffer.of(9, byte), after]],
  ['a missing end', (before) => [before]],
])('%s is detected at every position, and the file is left as it is', (_, damage) => {
  for (const [position, byte] of whole.entries()) {
    const damaged = Buffer.concat(damage(whole.subarray(0, position), byte, whole.subarray(position + 1)));
    fs.writeFileSync(file, damaged);

    expect(() => openState(file, OWNER), `byte ${position}`).toThrow(DamagedFile);
    expect(fs.readFileSync(file).equals(damaged)).toBe(true);
  }
});

test.skipIf(process.platform === 'win32')('a restart syncs the file and its folder', () => {
  const synced: number[] = [];
  vi.spyOn(fs, 'fsyncSync').mockImplementation((descriptor) => {
    synced.push(fs.fstatSync(descriptor).ino);
  });

  openState(file, OWNER);
  expect(synced).toEqual([fs.statSync(file).ino, fs.statSync(top).ino]);
});

/** From now on, syncing a file, or a folder, fails with this code. */
function failToSync(what: 'isFile' | 'isDirectory', code: string): void {
  vi.spyOn(fs, 'fsyncSync').mockImplementation((descriptor) => {
    if (fs.fstatSync(descriptor)[what]()) throw Object.assign(new Error(code), { code });
  });
}

test.each(['EINVAL', 'EBADF'])("%s is ignored for a folder's sync, but not for a file's", (code) => {
  failToSync('isDirectory', code);
  const owner = { cluster: prepareFiles(top), replica: '0001' };
  const { keep } = openState(fileOf(top, '0001'), owner);
  keep([{ ...NEXT_WRITE, whole: true }]);
  expect(openState(fileOf(top, '0001'), owner).kept).toHaveLength(1);

  failToSync('isFile', code);
  expect(() => keep([NEXT_WRITE])).toThrow(code);
});

test.skipIf(process.platform === 'win32')("another error of a folder's sync is not ignored", () => {
  failToSync('isDirectory', 'EIO');
  expect(() => openState(file, OWNER)).toThrow('EIO');
});

const contentOf = (path: string) => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : undefined);

test.each<[string, () => void]>([
  ['overwritten by a backup', () => fs.writeFileSync(file, whole)],
  ["replaced by a new cluster's", () => createState(file, { ...OWNER, cluster: 'b' })],
  ['shortened', () => fs.truncateSync(file, whole.length)],
  ['deleted', () => fs.rmSync(file)],
])('a file that is %s while it is in use gets no write', (_, change) => {
  const { keep, check } = openState(file, OWNER);
  keep([NEXT_WRITE]);
  check();

  change();
  const changed = contentOf(file);
  expect(check).toThrow(ChangedFile);
  expect(() => keep([NEXT_WRITE])).toThrow(ChangedFile);
  expect(() => keep([{ ...NEXT_WRITE, whole: true }])).toThrow(ChangedFile);
  expect(contentOf(file)).toBe(changed);
});

test.each([false, true])('a restore during the sync of a write stays intact (whole: %s)', (isWhole) => {
  const { keep } = openState(file, OWNER);
  keep([NEXT_WRITE]);

  vi.spyOn(fs, 'fsyncSync').mockImplementationOnce(() => fs.writeFileSync(file, whole));
  expect(() => keep([{ ...NEXT_WRITE, whole: isWhole }])).toThrow(ChangedFile);
  expect(contentOf(file)).toBe(whole.toString());
  expect(fs.readdirSync(top)).toEqual(['state']);
});

test("a cluster whose folder was replaced leaves the next cluster's lock", () => {
  const unlock = lockFolder(top);
  const lock = join(top, 'raft-example.lock');
  fs.writeFileSync(lock, String(process.ppid));

  unlock();
  expect(contentOf(lock)).toBe(String(process.ppid));
});

test('a file of another replica or cluster is refused', () => {
  expect(() => openState(file, { ...OWNER, replica: '0002' })).toThrow('belongs to replica 0001');
  expect(() => openState(file, { ...OWNER, cluster: 'b' })).toThrow('belongs to another cluster');
});

test('a write that is torn at any byte is dropped, even if the disk fills it with zeros', () => {
  const line = Buffer.from(`${JSON.stringify(NEXT_WRITE)}\n`);

  for (let length = 0; length <= line.length; length++) {
    for (const zeros of [0, line.length - length]) {
      fs.appendFileSync(file, Buffer.concat([line.subarray(0, length), Buffer.alloc(zeros)]));
      expect(openState(file, OWNER).kept).toEqual(WRITES);
      expect(fs.readFileSync(file).equals(whole)).toBe(true);
    }
  }
});

test('a kill during a write leaves all earlier writes', () => {
  const counts = [0, 1, 2, 3, 4].map((calls) => {
    fs.writeFileSync(file, whole);
    const { keep } = openState(file, OWNER);
    killedAfter(calls, () => keep([NEXT_WRITE]));
    return openState(file, OWNER).kept.length - WRITES.length;
  });

  expect(counts).toEqual([0, 0, 0, 1, 1]);
});

test.each(['creating', 'migrating'])('%s a cluster survives a kill at every step', (task) => {
  let calls = 0;

  for (let isFinished = false; !isFinished; calls++) {
    const folder = fs.mkdtempSync(join(top, task));
    if (task === 'migrating') fs.cpSync(RELEASED, folder, { recursive: true });
    isFinished = killedAfter(calls, () => prepareFiles(folder));

    const cluster = prepareFiles(folder);
    for (const replica of REPLICAS) {
      const { kept } = openState(fileOf(folder, replica), { cluster, replica });
      expect(kept, `after ${calls} calls`).toEqual(task === 'migrating' ? releasedWrites(replica) : []);
    }
  }
  expect(calls).toBeGreaterThan(3 * REPLICAS.length);
});

test('a cluster that has lost all its files is not created again', () => {
  prepareFiles(top);
  for (const replica of REPLICAS) fs.truncateSync(fileOf(top, replica));

  const cluster = prepareFiles(top);
  expect(() => openState(fileOf(top, '0001'), { cluster, replica: '0001' })).toThrow('is empty');
});

test('a file of release 1.1.0 is migrated with a torn last line, but not with a missing line', () => {
  fs.cpSync(RELEASED, top, { recursive: true });
  fs.appendFileSync(fileOf(top, '0001'), '{"wri');
  const withGap = fs.readFileSync(fileOf(top, '0002'), 'utf8').replace(/\{"write":3.*\n/, '');
  fs.writeFileSync(fileOf(top, '0002'), withGap);

  const cluster = prepareFiles(top);
  expect(openState(fileOf(top, '0001'), { cluster, replica: '0001' }).kept).toEqual(WRITES);
  expect(() => openState(fileOf(top, '0002'), { cluster, replica: '0002' })).toThrow(DamagedFile);
  expect(fs.readFileSync(fileOf(top, '0002'), 'utf8')).toBe(withGap);
});

test('a file of release 1.1.0 keeps a last write that lacks only its line break', () => {
  const released = fileOf(top, '0001');
  fs.cpSync(RELEASED, top, { recursive: true });
  fs.writeFileSync(released, fs.readFileSync(released, 'utf8').trimEnd());

  const owner = { cluster: prepareFiles(top), replica: '0001' };
  openState(released, owner).keep([NEXT_WRITE]);
  expect(openState(released, owner).kept).toEqual([...WRITES, NEXT_WRITE]);
});

test.each<[string, (text: string) => string]>([
  ['byte order mark', (text) => `\uFEFF${text}`],
  ['line endings', (text) => text.replaceAll('\n', '\r\n')],
  ['lost its header', (text) => text.slice(text.indexOf('\n') + 1)],
])('an edited file is refused with the cause: %s', (cause, edit) => {
  fs.writeFileSync(file, edit(whole.toString()));
  expect(() => openState(file, OWNER)).toThrow(cause);
});

test('a file that the disk cannot read counts as damaged', () => {
  vi.spyOn(fs, 'readSync').mockImplementationOnce(() => {
    throw Object.assign(new Error('i/o error'), { code: 'EIO' });
  });
  expect(() => openState(file, OWNER)).toThrow(DamagedFile);
});

test('writes and characters may span the chunks in which a file is read', () => {
  const long = { ...NEXT_WRITE, value: '€'.repeat(100_000) };
  openState(file, OWNER).keep([long]);
  expect(openState(file, OWNER).kept).toEqual([...WRITES, long]);
});

test('a kill while a whole write replaces the file leaves the old writes or the new one', () => {
  const replacement = { ...NEXT_WRITE, whole: true };

  for (let calls = 0, isFinished = false; !isFinished; calls++) {
    fs.writeFileSync(file, whole);
    const { keep } = openState(file, OWNER);
    isFinished = killedAfter(calls, () => keep([replacement]));

    const allowed = isFinished ? [[replacement]] : [WRITES, [replacement]];
    expect(allowed).toContainEqual(openState(file, OWNER).kept);
  }
});

function copyForeignFiles(replicas: string[]): void {
  const other = fs.mkdtempSync(join(top, 'other'));
  prepareFiles(other);
  for (const replica of replicas) fs.copyFileSync(fileOf(other, replica), fileOf(top, replica));
}

/** Release 1.2.0 did not store the cluster's ID. */
const forgetId = () => fs.truncateSync(join(top, 'raft-example.created'));

test.each([1, 2])("%i files of another cluster do not change a folder's ID", (count) => {
  const cluster = prepareFiles(top);
  forgetId();
  expect(prepareFiles(top)).toBe(cluster);

  copyForeignFiles(REPLICAS.slice(0, count));
  expect(prepareFiles(top)).toBe(cluster);
});

test('three files that agree on another ID than their folder are refused with both IDs', () => {
  const cluster = prepareFiles(top);
  const idFile = join(top, 'raft-example.created');
  const mistyped = (cluster.startsWith('0') ? '1' : '0') + cluster.slice(1);

  fs.writeFileSync(idFile, mistyped);
  expect(() => prepareFiles(top)).toThrow(new RegExp(`${mistyped}.*agree with each other.*${cluster}`));

  fs.writeFileSync(idFile, cluster);
  copyForeignFiles(REPLICAS);
  expect(() => prepareFiles(top)).toThrow('agree with each other');
  expect(fs.readFileSync(idFile, 'utf8')).toBe(cluster);
});

test('a lock and a claim are stale if an earlier process with our ID left them', () => {
  fs.writeFileSync(join(top, 'raft-example.lock'), String(process.pid));
  fs.writeFileSync(join(top, `raft-example.lock.${process.pid}-a`), '');

  lockFolder(top);
  expect(() => lockFolder(top)).toThrow('Another cluster is using it');
});

test.each(['1.1.0', '1.2.0'])('a folder of release %s does not adopt a foreign majority', (release) => {
  fs.cpSync(RELEASED, top, { recursive: true });
  if (release === '1.2.0') {
    prepareFiles(top);
    forgetId();
  }

  copyForeignFiles(['0001', '0002']);
  expect(() => prepareFiles(top)).toThrow('do not name the same cluster');
});

const MIGRATED_ID = '0123456789abcdef';

/** Release 1.2.0 added the headers one by one, and stored the ID nowhere else. */
function migrateFirst(count: number, edit = (text: string) => text): void {
  fs.cpSync(RELEASED, top, { recursive: true });
  for (const replica of REPLICAS.slice(0, count)) {
    const lines = edit(fs.readFileSync(fileOf(top, replica), 'utf8'));
    createState(fileOf(top, replica), { cluster: MIGRATED_ID, replica }, Buffer.from(lines));
  }
}

test.each([1, 2])('a folder opens whole if release 1.2.0 has migrated only %i of its files', (count) => {
  migrateFirst(count);

  const cluster = prepareFiles(top);
  for (const replica of REPLICAS) {
    expect(openState(fileOf(top, replica), { cluster, replica }).kept).toEqual(releasedWrites(replica));
  }
});

test.each<[string, number, (text: string) => string]>([
  ['another value', 1, (text) => text.replace('Zürich', 'Bern')],
  ['another value', 2, (text) => text.replace('Zürich', 'Bern')],
  ['no put', 1, (text) => text.replace(/\{"write":4.*/s, '')],
  ['fewer puts', 2, (text) => text.replace(/\{"write":5.*/s, '')],
])('%s in %i files with a header is not taken for an interrupted migration', (_, count, edit) => {
  migrateFirst(count, edit);
  expect(() => prepareFiles(top)).toThrow('do not name the same cluster');
});

test('a whole write keeps the permissions of the file that it replaces', () => {
  fs.chmodSync(file, 0o600);
  const { mode } = fs.statSync(file);

  openState(file, OWNER).keep([{ ...NEXT_WRITE, whole: true }]);
  expect(fs.statSync(file).mode).toBe(mode);
});

test.each(['writeFileSync', 'readdirSync', 'readFileSync', 'renameSync', 'rmSync'] as const)(
  'only one start takes a stale lock if a second one runs just before its %s',
  (step) => {
    // No system has a process with this ID.
    const dead = 2 ** 31 - 1;
    fs.writeFileSync(join(top, 'raft-example.lock'), String(dead));
    fs.writeFileSync(join(top, `raft-example.lock.${dead}-a`), '');
    vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out');

    const refusals: string[] = [];
    function start(): void {
      try {
        lockFolder(top);
      } catch (error) {
        refusals.push(String(error));
      }
    }

    const original = fs[step] as (...args: unknown[]) => never;
    vi.spyOn(fs, step).mockImplementationOnce((...args: unknown[]) => {
      start();
      return original(...args);
    });
    start();

    expect(refusals).toEqual([expect.stringContaining('Another cluster is using it')]);
    expect(fs.readdirSync(top).sort()).toEqual(['raft-example.lock', 'state']);
  },
);

test('a folder of release 1.10 opens with its number of sessions, also where only the invitation has it', () => {
  fs.cpSync('tests/stored/example-store-1.10', top, { recursive: true });
  const cluster = prepareFiles(top);

  for (const id of REPLICAS) {
    const { kept, sessions_kept, join } = openState(fileOf(top, id), { cluster, replica: id });
    const options = { id, peers: REPLICAS.filter((other) => other !== id), sessions_kept, join };

    expect(JSON.stringify(new library.Replica({ ...options, durable: kept }, 0).durable())).toContain(
      'Zürich',
    );
    expect(new library.Replica({ ...options, create: !join }, 0).durable().sessions_kept).toBe(5);
  }
});

test("a file's position is always its replica's, also after truncations and snapshots", () => {
  const replica = new library.Replica({ id: '0001', peers: ['0002'], create: true }, 0);
  createState(file, OWNER);
  const { keep } = openState(file, OWNER);

  function append(term: number, [prevLogIndex, prevLogTerm]: number[], count: number, leaderCommit: number) {
    const entries = Array.from({ length: count }, () => ({ term, key: 'x', value: '1' }));
    const fields = { term, prevLogIndex, prevLogTerm, entries, leaderCommit };
    return replica.receive({ src: '0002', dst: '0001', leader: '0002', type: 'AppendEntries', ...fields }, 0)
      .writes;
  }

  const steps = [
    () => append(1, [0, 0], 9, 2),
    () => [replica.durable()],
    () => append(2, [3, 1], 2, 2),
    () => replica.compact(0).writes,
    () => [replica.durable()],
    () => append(3, [5, 2], 0, 2),
    () => append(3, [5, 2], 1, 2),
  ];
  for (const step of steps) {
    keep(step());
    const { term, lastLogIndex } = replica.status();
    const { entries, snapshot } = replica.durable();
    const lastTerm = entries?.at(-1)?.term ?? snapshot?.lastIncludedTerm;
    expect(positionOf(file, OWNER)).toEqual({ term, lastIndex: lastLogIndex, lastTerm });
  }
  expect(positionOf(file, OWNER)).toEqual({ term: 3, lastIndex: 6, lastTerm: 3 });
});
