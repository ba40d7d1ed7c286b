import { stat } from 'node:fs/promises';
import { nextChange } from '../changes';
import { command } from '../command';
import { loadCore } from '../core';
import { reading } from '../files';
import { flag } from '../options';
import { print, warn } from '../output';
import type { Checker } from '../protocol';
import { protocolAt, raftHere } from '../protocols';
import { programCall, quoted } from '../shell';
import { Failure, WRONG } from '../status';
import { checkOnce } from './once';

export const check = command({
  name: 'check',
  summary: 'Start here: find the next thing to fix in a CS 3700 program',
  usage: '[PATH] [options]',
  description:
    "Checks nine milestones, from starting up to repairing a log, then runs the course's tests and a short search. It stops at the first failure, and says what to fix and where. The next check tries that failure first.\n\nYour code runs without a sandbox. For Go, use test and search.",
  operands: {
    PATH: 'a Python or JavaScript program, as a file, folder or zip (default: the current folder)',
  },
  options: {
    watch: flag('check again whenever the code changes'),
    json: flag('print one JSON object per check'),
  },
  examples: [
    ['Check this folder', 'check'],
    ['Check after every save', 'check replica.py --watch'],
  ],
  exitStatus:
    '0 if nothing failed, 1 if there is something to fix, 2 if the program does not compile or was not tried, 130 after Ctrl+C.',
  async run({ values, positionals }) {
    if (positionals.length > 1) throw new Failure('check takes one file or folder. For several, use search');
    const isJson = values.json === true;

    try {
      const path = positionals[0] ?? (await raftHere());
      if (path === undefined)
        throw new Failure(
          'This folder has no Raft that check recognizes. Name its folder or file: check PATH',
        );

      const checker = await checkerAt(path);
      await loadCore();
      return await (values.watch ? watch(path, checker, isJson) : checkOnce(path, checker, isJson));
    } catch (thrown) {
      return notTried(thrown, isJson);
    }
  },
});

async function checkerAt(path: string): Promise<Checker> {
  await reading(path, () => stat(path));
  const protocol = await protocolAt(path);
  if (protocol.check) return protocol.check;

  throw new Failure(
    [
      'check does not support Go yet. To run the tests of an MIT lab and explain a failure:',
      `  ${programCall()} test ${quoted(path)}`,
      'To find bugs that tests miss, also in etcd and TinyKV:',
      `  ${programCall()} search ${quoted(path)}`,
    ].join('\n'),
  );
}

async function notTried(thrown: unknown, isJson: boolean): Promise<number> {
  if (!(thrown instanceof Failure)) throw thrown;
  if (isJson) await print(`${JSON.stringify({ result: 'not tried', error: thrown.message })}\n`);
  warn(thrown.message);
  return WRONG;
}

/** Runs until Ctrl+C. A save ends the check that is running, since its result would be about older code. */
async function watch(path: string, checker: Checker, isJson: boolean): Promise<never> {
  let seen = await checker.stateOf(path);
  for (;;) {
    const outdated = new AbortController();
    const saved = nextChange(() => checker.stateOf(path), seen).finally(() => outdated.abort());

    try {
      await checkOnce(path, checker, isJson, outdated.signal);
    } catch (thrown) {
      if (!outdated.signal.aborted) await notTried(thrown, isJson);
    }

    if (!outdated.signal.aborted) warn('\nWaiting for your next save. Ctrl+C stops.');
    seen = await saved;
    warn('\nThe code has changed.');
  }
}
