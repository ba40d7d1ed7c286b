/** Runs programs inside the sandbox. It cannot fetch anything, so the page hands it every file. */
import type * as Pyodide from 'pyodide';
import initialize from '../../core/pkg/raft_debugger.js';
import type { Call } from '../../../src/workers/remote';
import { serve } from '../../../src/workers/serve';
import { Python } from '../python/runtime';
import type { PythonFiles } from '../../../src/share/python-files';
import { Service, type Runner } from '../service';

export type SandboxCalls = Runner & { takePython(files: PythonFiles): Promise<void> };

globalThis.onmessage = async ({ data, ports }: MessageEvent<{ core: ArrayBuffer }>) => {
  const port = ports[0]!;
  port.postMessage('started');
  let loadPython: () => Promise<Python>;
  await initialize({ module_or_path: data.core });
  const service = new Service(() => loadPython());
  const takePython = async (files: PythonFiles): Promise<void> =>
    void (loadPython = await importPython(files));
  const take = serve(Object.assign(service, { takePython }), (answer) => port.postMessage(answer));
  port.onmessage = ({ data: call }: MessageEvent<Call>) => take(call);
};

/** Imports Pyodide's scripts, and returns the function that starts it. */
async function importPython(files: PythonFiles): Promise<() => Promise<Python>> {
  const module = (name: keyof PythonFiles): Promise<unknown> =>
    import(/* @vite-ignore */ URL.createObjectURL(new Blob([files[name]], { type: 'text/javascript' })));
  const fetch = (address: URL | string): Promise<Response> => {
    const name = String(address).replace(/.*\//, '') as keyof PythonFiles;
    if (!Object.hasOwn(files, name)) return Promise.reject(new TypeError('the sandbox has no network'));
    return Promise.resolve(new Response(files[name], { headers: { 'content-type': 'application/wasm' } }));
  };
  // Pyodide refuses a worker in which `importScripts` works.
  Object.assign(globalThis, { fetch, importScripts: undefined });
  const { loadPyodide } = (await module('pyodide.mjs')) as typeof Pyodide;
  const { default: createPyodideModule } = (await module('pyodide.asm.mjs')) as { default: never };
  return () => Python.load(loadPyodide, { indexURL: 'https://sandbox.invalid/', createPyodideModule });
}
