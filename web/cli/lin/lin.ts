import { plural } from '../../src/engine/words/grammar';
import type { History, LinearizabilityOptions } from '../../src/engine/pkg/raft_playground.js';
import { check_linearizable } from '../../src/engine/pkg/raft_playground.js';
import { withoutAnnotations } from '../../src/sources/histories/history';
import { MAX_HISTORY_BYTES } from '../../src/sources/histories/limits';
import { readJepsen } from '../../src/sources/histories/jepsen';
import {
  doubtAboutAnswers,
  judgeReadings,
  LENIENT,
  STRICT,
  withoutVerdict,
  type Judged,
  type Question,
  type Reading,
} from '../../src/sources/histories/readings';
import { oneFile, reading, whole } from '../arguments';
import { command } from '../command';
import { flag, list, value } from '../options';
import { loadCore } from '../core';
import { readText } from '../files';
import { advice } from './advice';
import { readInitial } from './initial';
import { inWords } from './text';
import { print, Progress } from '../output';
import { Failure, FOUND, OK, WRONG } from '../status';

export const lin = command({
  name: 'lin',
  summary: 'Check whether a client history is linearizable',
  usage: 'HISTORY [options]',
  description:
    'Checks whether a client history is linearizable. Prints a valid order, or the answers that no order explains.',
  operands: {
    HISTORY: "JSON as in the manual, Jepsen's history.edn, history.txt or log, or - for standard input",
  },
  options: {
    model: value('store|register', 'whether a missing key reads as "" (store, the default) or as null'),
    initial: list(
      'VALUE',
      'the value before the first operation: VALUE for every key, KEY=VALUE for one, or @FILE with a JSON object',
    ),
    nil: value(
      'empty|ignored',
      "whether Jepsen's :read of nil means that the key had no value, or says nothing",
    ),
    numbers: value('distinct|as-text', 'whether 4, 4.0 and "4", or :a and "a", differ in Jepsen\'s history'),
    budget: value('STEPS', 'give up after this many steps (default: 1000000, or ten per operation)'),
    all: flag('print the full order'),
    json: flag('print the report and its operations as JSON'),
  },
  examples: [
    ['Check a history', 'lin history.json'],
    ["Check Jepsen's registers, which start at 0", 'lin history.edn --model register --initial 0'],
  ],
  exitStatus: '0 if it is linearizable, 1 if not, 2 if that is unknown.',
  async run({ values, positionals }) {
    const file = oneFile('lin', 'history', positionals);
    const options: LinearizabilityOptions = {};
    if (values.model !== undefined) options.model = model(values.model);
    if (values.budget !== undefined)
      options.budget = whole('budget', values.budget, 1, Number.MAX_SAFE_INTEGER);
    if (values.initial !== undefined) options.initial = await readInitial(values.initial);
    const chosen = { ...choice('nil', values.nil), ...choice('numbers', values.numbers) };
    const text = await readText(file, MAX_HISTORY_BYTES);
    // An empty file usually means that its writer failed, so it must not pass as linearizable.
    if (text.trim() === '') throw new Failure(`${file}: it is empty`);
    await loadCore();
    const progress = new Progress();
    progress.write(`checking ${file} …`);
    const judged = await checked(file, text, options, chosen);
    progress.clear();

    const { report, operations, dependsOn, doubt } = judged;
    const inJson = () =>
      `${JSON.stringify({ ...report, ...(dependsOn.length > 0 && { dependsOn }), doubt, operations })}\n`;
    await print(values.json ? inJson() : textOf(judged, values.all));
    return { linearizable: OK, 'not linearizable': FOUND, unknown: WRONG }[report.verdict];
  },
});

function model(name: string): 'store' | 'register' {
  if (name === 'store' || name === 'register') return name;
  throw new Failure(`--model is "${name}": expected store or register`);
}

function choice(question: Question, word: string | undefined): Partial<Reading> {
  if (word === undefined) return {};

  const allowed: string[] = [STRICT[question], LENIENT[question]];
  if (!allowed.includes(word))
    throw new Failure(`--${question} is "${word}": expected ${allowed.join(' or ')}`);
  return { [question]: word };
}

async function checked(
  file: string,
  text: string,
  options: LinearizabilityOptions,
  chosen: Partial<Reading>,
): Promise<Judged> {
  if (isOurs(file, text)) {
    // The core parses first, since its errors name the place.
    const report = reading(file, () => check_linearizable(withoutAnnotations(text), options));
    const { operations } = JSON.parse(text) as History;
    const doubt = doubtAboutAnswers(operations);
    return doubt === undefined ? { report, operations, dependsOn: [] } : withoutVerdict(operations, doubt);
  }

  return judgeReadings(
    (how) => readJepsen(file, text, how),
    (operations) => reading(file, () => check_linearizable({ operations }, options)),
    chosen,
  );
}

function textOf({ report, operations, doubt }: Judged, all: boolean | undefined): string {
  if (doubt === undefined) return inWords(report, operations, all) + advice(report);
  return `unknown: ${plural(operations.length, 'operation')}\n${doubt}\n`;
}

/** Our format is a JSON object. A JSON list of objects counts too: someone meant it as ours. */
function isOurs(file: string, text: string): boolean {
  return !file.endsWith('.edn') && (file.endsWith('.json') || /^\s*(\[\s*)?\{\s*["}]/.test(text));
}
