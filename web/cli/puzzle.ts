import type { Puzzle, PuzzleAnswers, PuzzleMark, PuzzleSafety } from '../src/engine/pkg/raft_playground.js';
import {
  puzzle_limits,
  puzzle_notes,
  read_puzzle,
  solve_puzzle,
  write_puzzle,
} from '../src/engine/pkg/raft_playground.js';
import { oneFile, reading } from './arguments';
import { command } from './command';
import { loadCore } from './core';
import { readText, writeText } from './files';
import { flag, output } from './options';
import { print, Progress, warn } from './output';
import { checkIsNoInput } from './overwrite';
import { Failure, FOUND, OK, WRONG } from './status';

/** Max bytes of the file. The core has a lower limit for the decoded text. */
const LARGEST_FILE = 100_000;

export const puzzle = command({
  name: 'puzzle',
  summary: 'Check whether logs can occur, who can win, and what is safe',
  usage: 'FILE [options]',
  description:
    "Reads the logs of 3 to 7 replicas, and reports whether they can occur in the paper's Raft, who can win the next election, and which entries are safe.",
  operands: {
    FILE: 'one log per line, such as "S1: 1 1 2", with ? for an unknown log and - for an empty one; or - for standard input',
  },
  options: {
    json: flag('print the answers as JSON'),
    out: output('save a scenario that ends in these logs'),
  },
  examples: [
    ['Answer all three questions', 'puzzle logs.txt'],
    ['Save a run for the page', 'puzzle logs.txt --out run.json'],
  ],
  exitStatus: '0 if the logs can occur, 1 if not, 2 if that is unknown.',
  async run({ values: { json, out }, positionals }) {
    const file = oneFile('puzzle', 'list of logs', positionals);
    if (json && out === '-') throw new Failure('--json and --out - would both print. Give --out a file');
    if (out !== undefined) await checkIsNoInput({ name: '--out', path: out }, [file]);
    const text = await readText(file, LARGEST_FILE);
    await loadCore();
    const logs = reading(file, () => read_puzzle(text));
    const notes = puzzle_notes(text);
    const progress = new Progress();
    progress.write(`solving ${file} …`);
    const answers = solve_puzzle(logs);
    progress.clear();

    const { possible, run } = answers.occurrence;
    if (out !== undefined && run !== null) await writeText(out, run.scenario);
    if (json)
      await print(`${JSON.stringify({ ...asJson(logs, answers), logs: write_puzzle(logs), notes })}\n`);
    else if (out === '-') warn(inWords(logs, notes, answers).trimEnd());
    else await print(inWords(logs, notes, answers));
    if (out !== undefined && run === null) warn('No scenario was written, because there is no run.');
    if (possible === null) return WRONG;
    return possible ? OK : FOUND;
  },
});

/** Replicas go by name. Whatever is not known is null. */
function asJson({ replicas }: Puzzle, { occurrence, winners, candidates, safety }: PuzzleAnswers): object {
  const name = (replica: number) => replicas[replica]!.name;
  return {
    possible: occurrence.possible,
    winners: winners.map(name),
    safe: safety?.complete ? safety.index : null,
    undecided: candidates.filter(({ wins }) => wins === null).map(({ replica }) => name(replica)),
    reason: occurrence.reason,
    explanation: occurrence.text,
    marks: occurrence.marks.map(({ replica, index }) => ({ replica: name(replica), index })),
    bounds: occurrence.bounds,
    safe_bounds: safety?.bounds ?? null,
    steps: occurrence.run?.steps ?? null,
  };
}

function inWords(logs: Puzzle, notes: string[], { occurrence, candidates, safety }: PuzzleAnswers): string {
  const verdict = { true: 'Yes', false: 'No', null: 'Unknown' }[`${occurrence.possible}`];
  const sections = [
    [table(logs, occurrence.marks), ...notes].join('\n'),
    section(`Can these logs occur? ${verdict}.`, [
      occurrence.text,
      occurrence.bounds,
      ...(occurrence.run?.steps ?? []),
    ]),
  ];
  if (occurrence.possible !== false) {
    sections.push(
      section(
        `Who can win the next election? ${whoWins(logs, candidates)}.`,
        candidates.map(({ text }) => text),
      ),
      section(`Which entries are safe? ${safeEntries(logs, safety)}.`, [safety?.text, safety?.bounds]),
    );
  }
  return `${[...sections, puzzle_limits().assumptions].join('\n\n')}\n`;
}

function whoWins({ replicas }: Puzzle, candidates: PuzzleAnswers['candidates']): string {
  const names = (wins: boolean | null) =>
    candidates
      .filter((candidate) => candidate.wins === wins)
      .map(({ replica }) => replicas[replica]!.name)
      .join(', ');
  const [certain, open] = [names(true), names(null)];
  if (open === '') return certain || 'Nobody';
  return certain === '' ? `Maybe ${open}` : `${certain}; maybe ${open}`;
}

function safeEntries({ replicas }: Puzzle, safety: PuzzleSafety | null): string {
  if (!safety?.complete) return 'Unknown';
  if (safety.index > 0) return `Up to index ${safety.index}`;
  return replicas.some(({ log }) => log === null) ? 'None for certain' : 'None';
}

function section(heading: string, lines: (string | null | undefined)[]): string {
  return [heading, ...lines.filter(Boolean).map((line) => `  ${line}`)].join('\n');
}

/** The logs as they were read. Marked entries are in brackets, and so is the marked end of a log. */
function table({ replicas, leader, no_later_term }: Puzzle, marks: PuzzleMark[]): string {
  const columns = Math.max(
    1,
    ...replicas.map(({ log }) => log?.length ?? 0),
    ...marks.map(({ index }) => index),
  );
  const indexes = Array.from({ length: columns }, (_, nth) => nth + 1);
  const width = Math.max('index'.length, ...replicas.map(({ name }) => name.length));
  const row = (head: string, cells: string[], tail = '') =>
    `${head.padEnd(width)}${cells.map((cell) => cell.padStart(5)).join('')}  ${tail}`.trimEnd();
  const rows = replicas.map(({ name, log, down }, replica) => {
    const cells = indexes.map((index) => {
      const term = log?.[index - 1];
      if (marks.some((mark) => mark.replica === replica && mark.index === index)) return `[${term ?? '-'}]`;
      if (term !== undefined) return `${term} `;
      if (index > 1) return '';
      return log === null ? '? ' : '- ';
    });
    const states = [leader?.replica === replica && `leader of term ${leader.term}`, down && 'down'];
    return row(name, cells, states.filter(Boolean).join(', '));
  });
  const header = row(
    'index',
    indexes.map((index) => `${index} `),
  );
  if (no_later_term) rows.push('No later term exists.');
  return [header, ...rows].join('\n');
}
