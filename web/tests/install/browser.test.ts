/** The manual's examples run beside the unpacked site, and from the installed package with common bundlers. */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { chromium } from 'playwright-core';
import sirv from 'sirv';
import { createServer as viteServer } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { folder, install, run, unzipSite } from './installed';

const MANUAL = readFileSync('docs/library.md', 'utf8') + readFileSync('docs/library-reference.md', 'utf8');

const REPLICAS = readFileSync('examples/three-replicas.mjs', 'utf8')
  .replace('../dist/', './')
  .replace('console.log(', "document.querySelector('pre').append('\\n', ");

/** The manual's page, which uses `Cluster`, followed by the example of `Replica`. */
const EXAMPLE = /```html\n(.*?)```/s.exec(MANUAL)![1]!.replace('</script>', `${REPLICAS}</script>`);
const FROM_PACKAGE = EXAMPLE.replaceAll("'./raft-playground.mjs'", "'raft-playground'");
const SCRIPT = /(?<=<script type="module")>(.*)(?=<\/script>)/s;

const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);

async function newProject(): Promise<void> {
  await run('npm', ['init', '-y']);
  await install();
}

async function served(name: string): Promise<string> {
  const server = createServer(sirv(join(folder, name)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

async function expectExampleAt(address: string): Promise<void> {
  const executablePath = process.env['CHROMIUM'] ?? '/usr/bin/chromium';
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
  onTestFinished(() => browser.close());

  const page = await browser.newPage();
  page.setDefaultTimeout(300_000);
  const failed = new Promise<never>((_, reject) => page.on('pageerror', reject));
  const printed = page.goto(address).then(() => page.locator('pre:not(:empty)').innerText());
  const [value, ...lines] = (await Promise.race([printed, failed])).trim().split('\n');

  expect(value).toBe('1');
  expect(JSON.parse(lines[0]!)).toMatchObject({ type: 'ok', dst: '00C1' });
  const roles = lines.slice(1).map((line) => (JSON.parse(line) as { role: string }).role);
  expect(roles.sort()).toEqual(['follower', 'follower', 'leader']);
}

test('the example runs as a plain module script beside the unpacked site', async () => {
  unzipSite();
  write('raft-playground/example.html', EXAMPLE);
  await expectExampleAt(`${await served('raft-playground')}example.html`);
});

test('the example runs with Vite, served and built', async () => {
  await newProject();
  write('index.html', FROM_PACKAGE);

  const server = await viteServer({ root: folder, logLevel: 'warn', server: { host: '127.0.0.1', port: 0 } });
  onTestFinished(() => server.close());
  await server.listen();
  await expectExampleAt(server.resolvedUrls!.local[0]!);

  await run(resolve('node_modules/.bin/vite'), ['build'], { NODE_ENV: 'production' });
  await expectExampleAt(await served('dist'));
});

test('the example runs with esbuild', async () => {
  await newProject();
  write('main.mjs', SCRIPT.exec(FROM_PACKAGE)![1]!);
  write('index.html', FROM_PACKAGE.replace(SCRIPT, ' src="bundle.js">'));

  const options = ['--bundle', '--format=esm', '--outfile=bundle.js'];
  await run(resolve('node_modules/.bin/esbuild'), ['main.mjs', ...options]);
  expect(readFileSync(join(folder, 'bundle.js'), 'utf8').match(/["']node:\w+|import\.meta/g)).toBeNull();
  await expectExampleAt(await served('.'));
});

test("the manual's scripts run in a new project, and print the same when bundled for a server", async () => {
  await newProject();
  const put = { client: 'C1', op: 'put', key: 'x', value: '3', invoked: 1, returned: 5, outcome: 'ok' };
  write('history.json', JSON.stringify({ operations: [put] }));
  const scripts = MANUAL.match(/(?<=```js\n).*?(?=```)/gs)!;
  expect(scripts).toHaveLength(4);

  for (const script of scripts) {
    write('main.mjs', script);
    const printed = await run('node', ['main.mjs']);
    expect(printed, script).toMatch(/^linearizable|\d/);

    const options = ['--bundle', '--format=esm', '--platform=node', '--outfile=server/main.mjs'];
    await run(resolve('node_modules/.bin/esbuild'), ['main.mjs', ...options]);
    expect(await run('node', ['server/main.mjs']), script).toBe(printed);
  }
});
