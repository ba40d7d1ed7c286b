/** `show` for Python and JavaScript, and the facts that the reports of `check` lead with. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { milestone_test, type RunAnswer, type RunQuestion } from '../../core/pkg/raft_debugger.js';
import { withCounts } from '../../grading/check/counted-bug';
import { fullReportOf } from '../../grading/full-report';
import { blamedPlace } from '../../grading/report';
import type { Program } from '../../../src/files/program';
import type { RecordedRun } from '../../runtimes/replay/replay';
import { CORRECT } from './rafts/rafts';
import { planForCs3700, searched, service, setupOf, testFile } from './run';
import { runCli } from './run-cli';
import { edited } from './wrong-solutions';

async function recorded(program: Program): Promise<RecordedRun> {
  const run = { setup: setupOf(program, { test: testFile({ requests: 20, mix: 0 }) }), actions: [] };
  const trace = await service.traceOf(run, 3_000_000);
  return { ...run, trace };
}

async function asked(run: RecordedRun, question: RunQuestion): Promise<RunAnswer> {
  const answer = await service.ask(run, question);
  if ('error' in answer) throw new Error(answer.error);
  return answer;
}

function lineWith({ main, files }: Program, text: string): string {
  return `${main}:${files[main]!.split('\n').findIndex((line) => line.includes(text)) + 1}`;
}

const NEVER_COMMITS = {
  python: edited('python', 'self.is_majority(copies)', 'copies > 3'),
  javascript: edited('javascript', 'this.isMajority(copies.length + 1)', 'copies.length + 1 > 3'),
};

describe.each([
  ['python', 'commit_index', 'advance_commit'],
  ['javascript', 'commitIndex', 'advanceCommit'],
] as const)('a leader in %s that never commits', (language, commitIndex, advance) => {
  const program = NEVER_COMMITS[language];
  let run: RecordedRun;
  beforeAll(async () => {
    run = await recorded(program);
  }, 600_000);

  test('a line has its values, and its step can be walked', async () => {
    const last = (await asked(run, { what: lineWith(program, '> 3') })).events.at(-1)!;
    expect(last.text).toMatch(/^false: 3 > 3/);

    const { summary, walk } = await asked(run, { what: `@${last.when.step}` });
    expect(summary).toContain('AppendEntriesResponse from');
    expect(walk.map(({ note }) => note).join()).toContain('false: 3 > 3');
    expect(walk.map(({ text }) => text).join()).toMatch(/\d+ more rounds of the loop/);
  });

  test('a variable that is never written leads to the condition in a caller', async () => {
    const { replica } = (await asked(run, { what: advance })).events[0]!.when;
    const { summary, excerpts } = await asked(run, { what: commitIndex, replica, from: '2s' });
    expect(summary).toContain('which never ran');
    expect(excerpts[1]?.place.function).toBe(advance);
    expect(excerpts[1]?.lines.map(({ note }) => note).join()).toContain('always false; last 3 > 3');
  });

  test('a value enters every log, and no store', async () => {
    const write = (await asked(run, { what: 'log' })).events.at(-1)!;
    const [, value] = /value'?: .(\w{8})/.exec(write.text)!;
    const { summary } = await asked(run, { value: value! });
    expect(summary).toContain('log on 0000, 0001 and 0002');
    expect(summary).not.toContain('store');
  });

  test('a time has the variables of that moment', async () => {
    const { table, waits } = await asked(run, { what: '100ms' });
    expect(table).toContainEqual(['term', '0', '0', '0']);
    expect(waits.map(({ place }) => place.function)).toEqual(language === 'python' ? ['run'] : []);
  });

  test('another run gives no answer', async () => {
    const other = { ...run, setup: { ...run.setup, seed: 2 } };
    await expect(asked(other, { what: advance })).rejects.toThrow('The replay differs');
  });
});

const DESIGNS = CORRECT.filter(({ name }) => /forwarding|snapshots/.test(name));

test.each(DESIGNS)('watching every line keeps the run of $name', async ({ program }) => {
  const run = await recorded(program);
  const { summary } = await asked(run, { what: `@${run.trace.steps - 1}` });
  expect(summary).toContain(`@${run.trace.steps - 1}`);
});

const RAISES = `
class Message:
    def __init__(self):
${'        self.entries = []\n'.repeat(30)}
def handle():
    entries = Message().entries
    if len(entries) < 1:
        Message()
    return entries[3]
handle()
`;

test('a step keeps its condition between long calls, and says that it raised', async () => {
  const run = await recorded({ main: 'a.py', files: { 'a.py': RAISES } });

  const { summary, walk } = await asked(run, { what: '@0' });
  expect(summary).toMatch(/the program raises IndexError.*\(a\.py:39\)/);
  expect(walk.map(({ note }) => note)).toContain('true: 0 < 1');

  const { leftOut } = await asked(run, { what: 'entries' });
  expect(leftOut.join()).toContain('is also set at a.py:36');
});

/** Each use of the probe changes how long the program waits, and so the trace hash. */
const COUNTS_READS = {
  'a.py': `
import time
uses = 0
def use(result):
    global uses
    uses += 1
    return result
class Probe(list):
    def __bool__(self): return use(True)
    def __gt__(self, other): return use(self)
    def __iter__(self): return use(iter([]))
    def __repr__(self): return use('')
    size = property(lambda self: use(1), lambda self, value: None)
def work(probe):
    """Stays the docstring."""
    if probe and probe > 1:
        probe.size += 1
    kept = probe > 1 and probe
    return len(work.__doc__) + (kept is probe)
time.sleep(work(Probe()) + uses)`,
  'a.js': `
let uses = 0;
function work(probe) {
  rounds: for (const _ of [1]) if (probe && probe > 0) probe.size++; else continue rounds;
  switch (probe.size) { case 0: case 1: uses += 10 }
  const kept = probe > 0 && probe;
  return(20 + (kept === probe));
}
class Replica extends Server {
  probe = { get size() { uses++; return 1; }, set size(_) {}, valueOf: () => ++uses };
  constructor() { super(); this.tick(); }
  tick() { this.setTimer(work(this.probe) * 100 + uses); }
}`,
};

