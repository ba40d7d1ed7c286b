/** `search -- FOLDER` on a Raft of MIT's lab. Go must be on the PATH, as under `cargo xtask test programs`. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { BUGS, writeLab, type Edit, type Year } from './lab-folders';
import { runCli } from './run-cli';

const cwd = mkdtempSync(join(tmpdir(), 'raft-go-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const search = (call: string, env: NodeJS.ProcessEnv = {}) =>
  runCli(['search', '--first', '--unsandboxed', ...call.split(' ')], cwd, { ...process.env, ...env });
const write = (name: string, year: Year, ...edits: Edit[]): string =>
  writeLab(join(cwd, name), year, ...edits);
const lineOf = (raft: string, text: string): number => raft.slice(0, raft.indexOf(text)).split('\n').length;

test('a correct Raft passes in the layout of each year, however it is named, and its files stay as they are', () => {
  for (const year of [2020, 'GOPATH', 2022, 2026] as const) write(String(year), year);
  rmSync(join(cwd, '2026/src/go.mod'));
  const files = () => readdirSync(cwd, { recursive: true });
  const before = files();
  const { stdout, status } = search(
    '--seeds 2 --csv -- 2020 GOPATH/src/raft/raft.go 2022/src 2026/src/raft1',
  );
  expect(stdout.split('\r\n')).toEqual([
    'folder,result,part,schedules,fault,place,text,bugs',
    ...['2020', 'GOPATH/src/raft/raft.go', '2022/src', '2026/src/raft1'].map(
      (folder) => `${folder},nothing broke,D,2,,,,0`,
    ),
    '',
  ]);
  expect([status, files()]).toEqual([0, before]);
});

test('a broken rule comes with its line, and its schedule runs again after the fix', () => {
  const overTwoLines: Edit = ['rf.votedFor, reply.Success = ', 'rf.votedFor, reply.Success =\n'];
  const raft = write('vote', 2025, BUGS.unsavedVote.edit, overTwoLines);
  const found = search('--json --out found.json -- vote');
  expect(JSON.parse(found.stdout)).toMatchObject({
    rule: 'PersistBeforeReply',
    name: 'Vote forgotten',
    places: [
      { file: 'raft.go', line: lineOf(raft, 'rf.votedFor, reply.Success ='), function: 'RequestVote' },
    ],
    variables: { term: 'term', role: 'role', votedFor: 'votedFor', log: 'log', commitIndex: 'commitIndex' },
  });
  expect(found.status).toBe(1);
  expect(search('--again found.json -- vote').stdout).toMatch(
    /^Still fails\.\nError: .*Vote forgotten.*\nFinding: .*\nLook at: .*RequestVote.*\nTo do: .*\nLook closer: .*\n( +node .* show .*\n){2}\nbug 1 of 1/,
  );
  write('vote', 2025);
  expect(search('--again found.json -- vote').stdout).toMatch(/^Fixed\.\n/);
  writeFileSync(
    join(cwd, 'bad.json'),
    readFileSync(join(cwd, 'found.json'), 'utf8').replace('"crash"', '"compact"'),
  );
  expect(search('--again bad.json -- vote').stderr).toMatch(
    /^bad\.json: program\.actions\[\d+\]\.action\.do: /,
  );
});

test('a panic, an exit, a deadlock and a busy loop name their lines', () => {
  const [panics, waits, spins] = [BUGS.indexOutOfRange, BUGS.sendUnderLock, BUGS.busyLoop].map((bug, nth) =>
    write(`bug${nth}`, 2025, bug.edit),
  );
  const exits = write(
    'bug3',
    2025,
    ['import (', 'import "log"\nimport ('],
    ['\trf.wait()\n\tgo rf.tick', '\tlog.Fatal("cannot decode")\n$&'],
  );
  const rows = search('--json -- bug0 bug1 bug2 bug3').stdout.trim().split('\n');
  const [panic, deadlock, loop, exit] = rows.map(
    (row) => JSON.parse(row) as { text: string; places: object[]; goroutines: object[] },
  );
  expect(panic!.text).toMatch(/^Peer \d panics: runtime error: index out of range/);
  expect(panic!.places.slice(0, 2)).toMatchObject([
    { line: lineOf(panics!, ') termAt('), function: 'termAt' },
    { function: 'holds' },
  ]);
  expect(exit).toMatchObject({
    text: expect.stringMatching(/^Peer \d exits after printing "cannot decode"/) as string,
    places: [{ line: lineOf(exits, 'log.Fatal'), function: 'Make' }],
  });
  expect(deadlock).toMatchObject({
    name: 'Deadlock',
    places: [{ line: lineOf(waits!, 'applyCh <- message') }],
  });
  expect(deadlock!.goroutines).toContainEqual({
    state: 'sync.Mutex.Lock',
    place: expect.objectContaining({ function: 'Snapshot' }) as object,
  });
  expect(loop).toMatchObject({ name: 'Busy loop', places: [{ line: lineOf(spins!, 'for rf.applied >=') }] });
});

test('a Raft that only elects is tried as far as it goes, and told so; also by a Go inside the module cache', () => {
  const GOMODCACHE = dirname(spawnSync('go', ['env', 'GOROOT'], { encoding: 'utf8' }).stdout.trim());
  write('elects', 2025, ['if rf.role != leader {\n\t\treturn -1', 'if true {\n\t\treturn -1']);
  expect(search('--seeds 3 --variables role=rolle,votedFor=vote -- elects', { GOMODCACHE }).stdout).toMatch(
    /^Nothing broke in 3 schedules, up to part A\.\n.*only elections were tested.*\n.*no field rolle that can hold role\.\n.*no field vote /,
  );
});

test('errors of the compiler appear as Go prints them, and the lack of Go says where to get it', () => {
  const raft = write('typo', 2025, ['rf.last(); index >', 'rf.lats(); index >']);
  const { stderr, status } = search('-- typo');
  expect(stderr).toContain(`raft1/raft.go:${lineOf(raft, 'lats')}:18: rf.lats undefined`);
  expect(status).toBe(2);
  expect(JSON.parse(search('--json -- typo').stdout)).toMatchObject({
    result: 'does not compile',
    complete: false,
  });
  expect(search('-- typo', { PATH: cwd }).stderr).toMatch(/^a Go Raft needs Go 1\.24 or later.*go\.dev\/dl/);
});
