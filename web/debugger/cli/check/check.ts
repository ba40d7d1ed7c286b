import { stat } from 'node:fs/promises';
import { whole } from '../../../cli/arguments';
import { nextChange } from '../changes';
import { command } from '../../../cli/command';
import { loadCore } from '../core';
import { reading } from '../../../cli/files';
import { stateOf } from '../go/saves';
import { flag, value } from '../../../cli/options';
import { print, warn } from '../../../cli/output';
import { STOP_SIGNALS } from '../../../cli/process-tree';
import type { Checker, CheckOption } from '../protocol';
import { checkOf, codeToCheckHere } from '../protocols';
import { Failure, WRONG } from '../../../cli/status';
import { checkOnce, type CheckSettings } from './once';

const DEFAULT_MINUTES = 3;
const MAX_MINUTES = 10_000;

export const check = command({
  name: 'check',
  summary: 'Start here: find the next thing to fix in your Raft',
  usage: '[PATH] [options]',
  description:
    "Stops at the first failure, and says what to fix and where. The next check tries earlier failures first, and then goes on with new seeds. Your code runs without a sandbox.\n\nIn an MIT lab, it runs your tests part by part. While they pass, it looks for rare failures: with more seeds, with Go's race detector, with one slow place per seed, by checking Raft's rules in passing runs, and with a search. For etcd and TinyKV, it only searches.\n\nFor CS 3700, it checks nine milestones, from starting up to repairing a log, then runs a short search and the course's tests. A program in another language than Python or JavaScript runs in real time, without the search.",
  operands: {
    PATH: 'a folder of Go, or a CS 3700 program as a file, folder or zip (default: the current folder)',
  },
  options: {
    run: value('PATTERN', 'in an MIT lab, use only the tests that match, as go test -run does'),
    minutes: value('N', `for Go, spend about N minutes of processor time (default: ${DEFAULT_MINUTES})`),
    variables: value('LIST', "in an MIT lab, name your Raft's fields, such as term=curTerm,log=entries"),
    command: value(
      'COMMAND',
      "for CS 3700, start each replica with this command, in real time (default for other languages: the folder's 3700kvstore)",
    ),
    watch: flag('check again whenever the code changes'),
    json: flag('print one JSON object per check'),
  },
  examples: [
    ['Check this folder', 'check'],
    ['Look longer for a rare failure in one part', 'check src/raft1 --run 3C --minutes 15'],
    ['Check after every save', 'check replica.py --watch'],
    ['Check a CS 3700 program in any language', 'check --command "java -jar kvstore.jar"'],
  ],
  exitStatus:
    '0 if no bug was found (a lab may still have parts to write), 1 if there is something to fix, 2 if the program does not compile, was not tried, or has a row without a verdict, 130 after Ctrl+C.',
  async run({ values, positionals }) {
    if (positionals.length > 1) throw new Failure('check takes one file or folder. For several, use search');
    const isJson = values.json === true;

    // Builds and runs listen too, but Node drops a signal that arrives just before its last listener is removed.
    for (const signal of STOP_SIGNALS) process.on(signal, stop);

    try {
      const path = positionals[0] ?? (values.command === undefined ? await codeToCheckHere() : '.');
      if (path === undefined)
        throw new Failure(
          'This folder has no Raft that check recognizes. Add its folder or file to your command. For CS 3700, you can also use --command to say how to start a replica.',
        );

      const minutes = whole('minutes', values.minutes ?? String(DEFAULT_MINUTES), 1, MAX_MINUTES);
      const settings = { isJson, run: values.run, minutes, variables: values.variables };
      const checker = await checkerAt(path, values);
      await loadCore();
      return await (values.watch ? watch(path, checker, settings) : checkOnce(path, checker, settings));
    } catch (thrown) {
      return await notTried(thrown, isJson);
    } finally {
      for (const signal of STOP_SIGNALS) process.off(signal, stop);
    }
  },
});

const stop = (_: string, signal: number): never => process.exit(128 + signal);

async function checkerAt(
  path: string,
  given: Partial<Record<CheckOption | 'command', string | undefined>>,
): Promise<Checker> {
  await reading(path, () => stat(path));
  const { checker, kind } = await checkOf(path, given.command);

  for (const option of ['run', 'minutes', 'variables'] as const)
    if (given[option] !== undefined && !checker.options.includes(option))
      throw new Failure(`--${option} does not apply to this kind of program (${kind})`);
  return checker;
}

async function notTried(thrown: unknown, isJson: boolean): Promise<number> {
  if (!(thrown instanceof Failure)) throw thrown;
  if (isJson) await print(`${JSON.stringify({ result: 'not tried', error: thrown.message })}\n`);
  warn(thrown.message);
  return WRONG;
}

/** Runs until Ctrl+C. A save ends the check that is running, since its result would be about older code. */
async function watch(path: string, checker: Checker, settings: CheckSettings): Promise<never> {
  for (;;) {
    // Only the build knows which packages the tests import.
    const imported = new Map<string, string>();
    const watchAlso = async (folders: string[]): Promise<void> => {
      for (const folder of folders) imported.set(folder, await stateOf(folder));
    };
    const read = async (): Promise<string> => (await checker.stateOf(path)) + (await changesIn(imported));

    const outdated = new AbortController();
    const saved = nextChange(read, await read()).finally(() => outdated.abort());

    try {
      await checkOnce(path, checker, { ...settings, watchAlso }, outdated.signal);
    } catch (thrown) {
      if (!outdated.signal.aborted) await notTried(thrown, settings.isJson);
    }

    if (!outdated.signal.aborted) warn('\nWaiting for your next save. Ctrl+C stops.');
    await saved;
    warn('\nThe code has changed.');
  }
}

/** Empty while each folder is in the state that comes with it. */
async function changesIn(folders: ReadonlyMap<string, string>): Promise<string> {
  let changes = '';
  for (const [folder, before] of folders) {
    const now = await stateOf(folder);
    if (now !== before) changes += now;
  }
  return changes;
}
