/** Runs schedules on our own replicas, one call after the other. */
import { isBadInput } from '../engine/core';
import { search } from '../engine/pkg/raft_playground.js';
import { loadWasm } from '../engine/wasm';
import type { CoreLane } from './ours';

export type Answer = string | { failed: string };

const loaded = loadWasm();

globalThis.onmessage = async ({ data }: MessageEvent<Parameters<CoreLane>>): Promise<void> => {
  try {
    await loaded;
    globalThis.postMessage(search(...data));
  } catch (failure) {
    const failed = isBadInput(failure) ? `${failure.place}: ${failure.message}` : String(failure);
    globalThis.postMessage({ failed } satisfies Answer);
  }
};
