/** Compares the counts of `show` with what the same run prints, for our Rafts in Python and JavaScript. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { languageOf, type Program } from '../../../src/files/program';
import { javascriptGuest } from '../../runtimes/javascript/runtime';
import { methodsOf, STEPS, withBodies } from '../../../src/grading/steps';
import { starter, STARTERS, type Starter } from '../../runtimes/starters';
import { askedRun, traceOf } from '../../runtimes/replay/replay';
import {
  expectValuesToGiveOutcomes,
  isScript,
  listed,
  listening,
  RESTART,
  totalOf,
  watchAll,
} from './counts';
import { CORRECT } from './rafts/rafts';
import { python, setupOf, testFile } from './run';

const guestOf = async (program: Program) =>
  languageOf(program) === 'python' ? (await python()).guest(program) : javascriptGuest(program);

const FOLDERS = ['rafts', 'services', '../../../tests/stored/programs'];

function programAt(path: string): Program {
  const main = path.split('/').at(-1)!;
  const program = { main, files: { [main]: readFileSync(new URL(path, import.meta.url), 'utf8') } };
  if (!main.startsWith('from-the-paper')) return program;

  // These files have only the methods that a student writes.
  return withBodies(starter(languageOf(program), 'complete'), STEPS.at(-1)!.id, methodsOf(program));
}

const IN_FOLDERS = FOLDERS.flatMap(listed)
  .filter(isScript)
  .map((name) => ({ name, program: programAt(name) }))
  .filter(({ program }) => CORRECT.every((variant) => variant.program.main !== program.main));

const ALL_STARTERS = (['python', 'javascript'] as const).flatMap((language) =>
  Object.keys(STARTERS).map((which) => ({
    name: `${language}-${which}`,
    program: starter(language, which as Starter),
  })),
);

/** Makes each `if`, and each statement that begins a line inside a block, print its line number first. */
async function withPrints(program: Program): Promise<Program> {
  const { main, files } = program;
  const lines = files[main]!.split(/\r?\n/);
  const sites = (await guestOf(program)).sites();
  const isPython = languageOf(program) === 'python';

  const printing = lines.map((text, nth) => {
    const print = `${isPython ? 'print' : 'console.log'}("ran ${nth + 1}")`;
    const kind = sites.find(({ line }) => line === nth + 1)?.kind;
    if (kind === 'if')
      return isPython ? text.replace('if ', `if ${print} or `) : text.replace('if (', `if (${print} || `);

    const fits = isPython
      ? !/^\s*(with|match|else)\b/.test(text)
      : /[{};]$/.test(lines[nth - 1] ?? '') && !/^\s*(else|\})/.test(text);
    return kind === 'statement' && fits ? text.replace(/^ +/, `$&${print}; `) : text;
  });
  return { main, files: { [main]: printing.join('\n') } };
}

test.each([...CORRECT, ...ALL_STARTERS, ...IN_FOLDERS])(
  'the counts and values of $name are true',
  async (variant) => {
    const program = await withPrints(variant.program);
    const printed = new Map<string, number>();

    const guest = listening(await guestOf(program), printed, '0001');

    const scripted = { setup: setupOf(program, { test: testFile({ requests: 10 }) }), actions: RESTART };
    const trace = await traceOf(guest, scripted, 3_000_000);
    const run = await askedRun(() => guestOf(program), { ...scripted, trace });
    const { tallies = [] } = await run.replay({ ...watchAll(run.sites), replica: '0001' });

    // A store without Raft has only a few lines.
    const isStore = variant.name.endsWith('-store');
    expect(printed.size).toBeGreaterThan(isStore ? 2 : 20);
    for (const [text, number] of program.files[program.main]!.matchAll(/ran (\d+)/g)) {
      const [first, second] = [...run.sites.keys()].filter(
        (site) => run.sites[site]!.line === Number(number),
      );
      // A print before a statement has a site of its own.
      const site = run.sites[first!]!.kind === 'if' ? first! : second!;
      expect(totalOf(site, tallies), text).toBe(printed.get(text) ?? 0);
    }
    expectValuesToGiveOutcomes(tallies, run.sites, isStore ? 1 : undefined);
  },
);
