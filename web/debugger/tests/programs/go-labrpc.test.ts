/** Our labrpc, labgob and tester refuse what the lab's refuse, and have what the lab's export. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import type { Program } from '../../../src/files/program';
import { writeLab, type Edit } from './lab-folders';
import { inVariant, VARIANT } from './lab-variants';
import { planForLab, searched } from './run';

const MISTAKES = `
type Lossy struct {
	Term, From, Index, LogTerm, commit int
	Entries                            []Entry
	Sent                               time.Time
}

func (rf *Raft) WithResult(args *Args, reply *Reply) error { return nil }
func (rf *Raft) ByValue(args *Args, reply Reply)           {}

func (rf *Raft) call(to int, method string, args *Args, reply *Reply) bool {
	called, sent, into := "Raft."+method, any(args), any(reply)
	switch variant() {
	case "lower-case field":
		if method == "AppendEntries" {
			sent = &Lossy{args.Term, args.From, args.Index, args.LogTerm, args.Commit, args.Entries, time.Now()}
		}
	case "used reply":
		reply.Term = -1
	case "nil reply":
		into = nil
	case "exports":
		tester.AnnotatePoint(tester.TAG_INFO, tester.Randstring(4), tester.ServerName(tester.GRP0, to))
		tester.AnnotatePointColor("peer", "calls", "", tester.COLOR_USER)
		tester.PostAnnotatorInfoInterval(tester.GetAnnotatorTimestamp(), "call", "")
		rf.persister.Checkpoint().Save(nil, nil)
		labrpc.Unmarshall(labrpc.Marshall(args), args)
	default:
		called = variant()
	}
	return rf.peers[to].Call(called, sent, into) // the call
}

$&`;

const EDITS: Edit[] = [
  ['rf.peers[to].Call("Raft."+method, &args', 'rf.call(to, method, &args'],
  ['func (rf *Raft) stand(', MISTAKES],
  VARIANT,
];

let program: Required<Program>;
let call: { file: string; line: number };

beforeAll(async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-go-'));
  const lines = writeLab(folder, 2026, ...EDITS).split('\n');
  call = { file: 'raft.go', line: lines.findIndex((line) => line.endsWith('// the call')) + 1 };
  program = await buildRaft(await readLab(folder)).finally(() => rmSync(folder, { recursive: true }));
}, 600_000);

const search = (variant: string, seeds = 1) => searched(inVariant(program, variant), planForLab(seeds));

test.each([
  ['raft.RequestVote', 'unknown service in Call("raft.RequestVote"): the name before the dot must be Raft'],
  ['RequestVote', 'unknown service in Call("RequestVote")'],
  ['Raft.requestVote', 'Raft has no exported method requestVote'],
  ['Raft.WithResult', 'WithResult is not an RPC handler, because it returns a value'],
  ['Raft.ByValue', 'its reply is not a pointer'],
  ['Raft.GetState', 'it does not take exactly two parameters'],
  ['nil reply', 'the reply of Call is nil'],
])('%s is a bug at the Call', async (variant, text) => {
  const { fault } = (await search(variant)).found!;
  expect(fault).toMatchObject({ name: 'Error', place: call });
  expect(fault.text).toContain(text);
});

test('a lower-case field is named as the cause of a stall, and the fields of time.Time are not', async () => {
  const { found, notes } = await search('lower-case field');
  expect(found!.fault.place).toMatchObject(call);
  expect(found!.fault.text).toContain('The field Lossy.commit starts with a lowercase letter');
  expect(notes.join(' ').match(/lower-case field \w+ of \w+/g)).toEqual(['lower-case field commit of Lossy']);
});

test('a reply that already has values gets labgob’s warning, and is no bug', async () => {
  const { found, notes } = await search('used reply');
  expect(found).toBeNull();
  expect(notes.join(' ')).toContain('Decoding into a non-default variable/field Term');
});

test('a Raft may use what the tester of 2026 exports', async () => {
  const { found, obstacle, notes } = await search('exports', 3);
  expect([found, obstacle ?? null]).toEqual([null, null]);
  expect(notes.join(' ')).not.toContain('labgob');
});
