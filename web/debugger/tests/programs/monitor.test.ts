/** Raft's rules on a program's own variables. `cargo xtask bench search` runs all bugs in both languages. */
import { expect, test } from 'vitest';
import { foundIn, replayOf, RESTARTS } from '../../grading/found-schedule';
import { FAULTS } from '../../../src/grading/step-checks';
import { planFor, type SearchPlan } from '../../grading/search-program';
import { STEPS } from '../../../src/grading/steps';
import { planOf } from '../../grading/step-code';
import type { Program } from '../../../src/files/program';
import { starter } from '../../runtimes/starters';
import { programFile, readProgramFile, type SharedProgram } from '../../../src/share/shared-program';
import { BUGS, CORRECT, functionsIn } from './rafts/rafts';
import { goTo, judged, planForCs3700, searched, staged, testFile } from './run';
import { edited } from './wrong-solutions';

const PLAN = planForCs3700({ seeds: 100 });

const RULE_OF: Record<string, string> = {
  'term-falls': 'TermNeverFalls',
  'votes-twice': 'VoteOncePerTerm',
  'clears-vote': 'VoteOncePerTerm',
  'ignores-logs': 'CandidateLogUpToDate',
  'compares-lengths': 'CandidateLogUpToDate',
  'counts-old-votes': 'MajorityOfVoters',
  'counts-vote-twice': 'MajorityOfVoters',
  'always-cuts': 'TruncateOnlyOnConflict',
  'ignores-prev-term': 'ConsistencyCheck',
  'commits-minority': 'CommitOnMajority',
  'commits-old-term': 'CommitOnlyCurrentTerm',
  'commits-past-match': 'CommitToLastNewEntry',
  'early-ok': 'AnswerAfterCommit',
  'stale-read': 'ReadFresh',
  'vote-not-saved': 'PersistBeforeReply',
  'entries-not-saved': 'PersistBeforeReply',
};

// Python takes ten times as long, so it gets one bug: the rules are the same for both.
test.each(BUGS.filter(({ id, language }) => language === 'javascript' || id === 'commits-minority'))(
  '$name is traced to its rule and function',
  async ({ id, program, inFunction }) => {
    const { found, rulesOff } = await searched(program, PLAN);
    expect(rulesOff).toEqual([]);
    expect(found?.fault.rule).toBe(RULE_OF[id]);
    expect(functionsIn(found!.fault)).toContain(inFunction);
  },
);

test('a leader that does not save its own entry loses it in a targeted schedule', async () => {
  const { main, files } = CORRECT.find(({ name }) => name === 'javascript-plain')!.program;
  const source = files[main]!.replace(/(value, MID\]\);\n) +this\.flush\(\);\n/, '$1');
  const { found } = await searched({ main, files: { [main]: source } }, { ...PLAN, seeds: 26 });
  expect(found).toMatchObject({ aim: 'crash-after-commit', fault: { name: 'Committed entry lost' } });
});

test('a consistency check of the entry before the right one is found in a targeted schedule', async () => {
  const { main, files } = CORRECT.find(({ name }) => name === 'javascript-plain')!.program;
  const wrong = 'this.termOf(Math.max(prefixLen - 1, 0))';
  const source = files[main]!.replace('prefixTerm = this.termOf(prefixLen)', `prefixTerm = ${wrong}`).replace(
    'this.termOf(prefixLen) !== prefixTerm',
    `(prefixLen > entries.length || ${wrong} !== prefixTerm)`,
  );
  const { found } = await searched({ main, files: { [main]: source } }, { ...PLAN, faults: ['cuts'] });
  expect(found).toMatchObject({ aim: 'old-log', seed: 3 });
});

test.each(CORRECT)('$name is not accused', async ({ name, program, language, hasDisk }) => {
  const faults = FAULTS.filter((kind) => hasDisk || !RESTARTS.includes(kind));
  const { found, variables } = await searched(program, {
    ...PLAN,
    faults,
    seeds: language === 'python' ? 3 : 26,
  });
  expect(found).toBeNull();
  // A log that loses its head no longer says which entry commitIndex means.
  expect(Object.keys(variables)).toHaveLength(name.includes('snapshots') ? 4 : 5);
});

