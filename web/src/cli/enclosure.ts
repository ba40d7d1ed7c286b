/** Runs the program of a hand-in in a process of its own, under Node's permission model. `docs/steps.md` says what that gives. */
import { spawn } from 'node:child_process';
import { constants } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { languageOf } from '../guests/guest';
import { Service } from '../guests/service';
import type { Transcript } from '../guests/transcript';
import type { Enclosure } from '../steps/judge';
import { loadCore } from './core';
import { loadPython } from './grade-virtual';

/** The argument with which the command line starts itself for this. */
export const ENCLOSED = '--enclosed';

const LONGEST_REPLY = 80_000_000;
/** How long one run may take, in real ms, as in the page's sandbox. */
const PATIENCE = 120_000;

/** Node can limit its heap, but not buffers. The limit on processor time ends a loop that outlives the judge. */
const LIMITS = 'ulimit -c 0; ulimit -d 1500000; ulimit -t 1200; exec "$@"';

export function enclose(): Enclosure {
  if (!process.allowedNodeEnvironmentFlags.has('--allow-net')) {
    throw new Error(
      `its code was not run: Node ${process.versions.node} cannot keep a program off the network. Use Node 25 or later (npx node@26 cli.mjs …), or the page`,
    );
  }
  const script = fileURLToPath(import.meta.url);
  // Not the whole folder: an autograder keeps the course's salt there.
  const readable = ['assets', 'python', 'package.json'].map((name) =>
    fileURLToPath(new URL(name, import.meta.url)),
  );
  const flags = [
    '--permission',
    '--max-old-space-size=400',
    // The process lives for seconds, and V8 would spend a fifth of them inlining Python's interpreter.
    '--no-wasm-inlining',
    ...readable.map((path) => `--allow-fs-read=${path}`),
  ];
  const shell = process.platform === 'win32' ? [] : ['/bin/sh', '-c', LIMITS, 'sh'];
  const [command, ...args] = [...shell, process.execPath, ...flags, script, ENCLOSED];
  const child = spawn(command, args, { env: {}, stdio: ['pipe', 'pipe', 'ignore'] });
  let waiting: { resolve(line: string): void; reject(why: Error): void } | undefined;
  let closed: Error | undefined;
  let line = '';
  const close = (why = 'its process ended, as it does when memory runs out'): void => {
    closed ??= new Error(why);
    child.kill('SIGKILL');
    waiting?.reject(closed);
  };
  child.on('error', ({ message }) => close(message)).on('exit', () => close());
  child.stdin.on('error', () => close());
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    line += chunk;
    if (line.length > LONGEST_REPLY) close('it floods: more than 80 MB in one run');
    else if (chunk.endsWith('\n')) {
      waiting?.resolve(line);
      line = '';
    }
  });
  return {
    close,
    async transcribe(...call) {
      if (closed) throw closed;
      const reply = new Promise<string>((resolve, reject) => (waiting = { resolve, reject }));
      child.stdin.write(`${JSON.stringify(call)}\n`);
      const watchdog = setTimeout(() => close(`one run took more than ${PATIENCE / 1000} s`), PATIENCE);
      return JSON.parse(await reply.finally(() => clearTimeout(watchdog))) as Transcript;
    },
  };
}

/** In that process: answers one line after the other. */
export async function serveEnclosed(): Promise<void> {
  const { stdin, stdout } = process;
  // The permission model does not cover signals. It does refuse `binding`, of which Pyodide only wants these constants.
  for (const name of ['kill', '_kill', '_debugProcess', 'getBuiltinModule'])
    Reflect.deleteProperty(process, name);
  Object.assign(process, { binding: () => ({ fs: constants }) });
  await loadCore();
  const service = new Service(loadPython);
  for await (const line of createInterface({ input: stdin })) {
    const call = JSON.parse(line) as Parameters<Enclosure['transcribe']>;
    // Pyodide needs them, but gives Python no globals of JavaScript.
    if (languageOf(call[0].program) === 'javascript')
      for (const name of ['process', 'fetch']) Reflect.deleteProperty(globalThis, name);
    stdout.write(`${JSON.stringify(await service.transcribe(...call))}\n`);
  }
}
