/** The milestones of `check`, the causes that it shares with `grade` and `search`, and its command. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { milestone_test, type ProblemReport } from '../../core/pkg/raft_debugger.js';
import { runCheck, type CheckState, type CheckPart } from '../../grading/check/check';
import { cs3700Parts, type Cs3700Check } from '../../grading/check/cs3700';
import { recordFor, type CheckRecord } from '../../grading/check/record';
import { savedReportIn } from '../../grading/check/saved-failure';
import { searchPart } from '../../grading/check/search';
import { foundIn } from '../../grading/found-schedule';
import { runTest } from '../../grading/run-test';
import type { Program } from '../../../src/files/program';
import { starter } from '../../runtimes/starters';
import { readProgramFile } from '../../../src/share/shared-program';
import { Pool, type Closable } from '../../../src/workers/pool';
import { expectConsistentBug } from './contradictions';
import { CLI } from './open-lab';
import { CORRECT } from './rafts/rafts';
import { planForCs3700, service, setupOf, testFile } from './run';
import { runCli } from './run-cli';
import { edited } from './wrong-solutions';

const COMPLETE = starter('javascript', 'complete');

const shortTest = (more: object = {}): string =>
  testFile({
    replicas: 5,
    requests: 40,
    mix: 0.2,
    tests: {
      maximum_get_generation_fail_fraction: 1,
      benchmarks: {
        total_msgs: [50, 100, 1500],
        failures: [0, 1, 2],
        duplicates: [0, 2, 5],
        median_latency: [0.001, 0.005, 0.02],
      },
    },
    ...more,
  });

const CRASH = shortTest({ events: [{ type: 'kill_leader', time: 1 }] });

function checkOf(program: Program, record = recordFor('')): Cs3700Check<Closable> {
  return {
    program,
    variables: {},
    record,
    tests: [{ name: 'crash', text: CRASH }],
    pool: new Pool(() => ({ isOpen: true, close() {} }), 1),
    milestones: (_, setup, nth) => service.milestones(setup, nth),
    test: (_, setup, explainsTiers) => runTest(service, setup, explainsTiers),
    annotate: (_, ...args) => service.annotate(...args),
    trial: (_, job) => service.trial(program, job),
  };
}

async function checked(parts: CheckPart[], record = recordFor('')) {
  const state = await runCheck(parts, record, () => undefined);
  if (state.replay) expectConsistentBug(state.replay, foundIn(state.replay));
  return state;
}

const milestoneParts = (check: Cs3700Check<Closable>) => cs3700Parts(check).slice(0, 3);
const milestonesOf = (program: Program) => checked(milestoneParts(checkOf(program)));
const idsWith = (status: string, { stages }: CheckState) =>
  stages.filter((stage) => stage.status === status).map(({ id }) => id);

function markedLine(problem: ProblemReport | undefined): string {
  const excerpt = problem?.excerpt;
  return excerpt?.lines.find(({ number }) => number === excerpt.place.line)?.text ?? '';
}

// Python is slower, so it only runs the design that JavaScript lacks.
const DESIGNS = CORRECT.filter(({ name }) => /javascript|forwarding/.test(name));

test.each([{ name: 'the starter', program: COMPLETE }, ...DESIGNS])(
  'no milestone fails on $name',
  async ({ program }) => {
    const state = await checked(cs3700Parts(checkOf(program)).slice(0, 4));
    expect(state.problem).toBeUndefined();
    expect(idsWith('passed', state).length).toBeGreaterThanOrEqual(9);
  },
);

const NO_SECOND_ELECTION = [
  'else this.startElection();',
  'else if (this.leader === null)\n this.startElection();',
] as const;

// oxfmt-ignore
const UNFINISHED: [milestone: string, right: string, wrong: string, sentence: RegExp, line: string][] = [
  ['stays-up', 'this.votes.add(', 'this.vote.add(', /throws TypeError/, 'this.vote.add('],
  ['stays-up', 'this.commitIndex += 1', 'this.commitIndex += 2', /as it is undefined\.$/, 'this.log[this.commitIndex]'],
  ['stays-up', "type: 'redirect', MID", "type: 'redirect'", /counts as incorrect.*MID/, "'redirect'"],
  ['elects', 'const byTerm', 'if (msg.term > 0) return;\n$&', /RequestVote arrives \d+ times/, 'msg.term > 0'],
  ['elects', 'byIndex) >= 0', 'byIndex) > 0', /gets a denial from 4 replicas, and another kind of response from 0 replicas/, '{ voteGranted }'],
  ['elects', 'this.votes.size', 'this.votes.length', /from 4 replicas, but does not announce/, 'this.votes.length'],
  ['elects-again', '600 + 400 * this.random()', '1000', /At least 3 replicas send RequestVote within/, 'this.send({'],
  ['redirects', "this.send({ dst: src, type: 'redirect', MID });", '', /^Followers leave/, 'return'],
  ['answers', '// Gets go', "return this.send({ dst: src, type: 'fail', MID }); //", /The leader, 000., answers a put with "fail"/, "'fail'"],
  ['answers', 'this.store.set(key, value)', 'this.store.set(value, key)', /answers a get of .* with ""/, "type: 'ok'"],
  ['overwrites', "if (op === 'put') this", "if (op === 'put' && this.store.has(key)) continue;\n$&", /no reply at all.*already exists/, 'this.store.has(key)'],
  ['elects-again', ...NO_SECOND_ELECTION, /We see no election/, 'this.leader === null'],
  ['keeps-data', "if (op === 'put') this", "if (op === 'put' && this.role === 'leader') this", /crashes.*answers a get/, "this.role === 'leader'"],
  ['repairs-log', 'this.log.splice(', 'if (index < this.log.length) this.log.truncate();\n$&', /with a partition: .*TypeError/, 'truncate'],
];

test.each(UNFINISHED)(
  'the milestone %s fails without %j',
  async (milestone, right, wrong, sentence, line) => {
    const state = await milestonesOf(edited('javascript', right, wrong));
    expect(idsWith('failed', state)).toEqual([milestone]);
    expect(state.problem?.text).toMatch(sentence);
    expect(markedLine(state.problem)).toContain(line);
  },
);

test.each([
  ['leads ? HEARTBEAT', 'leads ? 5000', /more often than the shortest election timeout/, 'this.send({'],
  [/this.resetTimer\(\);(?=\s+success =)/, '', /Check that this message resets the election timer/, 'this.'],
])('leaders that keep changing without %j get a cause', async (right, wrong, sentence, line) => {
  // CS 3700 accepts such elections as long as clients are served.
  const { main, files } = edited('javascript', right, wrong);
  const code = files[main]!.replace('  onRequest(msg) {', '$& return;').replace('600 + 400', '200 + 200');
  const state = await milestonesOf({ main, files: { [main]: code } });
  expect(idsWith('failed', state)).toEqual(['elects']);
  expect(state.problem?.text).toMatch(sentence);
  expect(markedLine(state.problem)).toContain(line);
});

test.each([
  [
    'const first = this.nextIndex[peer];',
    'const first = Math.max(1, this.log.length - 2);',
    /cuts off the leader.*no message has brought it/,
  ],
  [
    'this.log.splice(',
    'if (index < this.log.length) return false;\n$&',
    /responses since then are rejections/,
  ],
])(
  'a replica that stays behind without %j is a warning, since clients are served',
  async (right, wrong, sentence) => {
    const state = await milestonesOf(edited('javascript', right, wrong));
    expect([state.result, idsWith('warning', state)]).toEqual(['nothing broke', ['repairs-log']]);
    expect(state.warnings[0]?.text).toMatch(sentence);
    expect(state.warnings[0]?.place).toBeDefined();
  },
);

test('an early ok is a warning, and only a program that sends no entries fails', async () => {
  const early = await milestonesOf(edited('javascript', 'copies.length + 1', 'copies.length + 2'));
  expect(idsWith('warning', early)).toEqual(['replicates']);
  expect(idsWith('passed', early)).toContain('keeps-data');
  expect(early.warnings[0]?.text).toContain('only 1 other replica');

  const alone = await milestonesOf(starter('javascript', 'elections'));
  expect(idsWith('failed', alone)).toEqual(['replicates']);
  expect(alone.problem?.text).toMatch(/^No message carries a put/);
});

/** The complete starter, after several edits. */
function withEdits(...edits: [right: string, wrong: string][]): Program {
  const { main, files } = COMPLETE;
  let code = files[main]!;
  for (const [right, wrong] of edits) {
    expect(code).toContain(right);
    code = code.replace(right, wrong);
  }
  return { main, files: { [main]: code } };
}

