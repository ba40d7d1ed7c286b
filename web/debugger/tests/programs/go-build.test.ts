/** Labs as people really keep them: each one builds and runs, or is told why not. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { writeLab, type Edit, type Year } from './lab-folders';
import { CLI } from './open-lab';
import { runCli } from './run-cli';
import { skipWithout } from '../../../tests/system';

const cwd = fs.mkdtempSync(join(tmpdir(), 'raft-go-build-'));
afterAll(() => fs.rmSync(cwd, { recursive: true }));

const at = (path: string): string => join(cwd, path);
const write = (name: string, year: Year, ...edits: Edit[]): string => writeLab(at(name), year, ...edits);
const lineOf = (text: string, part: string): number => text.slice(0, text.indexOf(part)).split('\n').length;

function add(files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(at(path)), { recursive: true });
    fs.writeFileSync(at(path), text);
  }
}

const search = (args: string[], env: NodeJS.ProcessEnv = {}) =>
  runCli(['search', '--first', '--unsandboxed', ...args], cwd, { ...process.env, ...env });

/** The rows of the table, as "result part". */
const resultsOf = (...folders: string[]): string[] =>
  search(['--seeds', '2', '--csv', '--', ...folders])
    .stdout.trim()
    .split('\r\n')
    .slice(1)
    .map((row) => row.split(',').slice(1, 3).join(' ').trim());

const findingIn = (folder: string, env?: NodeJS.ProcessEnv): unknown => {
  const { stdout, stderr } = search(['--part', 'B', '--json', '--', folder], env);
  return stdout === '' ? stderr : JSON.parse(stdout);
};

/** Go that only compiles if our calls leave labels, scopes and terminating statements intact. */
const UNUSUAL_GO = `package raft

import "testing"

type config struct{ a int }
type flag bool

func (c *config) unusual(more flag, in chan int, value interface{}, p *int) int {
outer:
	switch c.a = 1; c.a {
	case 1:
		for c.a = 0; more; c.a++ { break outer }
	case 2:
		goto outer
	}
	switch c.a++; v := value.(type) { case int: return v }
	for c.a = range []int{1} {*p=1}
	select { case c.a = <-in: default: }
	if*p=2; testing.Testing() { return 1 } else if c.a--; more { return 2 } else {
		for c.a = 0; ; c.a++ {}
	}
}
`;

test('a copy with a Chinese name builds, with a go.mod in each folder, files for each system, and -race', () => {
  write('odd', 2025, ['\tgo rf.tick()', '\tgo rf.tick()\n\tgo spin(colours)']);
  fs.rmSync(at('odd/src/go.mod'));
  const forLinux = 'package raft\n\nfunc spin(a bool) {\n\tfor a &&\n\t\tcolours {\n\t}\n}\n';
  add({
    'go.env': 'GOFLAGS=-race\n',
    'odd/src/labrpc/go.mod': 'module 6.5840/labrpc\n',
    'odd/src/tester1/go.mod': 'module 6.5840/tester1\n',
    'odd/src/raft1/go.mod': 'module 6.5840/raft1\ngo 1.22\nreplace 6.5840/labrpc => ../labrpc\n',
    'odd/src/raft1/unusual.go': UNUSUAL_GO,
    'odd/src/raft1/colours.go': '//go:build unix\n\npackage raft\n\nconst colours = true\n',
    'odd/src/raft1/colours_windows.go': 'package raft\n\nconst colours = false\n',
    'odd/src/raft1/spin_linux.go': forLinux,
  });
  fs.renameSync(at('odd/src/raft1'), at('odd/src/raft1 - 副本'));
  expect(findingIn('odd', { GOENV: at('go.env') })).toMatchObject({
    name: 'Busy loop',
    places: [{ file: 'spin_linux.go', line: lineOf(forLinux, 'for a'), function: 'spin' }],
  });
});

test('a Raft that is linked into a lab builds, and an assignment through a pointer has its line', ({
  skip,
}) => {
  skipWithout('symbolic links', skip);
  const cut: Edit = ['\tfor nth, entry :=', '\tcut(&rf.log, args.Index+1-rf.base)\n$&'];
  const helper = 'func cut(log *[]Entry, n int) {\n\tif *log = (*log)[:n]; n < 0 {\n\t\treturn\n\t}\n}\n\n';
  const raft = write('linked', 2022, cut, ['type disk struct', `${helper}$&`]);
  fs.renameSync(at('linked/src/raft'), at('elsewhere'));
  fs.symlinkSync(at('elsewhere'), at('linked/src/raft'));
  expect(findingIn('linked')).toMatchObject({
    places: [{ line: lineOf(raft, 'if *log'), function: 'cut' }, { function: 'AppendEntries' }],
  });
});

