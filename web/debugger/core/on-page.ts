/** Loads a core on the page's own thread, for what directs sandboxes: the search, and the judge of code. */
import { compiledCore } from '../../src/engine/core-address';
import { loadWasmWithoutBlocking } from '../../src/engine/wasm';

let loaded: Promise<unknown> | undefined;

export function loadCoreOnPage(): Promise<unknown> {
  return (loaded ??= compiledCore()
    .then(({ first, rest }) => loadWasmWithoutBlocking({ first, rest: () => rest }))
    .catch((failure: unknown) => {
      loaded = undefined;
      throw failure;
    }));
}
