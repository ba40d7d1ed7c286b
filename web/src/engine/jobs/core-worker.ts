/** The script of a `CoreWorker`. Long jobs run here, so that they never delay the run on screen. */
import type { Call } from '../../workers/remote';
import { serve } from '../../workers/serve';
import { compareCalls } from './compare-calls';
import type { CompiledCore } from '../core/core-address';
import { coreCalls } from './core-calls';
import { loadWasm } from '../core/wasm';

let arrive: (core: CompiledCore) => void;

const loaded = new Promise<CompiledCore>((resolve) => (arrive = resolve)).then(async ({ first, rest }) => {
  await loadWasm({ first, rest: () => rest });
  return { ...coreCalls, ...compareCalls() };
});

const take = serve(loaded, (answer) => globalThis.postMessage(answer));

globalThis.onmessage = ({ data }: MessageEvent<Call | CompiledCore>) =>
  'first' in data ? arrive(data) : take(data);