const complete = starter('javascript', 'complete');
const minority = edited('javascript', 'this.isMajority(copies.length + 1)', 'copies.length > 0');

const renamed = ({ main, files }: Program, name: RegExp, to: string): Program => ({
  main,
  files: { [main]: files[main]!.replace(name, to) },
});

test('"Nothing broke" says what was watched, and which cases were never reached', async () => {
  const all = await searched(complete, { ...PLAN, seeds: 26 });
  expect(all.notes.join('\n')).toMatch(
    /26 of 26 schedules targeted.*All 13 cases were reached.*Rules checked: a term/s,
  );
  expect(all.notes.join()).not.toContain('compaction');
  const fixedLeader = await searched(starter('javascript', 'replication'), {
    ...PLAN,
    faults: ['cuts'],
    seeds: 2,
  });
  expect(fixedLeader.missed).toEqual(['replaced-leader']);
});

test('rules are off while a variable is not found or misbehaves, and on once a person points at it', async () => {
  const program = renamed(minority, /commitIndex/g, 'mark');
  const offIn = async (variables: Record<string, string>) =>
    (await searched(program, planForCs3700({ seeds: 1, variables }))).rulesOff.find(
      ({ rule }) => rule === 'CommitOnMajority',
    )?.why;
  expect(await offIn({})).toBe('no variable for commitIndex was found');
  expect(await offIn({ commitIndex: 'term' })).toContain('term does not track the acknowledged entries');
  const { found } = await searched(
    program,
    planForCs3700({ seeds: 100, variables: { commitIndex: 'mark' } }),
  );
  expect(found?.fault.rule).toBe('CommitOnMajority');
});

