/** The runtimes' `watch` and `traces`, in a cluster of three with a network of its own. */
import { fileURLToPath } from 'node:url';
import { loadPyodide } from 'pyodide';
import { describe, expect, test } from 'vitest';
import { apply, type Variables } from '../../../src/engine/playback/variables';
import type { Launch, Output, GuestStep } from '../../runtimes/guest';
import { languageOf, type Program } from '../../../src/files/program';
import { javascriptGuest } from '../../runtimes/javascript/runtime';
import { Python } from '../../runtimes/python/runtime';
import { PYTHON_FOLDER } from '../../../src/share/python-files';
import { CORRECT } from './rafts/rafts';

const indexURL = fileURLToPath(new URL(`../../../dist/${PYTHON_FOLDER}`, import.meta.url));
const python = await Python.load(loadPyodide, { indexURL });

const IDS = ['0000', '0001', '0002'];

type Options = Partial<Pick<Launch, 'records' | 'watch' | 'traces'>>;
type Taken = GuestStep & { id: string; now: number };

/** Runs for some seconds. From the second second on, a client sends a put to everyone every 100 ms. */
async function run(program: Program, options: Options, seconds = 3): Promise<Taken[]> {
  const guest = languageOf(program) === 'python' ? python.guest(program) : javascriptGuest(program);
  const processes = IDS.map((id, seed) =>
    guest.start({ id, peers: IDS.toSpliced(seed, 1), seed, now: 0, records: false, ...options }),
  );
  const wakes = IDS.map(() => 0);
  const queue: { at: number; to: number; text: string }[] = [];
  for (let at = 1e6; at < seconds * 1e6; at += 1e5) {
    const put = { src: 'C1', leader: 'FFFF', type: 'put', key: `k${at % 7}`, value: `${at}` };
    IDS.forEach((dst, to) =>
      queue.push({ at, to, text: JSON.stringify({ ...put, dst, MID: `${at}-${to}` }) }),
    );
  }
  const steps: Taken[] = [];
  for (;;) {
    const due = queue.sort((one, other) => one.at - other.at)[0]?.at ?? Infinity;
    const now = Math.min(due, ...wakes);
    if (now > seconds * 1e6) break;
    const { to, text = null } = now === due ? queue.shift()! : { to: wakes.indexOf(now) };
    const step = await processes[to]!.step(now, text);
    steps.push({ ...step, id: IDS[to]!, now });
    if (step.output.some(([type]) => type === 'exit' || type === 'stuck')) break;
    wakes[to] = step.wake;
    for (const sent of sendsIn(step)) {
      const { dst, type } = JSON.parse(sent) as Record<string, string>;
      for (const [other, id] of IDS.entries())
        if (type !== 'hello' && other !== to && [id, 'FFFF'].includes(dst!))
          queue.push({ at: now + 2000, to: other, text: sent });
    }
  }
  for (const process of processes) await process.kill(false);
  return steps;
}

const sendsIn = ({ output }: GuestStep): string[] =>
  output.flatMap((one) => (one[0] === 'send' ? one[1] : []));
const behaviour = (steps: Taken[]) => steps.map((step) => [step.id, step.now, step.wake, sendsIn(step)]);
const workOf = (steps: Taken[]): number => steps.reduce((sum, { work = 0 }) => sum + work, 0);

/** The variables of the process after each step. */
function states(steps: Taken[], names?: string[]): Record<string, unknown>[] {
  const all = new Map<string, Variables>(IDS.map((id) => [id, new Map()]));
  return steps.map(({ id, output }) => {
    const variables = all.get(id)!;
    for (const one of output)
      if (one[0] === 'variables') for (const change of one[1]) apply(variables, change);
    const shown = [...variables.values()].filter(({ name }) => names?.includes(name) ?? true);
    return Object.fromEntries(
      shown.map(({ name, text, items }) => [name, items ? Object.fromEntries(items) : text]),
    );
  });
}

