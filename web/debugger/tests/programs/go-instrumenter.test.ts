/** The Go program that adds our calls to a lab's sources. `go-build.test.ts` compiles what it writes. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { instrumenterOf } from '../../cli/go/instrumenter';
import { findGo } from '../../cli/go/toolchain';
import { Workspace } from '../../cli/go/workspace';
import type { PackageRequest, PreparedPackage } from '../../runtimes/go/instrument';
import { skipWithout } from '../../../tests/system';

const prepare = (sources: Record<string, string>, more?: Partial<PackageRequest>): Promise<PreparedPackage> =>
  Workspace.with(async (workspace) => {
    const instrument = await instrumenterOf(await findGo(workspace.folder, workspace), workspace);
    return instrument({ sources, system: 'linux', isRaft: true, ...more });
  });

const raftWith = (code: string): string =>
  `package raft
import "lab/labrpc"
func Make(peers []*labrpc.ClientEnd, me int, disk *Persister, applyCh chan ApplyMsg) *Raft { return nil }
type Raft struct{}
${code}`;

/** Statements, with ↻ for the call in a loop, ‹ for that before an assignment, and «FIELDS BREAKS» for that after it. */
const STATEMENTS: [source: string, instrumented?: string][] = [
  ['for {\n}', 'for { ↻;\n}'],
  ['for !rf.killed() { // wait {\r\n}', 'for !rf.killed() { ↻; // wait {\n}'],
  ['for { select {\ndefault:\n}}', 'for { ↻; select {\ndefault:\n}}'],
  ['for _, x := range []int{1} { f(x) }', 'for _, x := range []int{1} { ↻; f(x) }'],
  ['for a &&\nb {\n}', 'for a &&\nb { /*line :2:1*/↻;/*line :3:1*/\n}'],
  ['again: if a { goto again }', 'again: if a { ↻; goto again }'],
  ['rf.term++ // new', 'rf.term++; «.term. 0» // new'],
  ['rf.a, n, rf.b[i].c = f(x)', 'rf.a, n, rf.b[i].c = f(x); «.a.b.c. 0»'],
  ['rf.n |= a + // more\n b', 'rf.n |= a + // more\n b; «.n. 1»'],
  ['rf.text = `a\r\nb`', 'rf.text = `a\nb`; «.text. 1»'],
  ['switch { case a: rf.b = 1 }', 'switch { case a: rf.b = 1; «.b. 0» }'],
  ['*l = (*l)[:n]', '‹; *l = (*l)[:n]; «* 0»'],
  ['log[i].Term = 1', '‹; log[i].Term = 1; «* 0»'],
  ['copy(rf.log[i:], more)', 'copy(rf.log[i:], more); «.log. 0»'],
  ['atomic.StoreInt32((*int32)(&rf.role), 1)', 'atomic.StoreInt32((*int32)(&rf.role), 1); «.role. 0»'],
  ['rf.role.Store(1)', 'rf.role.Store(1); «.role. 0»'],
  ['if rf.a = f(); ok {\n}', '{ rf.a = f(); «.a. 0»; if ; ok {\n} }'],
  ['if x {} else if rf.a++; y {}', 'if x {} else { rf.a++; «.a. 0»; if ; y {} }'],
  ['for ; a; rf.b++ {}', 'for ; «.b. 0» && (a) == true; rf.b++ { ↻;}'],
  ['select { case rf.a = <-c: }', 'select { case rf.a = <-c: «.a. 0»; }'],
  ['x := `\nfor {\nrf.a = 1\n`'],
  ['/*\nfor { rf.a = 1 }\n*/'],
  ['goto end; end: n = rf.a'],
  [`n = a${'[1]'.repeat(500)}`],
];

test('each loop and each assignment to a field gets its call, on its own line', async () => {
  const fileOf = (code: string) => `package raft; import "sync/atomic"; func _() {\n${code}\n}`;
  const sources = Object.fromEntries(STATEMENTS.map(([source], nth) => [`${nth}.go`, fileOf(source)]));
  const { files, syntaxErrors } = await prepare({ ...sources, 'raft.go': raftWith('') });
  expect(syntaxErrors).toEqual({});
  const shortened = (text: string): string =>
    text
      .replaceAll('playgroundLoop()', '↻')
      .replaceAll('playgroundAssigning()', '‹')
      .replace(/playgroundAssigned\("(.*?)", (\d+)\)/g, '«$1 $2»');
  expect(STATEMENTS.map((_, nth) => shortened(files[`${nth}.go`]!.instrumented))).toEqual(
    STATEMENTS.map(([source, instrumented = source]) => fileOf(instrumented)),
  );
});

