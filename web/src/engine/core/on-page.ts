/** Loads the core on the page's own thread, for the few calls that cannot wait for a worker. */
import { compiledCore } from './core-address';
import { loadWasmWithoutBlocking } from './wasm';

/** After a failure the next call tries again, because the network may be back. */
export function once(load: () => Promise<unknown>): () => Promise<unknown> {
  let loaded: Promise<unknown> | undefined;
  return () =>
    (loaded ??= load().catch((failure: unknown) => {
      loaded = undefined;
      throw failure;
    }));
}

export const loadPlaygroundCoreOnPage = once(async () => {
  const { first, rest } = await compiledCore();
  await loadWasmWithoutBlocking({ first, rest: () => rest });
});