/** The last process's outputs after its first step, as "what line function<caller". */
function story(steps: Taken[]): string[] {
  const describeOutput = (output: Output): string[] => {
    if (output[0] === 'reads-back' || output[0] === 'synced' || output[0] === 'print') return [];
    const what = output[0] === 'variables' ? output[1].map(({ name }) => name).join() : output[0];
    const places = output[2] ? [output[2], ...(output[2].callers ?? [])] : [];
    return [`${what} ${places.map((place) => `${place.function}:${place.line}`).join(' < ')}`];
  };
  const own = steps.filter(({ id }) => id === steps.at(-1)!.id);
  return own.slice(1).flatMap(({ output }) => output.flatMap(describeOutput));
}

describe.each([
  ['python-pre-vote-read-index', 'threaded.py', ['current_term', 'my_vote', 'log_entries', 'last_committed']],
  ['javascript-snapshots', 'nested.js', ['node.stable.curTerm', 'node.stable.entries', 'node.commitLength']],
])('%s', (name, file, watch) => {
  const { program } = CORRECT.find((one) => one.name === name)!;

  test('watching and tracing change neither the run, nor its work, nor the state after a step', async () => {
    await run(program, {});
    const plain = await run(program, {});
    const watched = await run(program, { watch });
    const recorded = await run(program, { watch, records: true });
    const traced = await run(program, { watch, records: true, traces: true });
    const onlyTraced = await run(program, { watch, traces: true });
    for (const steps of [watched, recorded, traced, onlyTraced])
      expect(behaviour(steps)).toEqual(behaviour(plain));
    // Python looks once in about 50 calls, and its optimiser saves some of them.
    for (const steps of [watched, recorded, traced, onlyTraced])
      expect(Math.abs(workOf(steps) / workOf(plain) - 1)).toBeLessThan(0.05);
    expect(Object.keys(states(watched)[0]!)).toEqual(watch);
    expect(states(recorded, watch)).toEqual(states(watched));
    expect(states(onlyTraced)).toEqual(states(watched));
    expect(states(traced)).toEqual(states(recorded));
    expect(story(traced).length).toBeGreaterThan(100);
    expect(story(traced).filter((line) => line.endsWith(' '))).toEqual([]);
    const first = traced.flatMap(({ output }) => output).findLast(([type]) => type === 'send');
    expect(first?.[2]).toMatchObject({ file });
  });
});

const HEAD = 'import socket, sys, threading, time; sock = socket.socket(type=socket.SOCK_DGRAM)';
const inPython = (code: string, files = {}): Program => ({
  main: 'main.py',
  files: { 'main.py': HEAD + code, ...files },
});
const inJavaScript = (code: string): Program => ({ main: 'main.js', files: { 'main.js': code } });

test('Python: each change and send has its line, in order', async () => {
  const program = inPython(`
class Replica:
  def __init__(self): self.term, self.log, self.seen = 0, [{}], 0
  def next_term(self):
    self.seen += 1
    return self.term + 1
  def run(self):
    time.sleep(0.1)
    self.term = self.next_term()
    self.log += [
      {'term': 1}]
    sock.sendto(b'{}', ('localhost', int(sys.argv[1])))
    entry = self.log[0]
    entry['acks'] = 2
    del self.log[1:]
    time.sleep(99)
Replica().run()`);
  expect(story(await run(program, { records: true, traces: true }, 1))).toEqual([
    'seen next_term:5 < run:9 < <module>:17',
    'term run:9 < <module>:17',
    'log run:10 < <module>:17',
    'send run:12 < <module>:17',
    'log run:14 < <module>:17',
    'log run:15 < <module>:17',
  ]);
});

test('JavaScript: each change and send has its line, in order', async () => {
  const program = inJavaScript(`export class Replica extends Server {
  state = { term: 0, log: [{}] }; seen = 0; constructor() { super(); this.setTimer(100) }
  nextTerm() { this.seen++
    return(this.state.term + 1) }
  tick() {
    this.state.term = this.nextTerm()
    ;[1].forEach((term) => {
      this.state.log.push({ term }) })
    if (this.seen) this.send({ term: [1].map((n) => ({ n })) }); else return
    const [entry] = this.state.log
    entry.acks = 2
    outer: for (;;) switch (1) { case 1: this.state.log.length = 1; break outer }
  }
}`);
  expect(story(await run(program, { records: true, traces: true }, 1))).toEqual([
    'seen nextTerm:3 < tick:6',
    'state.term tick:6',
    'state.log tick:8',
    'send tick:9',
    'state.log tick:11',
    'state.log tick:12',
  ]);
});

