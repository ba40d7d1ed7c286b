import type { WhatIfAnswer, WhatIfCheck, WhatIfError } from '../src/engine/pkg/raft_playground.js';
import {
  what_if_card,
  what_if_check,
  what_if_playback,
  what_if_question,
  WhatIfSearch,
} from '../src/engine/pkg/raft_playground.js';
import { oneFile, seedOf, whole } from './arguments';
import { command } from './command';
import { loadCore } from './core';
import { readText, writeText } from './files';
import { flag, output, value } from './options';
import { print, Progress, warn } from './output';
import { checkIsNoInput } from './overwrite';
import { programCall } from './shell';
import { Failure, FOUND, OK } from './status';

/** Max bytes of the file. The core has a lower limit for the decoded text. */
const LARGEST_FILE = 100_000;
const HIGHEST_EFFORT = 64;
/** A longer line would wrap, and the marks under it would point at the wrong place. */
const LONGEST_QUOTE = 160;

export const whatIf = command({
  name: 'what-if',
  summary: 'Change a rule of Raft, and see what breaks',
  usage: 'FILE [options]',
  description: 'Searches 3, 4 and 5 replicas for a run in which a changed Raft loses data or gets stuck.',
  operands: { FILE: 'one rule per line, such as "vote.free = true"; or - for standard input' },
  options: {
    json: flag('print the answer as JSON'),
    out: output('save the run as a playback'),
    replicas: value(
      'N',
      'try only this cluster size: 3, 4 or 5 (default: try all, and report the worst result)',
    ),
    seed: value('N', 'the seed of the search (default 1)'),
    effort: value('N', `try N times as many runs, up to ${HIGHEST_EFFORT}`),
    rules: flag("print Raft's rules as a file to edit"),
  },
  examples: [
    ["List Raft's rules", 'what-if --rules'],
    ['Save a run for the page', 'what-if change.txt --out run.jsonl'],
  ],
  exitStatus:
    '0 if nothing was found, 1 if a run loses data or gets stuck, 2 for a bad file, 130 after Ctrl+C.',
  async run({ values, positionals }) {
    const { json, out } = values;
    await loadCore();
    if (values.rules) {
      if (positionals.length > 0 || json || out !== undefined)
        throw new Failure('--rules takes no file, --json or --out');
      await print(rulesAsFile());
      return OK;
    }
    const file = oneFile('what-if', 'change', positionals);
    const seed = seedOf(values.seed) ?? 1;
    const effort = whole('effort', values.effort ?? '1', 1, HIGHEST_EFFORT);
    const replicas = values.replicas === undefined ? undefined : whole('replicas', values.replicas, 3, 5);
    if (json && out === '-') throw new Failure('--json and --out - would both print. Give --out a file');
    if (out !== undefined) await checkIsNoInput({ name: '--out', path: out }, [file]);
    const text = await readText(file, LARGEST_FILE);
    const check = what_if_check(text);
    if (check.errors.length > 0)
      throw new Failure(check.errors.map((error) => errorText(file, text, error)).join('\n'));

    const answer = search(check.change, seed, effort, replicas);
    if (out !== undefined && answer.game) await writeText(out, what_if_playback(answer.game));
    if (json) await print(`${JSON.stringify(asJson(check, answer, seed))}\n`);
    else if (out === '-') warn(inWords(check, answer).trimEnd());
    else await print(inWords(check, answer));
    if (out !== undefined && !answer.game) warn('No playback was written, because there is no run.');
    return answer.verdict === 'nothing found' ? OK : FOUND;
  },
});

function search(change: string, seed: number, effort: number, replicas: number | undefined): WhatIfAnswer {
  const searcher = new WhatIfSearch(change, seed, effort, replicas);
  const progress = new Progress();
  try {
    for (;;) {
      const { answer, runs, fraction } = searcher.advance();
      if (answer) return answer;
      progress.show(`${runs.toLocaleString('en-US')} runs, ${Math.round(fraction * 100)}% …`);
    }
  } finally {
    progress.clear();
    searcher.free();
  }
}

