/** Which parts of a lab count as begun, from real Go code. */
import { expect, test } from 'vitest';
import { whyNotBegun, whyServiceIsOutOfReach } from '../../cli/lab/check/lab-parts';
import { inEmptyFolders, write } from '../../../tests/cli/scratch';
import { realCore } from '../real-core';

inEmptyFolders();

test('the search stays out of a service whose begun snapshots --run leaves out', async () => {
  (await realCore())();
  const all = ['TestBasic4A', 'TestSnapshotRPC4B'];
  const server = 'package kv\nimport "lab/raft"\nfunc f() { kv.rf.Start(op) }\n';
  write({ 'plain/server.go': server, 'begun/server.go': `${server}func g() { kv.rf.Snapshot(1, nil) }\n` });

  expect(await whyServiceIsOutOfReach('begun', [{ name: all[0]! }], all)).toContain('part 4B');
  expect(await whyServiceIsOutOfReach('begun', [{ name: all[1]! }], all)).toBeUndefined();
  expect(await whyServiceIsOutOfReach('plain', [{ name: all[0]! }], all)).toBeUndefined();
});

test.each([
  ['3A', 'func (rf *Raft) sendRequestVote(n int) bool {\n\treturn rf.peers[n].Call("", nil, nil)\n}', false],
  ['3A', 'func (rf *Raft) tick() {\n\tgo rf.sendRequestVote(1)\n}', true],
  ['3B', 'func (rf *Raft) Start(command interface{}) (int, int, bool) {\n\treturn -1, -1, true\n}', false],
  [
    '3B',
    'func (rf *Raft) Start(c interface{}) (int, int, bool) {\n\tif x {\n\t}\n\treturn rf.add(c)\n}',
    true,
  ],
  ['3C', 'func (rf *Raft) persist() {\n\t// Your code here.\n}', false],
  ['3C', 'func (rf *Raft) persist() {\n\tstorage.Write(rf.persister, rf.log)\n}', true],
  ['3D', 'func (rf *Raft) Snapshot(index int, data []byte) {}\nfunc f() {\n\tindex := 1\n}', false],
  ['3D', 'func (rf *Raft) Snapshot(index int, data []byte) { rf.cut(index) }', true],
  ['3D', 'func (rf *Raft) Snapshot(index int, data []byte) { rf.log = rf.log[rf.commitIndex:] }', true],
  ['3B', 'func (rf *Raft) Start(c any) (int, int, bool) {\n\treturn -1, -1, rf.role == leader\n}', false],
  ['3B', 'func (rf *Raft) Start(\n\tc any,\n) (int, int, bool) {\n\tpanic("append(c) is missing")\n}', false],
  ['3B', 'func (rf *Raft) Start(c any) (int, int, bool) {\nif x {\n}\nreturn rf.add("//", c)\n}', true],
  ['3B', 'func (rf *Raft) Start(c any) (int, int, bool) {\r\n\tx := 1\r\n\treturn rf.add(c\r\n}', true],
])('part %s with %j is begun: %s', async (name, code, isBegun) => {
  (await realCore())();
  write({ 'other/raft.go': `package raft\nfunc Make() {}\n${code}\n` });
  expect((await whyNotBegun({ name, tests: [] }, 'other', [])) === undefined).toBe(isBegun);
});
