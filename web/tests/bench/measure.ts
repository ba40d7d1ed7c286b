import type { Core, Memory } from '../../src/engine/core/core';
import { Queue } from '../../src/engine/run/queue';

/** The module that wasm-bindgen makes of `crate/benches/work`. */
export interface Work {
  initSync(options: { module: WebAssembly.Module }): { memory: Memory };
  /** Replaces the current instance with a fresh one. */
  __wbg_reset_state(): void;
  run(inFlight: number, puts: number, checked: boolean): number;
  run_batches(inFlight: number, puts: number): number;
  Loaded: new (inFlight: number, puts: number, alone: boolean) => Loaded;
}

/** A cluster under load: bare, or with everything that the page adds. */
interface Loaded extends Pick<Core, 'deliver' | 'wake' | 'act' | 'header_ptr'> {
  begin(now: number): boolean;
  done(): boolean;
  messages(): number;
  free(): void;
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

/** Runs all contestants `rounds` times in turns, each in a fresh instance. */
export function measure(work: Work, wasm: BufferSource, rounds: number, puts: number) {
  work.initSync({ module: new WebAssembly.Module(wasm) });
  const contestants: Record<string, Contestant> = {
    checked: (inFlight, puts) => work.run(inFlight, puts, true),
    bare: (inFlight, puts) => work.run(inFlight, puts, false),
    proposals: (inFlight, puts) => work.run_batches(inFlight, puts),
    page: (inFlight, puts) => throughQueue(work, inFlight, puts, false),
    queue: (inFlight, puts) => throughQueue(work, inFlight, puts, true),
  };
  const samples: Sample[] = [];
  for (let round = 0; round < rounds; round++) {
    for (const inFlight of [64, 0]) {
      for (const [contestant, run] of Object.entries(contestants)) {
        work.__wbg_reset_state();
        const start = performance.now();
        const messages = run(inFlight, puts);
        const seconds = (performance.now() - start) / 1000;
        samples.push({ inFlight, contestant, seconds, messages });
      }
    }
  }
  return samples;
}

/** Runs each contestant once, to profile the build. */
export function runAll(work: Work, inFlight: number, puts: number): void {
  work.run(inFlight, puts, true);
  work.run_batches(inFlight, puts);
  for (const alone of [true, false]) throughQueue(work, inFlight, puts, alone);
}

/** The core, driven by the page's queue. */
function throughQueue(work: Work, inFlight: number, puts: number, alone: boolean): number {
  const { memory } = work.initSync({ module: undefined as unknown as WebAssembly.Module });
  const loaded = new work.Loaded(inFlight, puts, alone);
  const queue = new Queue(loaded as unknown as Core, memory);
  while (!loaded.begin(queue.now)) queue.runUntil(Infinity, 1);
  while (!loaded.done()) queue.runUntil(Infinity, SLICE);
  return loaded.messages();
}