test.each([
  ['only its MID', '', 'failed'],
  ['an encoded value', "blob: [...(command.value ?? '')].join('.')", 'warning'],
])('a new type of message for each put, with %s, is told apart', async (_, field, status) => {
  const notice = `this.send({ dst: EVERYONE, type: 'Notice', MID: command.MID, ${field} });`;
  const { main, files } = starter('javascript', 'elections');
  const code = files[main]!.replace('  append(command) {', `$& if (command.op === 'put') ${notice}`);
  const state = await checked(milestoneParts(checkOf({ main, files: { [main]: code } })).slice(0, 1));
  expect(idsWith(status, state)).toEqual(['replicates']);
});

test('responses without a Boolean field are not taken for rejections', async () => {
  const state = await milestonesOf(
    withEdits(['{ success, matchIndex', '{ code: Number(success), matchIndex'], ['msg.success', 'msg.code']),
  );
  expect(idsWith('passed', state)).toContain('repairs-log');
});

test('a value that is missing between older and newer ones is not blamed on the repair', async () => {
  const program = edited(
    'javascript',
    'first + BATCH)',
    '$&.map((entry, nth) => (nth > 10 ? { term: entry.term } : entry))',
  );
  const withPartition = 2;
  const setup = setupOf(program, { test: milestone_test(withPartition)!.text });
  const { warnings } = await service.milestones(setup, withPartition);
  expect(warnings[0]?.text).toMatch(/no message has brought it.*received older and newer values/);
});

