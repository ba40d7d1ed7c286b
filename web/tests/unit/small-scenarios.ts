/** Scenarios whose events are easy to foresee. Times in the comments are in µs. */
import type { Stamped } from '../../src/engine/protocol/protocol';

/** Messages take 100, and no timer fires in the first second. */
export function quiet(script: Stamped[] = [], more: object = {}): string {
  return JSON.stringify({
    replicas: 3,
    network: { latency_ms: [0.1, 0.1] },
    raft: { election_timeout_ms: [1000, 1000] },
    actions: script.map(({ at, action }) => ({ at_ms: at / 1000, ...action })),
    ...more,
  });
}

/** S1 asks for votes at 0: message 1 goes to S2 and message 2 to S3. Both are due at 100. */
export const ELECTION: Stamped = { at: 0, action: { do: 'time_out', replica: 'S1' } };

/** For `quiet`: every message is lost on its way. */
export const LOSSY = { network: { latency_ms: [0.1, 0.1], loss: 1 } };

/** For `quiet`: the run is over once the replicas have sent a few messages. */
export const FEW_PACKETS = {
  workload: { course: { requests: 0, mix: 0, start_wait_ms: 0, lifetime_ms: 5000, max_packets: 3 } },
};

/** S1 leads almost at once, and there is an event every few µs, with losses and ties. */
export function busy(seed = 1, more: object = {}): string {
  return quiet([ELECTION], {
    seed,
    replicas: 5,
    clients: 3,
    network: { latency_ms: [0.01, 0.06], loss: 0.1 },
    raft: { election_timeout_ms: [5, 10], heartbeat_ms: 1 },
    workload: { rate: 10_000 },
    ...more,
  });
}
