/** Runs the command line with a Go that claims to be another version. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { writeProgram } from '../../../tests/scripts';

const script = fileURLToPath(new URL('../../../dist/cli.mjs', import.meta.url));

export const ask = (go: string, name: string): string =>
  execFileSync(go, ['env', name], { encoding: 'utf8' }).trim();

/**
 * Returns a folder whose `go` is the real one, but says that it is `version`. It can switch to a Go on the PATH. Its
 * downloads fail, and each adds a line to the folder's file `downloads`.
 */
export function pretend(parent: string, version: string): string {
  const folder = mkdtempSync(join(parent, 'bin-'));
  const real = JSON.stringify(join(ask('go', 'GOROOT'), 'bin', 'go'));
  writeProgram(
    join(folder, 'go'),
    String.raw`const wanted = process.env.GOTOOLCHAIN ?? '';
     if (/^go1[\d.]+$/.test(wanted)) {
       require('fs').appendFileSync(__dirname + '/downloads', wanted + '\n');
       console.error('go: download ' + wanted + ': 504 Gateway Timeout');
       process.exit(1);
     }
     const options = { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] };
     const { stdout, status } = require('child_process').spawnSync(${real}, process.argv.slice(2), options);
     process.stdout.write(wanted.startsWith('go1') ? stdout : stdout.replace(/^go1\.[\d.]*$/m, '${version}'));
     process.exitCode = status;`,
  );
  return folder;
}

/** Our cache is a fresh one in `cwd`, but Go's stays, so that its library is not compiled again. */
export function callWith(bin: string, cwd: string, line: string, env: NodeJS.ProcessEnv) {
  const PATH = [bin, process.env['PATH']].join(delimiter);
  const caches = { HOME: cwd, XDG_CACHE_HOME: cwd, LOCALAPPDATA: cwd, GOCACHE: ask('go', 'GOCACHE') };
  return spawnSync(process.execPath, [script, ...line.split(' ')], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, ...caches, PATH, GOPROXY: 'off', ...env },
  });
}