test('only the methods that change the Persister write to the disk', async () => {
  const others = `package disk
type Store struct{ RaftState []byte }
func (p *Store) Size() int { return len(p.RaftState) }
func (p *Store) Copy() { np.RaftState = p.RaftState }
`;
  const sources = { 'disk.go': `${others}func (p *Store) Set(s []byte) {\n\tp.RaftState = s\n}` };
  const { files, persister } = await prepare(sources, { isRaft: false, persister: 'Store' });
  expect(persister).toEqual(expect.objectContaining({ state: 'RaftState', snapshot: '', kept: [] }));
  expect(files['disk.go']!.instrumented).toBe(
    `${others}func (p *Store) Set(s []byte) { p.playgroundAwaitDisk(); defer p.playgroundSave();\n\tp.RaftState = s\n}`,
  );
});

test('the tester is removed, but not what a solution has added to it or has named like it', async () => {
  const own = {
    'settings.go': 'package raft\ntype Test struct{ config int }\n',
    'checks.go': 'package raft\nimport "testing"\nvar isTested = testing.Testing()\n',
  };
  const { files, usesConfig } = await prepare({
    ...own,
    'raft.go': raftWith('func (rf *Raft) name() string { config := randstring(); return config }'),
    'config.go':
      'package raft\nimport ("lab/labrpc"; "os")\ntype config struct{\nnet *labrpc.Network }\nfunc init() {}\nfunc randstring() string { return os.Args[0] }',
    'server.go': 'package raft\ntype rfsrv struct{}\nfunc (*rfsrv) Kill() {}',
    'dump.go': 'package raft\nimport "fmt"\nfunc dump(cfg *config) { fmt.Println(cfg.net) }',
  });
  expect(Object.keys(files)).toEqual(['checks.go', 'config.go', 'raft.go', 'settings.go']);
  for (const [name, text] of Object.entries(own))
    expect(files[name]).toMatchObject({ plain: text, isOwn: true });
  expect(files['config.go']!.plain).toBe(
    'package raft\nimport ( "os")\n\n\n\nfunc randstring() string { return os.Args[0] }',
  );
  expect(usesConfig).toBe(false);
});

test('Make is read by its types, however they are written', async () => {
  const text = `package raft
import (rpc "x/labrpc"; "x/tester1"; api "x/raftapi")
/*
func Make() {}
*/
func Make(
	_ []*rpc.ClientEnd, // all of them
	me int, disk *tester.Persister, out chan<- api.ApplyMsg,
) api.Raft { return nil }`;
  expect((await prepare({ 'node.go': text })).make).toMatchObject({
    file: 'node.go',
    fits: true,
    labrpc: 'x/labrpc',
    persister: { package: 'x/tester1', name: 'Persister' },
    message: { package: 'x/raftapi', name: 'ApplyMsg' },
  });
  expect((await prepare({ 'node.go': text.replace('me int', 'me string') })).make?.fits).toBe(false);
  expect((await prepare({ 'node.go': text.replace('"x/tester1";', '') })).syntaxErrors).toEqual({
    'node.go': 'node.go:8:16: undefined: tester',
  });
});

test('the program is built once, and again if it is damaged', async ({ skip }) => {
  skipWithout('cache folder that XDG_CACHE_HOME moves', skip);
  const cache = mkdtempSync(join(tmpdir(), 'raft-cache-'));
  // Go's own cache must stay where it is.
  const GOCACHE = execFileSync('go', ['env', 'GOCACHE'], { encoding: 'utf8' }).trim();
  vi.stubEnv('GOCACHE', GOCACHE).stubEnv('XDG_CACHE_HOME', cache);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(cache, { recursive: true });
  });
  const cached = async () => {
    expect((await prepare({ 'raft.go': raftWith('') })).make?.fits).toBe(true);
    const [name, ...more] = readdirSync(join(cache, 'raft-playground'));
    expect(more).toEqual([]);
    const path = join(cache, 'raft-playground', name!);
    return { path, file: statSync(path).ino, size: statSync(path).size };
  };
  const first = await cached();
  expect(await cached()).toEqual(first);
  writeFileSync(first.path, '');
  expect((await cached()).size).toBe(first.size);
});

test('the examples and fuzz tests that go test runs are found', async () => {
  const tests = `package m
import "testing"
func TestOne(t *testing.T) {}
func FuzzOne(f *testing.F) {}
func Fuzzy(f *testing.F) {}
func ExampleOnlyCompiled() {}
func Example() {
	// Output: right
}`;
  const { simulated } = await prepare(
    { 'm_test.go': tests },
    { isRaft: false, simulation: { debug: false } },
  );
  expect(simulated!.notRun).toEqual(['FuzzOne', 'Example']);
});
