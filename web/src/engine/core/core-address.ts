/** The addresses of the core's two files. The second has rarely used code. */
export const firstOfCore = (): URL => new URL('../pkg/raft_playground_bg.wasm', import.meta.url);
export const restOfCore = (): URL => new URL('../pkg/raft_playground_rest.wasm', import.meta.url);

/** Fetches and compiles a file: while it arrives if the server declares it as wasm, else afterwards. */
export function fetchCompiled(address: URL): Promise<WebAssembly.Module> {
  return WebAssembly.compileStreaming(fetch(address)).catch(async () =>
    WebAssembly.compile(await (await fetch(address)).arrayBuffer()),
  );
}

export type CompiledCore = Record<'first' | 'rest', WebAssembly.Module>;

let compiled: Promise<CompiledCore> | undefined;

/** Both files, fetched and compiled once for all workers that share them. */
export function compiledCore(): Promise<CompiledCore> {
  return (compiled ??= Promise.all([firstOfCore(), restOfCore()].map(fetchCompiled)).then(
    ([first, rest]) => ({ first: first!, rest: rest! }),
    (failure: unknown) => {
      // The network may be back by the next attempt.
      compiled = undefined;
      throw failure;
    },
  ));
}