test('an error in a new leader does not count against its election', async () => {
  const state = await milestonesOf(
    withEdits(
      ['  becomeLeader() {', '$& this.inherits = this.log.length > 5;'],
      ['  onAppendResponse(msg) {', '$& if (this.inherits) this.missing();'],
    ),
  );
  expect(idsWith('passed', state)).toContain('elects-again');
  expect(idsWith('failed', state)).toEqual(['keeps-data']);
  expect(markedLine(state.problem)).toContain('this.missing()');
});

test.each([
  ['a majority', 'this.isMajority(this.votes.size)'],
  ['too few votes', 'this.votes.size > 1'],
])('a silent winner with %s is marked where its deciding vote is handled', async (_, hasWon) => {
  const { problem } = await milestonesOf(
    withEdits(
      ['this.isMajority(this.votes.size)', hasWon],
      ['this.becomeLeader();', "{\nthis.role = 'follower';\n}"],
    ),
  );
  expect(problem?.text).toContain('does not announce itself');
  expect(markedLine(problem).trim()).toBe("this.role = 'follower';");
});

test('a replica that never applies what it missed fails once it leads', async () => {
  const state = await milestonesOf(
    withEdits([
      '  commit(index) {',
      "$& if (this.role === 'follower' && index > this.commitIndex + 10) this.commitIndex = index;",
    ]),
  );
  expect(idsWith('failed', state)).toEqual(['repairs-log']);
  expect(state.problem?.text).toMatch(/^A partition cuts off 000. and 000. from 6.* answers a get of/);
  expect(state.replay?.test?.text).toContain('part_easy');
});

test('redirects that name no leader are a warning, since clients find the leader by chance', async () => {
  const state = await milestonesOf(edited('javascript', "type: 'redirect', MID", "$&, leader: 'FFFF'"));
  expect(idsWith('warning', state)).toContain('redirects');
  expect(state.warnings[0]?.text).toMatch(/with "redirect" .* and names no leader/);
  expect(state.warnings[0]?.place?.function).toBe('onRequest');
  expect(state.warnings[0]?.stage).toBe('redirects');
});

test('a milestone that cannot be judged does not stop the check', async () => {
  const someFollower = "this.random() < 0.5 ? 'FFFF' : this.peers.find((peer) => peer !== this.leader)";
  const state = await milestonesOf(
    edited('javascript', "type: 'redirect', MID", `$&, leader: ${someFollower}`),
  );
  expect(idsWith('unknown', state)).toContain('redirects');
  expect(idsWith('passed', state)).toContain('replicates');
});