function rulesAsFile(): string {
  const sections = what_if_card().sections.map(({ title, lines }) => {
    const rules = lines.map(({ sentence, name, expression }) => `# ${sentence}\n${name} = ${expression}\n`);
    return `## ${title}\n${rules.join('')}`;
  });
  return sections.join('\n');
}

function errorText(file: string, text: string, { line, column, from, to, message }: WhatIfError): string {
  const heading = `${file}: line ${line}, column ${column}: ${message}`;
  const source = (text.split(/\r\n?|\n/)[line - 1] ?? '').replaceAll('\t', ' ');
  if (source.length > LONGEST_QUOTE) return heading;
  return `${heading}\n  ${source}\n  ${' '.repeat(column - 1)}${'^'.repeat(Math.max(1, to - from))}`;
}

function asJson({ change }: WhatIfCheck, answer: WhatIfAnswer, seed: number): object {
  const steps = (answer.run?.steps ?? []).map(({ move, caption, differences }) => ({
    move,
    caption,
    differences,
  }));
  return {
    verdict: answer.verdict,
    explanation: answer.text,
    change,
    seed,
    runs: answer.runs,
    replicas: answer.game?.replicas ?? null,
    steps,
    loss: answer.run?.loss ?? null,
    waits: answer.waits,
    recovery: answer.recovery ?? null,
    assumptions: answer.assumptions,
    dependsOn: answer.dependsOn,
    invariants: answer.invariants.map(({ name }) => name),
    warnings: answer.warnings,
    sizes: answer.sizes.map(({ replicas, verdict, text, runs }) => ({
      replicas,
      verdict,
      explanation: text,
      runs,
    })),
    rule: what_if_question(change)?.rule ?? null,
  };
}

function sizesInWords({ sizes }: WhatIfAnswer): string[] {
  if (sizes.length === 1) return [];

  const rows = sizes.map(({ replicas, headline }) => `  ${replicas} replicas: ${headline}`);
  const differ = new Set(sizes.map(({ verdict }) => verdict)).size > 1;
  return differ ? [...rows, 'The answer is the worst of these. Choose a size with --replicas.'] : rows;
}

function sameSwitchInWords(change: string): string[] {
  const question = what_if_question(change);
  if (!question?.rule) return [];
  return [
    `The built-in Raft has a switch for this change, "${question.title}":`,
    `  ${programCall()} explore --rule ${question.rule}`,
  ];
}

function inWords({ change, lines }: WhatIfCheck, answer: WhatIfAnswer): string {
  const { headline, text, run, waits, assumptions } = answer;
  const diff = lines.flatMap(({ name, raft, expression }) => [
    `- ${name} = ${raft}`,
    `+ ${name} = ${expression}`,
  ]);
  const steps = run?.steps.flatMap(({ caption, differences }, nth) => [
    `${String(nth + 1).padStart(3)}. ${caption}`,
    ...differences.map((difference) => `     ! ${difference.line}: ${difference.text}`),
  ]);
  const paragraphs = [
    diff.length > 0 ? diff : ["The file changes none of Raft's rules."],
    answer.warnings.map((warning) => `Warning: ${warning.text}`),
    [`${headline}. ${text}`],
    sizesInWords(answer),
    steps ?? ['To search longer, raise --effort.'],
    waits.map((wait) => wait.text),
    answer.dependsOn,
    answer.invariants.map(({ name, statement }) => `${name} breaks. It means: ${statement}`),
    sameSwitchInWords(change),
    ['Assumptions:', ...assumptions.map((assumption) => `  ${assumption}`)],
  ];
  const texts = paragraphs.map((paragraph) => paragraph.join('\n')).filter(Boolean);
  return `${texts.join('\n\n')}\n`;
}
