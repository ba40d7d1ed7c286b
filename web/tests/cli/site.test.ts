/** The server of `open` and `serve`. Every request goes to the server that starts here. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { filesIn, serveSite } from '../../cli/site';
import { randomBelow, seeds } from '../unit/random';

const folder = mkdtempSync(join(tmpdir(), 'raft-site-'));
const PAGE = '<p>Raft Playground</p>';
for (const file of ['index.html', 'gone.html']) writeFileSync(join(folder, file), PAGE);

const stop = new AbortController();
const files = filesIn(pathToFileURL(`${folder}/`));
const address = await serveSite(
  (request, response) => {
    if (request.url === '/throws') throw new Error('a mistake of ours');
    files(request, response);
  },
  '0',
  stop.signal,
);
afterAll(() => {
  stop.abort();
  rmSync(folder, { recursive: true });
});

/** All that the server sends before it closes the connection. `fetch` would refuse to send most of these requests. */
async function answerTo(line: string, ...headers: string[]): Promise<string> {
  const socket = connect(Number(new URL(address).port), '127.0.0.1');
  let answer = '';
  socket.on('data', (piece) => (answer += String(piece)));
  socket.write([line, ...headers, 'Connection: close', '', ''].join('\r\n'));
  await once(socket, 'close').catch(() => undefined);
  return answer;
}

const get = (path: string, ...headers: string[]) =>
  answerTo(`GET ${path} HTTP/1.1`, 'Host: localhost', ...headers);
const WHOLE_PAGE = /^HTTP\/1.1 200 .*<p>Raft Playground<\/p>$/s;

test.each(['9-1', '-5', '5-', '999-', '0-0,2-3', 'x', '1e99-2'])(
  'the range %s gets the whole file',
  async (range) => {
    expect(await get('/', `Range: bytes=${range}`)).toMatch(WHOLE_PAGE);
  },
);

test('only the names of this machine are served, on any port', async () => {
  const asHost = (host: string) => answerTo('GET / HTTP/1.1', `Host: ${host}`);
  for (const host of ['localhost:9000', 'LOCALHOST', '127.0.0.1:1', '[::1]:8080'])
    expect(await asHost(host), host).toMatch(WHOLE_PAGE);
  for (const host of [
    'a.example',
    'localhost.a.example',
    'a.example:80@localhost',
    '127.0.0.1.a.example',
    '',
  ])
    expect(await asHost(host), host).toMatch(/^HTTP\/1.1 40[03] (?!.*Raft Playground)/s);
  expect(await answerTo('GET / HTTP/1.0')).toMatch(/^HTTP\/1.1 403 /);
});

test('a file that has gone, or a handler that throws, costs only that request', async () => {
  rmSync(join(folder, 'gone.html'));
  expect([await get('/gone.html'), await get('/throws')]).toEqual(['', '']);
  expect(await get('/')).toMatch(WHOLE_PAGE);
});

test.each(seeds(2))('the server outlives odd requests (seed %i)', async (seed) => {
  const below = randomBelow(seed);
  const pick = (...all: string[]): string => all[below(all.length)]!;
  const part = () =>
    pick('/', '/', '%', '%00', '%2e', '..', '?', '#', '*', '\\', 'é', '__proto__', 'index.html');
  for (let round = 0; round < 60; round++) {
    const target = Array.from({ length: 1 + below(4) }, part).join('');
    const name = pick('Range', 'If-None-Match', 'Accept-Encoding', 'Upgrade', 'Expect', 'Host');
    const line = `${pick('GET', 'GET', 'HEAD', 'POST', 'OPTIONS', '?')} ${target} HTTP/1.1`;
    await answerTo(line, 'Host: localhost', `${name}: ${pick('', '*', `bytes=${below(30)}-${below(30)}`)}`);
  }
  expect(await get('/')).toMatch(WHOLE_PAGE);
});

test('a port counts as busy if another program has it for IPv6 only', async ({ skip }) => {
  const other = createServer();
  await once(other.listen(0, '::1'), 'listening').catch(() => skip('this machine has no IPv6'));
  onTestFinished(() => void other.close());

  const { port } = other.address() as AddressInfo;
  await expect(serveSite(files, String(port), stop.signal)).rejects.toThrow('Choose another with --port');

  const overIpv6 = await fetch(address.replace('localhost', '[::1]'));
  expect(await overIpv6.text()).toBe(PAGE);
});