test.each([
  ['== "RequestVote":', 'is "RequestVote":', 'is "RequestVote"', ['SyntaxWarning']],
  ['                self.tick()\n', '$&                break\n', 'break', []],
  ['timeout = self.deadline - time.time()', 'self.socket.recv(65535)\n            continue', 'continue', []],
])('Python without %j gets its line and its warnings', async (right, wrong, line, warnings) => {
  const state = await milestonesOf(edited('python', right, wrong));
  expect(markedLine(state.problem)).toContain(line);
  expect(state.warnings.map(({ text }) => text.split(':')[0])).toEqual(warnings);
});

test('an exception that the program swallows is marked where it is raised', async () => {
  const { main, files } = edited('python', 'msg["lastLogTerm"]', 'msg["last_term"]');
  const code = files[main]!.replace(
    'self.on_request_vote(msg)',
    'try:\n                $&\n            except KeyError:\n                pass',
  );
  const { problem } = await milestonesOf({ main, files: { [main]: code } });
  expect(problem?.excerpt).toMatchObject({
    place: { function: 'on_request_vote' },
    label: expect.stringContaining('raises an exception') as string,
  });
});

test('an exit in an exception handler names the line of that exception', async () => {
  const files = { 'a.py': 'try:\n    {}[1]\nexcept Exception:\n    raise SystemExit(1)' };
  const { problem } = await milestonesOf({ main: 'a.py', files });
  expect(problem?.text).toContain('after catching KeyError from a.py:2');
});

/** Replica 0002 says hello late. Before that, 0000 sends a few messages to 0001, and then runs `more`. */
function withLateHello(seconds: number, more: string): Program {
  const start = [
    `if id == "0002": time.sleep(${seconds})`,
    '$&',
    'if id == "0000":',
    '    time.sleep(0.1)',
    '    for _ in range(20): self.send("0001", "harmless")',
    `    ${more}`,
    'while True: self.socket.recv(65535)',
  ];
  return edited('python', 'self.send(EVERYONE, "hello")', start.join('\n        '));
}

test.each([0, 0.3])('the message that precedes a hello is marked, with a loss rate of %d', async (drops) => {
  const program = withLateHello(0.2, 'for _ in range(20): self.send("0002", "early")');
  const { problems } = await runTest(service, setupOf(program, { test: shortTest({ drops }) }), true);
  expect(problems[0]?.text).toContain('has not said hello yet');
  expect(markedLine(problems[0])).toContain('"early"');
});

test("no lost message is blamed if only a client's request precedes a hello", async () => {
  const lossy = shortTest({ drops: 0.3, lifetime: 8, start_wait: 1, end_wait: 1 });
  const { problems } = await runTest(service, setupOf(withLateHello(6, 'pass'), { test: lossy }), true);
  expect(problems[0]?.text).toContain('The grader counts 1 replica as dead.');
  expect(markedLine(problems[0])).toBe('');
});

test('a hello is only said to be missing up to the time at which the run stopped', async () => {
  const { problem } = await milestonesOf(withLateHello(5, 'self.send("0002", "early")'));
  expect(problem?.text).toMatch(/^No "hello" comes from 0002 by [0-4]\.\d+ s\./);
});

test('a failed test gives the reason for its failure, and earns no tier', async () => {
  const program = edited('javascript', ...NO_SECOND_ELECTION);
  const { verdict, problems } = await runTest(service, setupOf(program, { test: CRASH }), true);
  expect(problems[0]?.text).toMatch(/after 000. crashes .* We see no election/);
  expect(verdict.report.figures.map(({ tier }) => tier)).toEqual([null, null, null, null]);
});

test('lost tiers name the messages, and what the median request waits for', async () => {
  const program = edited(
    'javascript',
    /this.replicate\(\);(?=\s+this.advanceCommit)/,
    "if (command.op === 'no_op') $&",
  );
  const { problems } = await runTest(service, setupOf(program, { test: shortTest() }), true);
  const [messages, latency] = problems;
  expect(
    messages?.details.map(({ text, excerpt }) => `${text} in ${excerpt?.place.function ?? ''}`),
  ).toContainEqual(expect.stringMatching(/^\d+ AppendEntries after a timer in sendEntries$/));
  expect(latency?.text).toMatch(/until a timer makes 000. send AppendEntries/);
  expect(latency?.excerpt?.place.function).toBe('append');
});

const onlyTests = (program: Program) =>
  cs3700Parts(checkOf(program)).filter(({ stages }) => stages[0]?.id === 'tests');
