/** Follows the Go tutorial. With RECORD=1, this first writes the output into the tutorial and its translation. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { blocksIn, quoted, TUTORIAL, unpackLab } from '../tutorial/go-tutorial';
import { skipWithout } from '../../../tests/system';

/** Moves a line's values below it, as a narrow terminal does. */
const noteBelow = (_: string, margin: string, code: string, note: string): string =>
  `${margin}${code}\n${margin.replace(/[^|]/g, ' ')}${note}`;

/** Breaks long lines to fit the manual's column. A note under a line of code keeps its margin. */
const wrapped = (text: string): string =>
  text
    .replace(/^(.*?\| +)(.*) {2}(» .*)/gm, noteBelow)
    .replace(
      /^(?=.{91})(.{60,89}(?:\),|\.)|.{60,90}) /gm,
      (_, start: string) => `${start}\n${/^ +\| +/.exec(start)?.[0] ?? ''}`,
    );

/** The first match of each pattern, with an ellipsis for what lies between them. */
function excerpt(output: string, ...patterns: RegExp[]): string {
  for (const pattern of patterns) expect(output).toMatch(pattern);
  return patterns.map((pattern) => `${wrapped(pattern.exec(output)![0])}\n`).join('    …\n');
}

function record(outputs: string[], open: string): void {
  for (const file of [TUTORIAL, new URL('../../../translations/zh/go-tutorial.md', import.meta.url)]) {
    const left = [...outputs];
    const text = readFileSync(file, 'utf8').replace(blocksIn('text'), () => left.shift()!);
    writeFileSync(file, text.replace(/^raft-playground .* --open\n/m, open));
  }
}

const withoutTimes = (output: string): string => output.replace(/\[ *[\d.]+s\]/g, '');

test("the tutorial's commands print what it quotes, and its edit fixes the test", ({ skip }) => {
  skipWithout('symbolic links', skip);
  const { argumentsOf, cwd, env } = unpackLab();
  const run = (command: string) =>
    spawnSync(process.execPath, argumentsOf(command), { cwd, env, encoding: 'utf8' });
  const [, start, find, ask, , check] = quoted('sh');
  const checked = run(start!);
  expect(checked.status, checked.stdout + checked.stderr).toBe(1);
  const before = run(find!);
  expect(before.status, before.stderr).toBe(1);
  const answer = run(ask!);
  expect(answer.status, answer.stderr).toBe(0);

  const raft = join(cwd, 'raft.go');
  writeFileSync(raft, readFileSync(raft, 'utf8').replace(quoted('diff')[0]!.replace(/^-/gm, ''), ''));
  const after = run(check!);
  expect(after.status, after.stdout + after.stderr).toBe(0);

  // The tutorial's prose relies on the words in these patterns.
  const outputs = [
    excerpt(checked.stdout, /^( {2}ok .*\n)+ {2}FAIL .*Figure8.*/m),
    excerpt(before.stdout, /^ +FAIL .*/m, /^failure: apply error: commit index.*\n.*/m, /^ +Replay:\n.*/m),
    excerpt(
      before.stdout,
      /^Why .*\n.*Entry removed.*/m,
      /^ +--> .* in AppendEntries/m,
      /^.*if end := .*\n.*\n.*\^\n.*\n.*/m,
    ),
    excerpt(
      answer.stdout,
      /^.* Peer 3 .*entered log.*\n.* Peer 3 .*left log.*/m,
      /^.*sent in applyCh.*\n.*left log.*/m,
    ),
    excerpt(after.stdout, /^ +PASS .*/m, /^.* before your edit.*luck.*/m),
  ];
  const open = `${/Replay:\n +(.*)/.exec(before.stdout)![1]!} --open\n`;
  if (process.env['RECORD']) record(outputs, open);
  expect(quoted('text').map(withoutTimes), 'run this test with RECORD=1').toEqual(outputs.map(withoutTimes));
  expect(quoted('sh')).toContain(open);
});
