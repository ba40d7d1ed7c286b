/** Starts the core on the page's own thread. This loads on demand, so the text and the models need not wait for it. */
import type { Instance } from '../engine/core/core';
import { compiledCore } from '../engine/core/core-address';
import { loadWasmWithoutBlocking } from '../engine/core/wasm';

export async function startCore(): Promise<Instance> {
  const { first, rest } = await compiledCore();
  const newInstance = await loadWasmWithoutBlocking({ first, rest: () => rest });
  return newInstance();
}
