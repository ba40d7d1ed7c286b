/**
 * Measures a build after an edit, and the search's schedules with three replicas on one thread. `go-bugs.ts` runs it.
 *
 * Usage: node go-speed.mjs FOLDER
 */
import { loadCore } from '../../cli/core';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import { ProgramSearch } from '../../core/pkg/raft_debugger.js';
import { Service } from '../../runtimes/service';
import { LAB } from '../../protocols/lab/descriptor';

const SCHEDULES = 200;

const lab = await readLab(process.argv[2]!);
lab.sources['raft.go'] = `${lab.sources['raft.go']!}var editedAgain = "${crypto.randomUUID()}"\n`;
const began = performance.now();
const program = await buildRaft(lab);
console.log(`build-go ${(performance.now() - began) / 1000}`);

await loadCore();
const service = new Service(() => Promise.reject(new Error('this needs no Python')));
const search = new ProgramSearch(LAB.plan({ seeds: SCHEDULES }), undefined);
search.take(0, await service.trial(program, search.job(0)!));
search.advance();
const before = process.cpuUsage();
let simulated = 0;
for (let nth = 0; nth < SCHEDULES; nth++) {
  const job = search.job(nth)!;
  const { replicas } = JSON.parse(job.plan.setup.test) as { replicas: number };
  if (replicas === 3) simulated += (await service.trial(program, job)).end;
}
const { user, system } = process.cpuUsage(before);
console.log(`speed-go ${simulated / (user + system)}`);