const OLD_MESSAGE: Edit[] = [
  ['CommandValid, SnapshotValid bool', 'UseSnapshot bool'],
  ['CommandIndex, SnapshotIndex int', 'Index int'],
  ['SnapshotValid: true, SnapshotIndex:', 'UseSnapshot: true, Index:'],
  ['CommandValid: true, CommandIndex:', 'Index:'],
];

test('the layouts of other courses are tried as far as they go', () => {
  write('old', 'GOPATH', ...OLD_MESSAGE);
  fs.renameSync(at('old/src'), at('old/code'));
  write(
    'memory',
    2025,
    [' persister *tester.Persister, applyCh', ' applyCh'],
    ['\trf := &Raft{', '\tpersister := tester.MakePersister()\n$&'],
  );
  expect(resultsOf('old', 'memory')).toEqual(['nothing broke C', 'nothing broke B']);
});

test('a Persister in a package of its own outlives a restart', () => {
  const imported: Edit = ['tester "lab/tester1"', 'tester "lab/raft1/disk"'];
  const disk = `package disk

type Persister struct{ raftstate, snapshot []byte }

func (p *Persister) ReadRaftState() []byte { return p.raftstate }
func (p *Persister) ReadSnapshot() []byte { return p.snapshot }
func (p *Persister) Save(state, snapshot []byte) { p.raftstate, p.snapshot = state, snapshot }
`;
  const tells = '\tif rf.term > 0 {\n\t\tpanic("restored")\n\t}\n$&';
  write('sub', 2025, imported, ['\tgo rf.tick()', tells]);
  add({ 'sub/src/raft1/disk/disk.go': disk });
  const { stdout } = search(['--json', '--out', 'sub.json', '--', 'sub']);
  expect(JSON.parse(stdout)).toMatchObject({
    part: 'D',
    text: expect.stringContaining('panics: restored') as string,
  });
});

test('an extended Persister keeps the fields that its Copy takes along, and one behind an alias is found', () => {
  const persister = `package tester

type Persister struct {
	raftstate, snapshot []byte
	terms               map[string]int
}

func MakePersister() *Persister { return &Persister{terms: map[string]int{}} }
func (p *Persister) Copy() *Persister { return &Persister{raftstate: p.raftstate, snapshot: p.snapshot, terms: p.terms} }
func (p *Persister) ReadRaftState() []byte { return p.raftstate }
func (p *Persister) ReadSnapshot() []byte { return p.snapshot }
func (p *Persister) Save(state, snapshot []byte) { p.raftstate, p.snapshot = state, snapshot }
func (p *Persister) SetTerm(term int) { p.terms["last"] = term }
func (p *Persister) Term() int { return p.terms["last"] }
`;
  const uses: Edit[] = [
    ['\trf.persister.Save(', '\trf.persister.SetTerm(rf.term)\n$&'],
    ['\tgo rf.tick()', '\tif rf.term > 0 && persister.Term() == rf.term {\n\t\tpanic("restored")\n\t}\n$&'],
  ];
  write('extended', 2025, ...uses);
  write('alias', 2025, ...uses, ['\ttester "lab/tester1"\n', ''], ['*tester.', '*']);
  add({
    'extended/src/tester1/persister.go': persister,
    'alias/src/raft1/disk/disk.go': persister,
    'alias/src/raft1/alias.go':
      'package raft\n\nimport storage "6.5840/raft1/disk"\n\ntype Persister = storage.Persister\n',
  });

  for (const folder of ['extended', 'alias'])
    expect(search(['--', folder]).stdout, folder).toContain('panics: restored');
});

test('a system call that WebAssembly lacks is left out if there is a fallback, and is never a compile error', () => {
  const unix = '//go:build unix\n\npackage raft\n\nimport "syscall"\n\nvar lock = syscall.Flock\n';
  for (const name of ['fallback', 'unix']) {
    write(name, 2025, ['\tgo rf.tick()', '\t_ = lock\n$&']);
    add({ [`${name}/src/raft1/lock.go`]: unix });
  }
  add({ 'fallback/src/raft1/other.go': '//go:build !unix\n\npackage raft\n\nvar lock int\n' });
  expect(resultsOf('fallback', 'unix')).toEqual(['nothing broke D', 'not tried']);
});

