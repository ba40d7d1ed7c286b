/** The causes of stalls and deadlocks in every protocol, and the lab's slow service. Go must be on the PATH. */
import { describe, expect, test } from 'vitest';
import { cs3700Tests } from '../../../cli/cs3700-tests';
import { foundIn as storedIn, replayOf } from '../../grading/found-schedule';
import { planFor } from '../../grading/search-program';
import { programFile, readProgramFile, type SharedProgram } from '../../../src/share/shared-program';
import type { Edit } from './lab-folders';
import { CORRECT } from './rafts/rafts';
import { judged, planForCs3700, planForLab, searched } from './run';
import {
  at,
  findingsIn,
  foundIn,
  is,
  plantedPrograms,
  put,
  stormIn,
  textAt,
  withLaggingFollower,
  type Protocol,
} from './stall-programs';
import { edited } from './wrong-solutions';

/** Variants that only the lab's Raft has. */
const IN_LAB: Edit[] = [
  ['sync.Mutex', 'sync.RWMutex\n\tother sync.Mutex'],
  [
    '\trf.deadline = time',
    `\tif ${is('same timeout')} { rf.deadline = time.Now().Add(350 * time.Millisecond); return }\n$&`,
  ],
  [
    'if reply.Success = true; commit > rf.commitIndex {',
    `if reply.Success = true; commit > rf.commitIndex && !(${is('follower stops committing')} && rf.commitIndex > 0) {`,
  ],
  ['if 2*holders > len(rf.peers)', `$& && !(${is('leader stops committing')} && rf.commitIndex > 0)`],
  ['rf.applied >= rf.commitIndex', `$& || ${is('applier sleeps')} && rf.applied > 0`],
  [
    '\t\tapplyCh <- message\n\t\trf.mu.Lock()\n',
    `$&if ${is('waits without looking')} && rf.applied == 2 && rf.commitIndex == 3 {
			rf.changed.Wait() // without looking
		}
`,
  ],
  [
    '\targs.LogTerm, args.Base.Term =',
    `\tif ${is('sends one entry')} && args.Index > 0 { args.Entries = nil }\n$&`,
  ],
  [
    '\tgo rf.send(to, method, args, func(',
    `\tif ${is('only heartbeats match')} && args.Index > 0 {
		go rf.send(to, method, Args{Term: rf.term, From: rf.me, Commit: 1}, func(bool) {})
		args.Index, rf.next[to] = 100+rand.Intn(100), 2+rand.Intn(rf.last()) // guesses
		go rf.send(to, method, args, func(bool) {})
		return
	}
$&`,
  ],
  [
    '\tif reply.Term = rf.term; args.Term == rf.term {\n\t\trf.role = follower\n',
    `$&if ${is('ignores heartbeats')} { return false }\n`,
  ],
  ['args.Index >= rf.last()', `$& && !(${is('denies equal logs')})`],
  [
    '\t\trf.term, rf.votedFor, rf.role = term, -1, follower',
    `if ${is('keeps its vote')} { rf.term, rf.role = term, follower; return } // keeps\n$&`,
  ],
  [
    '\t\trf.term, rf.votedFor, rf.role = term, -1, follower',
    `old := rf.votedFor\n$&\nif ${is('sets its vote again')} {\nrf.votedFor = old\n}`,
  ],
  ['func (rf *Raft) broadcast() {\n', `$&if ${is('silent winner')} { return }\n`],
  ['\tcount := func(granted bool) {', `if ${is('wrong request')} { args.LogTerm = 0 }\n$&`],
  ['rf.commitIndex = index\n', `$&if ${is('leader does not signal')} { return }\n`],
  ['if index > rf.base {', `if index > rf.base || ${is('stale snapshot')} {`],
  [
    'func (rf *Raft) Start(command interface{}) (int, int, bool) {\n',
    `$&\tswitch variant() {
	case "returns":
		rf.mu.Lock() // returns
		return 1, 1, true
	case "reads":
		rf.mu.RLock() // reads
		rf.mu.Lock() // writes
	case "two locks":
		go func() {
			rf.other.Lock() // two locks
			time.Sleep(time.Millisecond)
			rf.mu.Lock() // the second lock
		}()
		rf.mu.Lock()
		time.Sleep(20 * time.Millisecond)
		rf.other.Lock()
	}
`,
  ],
];

const IN_SERVICE: Edit[] = [
  [
    '\tcase <-time.After(time.Second):\n',
    `\tcase <-time.After(patience()): // gives up\nif ${is('timeout looks done')} { return "", "OK" }\n`,
  ],
  [
    'func (kv *KVServer) notify(index int, done result) {\n',
    `func patience() time.Duration {
	switch variant() {
	case "timeout looks done":
		return time.Millisecond
	case "misses its wake-up":
		return time.Hour
	}
	return time.Second
}

$&if ${is('misses its wake-up')} && index == 1 { return }
`,
  ],
];

