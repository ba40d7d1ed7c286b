/** Compares the counts of `show` with what the same run prints, for our Rafts in Python and JavaScript. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { languageOf, type Program } from '../../../src/engine/program';
import { javascriptGuest } from '../../runtimes/javascript/runtime';
import type { Guest } from '../../runtimes/guest';
import { askedRun, traceOf } from '../../runtimes/replay/replay';
import { expectValuesToGiveOutcomes, totalOf, watchAll } from './counts';
import { CORRECT } from './rafts/rafts';
import { python, setupOf, testFile } from './run';

const guestOf = async (program: Program) =>
  languageOf(program) === 'python' ? (await python()).guest(program) : javascriptGuest(program);

const FILES = ['../../runtimes/python/starter.py', '../../runtimes/javascript/starter.js'];

const OTHERS = FILES.map((path) => {
  const main = path.split('/').at(-1)!;
  return {
    name: main,
    program: { main, files: { [main]: readFileSync(new URL(path, import.meta.url), 'utf8') } },
  };
});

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

test.each([...CORRECT, ...OTHERS])('the counts and values of $name are true', async (variant) => {
  const program = await withPrints(variant.program);
  const printed = new Map<string, number>();

  const plain = await guestOf(program);
  const listening: Guest = {
    start(launch) {
      const process = plain.start({ ...launch, records: true });
      return {
        kill: (slowDisk) => process.kill(slowDisk),
        async step(now, datagram) {
          const step = await process.step(now, datagram);
          for (const [type, text] of launch.id === '0001' ? step.output : [])
            if (type === 'print') printed.set(text, (printed.get(text) ?? 0) + 1);
          return step;
        },
      };
    },
  };

  const actions = [
    { at: 2_200_000, action: { do: 'crash', replica: 'S2' } as const },
    { at: 2_400_000, action: { do: 'restart', replica: 'S2' } as const },
  ];
  const scripted = { setup: setupOf(program, { test: testFile({ requests: 10 }) }), actions };
  const trace = await traceOf(listening, scripted, 3_000_000);
  const run = await askedRun(() => guestOf(program), { ...scripted, trace });
  const { tallies = [] } = await run.replay({ ...watchAll(run.sites), replica: '0001' });

  expect(printed.size).toBeGreaterThan(20);
  for (const [text, number] of program.files[program.main]!.matchAll(/ran (\d+)/g)) {
    const [first, second] = [...run.sites.keys()].filter((site) => run.sites[site]!.line === Number(number));
    // A print before a statement has a site of its own.
    const site = run.sites[first!]!.kind === 'if' ? first! : second!;
    expect(totalOf(site, tallies), text).toBe(printed.get(text) ?? 0);
  }
  expectValuesToGiveOutcomes(tallies, run.sites);
});
