import { expect, test } from 'vitest';
import { variablesAt } from '../../../src/engine/playback/views';
import { goTo, printed, staged } from './run';

const CS3700 = `import json, select, socket, sys, time
me, began = sys.argv[2], time.time()
sock = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
def send(dst, type): sock.sendto(json.dumps(dict(src=me, dst=dst, leader='FFFF', type=type)).encode(), ('localhost', int(sys.argv[1])))
def clock(): return round(time.time() - began, 1)
send('FFFF', 'hello')
`;

/** Line 1 of the program is its import; the code begins with a line break. */
const python = (code: string, files = {}) => ({
  main: 'main.py',
  files: { 'main.py': `from course import *${code}\ntime.sleep(99)`, 'course.py': CS3700, ...files },
});

const ran = async (code: string, files = {}, seed = 1) =>
  goTo(await staged(python(code, files), { seed }), 1.5);

test.each([
  ['blocks', 'sock.recv(999)'],
  ['selects', 'select.select([sock], [], [], 9)'],
  ['polls in a busy loop', 'while not select.select([sock], [], [], 0)[0]: pass'],
  ['polls and naps', 'while not select.select([sock], [sock], [])[0]: time.sleep(0.0001)'],
  [
    'never blocks',
    'sock.setblocking(False)\nwhile True:\n try: sock.recv(999); break\n except BlockingIOError: pass',
  ],
  [
    'times out',
    'sock.settimeout(0.07)\nwhile True:\n try: sock.recv(999); break\n except socket.timeout: pass',
  ],
  [
    'uses selectors',
    'import selectors\ns = selectors.DefaultSelector()\ns.register(sock, 1)\nassert s.select()',
  ],
  [
    'spins on a variable',
    'import threading\ngot = []\nthreading.Thread(target=lambda: got.append(sock.recv(99))).start()\nwhile not got: pass',
  ],
])('a program that %s gets its datagram at once', async (_, waits) => {
  const { playbackIndex } = await ran(
    `\nif me == '0001': time.sleep(0.5); send('0000', 'ping')\n${waits}\nprint('got it')`,
  );
  expect(playbackIndex.lines.map(({ text }) => text)).toEqual([expect.stringContaining('0000: got it')]);
  expect(playbackIndex.lines[0]!.at - playbackIndex.messages[0]!.arrives).toSatisfy(
    (us: number) => us >= 0 && us < 200,
  );
});

test('time passes for loops that watch the clock or count their naps', async () => {
  const player = await ran(`
import datetime
end = datetime.datetime.now() + datetime.timedelta(seconds=0.5)
while datetime.datetime.now() < end: pass
print(clock())
for _ in range(100): time.sleep(0.002)
print(clock())`);
  expect(printed(player)).toEqual(['0.5', '0.7']);
});

test('threads, timers, queues and pools run in virtual time, and an error ends only its thread', async () => {
  const player = await ran(`
import threading, queue, concurrent.futures
box, event = queue.Queue(), threading.Event()
threading.Timer(0.3, box.put, ['timer']).start()
threading.Thread(target=lambda: 1 / 0).start()
print(box.get(), clock())
print(event.wait(0.2), clock())
with concurrent.futures.ThreadPoolExecutor(2) as pool: list(pool.map(time.sleep, [0.4, 0.4]))
print(clock(), threading.active_count())`);
  expect(printed(player)).toEqual(['timer 0.3', 'False 0.5', '0.9 1']);
  expect(player.playbackIndex.violations[0]?.text).toContain(
    'raises ZeroDivisionError: division by zero. (main.py:5)',
  );
});

test('a thread that spins with a lock lets others have it', async () => {
  const player = await ran(`
import threading
lock = threading.Lock()
def spin():
  while spins:
    with lock: time.time()
spins = True
for _ in 'ab': threading.Thread(target=spin).start()
time.sleep(0.1)
with lock: print('got it')
spins = False
time.sleep(60)`);
  expect(printed(player)).toEqual(['got it']);
});

