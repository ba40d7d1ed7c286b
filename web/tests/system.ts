/** Inputs that not every system can create. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'vitest';
import { IS_WINDOWS } from './scripts';

function canCreate(create: (path: string) => void): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'raft-probe-'));
  try {
    create(join(folder, 'probe'));
    return true;
  } catch {
    return false;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const HAS = {
  // Windows gives them to an ordinary user only in Developer Mode.
  'symbolic links': () => canCreate((path) => symlinkSync('missing', path)),
  'file names that are not UTF-8': () =>
    canCreate((path) => mkdirSync(Buffer.concat([Buffer.from(path), Buffer.from([0xe9])]))),
  'device that is always full': () => existsSync('/dev/full'),
  'way to send Ctrl+C from Node': () => !IS_WINDOWS,
  'signals that a process can handle': () => !IS_WINDOWS,
  'way to sync a folder': () => !IS_WINDOWS,
  'permission to execute a file': () => !IS_WINDOWS,
  'Unix shell': () => !IS_WINDOWS,
  'cache folder that XDG_CACHE_HOME moves': () => !IS_WINDOWS && process.platform !== 'darwin',
};

/** Skips the test, with its reason. Linux has all of these, so there a broken probe must not hide a test. */
export function skipWithout(need: keyof typeof HAS, skip: TestContext['skip']): void {
  if (process.platform === 'linux') return;

  skip(!HAS[need](), `This system has no ${need}`);
}
