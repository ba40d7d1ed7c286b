/** A program that takes more and more is stopped, with its line. */
import { expect, test } from 'vitest';
import { starter } from '../../runtimes/starters';
import { judged, testFile, tried } from './run';

const faultOf = async (main: string, code: string) =>
  (await judged({ main, files: { [main]: code } }, testFile())).fault;

const inTick = (line: string): string => `const kept = [];
class Replica extends Server {
  all = [0]; byKey = new Map(); constructor() { super(); this.tick(); }
  tick() { this.setTimer(10);
    ${line}
  }
}`;

test.each([
  'for (let n = 0; ; n++) this.all.push({ term: n, value: "v".repeat(900) });',
  'for (let n = 0; ; n++) this.byKey.set(n, new Uint8Array(1e6));',
  'for (let n = 0; ; n++) { const block = new Array(1e5).fill(n); kept[n] = block; }',
  'while (true) this.all = new Uint8Array(2 * this.all.length);',
  'while (true) try { this.all.push(new ArrayBuffer(1e7)); } catch {}',
  'this.all.push(new Uint8Array(1e7));',
  'kept.push(new Uint8Array(1e7));',
])('JavaScript is stopped at its limit of memory: %s', async (line) => {
  expect(await faultOf('a.js', inTick(line))).toMatchObject({
    cause: 'memory',
    text: expect.stringContaining('100 MB') as string,
    place: { line: 5 },
  });
});

test('what a JavaScript program has dropped does not count', async () => {
  const fault = await faultOf('a.js', inTick('this.all.push(new Uint8Array(1e6)); this.all.shift();'));
  expect(fault?.name).not.toBe('Error');
});

test('measuring what is stored keeps the values and the names of functions', async () => {
  const line =
    'let f; f = () => 0; kept.push((1, 2), ...[3]); kept[2] ??= 4; throw new Error(f.name + kept);';
  expect((await faultOf('a.js', inTick(line)))?.text).toContain('f2,3,4');
});

test.each([
  ['while True: kept.append(bytes(10**7))', /MemoryError \(the limit is 500 MB/],
  ['while True: kept.append(bytes(10**7)); time.sleep(0.01)', /MemoryError \(the limit is 500 MB/],
  [
    'threading.Thread(target=lambda: [bytes(10**7) for _ in iter(int, 1)]).start(); time.sleep(9)',
    /MemoryError/,
  ],
  ['while True: print("x" * 10**6, file=log)', /File too large/],
  ['while True: threading.Thread(target=time.sleep, args=(9,)).start()', /limit is 500 threads/],
  ['while True: threading.Thread(target=int).start()', /starts 2000 threads/],
])('Python is stopped at its limit: %s', async (line, text) => {
  const start =
    'import threading, time\nkept = []; kept.append(kept); log = open("log", "a")  # SOCK_DGRAM hello\n';
  const fault = await faultOf('a.py', start + line);
  expect([fault?.text, fault?.place?.line]).toEqual([expect.stringMatching(text), 3]);
});

test('endless printing with timestamps is stopped at its line', async () => {
  const { main, files } = starter('python', 'complete');
  const code = files[main]!.replace(/^ {4}def receive\(.*\n/m, '$&        while True: print(time.time())\n');
  expect(await faultOf(main, code)).toMatchObject({
    text: expect.stringContaining('prints endlessly') as string,
    place: { line: code.slice(0, code.indexOf('while True: print')).split('\n').length },
  });
});

test('a restart gives a Python process a large file back, which counts against no limit', async () => {
  const { main, files } = starter('python', 'complete');
  const grows =
    'import time\nwith open("big", "ab") as big:\n  while big.tell() < 3e7: big.write(bytes(10**7)); time.sleep(0.01)\n';
  const actions = (['crash', 'restart'] as const).map((what, nth) => ({
    at: 1e6 + nth,
    action: { do: what, replica: 'S1' },
  }));
  const schedule = { protocol: { name: 'course' as const, amongOurs: true }, seed: 1, replicas: 3, actions };
  expect(await tried({ main, files: { [main]: grows + files[main]! } }, schedule)).toBeNull();
});

test('the next run has that memory back', async () => {
  await faultOf('a.py', 'kept = []; kept.append(kept)\nwhile True: kept.append(bytes(10**7))');
  const { main, files } = starter('python', 'complete');
  const fault = await faultOf(main, `ballast = bytes(5 * 10**7)\n${files[main]!}`);
  expect(fault?.name).not.toBe('Error');
});
