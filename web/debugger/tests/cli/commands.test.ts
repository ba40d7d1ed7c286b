/** The advice of the debugger's commands, and the manual's page that is generated from all declarations. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
// This comes first: it mocks the core, and later test files share the modules that load here.
import { call } from '../../../tests/command-line';
import { termOf, type About } from '../../../cli/command';
import { COMMANDS } from '../../../cli/commands';

const ALL = COMMANDS.map(({ about }) => about);

test.each([
  ['serach', 'Did you mean search?'],
  ['search --seed 3', 'Did you mean --seeds?'],
  ['search -- lab --sedes 3', 'Did you mean --seeds?'],
  ['search --rule X --first', '--first is for your own code'],
  ['search replica.py --rule X', '--rule is for the built-in Raft'],
])('"%s" is a mistake, and the message helps', async (line, expected) => {
  expect(await call(line.split(' '))).toEqual({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining(expected) as string,
  });
});

test('no command of the debugger writes to the terminal past the filter', () => {
  const folder = new URL('../../cli/', import.meta.url);
  const writers = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .filter((name) =>
      /process\.std(out|err)\.write|['"]inherit['"]/.test(readFileSync(new URL(name, folder), 'utf8')),
    );
  expect(writers, 'use print or warn from output.ts').toEqual([]);
});

/** Options become code, and other text stays literal. */
const inMarkdown = (text: string): string =>
  text.replaceAll(/[*_<]/g, '\\$&').replaceAll(/(?<![\w-])--[\w-]*/g, '`$&`');

const SYNOPSIS_WIDTH = 88;

/** The call with all its options, wrapped as a block of code. */
function synopsisOf({ name, usage, options }: About): string {
  const terms = Object.entries(options)
    .filter(([, { isHidden }]) => !isHidden)
    .map(([long, option]) => `[${termOf(long, option)}]`);
  const [before, after] = usage.split('[options]').map((part) => part.trim());

  const lines = [`    raft-playground ${name}`];
  for (const part of [before, ...terms, after]) {
    if (!part) continue;
    const longer = `${lines.at(-1)!} ${part}`;
    if (longer.length <= SYNOPSIS_WIDTH) lines[lines.length - 1] = longer;
    else lines.push(`        ${part}`);
  }
  return lines.join('\n');
}

/** A guide describes these commands, so this page links to it instead. */
const GUIDES: Partial<Record<string, string>> = {
  check: 'debugger.md',
  search: 'debugger.md#search-for-bugs',
  test: 'go-reference.md#run-the-tests',
  show: 'show.md',
  run: 'scenarios.md',
  trace: 'json.md#traces',
  merge: 'grading.md#grade-in-shards',
  explore: 'explore.md',
  gradescope: 'grading.md#gradescope',
  open: 'go.md#watch-it-on-the-page',
  grade: 'course-tests.md',
  serve: 'install.md#install-the-command',
  why: 'logs.md',
  lin: 'histories.md',
  puzzle: 'puzzles.md',
  'what-if': 'what-if.md',
  verify: 'teaching.md#grade-on-the-command-line',
};

function sectionOf(command: About): string[] {
  const { name, summary, description } = command;
  const guide = GUIDES[name];
  return [
    `## ${name}`,
    guide === undefined ? inMarkdown(description) : `[${inMarkdown(summary)}](${guide}).`,
    synopsisOf(command),
  ];
}

test('the manual lists the commands as they are declared', () => {
  const blocks = [
    '# Commands and options',
    "This page lists each command's options. **`raft-playground help COMMAND` explains every option,** with its default, and also has examples and the command's exit statuses. [Command-line conventions](#command-line-conventions) describes files and output formats.",
    ...ALL.flatMap(sectionOf),
  ];
  const file = new URL('../../../docs/commands.md', import.meta.url);

  // The page's last section is written by hand.
  const before = readFileSync(file, 'utf8');
  const page = [...blocks, before.slice(before.indexOf('## Command-line conventions'))].join('\n\n');
  if (process.env['RECORD'] === '1') writeFileSync(file, page);
  // The formatter may change which characters are escaped.
  const unescaped = (text: string): string => text.replaceAll('\\', '');
  expect(
    unescaped(readFileSync(file, 'utf8')),
    'RECORD=1 cargo xtask test cli commands --dev && npm run format',
  ).toBe(unescaped(page));
});
