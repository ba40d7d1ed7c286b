import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { printCounters } from '../../build/first-use/counters';
import type * as Measure from './measure';
import type { Work } from './measure';

// Runs an instrumented build briefly under each load and prints its counters, as `web/build/first-use` does for the
// page.

/** Enough puts for the per-put code to stand out from the rest. */
const PUTS = 2000;

const [file = ''] = process.argv.slice(2);
const { runAll } = (await import(new URL('measure.js', import.meta.url).href)) as typeof Measure;
const module = new WebAssembly.Module(await readFile(file));

const work = (await import(pathToFileURL(join(dirname(file), 'work.js')).href)) as Work;
const exported = work.initSync({ module });
for (const inFlight of [64, 0]) runAll(work, inFlight, PUTS);
printCounters(exported);
