/** A bug in Go is named where it is made, and not where it surfaces. Go must be on the PATH. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import { replayOf } from '../../grading/found-schedule';
import { fullReportOf } from '../../grading/full-report';
import type { Program } from '../../../src/files/program';
import { BUGS, writeLab, type Edit } from './lab-folders';
import { inVariant, VARIANT } from './lab-variants';
import { planForLab, searched } from './run';

async function built(edits: Edit[], variables?: Record<string, string>): Promise<Required<Program>> {
  const folder = mkdtempSync(join(tmpdir(), 'raft-go-'));
  writeLab(folder, 2025, ...edits);
  return buildRaft(await readLab(folder), variables).finally(() => rmSync(folder, { recursive: true }));
}

/** Puts a statement before a text of the Raft, for one variant. */
const before = (text: string, variant: string, statement: string): Edit => [
  text,
  `if variant() == "${variant}" { ${statement} } // ${variant}\n$&`,
];

let program: Required<Program>;

beforeAll(async () => {
  program = await built([
    VARIANT,
    before('\trf.see(args.Term)\n\tif reply', 'keeps its term', 'if args.Term > rf.term { return true }'),
    before(
      'for nth, entry := range',
      'drops entries',
      'args.Entries = args.Entries[:min(2, len(args.Entries))]',
    ),
    // This follower takes no entry of some long messages, and says so in an inner struct.
    ['\tSuccess bool\n', '$&\tOutcome struct{ IsPartial bool }\n'],
    before(
      'for nth, entry := range',
      'qualifies its yes',
      'if reply.Outcome.IsPartial = len(args.Entries) > 2 && time.Now().UnixMilli()%3 == 0; reply.Outcome.IsPartial { reply.Success = true; return }',
    ),
    before('handle(reply.Success)', 'qualifies its yes', 'if reply.Outcome.IsPartial { return }'),
    before(
      'if !rf.obeys(args, reply) ||',
      'accepts any heartbeat',
      'if len(args.Entries) == 0 { reply.Success = rf.obeys(args, reply); if !rf.holds(args.Index, args.LogTerm) { return } }',
    ),
    before(
      'if !rf.obeys(args, reply) ||',
      'never resets its timer',
      'defer func(old time.Time) { rf.deadline = old }(rf.deadline)',
    ),
    before('if index > rf.base {', 'snapshots at lastApplied', 'index = rf.applied'),
    before('rf.snapshot, rf.commitIndex, rf.applied = ', 'loses its base', 'rf.base = 0'),
    // Our applier sends the snapshot first if it is behind it. The first of these does so only after an InstallSnapshot.
    before('\trf.wait()\n\tgo rf.tick()', 'resets lastApplied', 'rf.applied, restored = 0, rf.base'),
    before('\trf.wait()\n\tgo rf.tick()', 'sends its snapshot first', 'rf.applied = 0'),
    ['if rf.applied < rf.base {', 'if rf.applied < rf.base && rf.base > restored {'],
    ['type disk struct', 'var restored int\n\n$&'],
    before(
      'if rf.see(reply.Term); rf.term == args.Term',
      'takes old replies',
      'if method != "RequestVote" && rf.role == leader && reply.Term < rf.term { handle(reply.Success) }',
    ),
    before('rf.commit()\n', 'match from length', 'rf.match[to] = rf.last()'),
    before(
      'rf.next[to] = rf.match[to] + 1',
      'next adds',
      'if success { rf.next[to] += len(args.Entries); return }',
    ),
    before('\t\t\trf.role, rf.next, rf.match = leader', 'winner clears its vote', 'rf.votedFor = -1'),
    before('\t\trf.persist()\n\t\trf.wait()\n\t}\n\treply.Term', 'never notes its vote', 'rf.votedFor = -1'),
    before('\trf.wait()\n\tgo rf.tick()', 'resets its vote', 'rf.votedFor = -1'),
    before(
      'rf.log, rf.base, rf.commitIndex, rf.snapshot = log',
      'keeps its old snapshot',
      'rf.log, rf.base, rf.commitIndex = log, args.Index, args.Index; rf.persist(); rf.changed.Signal(); return',
    ),
    before(
      'rf.log = append(rf.log, Entry{rf.term, command})',
      'never saves its own entries',
      'rf.log = append(rf.log, Entry{rf.term, command}); rf.broadcast(); return rf.last(), rf.term, true',
    ),
    before('for nth, entry := range', 'rejects below its snapshot', 'if args.Index < rf.base { return }'),
    before(
      'if reply.Success = rf.obeys(args, reply); !reply.Success',
      'drops its log for any snapshot',
      'if rf.obeys(args, reply) && args.Index == rf.base { rf.log = rf.log[:1] }',
    ),
    before('if index > rf.base {', 'compacts too much', 'rf.log, rf.base = []Entry{{}}, index'),
    [
      'if index > rf.base {',
      'if variant() == "compacts too much" { rf.log[0].Term, rf.snapshot = rf.term, snapshot; rf.persist() }\n$&',
    ],
    // Only a follower that is many snapshots ahead of its leader gets such a request.
    before(
      'for nth, entry := range',
      'ahead of its leader',
      'if args.Base.Term == 100 && args.Commit > 10 && rf.base > 0 { panic("ahead") }',
    ),
    before(
      'return rf.term, rf.role == leader',
      'lags',
      'return rf.term, rf.role == leader && time.Since(rf.deadline) > 0',
    ),
  ]);
}, 600_000);

