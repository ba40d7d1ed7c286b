/** The parts of a report that need no run: the source, the terminal, and the manual's page of rules. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { movedFrom } from '../../../build/manual/moved';
import { pageOf } from '../../../build/manual/markdown';
import { bugText } from '../../cli/search/bug-text';
import { Terminal } from '../../../cli/terminal';
import type { SourceLocation } from '../../../src/engine/playback/events';
import type { FoundSchedule } from '../../grading/found-schedule';
import { fullReportOf } from '../../grading/full-report';
import { seeded } from '../../runtimes/guest';
import { scenario } from '../../../src/state/run/scenario-list';
import { realCore } from '../real-core';

await realCore();

const found = (place: SourceLocation, more: Partial<FoundSchedule> = {}): FoundSchedule => ({
  ...{ seed: 1, replicas: 3, actions: [], amongOurs: false, checks: [] },
  fault: { name: 'Entry removed', at: 5000, text: '0001 removes "a. b" (see §5. 3). Keep it.', place },
  ...more,
});

/** The lines of each excerpt for the line with "HERE", which the line with "CALL" has called. */
function shown(source: string): number[][] {
  const at = (mark: string) => source.split('\n').findIndex((line) => line.includes(mark)) + 1;
  const callers = source.includes('CALL') ? [{ file: 'a', line: at('CALL') }] : [];
  const { excerpts } = fullReportOf(found({ file: 'a', line: at('HERE'), callers }), { a: source })!;
  return excerpts.map(({ lines }) => lines.map(({ number }) => number));
}

const filler = (indent: string): string => `${indent}work()\n`.repeat(6);

test('an excerpt has the function, the guards, the conditions and their definitions, and nothing else', () => {
  const go = `func (rf *Raft) Append(args *Args) {
${filler('\t')}	if args.Term < rf.term {
		return
	}
${filler('\t')}	isLate := args.Index < len(rf.log)
${filler('\t')}	if isLate &&
		args.Index > 0 {
		rf.log = rf.log[:args.Index] // HERE
	}
}`;
  expect(shown(go)).toEqual([[1, 8, 9, 10, 17, 24, 25, 26, 27]]);
  expect(shown(go.replaceAll('\n', '\r\n'))).toEqual(shown(go));
  const python = `class Node:
    def append(self, m):
        if m.ok:
${filler(' '.repeat(12))}        else:
${filler(' '.repeat(12))}            del self.log[m.index:]  # HERE`;
  expect(shown(python)).toEqual([[2, 3, 10, 16, 17]]);
});

test('the caller that decided comes before a helper, but not before a function that decides itself', () => {
  const caller = 'def acked(self, m):\n    if m.count > 1:\n        self.commit(m.index)  # CALL\n\n';
  const helper = 'def commit(self, index):\n    if index > self.done:\n        self.done = index  # HERE';
  const decider = 'def commit(self, _):\n    if self.copies > 1:\n        self.done += 1  # HERE';
  expect(shown(caller + helper)).toEqual([
    [1, 2, 3],
    [5, 6, 7],
  ]);
  expect(shown(caller + decider)).toEqual([[5, 6, 7]]);
});

test('any text gives an excerpt that has its line as it is', () => {
  const parts = [
    '\n',
    '\n',
    '\t',
    '  ',
    '\u3000',
    'é',
    'if ',
    'else',
    'def f',
    'x',
    '=',
    '(',
    ')',
    '{',
    '}',
    'return',
    '#',
    ',',
  ];
  for (let seed = 0; seed < 300; seed++) {
    const random = seeded(seed);
    const below = (count: number): number => Math.floor(random() * count);
    const lines = Array.from({ length: 90 }, () => parts[below(parts.length)])
      .join('')
      .split('\n');
    const line = below(lines.length + 2);
    const [excerpt] = fullReportOf(found({ file: 'a', line }), { a: lines.join('\n') })!.excerpts;
    expect(excerpt!.lines.find(({ number }) => number === line)?.text.trim(), `seed ${seed}`).toBe(
      lines[line - 1]?.replaceAll('\t', '    ').trim(),
    );
  }
});

