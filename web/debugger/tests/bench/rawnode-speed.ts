/**
 * Measures the search's schedules on a Raft with a RawNode, on one thread. `rawnode-bugs.ts` runs it.
 *
 * Usage: node rawnode-speed.mjs FOLDER [SCHEDULES]
 */
import { loadCore } from '../../cli/core';
import { buildRawNode } from '../../cli/rawnode/build';
import { readRawNode } from '../../cli/rawnode/folder';
import { ProgramSearch } from '../../core/pkg/raft_debugger.js';
import { Service } from '../../runtimes/service';
import { RAW_NODE } from '../../protocols/rawnode/descriptor';

const [folder = '', seeds = '300'] = process.argv.slice(2);
const program = await buildRawNode(await readRawNode(folder));

await loadCore();
const service = new Service(() => Promise.reject(new Error('this needs no Python')));
const search = new ProgramSearch(RAW_NODE.plan({ seeds: Number(seeds) }), undefined);
search.take(0, await service.trial(program, search.job(0)!));
search.advance();
const before = process.cpuUsage();
let steps = 0;
for (let nth = 0; nth < Number(seeds); nth++) steps += (await service.trial(program, search.job(nth)!)).steps;
const { user, system } = process.cpuUsage(before);
console.log(`speed-${program.go.library!} ${(1e6 * steps) / (user + system)}`);