const planted = plantedPrograms({ lab: IN_LAB, service: IN_SERVICE });

/** The positions of two schedules in a search. */
const [SPLIT_VOTE, BARE_MAJORITY] = [37, 38];

/** For each planted bug: its cause, and the source of the marked line in each protocol. */
const STALLS: [bug: string, cause: RegExp, lines: Record<Protocol, string>][] = [
  [
    'never backs up',
    /rejects .*(never tries an earlier entry|Check that the leader backs up)/,
    { course: 'this.send({', lab: '.Call(', kv: '.Call(', rawNode: 'Type: msgAppend,' },
  ],
  [
    'never starts an election',
    /nobody starts an election/,
    { course: 'this.setTimer(', lab: 'time.Sleep(100', kv: 'time.Sleep(100', rawNode: 'r.elapsed++' },
  ],
  [
    'never commits',
    /a majority holds (a new command|entry .*), but the leader .* does not raise its commit index/,
    {
      course: 'this.nextIndex[peer] =',
      lab: 'rf.match[to] = end',
      kv: 'rf.match[to] = end',
      rawNode: 'progress.Match, progress.Next =',
    },
  ],
  [
    'never applies',
    /(holds|has) a new command, but .*does not (get an answer to|send it on|put it into) .* although/,
    {
      course: 'this.commitIndex += 1',
      lab: 'rf.changed.Wait()',
      kv: 'rf.changed.Wait()',
      rawNode: 'log.applied +=',
    },
  ],
  [
    'storm',
    /sends the most frequent request, (AppendEntries|MsgAppend)/,
    { course: 'this.send({', lab: '.Call(', kv: '.Call(', rawNode: 'Type: msgAppend,' },
  ],
];

describe.each(['course', 'lab', 'kv', 'rawNode'] as const)('in the protocol %s', (protocol) => {
  test.each(STALLS)('a stall has a cause and a line: %s', async (bug, cause, lines) => {
    const program = await planted(protocol, bug);
    const actions = bug === 'never backs up' ? withLaggingFollower(protocol) : [];
    const fault =
      bug === 'storm' ? await stormIn(protocol, program) : (await foundIn(protocol, program, actions))!.fault;
    expect(fault.text).toMatch(cause);
    expect(textAt(program, fault.place)).toContain(lines[protocol]);
    expect(fault.text).toMatch(/line itself may be correct/);
    expect(fault.name).toBe(bug === 'storm' ? 'Storm' : protocol === 'course' ? 'Agreement' : 'No progress');
  });
});

describe.each(['course', 'lab', 'kv', 'rawNode'] as const)('the search for %s', (protocol) => {
  test('forces a split vote, which a candidate that never retries does not survive', async () => {
    const { text } = (await findingsIn(await planted(protocol, 'never retries'), SPLIT_VOTE))[0]!;
    expect(text).toContain('every connected replica has been a candidate');
    expect(await findingsIn(await planted(protocol, 'correct'), SPLIT_VOTE)).toEqual([]);
  });
});

test.each([
  ['lab', 'commit'],
  ['kv', 'commit'],
  ['rawNode', 'maybeCommit'],
] as const)(
  'a leader in %s that leaves itself out is found before the network heals',
  async (protocol, name) => {
    const { text, place } = (await findingsIn(await planted(protocol, 'leaves itself out'), 0))[0]!;
    expect(text).toMatch(/a majority holds entry \d+ \(2 of 3 replicas\).* counts its own copy/);
    expect(place?.function).toBe(name);
  },
);