test.each([
  [inPython('\ndef f(): {}[1]\ndef g(): time.sleep(0.1); f()\ng()'), 'exit f:2 < g:3 < <module>:4'],
  [inPython('\ndef f():\n while True: n = 1\ntime.sleep(0.1); f()'), 'stuck f:3 < <module>:4'],
  [
    inJavaScript(
      'class Replica extends Server { t = this.setTimer(1)\nf() { throw 1 }\ntick() { this.f() } }',
    ),
    'exit f:2 < tick:3',
  ],
  [
    inJavaScript(
      'class Replica extends Server { t = this.setTimer(1)\nf() { for (;;) this.t++ }\ntick() { this.f() } }',
    ),
    'stuck f:2 < tick:3',
  ],
])('a failure has its function and callers, traced or not: %#', async (program, expected) => {
  for (const traces of [false, true])
    expect(story(await run(program, { traces, records: traces }, 1))).toContain(expected);
});

const LOOP = (term: string, log: string, indent = ''): string =>
  `\n${indent}while True:\n${indent} time.sleep(0.3)\n${indent} ${term} += 1\n${indent} ${log}.append(1)`;
const STATE = '\nclass State:\n def __init__(self): self.term, self.log = 0, []';

test.each<[string, string, string, object?]>([
  ['globals', '', `\nterm, log = 0, []${LOOP('term', 'log')}`],
  ['locals', '', `\ndef main():\n term, log = 0, []${LOOP('term', 'log', ' ')}\nmain()`],
  ['a dict', 'state.', `\nstate = {'term': 0, 'log': []}${LOOP("state['term']", "state['log']")}`],
  ['a class', 'State.', `\nclass State: term, log = 0, []${LOOP('State.term', 'State.log')}`],
  ['a module', 'raft.', `\nimport raft${LOOP('raft.term', 'raft.log')}`, { 'raft.py': 'term, log = 0, []' }],
  [
    'a nested object',
    'state.',
    `${STATE}\nclass Node:\n def run(self):\n  self.state = State()${LOOP('self.state.term', 'self.state.log', '  ')}\nNode().run()`,
  ],
  [
    'an object that is built after a wait, beside a larger one',
    '',
    `${STATE}\nclass Link:\n def __init__(self): self.a = self.b = self.c = 0; time.sleep(0.01)\nlink = Link(); s = State()${LOOP('s.term', 's.log')}`,
  ],
  [
    'an object that only a thread knows',
    '',
    `${STATE}\ndef work(s):${LOOP('s.term', 's.log', ' ')}\nthreading.Thread(target=work, args=[State()]).start()`,
  ],
  [
    'an object that is replaced',
    '',
    `${STATE}\n def next(self):\n  time.sleep(0.3); s = State(); s.term, s.log = self.term + 1, self.log + [1]; return s\ndef main():\n s = State()\n while True: s = s.next()\nmain()`,
  ],
])('Python: state in %s is found, watched and traced', async (_, prefix, code, files = {}) => {
  const watch = [`${prefix}term`, `${prefix}log`];
  const last = { [watch[0]!]: '3', [watch[1]!]: { 0: '1', 1: '1', 2: '1' } };
  const program = inPython(code, files);
  expect(states(await run(program, { watch }, 1)).at(-1)).toEqual(last);
  const traced = await run(program, { watch, traces: true }, 1);
  expect(states(traced).at(-1)).toEqual(last);
  expect(story(traced).at(-1)).toMatch(/log \S+:\d/);
  // Without a name to watch, variables are reported when a datagram arrives.
  expect(states(await run(program, { records: true }, 1.1), watch).at(-1)).toEqual(last);
});

test('Python: a class as a value keeps its name, and an object from before the replica is given up', async () => {
  const program = inPython(`
class Leader: pass
class Saved:
  def __init__(self): self.term, self.log = 1, []
class Replica:
  def run(self, saved):
    self.role, self.term, self.log, self.clock = Leader, saved.term + 1, [], time
    time.sleep(99)
saved = Saved()
time.sleep(0.1)
Replica().run(saved)`);
  const last = states(await run(program, { records: true }, 1.1)).at(-1);
  expect(last).toMatchObject({ role: 'Leader', term: '2', clock: 'time' });
});