test.each(Object.entries(COUNTS_READS))(
  'reading the values of %s runs none of its code',
  async (main, code) => {
    const run = await recorded({ main, files: { [main]: code } });
    expect((await asked(run, { what: 'work' })).events[0]?.text).toContain('returned 21');
    expect((await asked(run, { what: '@0' })).walk.length).toBeGreaterThan(5);
    expect((await asked(run, { value: 'nothing' })).events).toEqual([]);
  },
);

/** These replicas keep such objects in their variables, and change them in each step. */
const KEEPS_PROBES = {
  'a.py': `
import time
uses = [0]
def use(result):
    uses[0] += 1
    return result
class Entry:
    __slots__ = ('text', 'unset')
    def __init__(self): self.text = 'needle'
    def __eq__(self, other): return use(False)
    def __hash__(self): return use(1)
    def __getattr__(self, name): return use(None)
class Log(list):
    def __eq__(self, other): return use(False)
    def __iter__(self): return use(iter([]))
class Peer:
    def __getattribute__(self, name): return use(object.__getattribute__(self, name))
class Replica(Peer):
    def run(self):
        self.term, self.last, self.log, self.acks = 0, None, Log([None]), {}
        while True:
            time.sleep(0.1 + uses[0] / 1e6)
            self.last = self.log[0] = Entry()
            self.acks[self.last] = [Log(), {self.last}, Peer()]
            self.peer = Peer()
Replica().run()`,
  'a.js': `
let uses = 0;
class Log extends Array { constructor() { super(); uses++; } *[Symbol.iterator]() { uses++; } }
class Acks extends Map { get size() { return uses++; } *[Symbol.iterator]() { uses++; } }
const traps = new Proxy({}, { get: () => void uses++ });
class Replica extends Server {
  log = new Proxy([], traps);
  peer = Proxy.revocable(new Proxy({ term: 1 }, traps), traps).proxy;
  acks = new Acks();
  constructor() { super(); this.tick(); }
  tick() {
    this.log.push(['needle', new Log(), this.peer, Object.create({ get term() { return uses++; } })]);
    this.setTimer(100 + uses);
  }
}`,
};

test.each(Object.entries(KEEPS_PROBES))(
  'following the variables of %s runs none of its code',
  async (main, code) => {
    const run = await recorded({ main, files: { [main]: code } });
    expect((await asked(run, { value: 'needle' })).summary).toContain('log on 0000');
    expect((await asked(run, { what: 'log' })).events.at(-1)?.text).toContain('needle');
    expect((await asked(run, { what: '1s' })).table.flat()).toContain('acks');
  },
);

const SAME_NAMES = {
  'a.py': `
import time
class Follower:
    def handle(self): return 1
    def vote(self): pass
class Leader:
    def handle(self): return 2
Follower().handle()
time.sleep(9)`,
  'a.js': `
class Follower { handle() {} vote() {} }
class Leader { handle() { return 2; } }
class Replica extends Server { result = new Follower().handle(); }`,
};

