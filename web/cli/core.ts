import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Instance } from '../src/engine/core/core';
import { loadWasm } from '../src/engine/core/wasm';
import first from '../src/engine/pkg/raft_playground_bg.wasm?url';
import rest from '../src/engine/pkg/raft_playground_rest.wasm?url';

/** Loads the core from the files beside this script. */
export async function loadCore(): Promise<Instance> {
  return (await loadWasm({ first: await readFile(beside(first)), rest: () => readFileSync(beside(rest)) }))();
}

/** Where the bundler has put a file that was imported with `?url`. */
export const beside = (name: string): URL => new URL(`.${name}`, import.meta.url);
