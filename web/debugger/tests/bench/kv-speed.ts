/**
 * Measures the schedules of the default search on a service, on one thread. `kv-bugs.ts` runs it.
 *
 * Usage: node kv-speed.mjs FOLDER NAME
 */
import { loadCore } from '../../cli/core';
import { readService } from '../../cli/kv/folder';
import { buildRaft } from '../../cli/lab/build';
import { ProgramSearch } from '../../core/pkg/raft_debugger.js';
import { DEFAULT_SCHEDULES } from '../../grading/search-program';
import { Service } from '../../runtimes/service';
import { KV } from '../../protocols/kv/descriptor';

const [folder = '', name = ''] = process.argv.slice(2);
const program = await buildRaft(await readService(folder));
await loadCore();
const service = new Service(() => Promise.reject(new Error('this needs no Python')));
const search = new ProgramSearch(KV.plan({ seeds: DEFAULT_SCHEDULES }), undefined);
search.take(0, await service.trial(program, search.job(0)!));
search.advance();
const before = process.cpuUsage();
for (let nth = 0; nth < DEFAULT_SCHEDULES; nth++) await service.trial(program, search.job(nth)!);
const { user, system } = process.cpuUsage(before);
console.log(`speed-${name} ${DEFAULT_SCHEDULES / ((user + system) / 1e6)}`);
