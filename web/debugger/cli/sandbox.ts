/**
 * Runs a submission's program in its own process, under Node's permission model. `docs/steps.md` lists the guarantees.
 */
import { spawn } from 'node:child_process';
import { constants } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { languageOf } from '../../src/files/program';
import { Service } from '../runtimes/service';
import { TooMuchOutput, type JudgeSandbox } from '../grading/judge-code';
import { Remote, type Answer, type Call, type Connect } from '../../src/workers/remote';
import { serve } from '../../src/workers/serve';
import { loadDebuggerCore } from './core';
import { loadPython } from './grade/virtual';

/** The argument with which the command line starts itself as the sandbox. */
export const IN_SANDBOX = '--sandbox';

const LONGEST_REPLY = 80_000_000;
/** How long one run may take, as in the page's sandbox. */
const limit = { ms: 120_000, why: 'one run took more than 120 s' };

/** Node can limit its heap, but not buffers. The limit on processor time ends a loop that outlives the judge. */
const LIMITS = 'ulimit -c 0; ulimit -d 1500000; ulimit -t 1200; exec "$@"';

export function startSandbox(): JudgeSandbox {
  const child = new Remote<Pick<JudgeSandbox, 'transcribe'>>(inProcess);
  return {
    close: (why) => child.close(why),
    transcribe: (...call) => child.call('transcribe', call, { limit }),
  };
}

/** Calls and answers are lines of JSON. */
const inProcess: Connect = (hear) => {
  const script = fileURLToPath(import.meta.url);
  // Not the whole folder: an autograder keeps the assignment's salt there.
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
  const [command, ...args] = [...shell, process.execPath, ...flags, script, IN_SANDBOX];
  const child = spawn(command, args, { env: {}, stdio: ['pipe', 'pipe', 'ignore'] });
  const ended = (): void => hear({ failed: 'its process ended, which happens when memory runs out' });
  child.on('error', ({ message }) => hear({ failed: message })).on('exit', ended);
  child.stdin.on('error', ended);
  let line = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    line += chunk;
    if (line.length > LONGEST_REPLY) hear({ failed: new TooMuchOutput() });
    else if (chunk.endsWith('\n')) {
      hear(answerIn(line));
      line = '';
    }
  });
  return { send: (call) => child.stdin.write(`${JSON.stringify(call)}\n`), end: () => child.kill('SIGKILL') };
};

/** The program shares its process with the code that answers, so the line may be anything. */
function answerIn(line: string): Answer {
  try {
    const { result, failed } = JSON.parse(line) as { result?: unknown; failed?: unknown };
    return typeof failed === 'string' ? { failed } : { result };
  } catch {
    return { failed: 'its process wrote something that is not an answer' };
  }
}

/** The other end, in that process. */
export async function serveInSandbox(): Promise<void> {
  const { stdin, stdout } = process;
  // The permission model does not cover signals. It does refuse `binding`, of which Pyodide only wants these constants.
  for (const name of ['kill', '_kill', '_debugProcess', 'getBuiltinModule'])
    Reflect.deleteProperty(process, name);
  Object.assign(process, { binding: () => ({ fs: constants }) });
  loadDebuggerCore();
  const service = new Service(loadPython);
  const transcribe: JudgeSandbox['transcribe'] = (program, job) => {
    // Pyodide needs them, but gives Python no globals of JavaScript.
    if (languageOf(program) === 'javascript')
      for (const name of ['process', 'fetch']) Reflect.deleteProperty(globalThis, name);
    return service.transcribe(program, job);
  };
  const take = serve({ transcribe }, (answer) => stdout.write(`${JSON.stringify(answer)}\n`));
  for await (const line of createInterface({ input: stdin })) take(JSON.parse(line) as Call);
}