test('a count of applied entries does not stand in for a commitIndex that misbehaves', async () => {
  const plan = planForCs3700({ seeds: 1, faults: ['cuts'] });
  const unusual = renamed(complete, /commitIndex/g, 'mostRecentCommit');
  expect((await searched(unusual, plan)).variables).toMatchObject({ commitIndex: 'mostRecentCommit' });

  const withBoth = renamed(unusual, /store = new Map\(\);/, '$& commitIndex = 0;');
  const countsResponses = renamed(withBoth, /if \(msg.success\) \{/, '$& this.commitIndex += 1;');
  const { variables, rulesOff } = await searched(countsResponses, plan);
  expect(variables).not.toHaveProperty('commitIndex');
  expect(rulesOff.find(({ rule }) => rule === 'CommitOnMajority')?.why).toContain(
    'commitIndex does not track',
  );
});

test('a stored story replays on the stage, and is only fixed if its case is reached anew', async () => {
  const { found } = await searched(minority, PLAN);
  expect(found).toMatchObject({ aim: 'leader-cut-off', harm: { name: 'Committed entry lost' } });
  const read = readProgramFile(
    programFile({ ...minority, ...replayOf(found!), meanings: {} }),
  ) as SharedProgram;
  const stored = foundIn(read)!;
  const player = await staged(minority, { ...stored, test: read.test!.text, variables: {} }, stored.actions);
  await goTo(player, stored.fault.at / 1e6 + 0.1);
  const { at, name, text, place } = stored.fault;
  expect(player.playbackIndex.events.find(({ type }) => type === 'violation')).toMatchObject({
    at,
    name,
    text,
    place,
  });
  const again = (program: Program) => searched(program, planFor(stored, {}), stored);
  expect(await again(complete)).toMatchObject({ found: null, isComplete: true });
  const silent = { main: 'a.js', files: { 'a.js': 'class Replica extends Server {}' } };
  expect(
    (await searched(silent, planFor(stored, {}), { ...stored, actions: stored.actions.slice(0, 1) })).missed,
  ).toEqual(['leader-cut-off']);
});

test('a get at a leader that was just replaced is sent after the new put is acknowledged', async () => {
  const program = edited(
    'javascript',
    '// Gets go',
    "if (this.role === 'leader' && type === 'get') return this.send({ dst: src, type: 'ok', MID, value: this.store.get(key) }); //",
  );
  const { found } = await searched(program, { ...PLAN, faults: ['cuts'], seeds: 2 });
  expect(found).toMatchObject({ aim: 'replaced-leader', fault: { rule: 'ReadFresh' } });
});

test('a program that only acts on datagrams gets steady requests, and its idle stall is no fault', async () => {
  const program = edited(
    'python',
    'timeout = self.deadline - time.time()',
    'timeout = None if self.deadline > time.time() else 0',
  );
  const source = program.files[program.main]!.replace('if timeout <= 0:', 'if timeout == 0:');
  const { found, rulesOff } = await searched(
    { ...program, files: { [program.main]: source } },
    { ...PLAN, seeds: 1 },
  );
  expect([found, rulesOff]).toEqual([null, []]);
});

test('a stall only counts if it lasts through requests as frequent as in CS 3700', async () => {
  const withTick = (tick: string): Program => renamed(complete, /^ {2}tick\(\) \{/m, `$& ${tick};`);
  const plan: SearchPlan = { ...PLAN, faults: [], seeds: 1 };
  // Its timer starts with the first request after those of the schedule.
  const idle = renamed(
    withTick('if (!this.isAwake) return this.resetTimer()'),
    /^ {2}receive\(msg\) \{/m,
    '$& this.isAwake ||= this.now() > 13_500;',
  );
  const patient = await searched(idle, plan);
  expect(patient.found).toBeNull();
  expect(patient.notes.join()).toContain('stalled until requests came as often as in the course');
  expect((await searched(withTick('return'), plan)).found?.fault.rule).toBe('Progress');
});

test.each([
  ['term', 'termCounter', /this\.term\b/g, /^ {2}term =/m],
  ['role', 'position', /this\.role\b/g, /^ {2}role =/m],
  ['votedFor', 'supported', /this\.votedFor\b/g, /^ {2}votedFor =/m],
  ['log', 'journal', /this\.log\b/g, /^ {2}log =/m],
  ['commitIndex', 'newestCommit', /this\.commitIndex\b/g, /^ {2}commitIndex =/m],
])('%s is found by its behaviour under the name %s', async (meaning, name, use, field) => {
  const program = renamed(renamed(complete, use, `this.${name}`), field, `${name} =`);
  expect(await searched(program, { ...PLAN, seeds: 1 })).toMatchObject({
    found: null,
    rulesOff: [],
    variables: { [meaning]: name },
  });
});

test('an ok in the step of its put is early even if no log is found, and the line is outside the send helper', async () => {
  const source = `class Replica extends Server {
    sendOk({ src, MID }) { this.send({ dst: src, type: 'ok', MID, leader: this.id }); }
    receive(request) { this.sendOk(request); }
  }`;
  const { found, rules } = await searched({ main: 'a.js', files: { 'a.js': source } }, { ...PLAN, seeds: 1 });
  expect(found?.fault).toMatchObject({ rule: 'AnswerAfterCommit', place: { line: 3, function: 'receive' } });
  expect(rules).toContain('AnswerAfterCommit');
});

test('a leader that holds its newest entry back is not accused of a commit without a majority', async () => {
  const program = edited('javascript', 'this.log.slice(first,', 'this.log.slice(0, -1).slice(first,');
  const { found, rulesOff } = await searched(program, { ...PLAN, seeds: 1 });
  expect(found?.fault.rule).not.toBe('CommitOnMajority');
  expect(rulesOff).toEqual([]);
});

test('a commit without a majority also names the line that wrote matchIndex', async () => {
  const plain = CORRECT.find(({ name }) => name === 'javascript-plain')!.program;
  const program = renamed(plain, /(ackedLength\[[\w.]+\] = )m\.ack/, '$1this.logLength');
  const { fault } = (await searched(program, PLAN)).found!;
  expect(fault).toMatchObject({
    rule: 'CommitOnMajority',
    also: [expect.stringContaining('matchIndex'), { function: 'countAck' }],
  });
});

test.each([
  [
    'Term not adopted',
    /^ {2}receive\(m\) \{/m,
    "$& if (m.type === 'log_request' && m.senderTerm > this.node.stable.curTerm) return this.hearLeader(m);",
  ],
  [
    'False acknowledgement',
    /^ {4}suffix\.forEach/m,
    'if (suffix.length > 2) return { accepted: true, ack: prefixLen + suffix.length };$&',
  ],
])('%s is found in messages with names of their own', async (name, right, wrong) => {
  const plain = CORRECT.find((one) => one.name === 'javascript-plain')!.program;
  expect((await searched(renamed(plain, right, wrong), PLAN)).found?.fault.name).toBe(name);
});

test('a key that nobody has put is only asked for on request', async () => {
  const program = edited('javascript', " ?? ''", ' ?? null');
  expect((await searched(program, { ...PLAN, seeds: 30 })).found).toBeNull();
  expect(
    (await searched(program, planForCs3700({ seeds: 30, unputKeys: true }))).found?.fault.text,
  ).toContain('with null.');
});

test('a test that passes with a broken rule stays passed, and says so', async () => {
  const program = edited(
    'javascript',
    '// Gets go',
    "if (this.role === 'leader' && type === 'put') { this.append({ op: type, key, value }); return this.send({ dst: src, type: 'ok', MID }); } //",
  );
  const test = testFile({ requests: 20, mix: 0.2, tests: { maximum_get_generation_fail_fraction: 1 } });
  const { report, fault, remarks } = await judged(program, test, { variables: {} });
  expect([report, fault?.rule]).toEqual([(await judged(program, test)).report, 'AnswerAfterCommit']);
  expect([report.passed, remarks]).toEqual([true, [expect.stringContaining('The test passes, but')]]);
});

test.each([
  ['javascript', 'this.log[index].term === this.term', 'true'],
  ['python', ' and self.has(index, self.term)', ''],
] as const)(
  'the step on Figure 8 in %s catches a commit of an old term by counting',
  async (language, right, wrong) => {
    const plan = { ...planOf(STEPS.find(({ id }) => id === 'write-figure-8')!), seeds: 2 };
    expect((await searched(edited(language, right, wrong), plan)).found?.fault.name).toBe('Early answer');
    expect(await searched(starter(language, 'complete'), plan)).toMatchObject({
      found: null,
      isComplete: true,
    });
  },
);

test('a partition in a file of version 1 gets a group for the replicas that it left unnamed', () => {
  const actions = [{ at: 1, action: { do: 'partition' as const, groups: [['S1'], ['S2']] } }];
  const file = programFile({
    ...complete,
    test: null,
    seed: 1,
    amongOurs: false,
    meanings: {},
    actions,
    now: 0,
  });
  expect(readProgramFile(file)).toMatchObject({ actions });
  expect(readProgramFile(file.replace('_program":2', '_program":1'))).toMatchObject({
    actions: [{ action: { groups: [['S1'], ['S2'], ['S3', 'S4', 'S5']] } }],
  });
});

test.each([
  ['a tuple', 'tuple', ''],
  ['a deque of its own class', 'Log', 'class Log(__import__("collections").deque): pass'],
  ['a UserList', '__import__("collections").UserList', ''],
  ['a list with other indexes', 'Log', 'class Log(list): __getitem__ = __iter__ = __len__ = None'],
])('a Python log is read if it is %s', async (_, kind, declaration) => {
  const { main, files } = starter('python', 'complete');
  // The replica goes on with its list, and keeps a copy of this kind up to date.
  const code = files[main]!.replace(/^class Replica/m, `${declaration}\n$&`).replace(
    /^( +)timeout = self\.deadline.*/m,
    `$1self.journal = ${kind}(self.log)\n$&`,
  );
  const variables = { log: kind.endsWith('UserList') ? 'journal.data' : 'journal' };
  const result = await searched({ main, files: { [main]: code } }, planForCs3700({ seeds: 1, variables }));
  expect(result).toMatchObject({ result: 'nothing broke', rulesOff: [], variables });
});
