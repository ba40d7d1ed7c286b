/** The commands of `docs/go-tutorial.md`, and a folder in which to run them. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { onTestFinished } from 'vitest';
import { FLAKY_LAB } from '../../../build/manual/lab-link';
import { freshCache } from '../fresh-cache';
import { writeProgram } from '../../../tests/scripts';

export const TUTORIAL = new URL('../../../docs/go-tutorial.md', import.meta.url);

/** Matches the contents of the code blocks in this language. */
export const blocksIn = (language: string): RegExp =>
  new RegExp(`(?<=^\`\`\`${language}\n)[^]*?(?=^\`\`\`)`, 'gm');

export const quoted = (language: string): string[] =>
  readFileSync(TUTORIAL, 'utf8').match(blocksIn(language)) ?? [];

/** Unpacks the built site's download. Returns Node's arguments for a command, and the options to spawn it with. */
export function unpackLab() {
  const top = mkdtempSync(join(tmpdir(), 'raft-go-tutorial-'));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const zip = readFileSync(new URL(`../../../dist/manual/${FLAKY_LAB}`, import.meta.url));
  for (const [path, bytes] of Object.entries(unzipSync(zip))) {
    mkdirSync(dirname(join(top, path)), { recursive: true });
    writeFileSync(join(top, path), bytes);
  }
  // The command prints the name by which it was started.
  const program = join(top, 'raft-playground');
  symlinkSync(new URL('../../../dist/cli.mjs', import.meta.url), program);
  return {
    argumentsOf: (command: string) => [program, ...command.trim().split(' ').slice(1)],
    cwd: join(top, /^cd (.*)/m.exec(quoted('sh')[0]!)![1]!),
    env: {
      ...process.env,
      ...freshCache(join(top, 'cache')),
      BROWSER: writeProgram(join(top, 'browser'), ''),
    },
  };
}