describe('in CS 3700', () => {
  test('a leader that leaves itself out is told so where it counts, even if only gets are waiting', async () => {
    const program = await planted('course', 'leaves itself out');
    const { fault } = (await searched(program, planForCs3700({ seeds: 20, faults: ['crashes'] }))).found!;
    expect(fault.text).toMatch(/a majority holds entry \d+ \(3 of 5 replicas\).* counts its own copy/);
    expect(fault.place?.function).toBe('advanceCommit');
  });

  test('a miscounted election does not hide that stall', async () => {
    const { main, files } = await planted('course', 'leaves itself out');
    const code = files[main]!.replace('this.votes.size', '$& + 1');
    const findings = await findingsIn({ main, files: { [main]: code } }, BARE_MAJORITY);
    expect(findings.map(({ name }) => name)).toEqual(['No majority', 'Agreement']);
  });

  test.each(CORRECT)('$name survives a split vote and a bare majority', async ({ program }) => {
    expect(await findingsIn(program, SPLIT_VOTE, BARE_MAJORITY)).toEqual([]);
  });

  test('the search stops if there is never a leader, unless it is told to go on', async () => {
    const program = await planted('course', 'never starts an election');
    const plan = { ...planForCs3700({ seeds: 3 }), all: true };
    const { tried, notes } = await searched(program, plan);
    expect([tried, notes[0]]).toEqual([1, expect.stringContaining('were not searched')]);
    expect((await searched(program, { ...plan, exhaustive: true })).tried).toBe(3);
    expect((await searched(program, { ...plan, ignore: ['onVote'] })).tried).toBe(3);
  });

  test('a timer that any message resets prevents all elections, and the stall names that line', async () => {
    const reset =
      "if (this.role !== 'leader') this.resetTimer(); if (msg.key && this.role !== 'leader') return this.onRequest(msg);";
    const program = edited('javascript', '  receive(msg) {\n', `$&${reset}\n`);
    const { fault } = (await searched(program, planForCs3700({ seeds: 100, faults: ['crashes'] }))).found!;
    const line = program.files[program.main]!.split('\n').indexOf(reset) + 1;
    expect(fault).toMatchObject({ name: 'Agreement', place: { line, function: 'receive' } });
    expect(fault.text).toMatch(/nobody starts an election\. .* sets a timer \d+ times on receiving put/);
  });

  test('a candidate that ignores its votes is told to count them', async () => {
    const program = edited('javascript', '  becomeLeader() {\n', '$&return;\n');
    const { fault } = (await foundIn('course', program))!;
    expect(fault.text).toContain('each have a candidate that is sent enough responses for a majority');
  });

  const forgets = 'this.waiting.clear(); // forgets';
  const forgetful = edited('javascript', "    this.role = 'candidate';\n", `$&${forgets}\n`);

  test('the search finds the line at which a candidate drops a waiting request', async () => {
    const actions = [
      at(100, { do: 'isolate', replica: 'S1' }),
      put(200, 'v1', 'S1'),
      at(1500, { do: 'heal' }),
      put(6000, 'v2', 'S1'),
    ];
    const { fault } = (await foundIn('course', forgetful, actions))!;
    expect(fault).toMatchObject({ name: 'No answer', replica: '0000' });
    expect(fault.text).toContain('the marked line removes the request from waiting');
    expect(textAt(forgetful, fault.place)).toBe(forgets);
  });

  test('a test names the replica that drops requests, and does not blame one that keeps them', async () => {
    const { text } = cs3700Tests.find(({ name }) => name.includes('partition-4'))!;
    const keeps = edited('javascript', "    this.role = 'candidate';\n", '$&\n');
    expect((await judged(forgetful, text, { variables: {}, seed: 2 })).droppedRequest?.name).toBe(
      'No answer',
    );
    expect((await judged(keeps, text, { variables: {}, seed: 2 })).droppedRequest).toBeNull();
  });
});

test.each([
  [
    'timeout looks done',
    'Reply before the apply',
    /after \d+ ms, before applyCh has delivered/,
    '// gives up',
  ],
  ['misses its wake-up', 'Handler never answers', /delivered its own command at that index/, 'select {'],
])('a service is told what its handler did: %s', async (variant, name, text, line) => {
  const program = await planted('kv', variant);
  const { fault } = (await foundIn('kv', program))!;
  expect(fault).toMatchObject({ name, layer: 'service', text: expect.stringMatching(text) as string });
  expect(textAt(program, fault.place)).toContain(line);
});

test('a service is not blamed if its Raft applies something other than the command', async () => {
  const program = await planted('kv', 'applies the entry');
  const { fault } = (await foundIn('kv', program))!;
  expect(fault).toMatchObject({
    layer: 'raft',
    text: expect.stringContaining('its Start returned') as string,
  });
  expect(textAt(program, fault.place)).toContain('applyCh <- message');
});