test('each process has its own arguments, modules and logging', async () => {
  const code = `
import argparse, logging
from raft.state import seen
time.sleep(0.1)
parser = argparse.ArgumentParser()
parser.add_argument('words', nargs='+')
logging.basicConfig(format=me + ' %(message)s')
seen.append(me)
logging.error('%s %s', seen, ' '.join(parser.parse_args().words))`;
  const player = await ran(code, { 'raft/state.py': 'seen = []' });
  expect(printed(player, '0002')).toEqual(["0002 ['0002'] 4002 0002 0000 0001"]);
  expect(player.playbackIndex.lines[0]?.text).toContain('(main.py:9)');
  expect(printed(await ran(code, { 'raft/state.py': 'seen = [1]' }))[0]).toContain("[1, '0000']");
});

test('all randomness comes from the seed', async () => {
  const code = `
import random, uuid, os, secrets
for one in random.random(), random.Random().random(), uuid.uuid4(), os.urandom(8), secrets.token_hex(): print(one)`;
  const first = await ran(code);
  expect((await ran(code)).playbackIndex.events).toEqual(first.playbackIndex.events);
  expect(
    new Set([...printed(first), ...printed(first, '0001'), ...printed(await ran(code, {}, 2))]).size,
  ).toBe(15);
});

test.each([
  ['\nx = {}\nx[1]', 'raises KeyError: 1. (main.py:3)'],
  ['\n\nif x\n', "raises SyntaxError: expected ':'. (main.py:3)"],
  ['\nimport numpy', 'only the standard library is installed). (main.py:2)'],
  ['\nsys.exit(3)', 'exits with status 3. (main.py:2)'],
  ['\nsys.exit("no leader")', 'exits with status 1 and the message "no leader". (main.py:2)'],
  ['\nsock.send(bytes(70000))', 'Message too long. (main.py:2)'],
  ['\ndef f(): f()\nf()', 'RecursionError'],
  [
    '\ntime.sleep(0.1)\nwhile True:\n try:\n  while True: pass\n except: pass',
    'never yields control. (main.py:5)',
  ],
])('a failure is told with its line: %j', async (code, expected) => {
  expect((await ran(code)).playbackIndex.violations[0]?.text).toContain(expected);
});

test.each([
  [false, 'synced flushed'],
  [true, 'synced'],
])('a crash runs no handler and loses buffers; slow disk: %s', async (torn, surviving) => {
  const player = await ran(`
import os
with open('state', 'a+') as file:
  print(open('state').read())
  file.write('synced'); file.flush(); os.fsync(file.fileno())
  file.write(' flushed'); file.flush()
  file.write(' buffered')
  while True:
    try: sock.recv(99)
    except: print('caught')`);
  await player.request({ type: 'act', action: { do: 'crash', replica: 'S1', torn } });
  await player.request({ type: 'act', action: { do: 'restart', replica: 'S1' } });
  expect(printed(player)).toEqual(['', surviving]);
});

test('variables are noted after each step, down to a change inside an old entry', async () => {
  const player = await ran(`
from dataclasses import dataclass
FOLLOWER, LEADER = 0, 2
@dataclass
class Entry:
  term: int
  acks: set
  def __eq__(self, other): sys.exit('compared')
class Replica:
  def run(self):
    self.state, self.currentTerm, self.epoch, self.voted_for, self.commit_index = FOLLOWER, 3, 9, None, -1
    self.log = [Entry(1, set()) for _ in range(30)]
    time.sleep(0.5)
    self.state, self.voted_for, self.commit_index = LEADER, me, 0
    self.log[0].acks.add(me)
    self.log[28:] = [Entry(3, set())]
    send('FFFF', 'ping')
Replica().run()`);
  expect(player.playbackIndex.replicaStatesAt(0.4e6)[0]).toMatchObject({
    role: 'follower',
    term: 3,
    votedFor: null,
    length: 30,
  });
  expect(player.playbackIndex.replicaStatesAt(1e6)[0]).toMatchObject({
    role: 'leader',
    votedFor: '0000',
    commitIndex: 1,
    length: 29,
  });
  expect(variablesAt(player.playbackIndex, 0, 1e6).last.changes.flatMap(({ items }) => items ?? [])).toEqual([
    [0, "Entry(term=1, acks={'0000'})"],
    [28, 'Entry(term=3, acks={})'],
  ]);
  player.interpret({ term: 'epoch' });
  expect(player.playbackIndex.replicaStatesAt(1e6)[0]?.term).toBe(9);
});
