import { isMainThread, parentPort, workerData } from 'node:worker_threads';
import { main } from './commands';
import { ENCLOSED, serveEnclosed } from './enclosure';
import { why as reasonOf } from './files';
import { virtualJobs } from './grade-virtual';
import { gradeJobs } from './grade-worker';
import type { Task } from './pool';
import { searchJobs } from './search';
import { CUT_SHORT, WRONG } from './status';
import { verifyJobs } from './verify-worker';

// The command line: `node cli.mjs COMMAND …`, with the page's queue and the page's core.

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
  if (task.does === 'grade') await gradeJobs(parentPort!);
  else if (task.does === 'search') await searchJobs();
  else if (task.does === 'virtual') await virtualJobs(task);
  else await verifyJobs(parentPort!, task);
}
