import initialize, {
  __wbg_reset_state,
  check_new_values,
  fresh_seed,
  initSync,
  setRestLoader,
  Simulation,
} from '../pkg/raft_playground.js';
import type { InitOutput } from '../pkg/raft_playground.js';
import type { Instance } from './core';
import { fetchCompiled, firstOfCore, restOfCore } from './core-address';

/**
 * The core's two files, for callers that do not fetch them: Node, and workers that share a compiled core. `rest` is
 * called when the second file is needed.
 */
export interface CoreFiles {
  first: BufferSource | WebAssembly.Module;
  rest: () => BufferSource | WebAssembly.Module;
}

/** Once the module is loaded, it takes no argument and returns the exports of the current instance. */
const exportsInUse = initSync as () => InitOutput;

let instances = 0;

/**
 * Fetches and compiles the core once. Each call of the returned function replaces the current instance by a new one.
 */
export async function loadWasm(files?: CoreFiles): Promise<() => Instance> {
  let rest: WebAssembly.Module | undefined;
  // The core calls this when it first needs a function that is not loaded yet.
  setRestLoader(() => {
    rest ??= compiled(files?.rest() ?? fetchRest());
    // The second file adds its functions to the table of the current instance.
    new WebAssembly.Instance(rest, { core: { ...exportsInUse() } });
  });
  initSync({ module: files?.first ?? (await fetchCompiled(firstOfCore())) });
  let fresh = true;
  return () => {
    if (!fresh) __wbg_reset_state();
    fresh = false;
    const mine = ++instances;
    return {
      memory: exportsInUse().memory,
      isNewest: () => mine === instances,
      open: (text, seed) => new Simulation(text, seed),
      checkNewValues: (input, place) => check_new_values(input, place),
      freshSeed: () => fresh_seed(),
    };
  };
}

/**
 * Like `loadWasm`, for a page's own thread. There Chrome refuses to instantiate more than 8 MB synchronously, and a
 * quick build's core is larger.
 */
export async function loadWasmWithoutBlocking(files: CoreFiles): Promise<() => Instance> {
  await initialize({ module_or_path: files.first });
  return loadWasm(files);
}

const compiled = (file: BufferSource | WebAssembly.Module): WebAssembly.Module =>
  file instanceof WebAssembly.Module ? file : new WebAssembly.Module(file);

/** Fetches synchronously, as a worker may: the core is waiting in the middle of a call. */
function fetchRest(): ArrayBuffer {
  const request = new XMLHttpRequest();
  request.open('GET', restOfCore(), false);
  request.responseType = 'arraybuffer';
  request.send();
  if (request.status !== 200) throw new Error('the rest of the core could not be fetched');
  return request.response as ArrayBuffer;
}
