import { loadWasmWithoutBlocking } from '../engine/core/wasm';
import type { Instance } from '../engine/core/core';
import first from '../engine/pkg/raft_playground_bg.wasm?url';
import rest from '../engine/pkg/raft_playground_rest.wasm?url';
import { bytesAt } from './files';

/** Loads the whole core: most users of the library need most of it. */
export const core: Instance = await load();

async function load(): Promise<Instance> {
  const [now, later] = await Promise.all([bytesAt(first), bytesAt(rest)]);
  const start = await loadWasmWithoutBlocking({ first: now, rest: () => later });
  return start();
}
