/** What happens with a Go that is older or newer than the supported ones. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, expect, test, onTestFinished, vi } from 'vitest';
import { findGo } from '../../cli/go/toolchain';
import { NEWEST, PREFERRED } from '../../cli/go/versions';
import { Workspace } from '../../cli/go/workspace';
import { BUGS, writeLab } from './lab-folders';
import { ask, callWith, pretend } from './other-go';

const cwd = fs.mkdtempSync(join(tmpdir(), 'raft-go-toolchain-'));
afterAll(() => fs.rmSync(cwd, { recursive: true, maxRetries: 5 }));
writeLab(join(cwd, 'lab'), 2026, BUGS.twoVotes.edit);

const SEARCH = 'search --first --part A --';
const AUTO = { GOTOOLCHAIN: 'auto' };

function downloadsOf(bin: string): number {
  const path = join(bin, 'downloads');
  return fs.existsSync(path) ? fs.readFileSync(path, 'utf8').trim().split('\n').length : 0;
}

test('the other tests run on the newest supported Go', () => {
  expect(ask('go', 'GOVERSION')).toMatch(`go1.${NEWEST}.`);
});

test('a switch that is turned off with go env -w stays off', () => {
  const GOENV = join(cwd, 'go.env');
  fs.writeFileSync(GOENV, 'GOTOOLCHAIN=local\n');
  const bin = pretend(cwd, 'go1.23.5');
  const { stdout, stderr, status } = callWith(bin, cwd, `${SEARCH} lab`, { GOENV, GOTOOLCHAIN: undefined });
  expect(stdout + stderr).toMatch(/yours is go1\.23\.5\. GOTOOLCHAIN=local does\s+not[^]*GOTOOLCHAIN=auto/);
  expect(stderr).not.toContain(PREFERRED);
  expect(status).toBe(2);
});

test('a failed download is explained, and is only tried again with other settings', () => {
  const bin = pretend(cwd, 'go1.22.1');
  const search = (GOSUMDB: string) => callWith(bin, cwd, `${SEARCH} lab`, { ...AUTO, GOSUMDB });
  for (const { stdout, stderr, status } of [search('off'), search('off')]) {
    expect(stdout + stderr).toMatch(/504\s+Gateway[^]*GOSUMDB=off[^]*golang\.google\.cn\/dl/);
    expect(status).toBe(2);
  }
  expect(downloadsOf(bin)).toBe(1);
  search('');
  expect(downloadsOf(bin)).toBe(2);
});

test('a newer Go passes the self-checks of search and test, once each, and nothing is downloaded', () => {
  const bin = pretend(cwd, 'go1.99.0');
  writeLab(join(cwd, 'typo'), 2026, ['return rf.term, rf.role', 'return rf.term rf.role']);
  fs.mkdirSync(join(cwd, 'empty'));
  fs.writeFileSync(join(cwd, 'empty/go.mod'), 'module empty\n');
  fs.writeFileSync(join(cwd, 'empty/a_test.go'), 'package empty\nfunc {');
  for (const line of [`${SEARCH} typo`, 'test empty']) {
    expect(callWith(bin, cwd, line, AUTO).stderr).toContain('Checking that go1.99.0 works');
    const { stdout, stderr } = callWith(bin, cwd, line, AUTO);
    expect(stderr).not.toContain('go1.99.0');
    expect(stdout + stderr).toMatch(/\.go:\d+:\d+/);
  }
  expect(downloadsOf(bin)).toBe(0);
});

test('a newer Go that fails its self-check is only used after a switch has failed too', async () => {
  const bin = pretend(cwd, 'go1.98.0');
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('PATH', [bin, process.env['PATH']].join(delimiter));
  vi.stubEnv('GOTOOLCHAIN', 'auto');
  for (const name of ['HOME', 'XDG_CACHE_HOME', 'LOCALAPPDATA']) vi.stubEnv(name, bin);
  const check = { subject: () => 'nothing', passes: vi.fn(() => Promise.resolve(false)) };
  for (const folder of [cwd, join(cwd, 'lab')]) {
    const go = await Workspace.with((workspace) => findGo(folder, workspace, check));
    expect(go.version).toBe('go1.98.0');
  }
  expect(check.passes).toHaveBeenCalledOnce();
  expect(downloadsOf(bin)).toBe(1);
});
