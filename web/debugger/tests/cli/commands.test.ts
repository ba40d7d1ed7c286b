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

const item = (term: string, about: string): string => `- ${term}: ${inMarkdown(about)}`;

const optionsOf = ({ options }: About) =>
  Object.entries(options)
    .filter(([, { isHidden }]) => !isHidden)
    .map(([long, option]) => ({
      name: `\`--${long}\``,
      group: option.group,
      line: item(`\`${termOf(long, option)}\``, option.about),
    }));

const LINES = ALL.flatMap(optionsOf).map(({ line }) => line);

/** Options that several commands declare alike. `--json` and `--seed` mean something else in other commands. */
const SHARED = new Set(
  LINES.filter((line, nth) => LINES.indexOf(line) < nth && !/^- `--(json|seed)\b/.test(line)),
);

/** A guide describes these commands, so this page links to it instead. */
const GUIDES: Partial<Record<string, string>> = {
  check: 'debugger.md',
  search: 'search.md',
  test: 'go-reference.md#run-the-tests',
  show: 'show.md',
  run: 'scenarios.md',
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
  const { name, usage, summary, description, operands = {}, exitStatus } = command;
  const guide = GUIDES[name];
  const groups = new Map<string | undefined, string[]>();
  const add = (group: string | undefined, line: string) =>
    groups.set(group, [...(groups.get(group) ?? []), line]);
  for (const [operand, about] of Object.entries(operands)) add(undefined, item(`\`${operand}\``, about));
  const options = optionsOf(command);
  for (const { group, line } of options) if (!SHARED.has(line)) add(group, line);
  const shared = options.filter(({ line }) => SHARED.has(line));
  for (const group of new Set(shared.map((one) => one.group))) {
    const names = shared.filter((one) => one.group === group).map((one) => one.name);
    add(group, `- ${names.join(', ')} ([shared](#shared-options))`);
  }
  return [
    `## ${name}`,
    `    raft-playground ${name} ${usage}`,
    guide === undefined ? inMarkdown(description) : `[${inMarkdown(summary)}](${guide}).`,
    ...[...groups].map(([group, lines]) => (group ? `${group}:\n\n` : '') + lines.join('\n')),
    `Exit status: ${inMarkdown(exitStatus)}`,
  ];
}

test('the manual lists the commands as they are declared', () => {
  const blocks = [
    '# Commands and options',
    'The commands below are generated from the same declarations as `raft-playground help COMMAND`, which adds examples. [Command-line conventions](#command-line-conventions) describes files and output formats.',
    ALL.map(({ name }) => `[\`${name}\`](#${name})`).join(', '),
    ...ALL.flatMap(sectionOf),
    '## Shared options',
    [...SHARED].join('\n'),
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
