/** Runs a simulator in a worker. */
import { serveInWorker } from '../workers/serve';
import type { Reply, Request } from './protocol/requests';
import { Simulator } from './simulator';
import { loadWasm } from './core/wasm';

const calls = loadWasm().then((load) => {
  const simulator = new Simulator(load);
  return { ready: () => null, handle: (request: Request, now?: number) => simulator.handle(request, now) };
});

export type EngineCalls = Awaited<typeof calls>;

serveInWorker(calls, (answer) =>
  globalThis.postMessage(answer, {
    transfer: 'result' in answer ? buffers(answer.result as Reply | null) : [],
  }),
);

/** The typed arrays of a frame, which are transferred and not copied. */
function buffers(reply: Reply | null): ArrayBuffer[] {
  if (reply === null || !('frame' in reply)) return [];
  const { replicas, flights, dropped, cuts, progress } = reply.frame;
  const packed = [replicas, flights, dropped, cuts, progress];
  return packed.map((array) => array.buffer as ArrayBuffer);
}