const search = (variant: string, seeds = 100, ignore: string[] = []) =>
  searched(inVariant(program, variant), { ...planForLab(seeds), ignore });

const lineOf = (variant: string): number =>
  program.files[program.main]!.split('\n').findIndex((line) => line.endsWith(`// ${variant}`)) + 1;

test.each([
  ['keeps its term', 'Term not adopted'],
  ['drops entries', 'False acknowledgement'],
])('a follower that %s is named in its handler', async (variant, name) => {
  const { fault } = (await search(variant)).found!;
  expect(fault).toMatchObject({ name, place: { function: 'AppendEntries' } });
});

test('a yes that an inner struct takes back is no false acknowledgement', async () => {
  expect((await search('qualifies its yes', 10)).found).toBeNull();
});

test.each([
  ['match from length', 'Commit without a majority', 'matchIndex'],
  ['next adds', 'Error', 'nextIndex'],
])('a bad index is followed back to its line: %s', async (variant, name, index) => {
  // A wrong index can also stall the cluster. The order of goroutines decides which comes first.
  const { fault } = (await search(variant, 100, ['No progress'])).found!;
  expect(fault).toMatchObject({ name, also: [expect.stringContaining(index), { line: lineOf(variant) }] });
});

test('a second vote names the line that cleared the vote for itself', async () => {
  const { fault } = (await search('winner clears its vote')).found!;
  expect(fault).toMatchObject({
    name: 'Two votes',
    also: [expect.stringContaining('cleared'), { line: lineOf('winner clears its vote') }],
  });
});

test.each([
  ['resets its vote', 'Vote forgotten', /ran line \d+, which the first start had skipped.*reset votedFor/],
  ['never saves its own entries', 'Committed entry lost', /committed it as leader, but restarted without/],
  ['keeps its old snapshot', 'Wrong snapshot', /received the snapshot with index \d+, but its disk/],
])('the report on a Raft that %s begins with that line', async (variant, title, cause) => {
  const found = (await search(variant)).found!;
  const { excerpts, events } = fullReportOf(found, program.files)!;
  expect(found.fault.name).toBe(title);
  expect(excerpts[0]).toMatchObject({
    intro: expect.stringMatching(cause) as unknown,
    place: { line: lineOf(variant) },
  });
  expect(excerpts.findLast(({ intro }) => intro !== undefined)!.intro).toContain('may well be correct');
  expect(events.find(({ kind }) => kind === 'cause')!.at).toBe(found.fault.causedAt);
  expect(replayOf(found).now).toBeLessThan(found.fault.causedAt!);
});

test.each([
  ['accepts any heartbeat', /did not match at prevLogIndex/, 'AppendEntries'],
  ['never resets its timer', /shortly before it started the election/, 'AppendEntries'],
  ['snapshots at lastApplied', /set a variable to \d+, the index that was later sent/, 'Snapshot'],
  ['resets lastApplied', /left lastApplied at 0, although the saved snapshot covers/, 'Make'],
])('the journal shows the cause in a Raft that %s', async (variant, cause, name) => {
  const [first] = fullReportOf((await search(variant)).found!, program.files)!.excerpts;
  expect(first!.intro).toMatch(cause);
  expect(first!.place.function).toBe(name);
});

test('a snapshot index that a restart does not bring back is shown at its save', async () => {
  const { fault } = (await search('loses its base')).found!;
  expect(fault.also).toMatchObject([
    expect.stringContaining('did not get that value back'),
    { function: 'persist' },
  ]);
});

test('a Raft that restarts with lastApplied 0 and sends its snapshot first is correct', async () => {
  expect((await search('sends its snapshot first', 10)).found).toBeNull();
});

test('a held reply still reaches its caller two elections later', async () => {
  expect((await search('takes old replies', 30)).found).toMatchObject({
    fault: { name: 'Commit without a majority' },
    lab: { awaitsHeldReplies: true },
  });
});

test('a follower that rejects entries below its snapshot is shown at that return', async () => {
  const variant = 'rejects below its snapshot';
  const { fault, inTests } = (await search(variant, 40)).found!;
  expect(fault).toMatchObject({ name: 'No progress', also: [expect.any(String), { line: lineOf(variant) }] });
  expect(fault.text).toContain('backing up cannot help');
  expect(inTests!.messages).toEqual(['one(…) failed to reach agreement']);
});

test('entries that a snapshot removes get advice about snapshots', async () => {
  const found = (await search('drops its log for any snapshot')).found!;
  expect(found.fault.name).toBe('Entry removed');
  expect(fullReportOf(found, program.files)!.rule).toContain('Ignore a snapshot that is no newer');
});

