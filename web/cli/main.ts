import { isMainThread, parentPort } from 'node:worker_threads';
import { main } from './commands';
import { why as reasonOf } from './files';
import { warn } from './output';
import { IN_SANDBOX, serveInSandbox } from '../debugger/cli/sandbox';
import { CUT_SHORT, WRONG } from './status';
import { serveInThread } from './thread-calls';

// The command line, which `start.ts` loads, with the page's queue and the page's core.

if (process.argv[2] === IN_SANDBOX) await serveInSandbox();
else if (isMainThread) {
  // Exit quietly when the reader closes the pipe, as `head` does.
  process.stdout.on('error', (failure: NodeJS.ErrnoException) => {
    if (failure.code === 'EPIPE') process.exit(CUT_SHORT);
    warn(`cannot write to standard output: ${reasonOf(failure)}`);
    process.exit(WRONG);
  });
  process.exitCode = await main(process.argv.slice(2));
} else serveInThread(parentPort!);
