/** Loads the playground's engine for the Raft figures. Their runs are short, so it runs on the page's own thread. */
import type { Instance } from '../engine/core/core';

let loading: Promise<void> | undefined;
let instance: Instance | undefined;

export function loadEngine(): Promise<void> {
  loading ??= load().catch((failure: unknown) => {
    // The network may be back by the next attempt.
    loading = undefined;
    throw failure;
  });
  return loading;
}

async function load(): Promise<void> {
  const { startCore } = await import('./core');
  instance = await startCore();
}

export const isEngineLoaded = (): boolean => instance !== undefined;

export function engine(): Instance {
  if (!instance) throw new Error('the engine is not loaded yet');
  return instance;
}