describe('a Raft of the lab', () => {
  test('keeps its vote in a new term', async () => {
    const program = await planted('lab', 'keeps its vote');
    const [stall] = await findingsIn(program, SPLIT_VOTE);
    expect(textAt(program, stall!.place)).toContain('// keeps');
  });

  test('clears its vote and sets it again, which is not keeping it', async () => {
    const program = await planted('lab', 'sets its vote again');
    const [stall] = await findingsIn(program, SPLIT_VOTE);
    expect(stall!.text).toContain('deny each other their votes');
    expect(textAt(program, stall!.place)).toContain('RequestVote(');
  });

  test.each([
    ['same timeout', /\d+ elections in a row end in a split vote/, '.Call('],
    ['ignores heartbeats', /rejects \d+ AppendEntries, and starts \d+ elections/, '.Call('],
    [
      'only heartbeats match',
      /rejects \d+ requests .* does not catch up. The leader does back up/,
      '// guesses',
    ],
    ['sends one entry', /rejects nothing, but accepts no AppendEntries with a new command/, '.Call('],
    [
      'leader stops committing',
      /a majority holds entry 2 \(3 of 3 replicas\), .* does not raise/,
      'rf.commitIndex = index',
    ],
    [
      'follower stops committing',
      /Peer \d holds a new command, but it does not raise/,
      'rf.commitIndex = commit',
    ],
    ['denies equal logs', /deny each other their votes/, 'RequestVote('],
    ['silent winner', /leaders are elected, but they send no AppendEntries/, 'rf.match = leader'],
    ['leader does not signal', /A follower does apply the entry/, 'rf.commitIndex = index'],
    ['applier sleeps', /although its commit index has reached it/, 'rf.changed.Wait()'],
  ])('stalls with a cause: %s', async (variant, text, line) => {
    // Most of these variants get their first command through.
    const program = await planted('lab', variant);
    const { fault, evidence } = (await foundIn('lab', program, [put(900, 'v1')]))!;
    expect(fault).toMatchObject({ name: 'No progress', text: expect.stringMatching(text) as string });
    expect(textAt(program, fault.place)).toContain(line);
    if (variant === 'only heartbeats match') {
      // The same handler also accepts heartbeats, which must not be shown as the rejected request.
      const { earlier, events } = JSON.parse(evidence!) as { earlier: { label: string }; events: object[] };
      expect(earlier.label).toContain('Success: false');
      expect(JSON.stringify(events)).not.toContain('Success: true');
    }
  });

  test('is shown its wrong request, and not the voter that denies it', async () => {
    const program = await planted('lab', 'wrong request');
    const toAll = (ms: number, action: string) =>
      ['S1', 'S2', 'S3'].map((replica) => at(ms, { do: action, replica }));
    const actions = [put(900, 'v1'), ...toAll(1500, 'crash'), ...toAll(1600, 'restart')];
    const { fault } = (await foundIn('lab', program, actions))!;
    expect(fault.text).toMatch(
      /lastLogIndex 1 and lastLogTerm 0, although its log ends with entry 1 of term/,
    );
    expect(textAt(program, fault.place)).toContain('.Call(');
  });

  test('applies something other than the command', async () => {
    const program = await planted('lab', 'applies the entry');
    const { fault } = (await foundIn('lab', program))!;
    expect(fault.text).toMatch(
      /applies .*\{1 v1\}.* at index 1, but its Start returned that index for the command/,
    );
    expect(textAt(program, fault.place)).toContain('applyCh <- message');
  });

  test('leaves a committed entry unapplied until the next command', async () => {
    const program = await planted('lab', 'waits without looking');
    const commands = ['v1', 'v2', 'v3'].map((value) => put(1500, value));
    const actions = [...commands, at(2500, { do: 'heal' })];
    const { fault } = (await foundIn('lab', program, actions, { waitsForApplies: true }))!;
    expect(fault.name).toBe('Committed entry not applied');
    expect(fault.text).toMatch(/^Peer \d commits entry 3 at /);
    expect(textAt(program, fault.place)).toContain('// without looking');
  });

  test.each([
    [
      'returns',
      /took mu in Start at raft.go:\d+, and returned without unlocking it/,
      '// returns',
      undefined,
    ],
    ['reads', /took mu for reading in Start at raft.go:\d+, and locks it again/, '// writes', '// reads'],
    [
      'two locks',
      /took mu .* waits for other .* took other .* waits for mu/,
      '// the second lock',
      '// two locks',
    ],
  ])('has a deadlock with its holder: %s', async (variant, text, line, earlier) => {
    const program = await planted('lab', variant);
    const { fault } = (await foundIn('lab', program))!;
    expect(fault.name).toBe('Deadlock');
    expect(fault.text).toMatch(text);
    expect(textAt(program, fault.place)).toContain(line);
    expect(textAt(program, fault.also?.[1])).toEqual(earlier && expect.stringContaining(earlier));
  });

  test('gets a Snapshot call that an installed snapshot has passed, also from the stored schedule', async () => {
    const program = await planted('lab', 'stale snapshot');
    const found = (await searched(program, planForLab(30))).found!;
    const bug = { name: 'Error', at: found.fault.at, place: { function: 'Snapshot' } };
    expect(found).toMatchObject({ fault: bug, lab: { serviceDelayMs: 300, slowPeer: 0 } });
    const file = programFile({
      main: 'raft.go',
      files: { 'raft.go': '' },
      go: program.go!,
      ...replayOf(found),
      meanings: {},
    });
    const stored = storedIn(readProgramFile(file) as SharedProgram)!;
    const again = await searched(program, planFor(stored, {}), stored);
    expect(again.found?.fault).toMatchObject(bug);
  });
});
