import { readFileSync } from 'node:fs';
import { beside, loadCore as loadPlaygroundCore } from '../../cli/core';
import type { Instance } from '../../src/engine/core/core';
import { initSync } from '../core/pkg/raft_debugger.js';
import file from '../core/pkg/raft_debugger_bg.wasm?url';

let isLoaded = false;

export function loadDebuggerCore(): void {
  if (isLoaded) return;

  initSync({ module: readFileSync(beside(file)) });
  isLoaded = true;
}

/** Loads both cores, and returns the playground's. */
export function loadCore(): Promise<Instance> {
  loadDebuggerCore();
  return loadPlaygroundCore();
}
