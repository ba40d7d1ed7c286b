import { isMainThread, workerData } from 'node:worker_threads';
import { Unreadable } from '../sources/input';
import { ENCLOSED, serveEnclosed } from './enclosure';
import { why as reasonOf } from './files';
import { grade } from './grade';
import { virtualJobs } from './grade-virtual';
import { gradeJobs } from './grade-worker';
import { gradescope } from './gradescope';
import { lin } from './lin';
import { merge } from './merge';
import type { Task } from './pool';
import { run } from './run';
import { search, searchJobs } from './search';
import { CUT_SHORT, Failure, OK, WRONG } from './status';
import { trace } from './trace';
import { helpOf, usage, type Command } from './command';
import { verify } from './verify';
import { verifyJobs } from './verify-worker';
import { why } from './why';

// The command line: `node cli.mjs COMMAND …`, with the page's queue and the page's core.

const commands: Record<string, Command> = { run, grade, search, lin, why, trace, verify, merge, gradescope };

if (process.argv[2] === ENCLOSED) await serveEnclosed();
else if (isMainThread) {
  // Whoever reads no further, as `head` does, ends the program without a word.
  process.stdout.on('error', (failure: NodeJS.ErrnoException) => {
    if (failure.code === 'EPIPE') process.exit(CUT_SHORT);
    process.stderr.write(`cannot write to standard output: ${reasonOf(failure)}\n`);
    process.exit(WRONG);
  });
  process.exitCode = await main(process.argv.slice(2));
} else {
  const task = workerData as Task | { does: 'search' };
  if (task.does === 'grade') await gradeJobs();
  else if (task.does === 'search') await searchJobs();
  else if (task.does === 'virtual') await virtualJobs(task);
  else await verifyJobs(task);
}

async function main([name, ...args]: string[]): Promise<number> {
  if (name === undefined) {
    process.stderr.write(usage(commands));
    return WRONG;
  }
  try {
    if (name === 'help' || asksForHelp(name)) {
      const [about] = args;
      process.stdout.write(about === undefined ? usage(commands) : helpOf(called(about)));
      return OK;
    }
    const command = called(name);
    // Behind "--" stands the call of another program.
    const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
    if (own.some(asksForHelp)) {
      process.stdout.write(helpOf(command));
      return OK;
    }
    return await command.run(args);
  } catch (failure) {
    // Whatever else is thrown is our mistake, and must not pass for something that was found.
    process.stderr.write(
      `${failure instanceof Failure || failure instanceof Unreadable ? failure.message : told(failure)}\n`,
    );
    return WRONG;
  }
}

function called(name: string): Command {
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command === undefined) throw new Failure(`there is no command "${name}": help lists them`);
  return command;
}

// A function, as the others here: the call above runs before any constant below it is there.
function told(failure: unknown): string {
  if (failure instanceof RangeError && failure.message.includes('allocate Wasm memory')) {
    return 'there is too little address space (ulimit -v): WebAssembly reserves 10 GB for each thread. Lift the limit, or call node --disable-wasm-trap-handler, which needs 2.5 GB in all';
  }
  return failure instanceof Error ? (failure.stack ?? failure.message) : JSON.stringify(failure);
}

function asksForHelp(word: string): boolean {
  return word === '--help' || word === '-h';
}
