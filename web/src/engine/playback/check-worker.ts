/** Checks histories of playbacks for linearizability, which can take seconds. */
import { isBadInput } from '../core';
import type { HistoryOperation, LinearizabilityReport } from '../protocol';
import { check_linearizable, type LinearizabilityOptions } from '../pkg/raft_playground.js';
import { loadWasm } from '../wasm';

const loaded = loadWasm();

globalThis.onmessage = async ({
  data,
  ports: [reply],
}: MessageEvent<[HistoryOperation[], LinearizabilityOptions]>): Promise<void> => {
  let report: LinearizabilityReport = { verdict: 'unknown', keys: [] };
  try {
    await loaded;
    report = check_linearizable({ operations: data[0] }, data[1]);
  } catch (thrown) {
    if (!isBadInput(thrown)) throw thrown;
  } finally {
    reply?.postMessage(report);
  }
};