test.each([undefined, '{', '{"events":7}'])(
  'with the evidence %s, the finding still has a report',
  (evidence) => {
    expect(
      fullReportOf(found({ file: 'a', line: 1 }, evidence === undefined ? {} : { evidence })),
    ).toMatchObject({
      headline: '0001 removes "a. b" (see §5. 3).',
      rule: 'Keep it.',
      manual: 'rules.html#entry-removed',
      events: [{ kind: 'bug', at: 5000 }],
    });
  },
);

test('a terminal gets wrapped lines and colour, a pipe neither, and a program cannot send it codes', () => {
  const facts = ['word '.repeat(40).trim()];
  const bug = found({ file: 'a', line: 1 }, { evidence: JSON.stringify({ own: { facts } }) });
  const report = fullReportOf(bug, { a: 'x = "\x1b[2J"' })!;
  const textOn = (terminal: Terminal) =>
    bugText('bug 1 of 1', report, [], { terminal, isVerbose: false, pathOf: (file) => `src/${file}` });
  const [screen, noColour, pipe] = [
    new Terminal({ isTTY: true, columns: 50 }, {}),
    new Terminal({ isTTY: true, columns: 50 }, { NO_COLOR: '1' }),
    new Terminal({}, {}),
  ].map(textOn) as [string, string, string];
  expect(screen).toContain('\x1b[1m\x1b[31m');
  expect([screen.includes('\x1b[2J'), noColour.includes('\x1b'), pipe.includes('\x1b')]).not.toContain(true);
  expect(noColour.split('\n').filter((line) => line.length > 50 && !line.includes('file:'))).toEqual([]);
  expect(pipe).toContain(`  --> src/a:1\n`);
  expect(pipe).toContain(`  ${facts[0]!}\n`);
});

const GUEST = '../../../../crate/programs/src/';
const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

test('the manual has a section for the title of every rule, and its runs exist', () => {
  const { sections } = pageOf('rules.md', read('../../../docs/rules.md'));
  const titles = new Map(
    [...read(`${GUEST}rules/sentences/title.rs`).matchAll(/(\w+) = "(.*)",/g)].map(([, name, text]) => [
      name!,
      text!,
    ]),
  );
  const sentences = ['kind', 'sentences/key_value', 'sentences/ready']
    .map((name) => read(`${GUEST}rules/${name}.rs`))
    .join('\n');
  const used = [...sentences.matchAll(/\(Title::(\w+),/g)];
  expect(used.length).toBeGreaterThan(30);
  const headings = sections.map(({ heading }) => heading);
  expect(used.map(([, name]) => titles.get(name!)!).filter((title) => !headings.includes(title))).toEqual([]);

  // The other titles belong to the steps of "Write Raft", which have their own page.
  const others = [...titles.values()].filter((title) => !headings.includes(title));
  const anchors = others.map((title) => title.toLowerCase().replaceAll(' ', '-'));
  expect(anchors.filter((anchor) => !movedFrom('rules.html').has(anchor))).toEqual([]);

  const runs = sections.flatMap(({ links }) =>
    links.flatMap((link) => /#scenario\.(.*)/.exec(link)?.[1] ?? []),
  );
  expect(runs.length).toBeGreaterThan(30);
  expect(runs.filter((id) => scenario(id) === undefined)).toEqual([]);
});

test('the manual has a section for every title that only a recorded test can have', () => {
  const sourcesIn = (folder: string): string[] =>
    readdirSync(new URL(GUEST + folder, import.meta.url), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.rs') && !name.includes('tests'))
      .map((name) => read(GUEST + folder + name));
  const code = [...sourcesIn('service/'), ...sourcesIn('protocols/recorded/')].join('\n');

  // These titles are plain strings, written in place or as a constant.
  const uses = code.matchAll(/(?:Diagnosis::new\(|title: |let title = .* else \{ )(?:"([^"]+)"|([A-Z_]+),)/g);
  const valueOf = (constant: string) => new RegExp(`const ${constant}: &str = "(.*)"`).exec(code)![1]!;
  const titles = [...uses].map(([, text, constant]) => text ?? valueOf(constant!));
  expect(titles).toEqual(expect.arrayContaining(['Shard overwritten', 'Stuck call', 'Lock held too long']));

  const headings = pageOf('rules.md', read('../../../docs/rules.md')).sections.map(({ heading }) => heading);
  expect(titles.filter((title) => !headings.includes(title))).toEqual([]);
});
