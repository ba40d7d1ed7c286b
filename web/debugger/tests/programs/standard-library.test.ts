import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { goTo, printed, staged } from './run';
import checks from './standard-library.py?raw';

const HEAD = `import errno, json, select, socket, sys, threading, time
me, grader = sys.argv[2], ('localhost', int(sys.argv[1]))
udp = lambda: socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
sock = udp()
def send(dst, type): sock.sendto(json.dumps(dict(src=me, dst=dst, leader='FFFF', type=type)).encode(), grader)
`;

/** The code begins on line 2 of main.py. */
async function ran(code: string, seconds = 0.1) {
  const main = `from head import *; send('FFFF', 'hello')\n${code}\ntime.sleep(99)`;
  const files = { 'main.py': main, 'head.py': HEAD, 'checks.py': checks };
  return goTo(await staged({ main: 'main.py', files }), seconds);
}

test('the checks that hold in CPython hold in virtual time', async () => {
  const player = await ran(`if me == '0000': import checks; checks.run()`, 1);
  expect(player.playbackIndex.violations.map(({ text }) => text)).toEqual([]);
  expect(printed(player)).toEqual(['to stderr', 'to stdout', 'all checks hold']);
});

test.each([
  ['socket.socketpair()', 'Unavailable: socketpair is not available'],
  ['socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)', 'UnixSocket: Unix sockets are not available'],
  ['socket.socket()', 'NetworkRefused: only UDP'],
  ['import _socket; _socket.socket()', 'NetworkRefused: only UDP'],
  ['socket.create_server(("localhost", 0))', 'NetworkRefused: only UDP'],
  ['socket.getservbyname("http")', 'Unavailable: service names'],
  ['socket.fromfd(sock.fileno(), sock.family, sock.type)', 'Unavailable: a socket cannot be separated'],
  ['import os; select.select(os.pipe(), [], [])', 'Unavailable: waiting for a pipe'],
  ['time.clock_settime(0, 0)', 'Unavailable: the clock'],
  ['import asyncio; asyncio.run(None)', 'Unavailable: asyncio'],
])('%s raises an OSError at its line', async (call, error) => {
  const { playbackIndex } = await ran(`try: ${call}\nexcept OSError: print('an OSError'); raise`);
  expect(playbackIndex.lines[0]?.text).toContain('an OSError');
  expect(playbackIndex.violations[0]?.text).toContain(`raises ${error}`);
  expect(playbackIndex.violations[0]?.text).toContain('(main.py:2)');
});

test('a TCP connection is refused, even to a port that listens', async () => {
  const server = createServer((connection) => connection.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const { playbackIndex } = await ran(`socket.create_connection(('127.0.0.1', ${port}))`).finally(() =>
    server.close(),
  );
  expect(playbackIndex.violations[0]?.text).toMatch(/raises NetworkRefused: only UDP.*\(main.py:2\)/);
});

test('a message to a wrong port fails and names the port, and other datagrams are only lost', async () => {
  const player = await ran(`
sock.sendto(b'requests:1|c', ('localhost', 8125))
sock.sendto(json.dumps(dict(src=me, dst='FFFF', leader='FFFF', type='hello')).encode(), ('localhost', 8319))`);
  expect(player.playbackIndex.violations[0]?.text).toMatch(/raises ConnectionRefusedError: .*port 8319/);
});

test('other hosts are refused', async () => {
  // The resolver is made to treat localhost as foreign, so that the test names no other host.
  const player = await ran(`
from _playground import errors, resolver
own = udp(); own.bind(('127.0.0.1', 0))
before = resolver._NAMES, resolver.is_local
resolver._NAMES, resolver.is_local = (), lambda _: False
try:
  try: sock.sendto(b'', own.getsockname())
  except errors.NetworkRefused as error: print(error)
  try: socket.getaddrinfo('localhost', 0)
  except socket.gaierror as error: print(isinstance(error, errors.NetworkRefused))
finally: resolver._NAMES, resolver.is_local = before`);
  expect(printed(player)).toEqual(['cannot send to 127.0.0.1: only localhost is available', 'True']);
});

test('the grader answers the socket that said hello, also while it is writable', async () => {
  const player = await ran(`
other, poll = udp(), select.poll()
poll.register(other); poll.register(sock)
if me == '0001': time.sleep(0.05); send('0000', 'ping')
while not (readable := [fd for fd, events in poll.poll() if events & select.POLLIN]): pass
print(readable == [sock.fileno()], sock.recvfrom(999)[1])`);
  expect(printed(player)).toEqual(["True ('127.0.0.1', 4000)"]);
});

test('the default timeout of one process does not reach another', async () => {
  const player = await ran(`
if me == '0001': socket.setdefaulttimeout(3)
time.sleep(0.05)
print(udp().gettimeout())`);
  expect([printed(player), printed(player, '0001')]).toEqual([['None'], ['3.0']]);
});

test('watching variables does not initialise a thread-local object', async () => {
  const player = await ran(`
class Mine(threading.local):
  def __init__(self): print('init')
mine = Mine()
threading.Thread(target=lambda: (time.sleep(0.01), send('FFFF', 'ping'), time.sleep(9))).start()`);
  expect(printed(player)).toEqual(['init']);
});