test.each(Object.entries(SAME_NAMES))('methods in %s are told apart by their class', async (main, code) => {
  const run = await recorded({ main, files: { [main]: code } });

  await expect(asked(run, { what: 'handle' })).rejects.toThrow('Follower.handle and Leader.handle');
  expect((await asked(run, { what: 'Follower.handle' })).events).toHaveLength(3);
  expect((await asked(run, { what: 'Leader.handle' })).summary).toContain('never');
  await expect(asked(run, { what: 'Leader.vote' })).rejects.toThrow('Did you mean Follower.vote?');
});

test('a change through another name does not get the line before or after it', async () => {
  const code = `import time
class Replica:
    def run(self):
        self.term, self.log, self.newest = 0, [], {}
        time.sleep(1)
        self.log.append(self.newest)
        self.newest["term"] = 1
        self.log.append(2)
        time.sleep(9)
Replica().run()`;
  const run = await recorded({ main: 'a.py', files: { 'a.py': code } });

  const { events } = await asked(run, { what: 'log', replica: '0000', from: '0.5s' });
  expect(events.map(({ text, place }) => [text, place?.line])).toEqual([
    ['log[0] = {}', 6],
    ["log[0]: {} → {'term': 1}", undefined],
    ['log[1] = 2', 8],
  ]);
});

test.each(
  Object.entries({
    'a.py': 'import time\nfor n in (5, 1, 6, 2):\n    if n > 3: pass\ntime.sleep(9)',
    'a.js':
      'class Replica extends Server { constructor() { super();\nfor (const n of [1, 5, 6, 2])\nif (n > 3) this.n = n; } }',
  }),
)('a condition in %s that goes both ways in one step has its last values', async (main, code) => {
  const run = await recorded({ main, files: { [main]: code } });
  const { excerpts } = await asked(run, { what: `${main}:3`, replica: '0' });
  expect(excerpts[0]?.lines.map(({ note }) => note)).toContain('false 2 of 4 times; when last false, 2 > 3');
});

const [WITHOUT_FAULTS, WITH_CRASH] = [0, 1];

async function problemOf(program: Program, nth: number) {
  const { problem } = await service.milestones(setupOf(program, { test: milestone_test(nth)!.text }), nth);
  return { ...problem!, path: problem!.details.map(({ text }) => text).join(' ') };
}

test('a value that was never applied marks the line that went past it', async () => {
  const program = edited('javascript', 'this.commit(Math.min(', 'this.commitIndex = (Math.min(');
  const { excerpt, path } = await problemOf(program, WITH_CRASH);
  expect(path).toMatch(/was in log\. We never saw it in store/);
  expect(excerpt?.place.function).toBe('takeEntries');
  expect(excerpt?.label).toMatch(/^commitIndex went from \d+ to \d+/);
});

test('a value that was removed marks that line, and the answer is quoted as it was sent', async () => {
  const { main, files } = edited('javascript', '  becomeLeader() {', '$& this.store.clear();');
  const program = { main, files: { [main]: files[main]!.replace("?? ''", '?? []') } };
  const { text, excerpt } = await problemOf(program, WITH_CRASH);
  expect(text).toContain('with [], but');
  expect(excerpt?.place.function).toBe('becomeLeader');
  expect(excerpt?.label).toContain('left store');
});

test('a value that was never stored marks no line, and leads to the step that received it', async () => {
  const program = edited('javascript', '  takeEntries(msg) {', '$& if (msg) return true;');
  const { excerpt, next } = await problemOf(program, WITH_CRASH);
  expect(excerpt?.role).toBe('context');
  expect(next?.[0]?.arguments[0]).toMatch(/^@\d+$/);
});

test('requests that restart the timer are named, with the timeout and the longest silence', async () => {
  const redirects =
    "if (this.role === 'follower' && msg.MID) { this.resetTimer(); return this.onRequest(msg); }";
  const { text } = await problemOf(edited('javascript', '  receive(msg) {', `$& ${redirects}`), WITH_CRASH);
  expect(text).toMatch(/its wait never times out.*timeout is 6\d\d ms.*silence .* is \d+ ms/);
});

test('a follower that has redirected a put also counts as reached by its entry', async () => {
  const ignores = '$& if (msg.entries.some(({ key }) => key)) return this.resetTimer();';
  const { text } = await problemOf(edited('javascript', '  onAppendEntries(msg) {', ignores), WITHOUT_FAULTS);
  expect(text).toContain('which reaches 4 replicas');
});

