/** Loads the cores on the page's own thread, for what directs sandboxes: the search, and the judge of code. */
import { compiledCore, fetchCompiled } from '../../src/engine/core/core-address';
import { loadWasmWithoutBlocking } from '../../src/engine/core/wasm';
import { coreAddress } from './address';
import initialize from './pkg/raft_debugger.js';

/** After a failure the next call tries again, because the network may be back. */
function once(load: () => Promise<unknown>): () => Promise<unknown> {
  let loaded: Promise<unknown> | undefined;
  return () =>
    (loaded ??= load().catch((failure: unknown) => {
      loaded = undefined;
      throw failure;
    }));
}

export const loadCoreOnPage = once(() => initialize({ module_or_path: fetchCompiled(coreAddress()) }));

/** Only the judge needs this core too, to derive seeds from the salt. */
export const loadPlaygroundCoreOnPage = once(async () => {
  const { first, rest } = await compiledCore();
  await loadWasmWithoutBlocking({ first, rest: () => rest });
});