test.each<[string, Edit[], RegExp]>([
  ['another constructor', [['func Make(', 'func NewPeer(']], /looks for func Make\(.*\n.*has func NewPeer\(/],
  ['another Make', [['me int, persister', 'me string, persister']], /raft\.go has func Make\(.*me string/],
  ['another Start', [[') Start(', ') Propose(']], /the result of Make lacks Start/],
  ['another message', [['CommandIndex', 'Slot']], /cannot read ApplyMsg\{.*Slot/],
  [
    'integer commands',
    [...OLD_MESSAGE, ['rf.term, command}', 'rf.term, command.(int)}']],
    /casts its commands/,
  ],
  ['a longer labrpc', [['.Call(', '.CallTwice(']], /this Raft uses a part of the course’s network/],
  [
    'a name of ours',
    [['\tfor {\n\t\ttime', '\tplaygroundLoop := 1\n\t_ = playgroundLoop\n$&']],
    /not with the calls/,
  ],
])('a Raft with %s is not tried, and told why', (name, edits, message) => {
  write(name, 2025, ...edits);
  add({
    [`${name}/src/labrpc/more.go`]: 'package labrpc\n\nfunc (*ClientEnd) CallTwice() {}\n',
    [`${name}/src/raft1/dstest.py`]: 'import sys\n',
  });
  const { stdout, stderr, status } = search(['--', name]);
  expect(stdout + stderr).toMatch(message);
  expect(status).toBe(2);
});

test('a service is told where its Raft is', () => {
  write('next', 2025);
  add({ 'next/src/kvraft1/rsm/rsm.go': 'package rsm\n\nimport "6.5840/raftapi"\n' });
  const { stdout, stderr, status } = search(['--', 'next/src/kvraft1/rsm']);
  expect(stdout + stderr).toMatch(/contains the service rsm, .* That Raft is in next\/src\/raft1\n/);
  expect(status).toBe(2);
});

test('a file that cannot be read costs only its own row, and a syntax error is the compiler’s', ({
  skip,
}) => {
  skipWithout('symbolic links', skip);
  for (const name of ['dangling', 'unrelated'])
    write(name, 2025, ['return rf.term, rf.role', 'return rf.term rf.role']);
  fs.symlinkSync('missing', at('dangling/src/raft1/util.go'));
  fs.symlinkSync('missing', at('unrelated/src/main.go'));
  fs.symlinkSync('..', at('unrelated/src/circle'));
  const [, ...rows] = search(['--', 'dangling', 'absent', 'unrelated']).stdout.split('\n');
  expect(rows[0]).toMatch(/^dangling +not tried +cannot read dangling\/src\/raft1\/util\.go: no such file/);
  expect(rows[1]).toMatch(/^absent +not tried +cannot read absent/);
  expect(rows[2]).toMatch(/^unrelated +does not compile +raft1\/raft\.go:\d+:\d+: syntax error/);
});

test('Ctrl+C ends the running Go, and leaves no temporary folder', async ({ skip }) => {
  skipWithout('way to send Ctrl+C from Node', skip);
  write('stopped', 2025);
  // This Go says through a pipe that it has started, and holds that pipe open for as long as it lives.
  add({ 'bin/go': `#!/bin/sh\nexec >'${at('pipe')}'\necho started\nexec sleep 600\n` });
  fs.chmodSync(at('bin/go'), 0o755);
  fs.mkdirSync(at('tmp'));
  spawnSync('mkfifo', [at('pipe')]);
  const env = { ...process.env, TMPDIR: at('tmp'), PATH: [at('bin'), process.env['PATH']].join(delimiter) };
  const child = spawn(process.execPath, [CLI, 'search', '--', 'stopped'], { cwd, env });
  const pipe = fs.createReadStream(at('pipe'));
  const ends = Promise.all([once(child, 'exit'), once(pipe, 'end')]);
  await once(pipe, 'data');
  expect(fs.readdirSync(at('tmp'))).toHaveLength(1);
  child.kill('SIGINT');
  expect((await ends)[0][0]).toBe(130);
  expect(fs.readdirSync(at('tmp'))).toEqual([]);
});