const SEARCH = { id: 'search', title: 'survives' };
const onlySearch = (program: Program) => [searchPart(checkOf(program), planForCs3700({ seeds: 1 }), SEARCH)];

test.each([
  ['test', onlyTests, edited('javascript', ...NO_SECOND_ELECTION)],
  ['schedule', onlySearch, starter('javascript', 'elections')],
])('the next check says whether a failed %s is fixed', async (_, partsOf, broken) => {
  const record = recordFor('');
  await checked(partsOf(broken), record);
  expect(await checked(partsOf(broken), record)).toMatchObject({
    result: 'broken',
    previous: { verdict: 'still fails' },
  });
  expect(await checked(partsOf(COMPLETE), record)).toMatchObject({
    result: 'nothing broke',
    previous: { verdict: 'fixed' },
  });
});

test('another error is progress, and a failure that it hides stays on the list', async () => {
  let record: CheckRecord | undefined;
  function after(...edits: [string, string][]) {
    record = recordFor(JSON.stringify(edits), record);
    return checked(milestoneParts(checkOf(withEdits(...edits))).slice(0, 2), record);
  }

  await after([...NO_SECOND_ELECTION]);
  expect(await after(['this.votes.add(', 'this.vote.add('])).toMatchObject({
    otherFailures: [{ title: 'elects again after a crash' }],
  });

  expect((await after(['this.votes.add(', '\nthis.vote.add('])).previous).not.toHaveProperty('isProgress');
  expect((await after(['this.votes.add(', 'this.votes.push('])).previous).toMatchObject({
    verdict: 'still fails',
    isProgress: true,
  });

  expect(await after()).toMatchObject({ previous: { verdict: 'fixed' }, otherFailures: [] });
});

test('a second check of the same code has new seeds and schedules, and an edit starts over', async () => {
  async function triedWith(record: CheckRecord) {
    const check = checkOf(COMPLETE, record);
    const [tests, trials] = [vi.spyOn(check, 'test'), vi.spyOn(check, 'trial')];
    const parts = cs3700Parts(check).filter(({ stages }) => stages[0]?.id === 'tests');

    await checked([...parts, searchPart(check, planForCs3700({ seeds: 1 }), SEARCH)], record);
    return { seed: tests.mock.lastCall![1].seed, schedule: trials.mock.lastCall![1].plan };
  }

  const record = recordFor('one');
  const [first, second] = [await triedWith(record), await triedWith(recordFor('one', record))];

  expect(second.seed).not.toBe(first.seed);
  expect(second.schedule).not.toEqual(first.schedule);
  expect(await triedWith(recordFor('two', record))).toEqual(first);
});

test("a rule that breaks in a passing milestone gets the search's report, before any test", async () => {
  // The first leader commits its no-op alone, which no client notices.
  const program = withEdits(['copies.length + 1', 'copies.length + (this.commitIndex === 0 ? 3 : 1)']);
  const state = await checked(cs3700Parts(checkOf(program)));

  expect(idsWith('failed', state)).toEqual(['rules']);
  expect(idsWith('not-checked', state)).toEqual(['short-search', 'tests', 'search']);
  expect(state.problem?.bug?.logs).toBeDefined();
  expect(state.problem?.excerpt?.lines.some(({ count }) => count !== undefined)).toBe(true);
  expect(savedReportIn(state.replay!)?.problem.bug).toEqual(state.problem?.bug);
});

test('a rule that was broken earlier comes after the reason for a failure', async () => {
  const { problem } = await checked(onlyTests(starter('javascript', 'elections')));
  expect(problem?.text).toContain('answers a get of');
  expect(problem?.details.at(-1)).toMatchObject({
    text: expect.stringMatching(/^A rule was (also )?broken/) as string,
    excerpt: { place: { file: 'replica.js' } },
  });
});

test('a vote is linked to the failure if it elects a leader without the lost value', async () => {
  const { problem } = await checked(cs3700Parts(checkOf(withEdits(['(byTerm || byIndex) >= 0', 'true']))));
  expect(problem?.details.at(-1)?.text).toMatch(
    /was broken at .*, and (\d+) became the leader at .* without this value: \d+ votes for \1/,
  );
});