test('a rejection leads to the condition in a helper, with the values of that message', async () => {
  const program = edited(
    'javascript',
    '  takeEntries(msg) {',
    '$&\nif (msg.entries.some(({ key }) => key) && this.log.length > 1) {\nreturn false;\n}',
  );
  const { text, more } = await problemOf(program, WITHOUT_FAULTS);
  expect(text).toContain('most responses reject it');
  expect(more?.[0]?.place.function).toBe('takeEntries');
  expect(more?.[0]?.lines[0]?.note).toMatch(/^true 1 of \d+ times; when last true, 2 > 1/);
});

/** A second evaluation of the index would give another number. */
const BAD_INDEXES = {
  'a.py': `import socket  # SOCK_DGRAM, hello
logs, wanted = [[1, 2]], [9, 5]
logs[0][0] += (${'\n'.repeat(6)}logs[0][wanted.pop() - 1])`,
  'a.js': `class Replica extends Server { constructor() { super();
const logs = [[1, 2]], wanted = [9, 5];
const entry = logs[7] ?? logs[0][wanted.pop() - 1];
this.term = entry.term; } }`,
};

test.each(Object.entries(BAD_INDEXES))('an error in %s has the index and the length', async (main, code) => {
  const { excerpt } = await problemOf({ main, files: { [main]: code } }, WITHOUT_FAULTS);
  expect(excerpt?.facts[0]).toBe(
    `On line ${main === 'a.py' ? 9 : 3}, the index was 4, but the length of \`logs[0]\` was 2.`,
  );
});

test.each(['reverse()', 'slice(-1)'])(
  'entries that are sent after %s are blamed on the leader',
  async (call) => {
    const program = edited('javascript', 'first + BATCH)', `$&.${call}`);
    const { found } = await searched(program, planForCs3700({ seeds: 5 }));
    expect(blamedPlace(found!.fault)?.function).toBe('sendEntries');
  },
);

test('a stall that the search finds leads with the condition in the way', async () => {
  const program = edited('javascript', /(?<=(?:===|case) )'RequestVoteResponse'/, "'VoteResponse'");
  const stall = (await searched(program, planForCs3700({ seeds: 1 }))).found!;
  const { found } = await withCounts(stall, program, (...args) => service.annotate(...args));

  const { place, lines } = fullReportOf(found, program.files)!.excerpts[0]!;
  expect(lines.find(({ number }) => number === place.line)?.text).toContain("'VoteResponse'");
});

const firstQuestionIn = (report: string): string[] =>
  /Look closer:.*\n.* (show .*)/.exec(report)![1]!.replaceAll('"', '').split(' ');

test('the command answers what a report suggests, also after an edit', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'raft-show-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, maxRetries: 5 }));
  const cli = (...args: string[]) =>
    runCli(args, cwd, { ...process.env, HOME: cwd, XDG_CACHE_HOME: cwd, LOCALAPPDATA: cwd });
  expect(cli('show', 'log').stderr).toContain('Run check or test first');

  const { main, files } = edited('javascript', 'this.isMajority(this.votes.size)', 'this.votes.size > 5');
  writeFileSync(join(cwd, main), files[main]!);
  const report = cli('check').stdout;
  expect(report).toMatch(/4× .*» always false; last 5 > 5/);

  writeFileSync(join(cwd, main), `// An edit\n${files[main]!}`);
  const suggested = firstQuestionIn(report);
  expect(cli(...suggested).stdout).toMatch(/You have edited.*ran 4 times.*false: 5 > 5.*Look closer/s);

  const { status, stdout } = cli('show', 'vote', '--json');
  expect([status, JSON.parse(stdout)]).toEqual([
    2,
    { error: expect.stringContaining('Did you mean votes') as string },
  ]);
});

test('search stores its first bug, and does not quote a list as if it were a string', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'raft-show-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, maxRetries: 5 }));
  const cli = (...args: string[]) =>
    runCli(args, cwd, { ...process.env, HOME: cwd, XDG_CACHE_HOME: cwd, LOCALAPPDATA: cwd }).stdout;

  const { main, files } = edited('javascript', /this\.store\.get\([\w.]+\) \?\? ''/, '[]');
  writeFileSync(join(cwd, main), files[main]!);
  const report = cli('search', main, '--seeds', '1');
  expect(report).toContain('with [],');
  expect(report).not.toContain('"[]"');

  const suggested = firstQuestionIn(report);
  expect(cli(...suggested)).toMatch(/ran (once|\d+ times)/);
});