test('a Snapshot call that drops later entries is shown at the cut, not where the dummy gets its term', async () => {
  const found = (await search('compacts too much')).found!;
  expect(found.fault.place!.line).toBe(lineOf('compacts too much'));
  expect(fullReportOf(found, program.files)!.rule).toContain('must keep all later ones');
});

test('a second vote that no field shows is named in its handler', async () => {
  const { fault } = (await search('never notes its vote')).found!;
  expect(fault).toMatchObject({ name: 'Two votes', place: { function: 'RequestVote' } });
});

test('in some schedules the services take their snapshots at different indexes', async () => {
  expect((await search('ahead of its leader')).found).toMatchObject({
    fault: { name: 'Error' },
    lab: { unevenSnapshots: true },
  });
});

test('a slice with room for all entries is not read as the log, which would look like a busy loop', async () => {
  const roomy = await built([
    ['\tlog   ', '\tlogs []Entry\n\tslots   '],
    ['rf.log', 'rf.slots'],
    ['log: []Entry{{}}', 'slots: []Entry{{}}, logs: make([]Entry, 20_000)'],
    ['for nth, entry := range args.Entries {', '$&\nrf.logs[args.Index+1+nth] = entry'],
  ]);
  expect(await searched(roomy, planForLab(4))).toMatchObject({ found: null, variables: { log: 'slots' } });
}, 600_000);

test('the log is found behind an interface, and its terms by any name', async () => {
  const hidden = await built([
    ['type Entry struct {\n\tTerm ', 'type store struct{ entries []Entry }\n\ntype Entry struct {\n\tEra '],
    ...['rf.base].', 'Base.', 'log[0].', 'entry.'].map((owner): Edit => [`${owner}Term`, `${owner}Era`]),
    ['Entry{{Term:', 'Entry{{Era:'],
    ['\tlog                        []Entry', '\tlog any'],
    ['rf.log', 'rf.log.(*store).entries'],
    ['log: []Entry{{}}', 'log: &store{[]Entry{{}}}'],
  ]);
  expect(await searched(hidden, planForLab(4))).toMatchObject({
    found: null,
    rulesOff: [],
    variables: { log: 'log.entries' },
  });
}, 600_000);

test('a log in two slices is read, even if the struct around them is assigned as a whole', async () => {
  const columns = `type columns struct { terms []int; commands []any }

func split(entries []Entry) (log columns) {
	for _, entry := range entries { log.terms, log.commands = append(log.terms, entry.Term), append(log.commands, entry.Command) }
	return log
}

func (rf *Raft) all() (entries []Entry) {
	for nth, term := range rf.stored.terms { entries = append(entries, Entry{term, rf.stored.commands[nth]}) }
	return entries
}

$&`;
  const cut = 'rf.stored = split(rf.all()[:max(args.Index-rf.base, 0)+1])';
  const split = await built([
    ['type disk struct', columns],
    ['\tlog                        []Entry', '\tstored columns'],
    ['log: []Entry{{}}', 'stored: split([]Entry{{}})'],
    [
      'rf.log = saved.Term, saved.Vote, saved.Base, saved.Log',
      'rf.stored = saved.Term, saved.Vote, saved.Base, split(saved.Log)',
    ],
    [
      'rf.log = append(rf.log, Entry{rf.term, command})',
      'rf.stored = split(append(rf.log, Entry{rf.term, command}))',
    ],
    [
      'rf.log, rf.base, rf.snapshot = rf.log[index-rf.base:]',
      'rf.stored, rf.base, rf.snapshot = split(rf.log[index-rf.base:])',
    ],
    [
      'rf.log = append(rf.log[:index-rf.base], args.Entries[nth:]...)',
      'rf.stored = split(append(rf.log[:index-rf.base], args.Entries[nth:]...))',
    ],
    [
      'rf.log, rf.base, rf.commitIndex, rf.snapshot = log',
      'rf.stored, rf.base, rf.commitIndex, rf.snapshot = split(log)',
    ],
    ['rf.log', 'rf.all()'],
    ['for nth, entry := range args.Entries', `${cut}\n$&`],
  ]);
  const { found, rulesOff } = await searched(split, planForLab(40));
  const line = split.files[split.main]!.split('\n').findIndex((text) => text.includes(cut)) + 1;
  expect(rulesOff).toEqual([]);
  expect(found?.fault).toMatchObject({ name: 'Entry removed', place: { line } });
}, 600_000);

test('a GetState that lags switches no rule off', async () => {
  expect(await search('lags', 2)).toMatchObject({ found: null, rulesOff: [], variables: { role: 'role' } });
});

test('a person can point at a field, and the rules of leaders need no role', async () => {
  const renamed = await built([BUGS.figure8.edit, ['commitIndex', 'mark']], {
    commitIndex: 'mark',
    role: '',
  });
  const { found, rulesOff, variables } = await searched(renamed, planForLab(100));
  expect([found?.fault.name, rulesOff]).toEqual(['Commit of an old term', []]);
  expect(variables).toEqual({ term: 'term', votedFor: 'votedFor', log: 'log', commitIndex: 'mark' });
}, 600_000);
