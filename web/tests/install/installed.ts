/** Installs the packages outside the checkout. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { spawn } from 'cross-spawn';
import { unzipSync } from 'fflate';
import { beforeEach, onTestFinished } from 'vitest';
import { version } from '../../package.json';
import { PACKAGE_FILE } from '../../src/share/npm-package';

export const ROOT = resolve('..');
export const TARGET = process.env['CARGO_TARGET_DIR'] ?? join(ROOT, 'target');
export const TARBALL = join(TARGET, 'package', PACKAGE_FILE);

/** Each test's own empty folder. */
export let folder = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'raft install '));
  // These hooks run in reverse order, so a test's servers end first. Windows cannot remove a folder that is in use.
  onTestFinished(() => rmSync(folder, { recursive: true, maxRetries: 10 }));
});

export async function run(
  program: string,
  args: string[],
  env: NodeJS.ProcessEnv = {},
  cwd = folder,
): Promise<string> {
  const child = spawn(program, args, { cwd, env: { ...process.env, ...env } });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  const code = child.exitCode;
  if (code !== 0) throw Object.assign(new Error(`${program} failed:\n${stdout}${stderr}`), { code });
  return stdout;
}

export function unzipSite(): void {
  const zip = readFileSync(join(TARGET, `package/raft-playground-site-${version}.zip`));
  for (const [name, bytes] of Object.entries(unzipSync(zip))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
}

// Offline and with an empty cache, any dependency would fail the install.
export const install = (...how: string[]) =>
  run('npm', ['install', '--offline', '--no-audit', '--cache', 'cache', '--prefix', folder, ...how, TARBALL]);
