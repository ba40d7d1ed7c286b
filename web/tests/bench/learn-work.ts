import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { printCounters } from '../../build/first-use/counters';
import type * as Measure from './measure';
import type { Ours, Peer } from './measure';

// Runs an instrumented build briefly under each load and prints its counters, as `web/build/first-use` does for the
// page.

/** Enough puts for the per-put code to stand out from the rest. */
const PUTS = 2000;

const [side, file = ''] = process.argv.slice(2);
const { LOADS } = (await import(new URL('measure.js', import.meta.url).href)) as typeof Measure;
const module = new WebAssembly.Module(await readFile(file));

if (side === 'peer') {
  const peer = new WebAssembly.Instance(module, {}).exports as unknown as Peer;
  for (const inFlight of [64, 0]) LOADS.peer(peer, inFlight, PUTS);
  printCounters(peer);
} else {
  const ours = (await import(pathToFileURL(join(dirname(file), 'work.js')).href)) as Ours;
  const exported = ours.initSync({ module });
  for (const inFlight of [64, 0]) LOADS.ours(ours, inFlight, PUTS);
  printCounters(exported);
}
