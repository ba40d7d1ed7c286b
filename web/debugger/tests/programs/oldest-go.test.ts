/** The tests that need the oldest supported Go, whose `go` the variable OLDEST_GO names. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { OLDEST } from '../../cli/go/versions';
import { simulatedLibrary } from '../../runtimes/go/sim/library';
import { BUGS, writeLab } from './lab-folders';
import { ask, callWith, pretend } from './other-go';
import { skipWithout } from '../../../tests/system';

const cwd = fs.mkdtempSync(join(tmpdir(), 'raft-oldest-go-'));
afterAll(() => fs.rmSync(cwd, { recursive: true, maxRetries: 5 }));
writeLab(join(cwd, 'lab'), 2026, BUGS.twoVotes.edit);

const oldest = process.env['OLDEST_GO'];
if (oldest === undefined) throw new Error(`Set OLDEST_GO to the go of Go 1.${OLDEST}`);

test('Go 1.23 switches to the oldest supported Go on the PATH, says so first, and finds the bug', ({
  skip,
}) => {
  skipWithout('symbolic links', skip);
  const name = ask(oldest, 'GOVERSION');
  expect(name).toMatch(`go1.${OLDEST}.`);
  const bin = pretend(cwd, 'go1.23.5');
  fs.symlinkSync(oldest, join(bin, name + extname(oldest)));
  const { stdout, stderr, status } = callWith(bin, cwd, 'search --first --part A -- lab', {
    GOTOOLCHAIN: 'auto',
  });
  expect(stderr.split('\n')[0]).toMatch(new RegExp(`^Your Go is go1.23.5, .* Using ${name} from your PATH`));
  expect(stdout).toContain('Two votes');
  expect(status).toBe(1);
});

test('`test` works with the oldest supported Go, whose maps have other internals', () => {
  fs.cpSync(fileURLToPath(new URL('rafts/simulated', import.meta.url)), join(cwd, 'simulated'), {
    recursive: true,
  });
  const { stdout, stderr, status } = callWith(
    dirname(oldest),
    cwd,
    'test simulated --run LikeGoMaps --count 1',
    { GOTOOLCHAIN: 'local' },
  );
  expect(stdout, stderr).toContain(`(go1.${OLDEST}.`);
  expect(status, stdout).toBe(0);
}, 600_000);

test.each(['linux', 'darwin', 'windows', 'wasip1'])(
  'the patches for %s fit the oldest supported Go',
  (system) => {
    const root = ask(oldest, 'GOROOT');
    const library = simulatedLibrary(system, (path) => fs.readFileSync(join(root, 'src', path), 'utf8'));
    expect('misfit' in library ? library.misfit : null).toBeNull();
  },
);
