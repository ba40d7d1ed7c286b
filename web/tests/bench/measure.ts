import { HEADER, TICKET } from '../../src/engine/core/core';
import type { Core, Memory } from '../../src/engine/core/core';
import { Queue } from '../../src/engine/run/queue';
import { Fifo } from './fifo';

/** The module that wasm-bindgen makes of `crate/benches/work`. */
export interface Ours {
  initSync(options: { module: WebAssembly.Module }): { memory: Memory };
  /** Replaces the current instance with a fresh one. */
  __wbg_reset_state(): void;
  run(inFlight: number, puts: number, checked: boolean): number;
  run_batches(inFlight: number, puts: number): number;
  run_separate(puts: number): number;
  Loaded: new (inFlight: number, puts: number, alone: boolean) => Loaded;
}

/** A cluster under load: bare, or with everything that the page adds. */
interface Loaded extends Pick<Core, 'deliver' | 'wake' | 'act' | 'header_ptr'> {
  begin(now: number): boolean;
  done(): boolean;
  messages(): number;
  free(): void;
}

/** The exports of `crate/benches/peer`. The page's queue treats it as a core without timers. */
export interface Peer extends Pick<Core, 'deliver' | 'header_ptr'> {
  memory: WebAssembly.Memory;
  run(inFlight: number, puts: number, batched: number): number;
  run_batches(inFlight: number, puts: number): number;
  begin(inFlight: number, puts: number, batched: number): void;
  done(): number;
}

/** One run of one contestant under one load. */
export interface Sample {
  inFlight: number;
  contestant: string;
  seconds: number;
  messages: number;
}

/** Runs the load and returns the number of messages. */
type Contestant = (inFlight: number, puts: number) => number;

/** Events per slice: as many as the page's worker runs between two clock reads. */
const SLICE = 1000;

/**
 * Runs all contestants `rounds` times, each in a fresh instance. Ours run next to their baselines, so that
 * machine noise affects both alike.
 */
export function measure(
  ours: Ours,
  oursWasm: BufferSource,
  peerWasm: BufferSource,
  rounds: number,
  puts: number,
) {
  ours.initSync({ module: new WebAssembly.Module(oursWasm) });
  const peer = new WebAssembly.Module(peerWasm);
  const contestants: Record<string, Contestant> = {
    'ours-checked': (inFlight, puts) => ours.run(inFlight, puts, true),
    ours: (inFlight, puts) => ours.run(inFlight, puts, false),
    peer: (inFlight, puts) => instance(peer).run(inFlight, puts, 0),
    'peer-batched': (inFlight, puts) => instance(peer).run(inFlight, puts, 1),
    'ours-proposals': (inFlight, puts) => ours.run_batches(inFlight, puts),
    'peer-proposals': (inFlight, puts) => instance(peer).run_batches(inFlight, puts),
    separate: (_, puts) => ours.run_separate(puts),
    'ours-page': (inFlight, puts) => throughOurQueue(ours, inFlight, puts, false),
    'ours-queue': (inFlight, puts) => throughOurQueue(ours, inFlight, puts, true),
    'peer-queue': (inFlight, puts) => peerThroughQueue(instance(peer), inFlight, puts, 0),
    'peer-batched-queue': (inFlight, puts) => peerThroughQueue(instance(peer), inFlight, puts, 1),
    'peer-fifo': (inFlight, puts) => peerThroughFifo(instance(peer), inFlight, puts),
  };
  const samples: Sample[] = [];
  for (let round = 0; round < rounds; round++) {
    for (const inFlight of [64, 0]) {
      for (const [contestant, run] of Object.entries(contestants)) {
        // The minimal host always proposes 64 puts at a time.
        if (contestant === 'separate' && inFlight === 0) continue;

        ours.__wbg_reset_state();
        const start = performance.now();
        const messages = run(inFlight, puts);
        const seconds = (performance.now() - start) / 1000;
        samples.push({ inFlight, contestant, seconds, messages });
      }
    }
  }
  return samples;
}

/** The measured loads for our core and the peer, used to profile the build. */
export const LOADS = {
  ours(ours: Ours, inFlight: number, puts: number): void {
    ours.run(inFlight, puts, true);
    ours.run_batches(inFlight, puts);
    ours.run_separate(puts);
    for (const alone of [true, false]) throughOurQueue(ours, inFlight, puts, alone);
  },
  peer(peer: Peer, inFlight: number, puts: number): void {
    peer.run_batches(inFlight, puts);
    for (const batched of [0, 1]) {
      peer.run(inFlight, puts, batched);
      peerThroughQueue(peer, inFlight, puts, batched);
    }
  },
};

function instance(module: WebAssembly.Module): Peer {
  return new WebAssembly.Instance(module, {}).exports as unknown as Peer;
}

/** Our core, driven by the page's queue. */
function throughOurQueue(ours: Ours, inFlight: number, puts: number, alone: boolean): number {
  const { memory } = ours.initSync({ module: undefined as unknown as WebAssembly.Module });
  const loaded = new ours.Loaded(inFlight, puts, alone);
  const queue = new Queue(loaded as unknown as Core, memory);
  while (!loaded.begin(queue.now)) queue.runUntil(Infinity, 1);
  while (!loaded.done()) queue.runUntil(Infinity, SLICE);
  return loaded.messages();
}

/** The peer, driven by the same queue. */
function peerThroughQueue(peer: Peer, inFlight: number, puts: number, batched: number): number {
  peer.begin(inFlight, puts, batched);
  const queue = new Queue(peer as unknown as Core, peer.memory);
  while (queue.nextTime() < Infinity) queue.runUntil(Infinity, SLICE);
  return delivered(peer, queue.processed);
}

/** The peer with plain FIFO delivery and no clock: the cheapest possible queue. */
function peerThroughFifo(peer: Peer, inFlight: number, puts: number): number {
  peer.begin(inFlight, puts, 0);
  const queue = new Fifo();
  const words = new Float64Array(peer.memory.buffer);
  const header = peer.header_ptr() / Float64Array.BYTES_PER_ELEMENT;
  const outbox = words[header + HEADER.OUTBOX]! / Float64Array.BYTES_PER_ELEMENT;
  let messages = 0;
  for (;;) {
    const sends = words[header + HEADER.SENDS]!;
    for (let i = 0; i < sends; i++) queue.push(words[outbox + i * TICKET.STRIDE + TICKET.SLOT]!);
    if (queue.size === 0) break;
    peer.deliver(queue.pop(), 0);
    messages++;
  }
  return delivered(peer, messages);
}

function delivered(peer: Peer, messages: number): number {
  if (!peer.done()) throw new Error('the peer has nothing left to do, and is not done');
  return messages;
}
