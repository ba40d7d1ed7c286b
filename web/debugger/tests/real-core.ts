import { readFileSync } from 'node:fs';
import type { Instance } from '../../src/engine/core/core';
import { realCore as playgroundCore } from '../../tests/unit/real-core';
import { initSync } from '../core/pkg/raft_debugger.js';

/** Loads both cores as `cargo xtask build` leaves them. Returns the factory of the playground's instances. */
export function realCore(): Promise<() => Instance> {
  initSync({ module: readFileSync(new URL('../core/pkg/raft_debugger_bg.wasm', import.meta.url)) });
  return playgroundCore();
}
