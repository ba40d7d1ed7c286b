/** The downloads of `cargo xtask test`, from a local server with the publishers' layout. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Browser } from '@puppeteer/browsers';
import { zipSync } from 'fflate';
import { beforeEach, expect, test } from 'vitest';
import { downloadBrowser, downloadGo, type Download } from '../../build/setup/download';

const WINDOWS = { platform: 'win32', arch: 'x64' };
const WINDOWS_ARCHIVE = '/go1.26.3.windows-amd64.zip';
const PROGRAM = Buffer.from('the program');

const files = new Map<string, Uint8Array | string>();
let from: Download;

beforeEach(async () => {
  files.clear();
  const server = createServer(({ url = '' }, response) => {
    response.writeHead(files.has(url) ? 200 : 404, { Connection: 'close' }).end(files.get(url));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  from = {
    folder: await mkdtemp(join(tmpdir(), 'raft downloads ')),
    mirror: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
  };
  return async () => {
    server.close();
    await rm(from.folder, { recursive: true });
  };
});

function publish(name: string, archive: Uint8Array): void {
  files.set(name, archive);
  files.set(`${name}.sha256`, createHash('sha256').update(archive).digest('hex'));
}

test('Go for macOS comes from a tar archive, and only once', async () => {
  const source = join(from.folder, 'source');
  await mkdir(join(source, 'go/bin'), { recursive: true });
  await writeFile(join(source, 'go/bin/go'), PROGRAM);
  publish('/go1.26.3.darwin-arm64.tar.gz', execFileSync('tar', ['-czf', '-', 'go'], { cwd: source }));
  const download = () => downloadGo('1.26.3', from, { platform: 'darwin', arch: 'arm64' });
  const program = await download();
  expect(await readFile(program)).toEqual(PROGRAM);
  files.clear();
  expect(await download()).toBe(program);
});

test('Go for Windows comes from a zip', async () => {
  publish(WINDOWS_ARCHIVE, zipSync({ go: { bin: { 'go.exe': PROGRAM } } }));
  expect(await readFile(await downloadGo('1.26.3', from, WINDOWS))).toEqual(PROGRAM);
});

test('an archive with a wrong checksum, or with none, is not unpacked', async () => {
  publish(WINDOWS_ARCHIVE, zipSync({ 'go/bin/go.exe': PROGRAM }));
  files.set(WINDOWS_ARCHIVE, zipSync({ 'go/bin/go.exe': Buffer.from('another program') }));
  await expect(downloadGo('1.26.3', from, WINDOWS)).rejects.toThrow('does not match its checksum');
  files.delete(`${WINDOWS_ARCHIVE}.sha256`);
  await expect(downloadGo('1.26.3', from, WINDOWS)).rejects.toThrow('.sha256 answers with status 404');
  expect(await readdir(from.folder)).toEqual([]);
});

test('an archive that cannot be unpacked leaves no half-installed Go', async () => {
  publish(WINDOWS_ARCHIVE, zipSync({ 'go/bin/go.exe': PROGRAM, '../outside': PROGRAM }));
  await expect(downloadGo('1.26.3', from, WINDOWS)).rejects.toThrow("outside the archive's folder");
  expect(await readdir(join(from.folder, 'go'))).toEqual([]);
});

test.each([Browser.CHROME, Browser.CHROMEDRIVER])('%s comes from Chrome for Testing', async (name) => {
  const download = () => downloadBrowser(name, '150.0.1.2', from);
  await expect(download()).rejects.toThrow('404');
  const onMac = 'Google Chrome for Testing.app/Contents/MacOS/Google Chrome for Testing';
  const programs = { [name]: PROGRAM, [`${name}.exe`]: PROGRAM, [onMac]: PROGRAM };
  for (const system of ['linux64', 'mac-arm64', 'mac-x64', 'win64'])
    files.set(`/150.0.1.2/${system}/${name}-${system}.zip`, zipSync({ [`${name}-${system}`]: programs }));
  const program = await download();
  expect(program.startsWith(from.folder)).toBe(true);
  expect(await readFile(program)).toEqual(PROGRAM);
});