test('a false acknowledgement is linked to the failure if its message had the lost value', async () => {
  const program = withEdits(
    ['success = this.takeEntries(msg);', 'if (this.log.length < 20 || this.term > 1) $&'],
    ['rejectHint: this.commitIndex', 'rejectHint: 0'],
  );
  const { problem } = await checked(cs3700Parts(checkOf(program)));
  expect(problem?.details.at(-1)?.text).toMatch(
    /was broken at .*, and (\d+) received this value in that step without storing it: \1 tells/,
  );
});

test('the report of a crash does not claim that we looked for a link to a broken rule', async () => {
  const program = withEdits(
    ['copies.length + 1', 'copies.length + (this.commitIndex === 0 ? 3 : 1)'],
    ['this.log[index]?.term !==', 'this.log[index].term !=='],
  );
  const { problem } = await checked(cs3700Parts(checkOf(program)));
  expect(problem?.text).toContain('throws TypeError');
  expect(problem?.details.at(-1)?.text).toContain('we did not check whether it led to this failure');
});

const cwd = mkdtempSync(join(tmpdir(), 'raft-check-'));
const env = { ...process.env, HOME: cwd, XDG_CACHE_HOME: cwd, LOCALAPPDATA: cwd };
afterAll(() => rmSync(cwd, { recursive: true, maxRetries: 5 }));

const cli = (...args: string[]) => runCli(args, cwd, env);
const write = (name: string, { main, files }: Program): void => writeFileSync(join(cwd, name), files[main]!);

test('the command prints one screen, keeps the run, and notices its fix on a save', async () => {
  write('replica.js', starter('javascript', 'elections'));
  const { stdout, status } = cli('check');
  const lines = stdout.trimEnd().split('\n');
  expect(status).toBe(1);
  expect(stdout).toMatch(
    /ok +elects a leader.*FAIL +replicates before answering.*--> replica\.js:\d+.*Not checked yet/s,
  );
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(lines.at(-2)).toMatch(/^ +node .* serve$/);
  expect(readProgramFile(readFileSync(lines.at(-1)!.trim(), 'utf8'))).toMatchObject({ main: 'replica.js' });

  const child = spawn(process.execPath, [CLI, 'check', '--watch', '--json'], { cwd, env });
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    child.kill();
    await exited;
  });
  const results = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const next = async () => JSON.parse((await results.next()).value as string) as CheckState;
  expect((await next()).previous?.verdict).toBe('still fails');

  write('replica.js', starter('javascript', 'replication'));
  const state = await next();
  expect(state.previous).toEqual({ title: 'replicates before answering', verdict: 'fixed' });
  expect(idsWith('failed', state)).toEqual(['elects-again']);
});

test('the command prints a warning before it goes on to the next run', () => {
  write('warns.js', withEdits(['copies.length + 1', 'copies.length + 2'], [...NO_SECOND_ELECTION]));
  expect(cli('check', 'warns.js').stdout).toMatch(
    /warn +replicates.*warns\.js:\d+ in commit.*FAIL +elects again/s,
  );
});

test('a typo and an option for Go have status 2', () => {
  mkdirSync(join(cwd, 'other'), { recursive: true });
  writeFileSync(join(cwd, 'other', 'typo.js'), 'class {');
  const typo = cli('check', 'other/typo.js');
  expect([typo.status, typo.stdout]).toEqual([2, expect.stringContaining('Does not compile')]);

  const pattern = cli('check', 'other/typo.js', '--run', '3A');
  expect([pattern.status, pattern.stderr]).toEqual([2, expect.stringContaining('--run does not apply')]);
});

test('a search that stalls marks the line of the milestone to fix first', () => {
  write('stalls.js', edited('javascript', 'this.votes.size', 'this.votes.length'));
  const { stdout, stderr } = cli('search', 'stalls.js', '--seeds', '1');
  expect(stderr).toMatch(/Fix this first.*elects a leader/);
  expect(stdout).toMatch(/1\. Agreement at stalls\.js:\d+ in onVote/);
});

test('a search stops if there is a leader, but no client is ever served', () => {
  write(
    'fails.js',
    edited('javascript', '// Gets go', "return this.send({ dst: src, type: 'fail', MID }); //"),
  );
  const found = JSON.parse(cli('search', 'fails.js', '--json', '--out', 'fails.json').stdout) as object;
  expect(found).toMatchObject({
    result: 'broken',
    tried: 1,
    complete: false,
    blamed: { function: 'onRequest' },
  });
});
