/** Runs the commands at the end of `docs/debug.md`. `tutorial/screenshots.ts` follows its steps on the page. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freshCache } from '../fresh-cache';
import { blocksIn } from '../tutorial/go-tutorial';
import { WRONG } from '../tutorial/page-tutorial';
import { runCli } from './run-cli';

const tutorial = readFileSync(new URL('../../../docs/debug.md', import.meta.url), 'utf8');

test('show prints the line that the tutorial quotes', () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-page-tutorial-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'replica.py'), WRONG);

  const env = { ...process.env, ...freshCache(join(folder, 'cache')) };
  const run = (command: string) => runCli(command.split(' ').slice(1), folder, env);
  const [check, show] = tutorial.match(blocksIn('sh'))![0].split('\n');

  expect(run(check!).stdout).toContain('acknowledged the value');
  expect(run(show!).stdout).toContain(tutorial.match(blocksIn('text'))![0]);
});
