/** Starts a test process, and ends it if it passes a limit that it cannot enforce itself. */
import { spawn } from 'node:child_process';
import { closeSync, openSync, statSync } from 'node:fs';

export interface ProcessRequest {
  program: string;
  args: string[];
  cwd: string;
  env: NodeJS.ProcessEnv;
  /** The file for standard output and standard error. A full pipe would make the program wait in real time. */
  output: string;
  /** The files that may not grow beyond `maxBytes`. */
  limitedFiles: string[];
  maxBytes: number;
  maxRealMs: number;
  signal: AbortSignal | undefined;
}

export type ProcessEnd =
  | { kind: 'exited'; status: number }
  | { kind: 'signaled'; signal: string }
  | { kind: 'too much output' }
  | { kind: 'too slow' };

const CHECK_INTERVAL_MS = 100;

/** The processes are outside our process group, so nothing else ends them when this process exits. */
const running = new Set<() => void>();
const killAll = (): void => running.forEach((kill) => kill());

const sizeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0;

/** Rejects if the program cannot be started, and after an abort. The process is gone by then. */
export async function runProcess(request: ProcessRequest): Promise<ProcessEnd> {
  const { program, args, cwd, env, limitedFiles, maxBytes, maxRealMs, signal } = request;
  signal?.throwIfAborted();
  const output = openSync(request.output, 'a');
  // The terminal's Ctrl+C must not reach the test, where it would look like a failure.
  const child = spawn(program, args, {
    cwd,
    env,
    stdio: ['ignore', output, output],
    detached: true,
    windowsHide: true,
  });
  closeSync(output);

  const kill = (): void => void child.kill('SIGKILL');
  const hasTooMuchOutput = (): boolean => limitedFiles.some((path) => sizeOf(path) > maxBytes);
  // Counting checks leaves out the time for which the machine was asleep.
  let checksLeft = maxRealMs / CHECK_INTERVAL_MS;
  const watch = setInterval(() => {
    checksLeft--;
    if (checksLeft < 0 || hasTooMuchOutput()) kill();
  }, CHECK_INTERVAL_MS);
  if (running.size === 0) process.prependListener('exit', killAll);
  running.add(kill);
  signal?.addEventListener('abort', kill);

  try {
    const end = await new Promise<ProcessEnd>((resolve, reject) => {
      child.on('error', reject).on('exit', (status, killedBy) => {
        resolve(
          status === null ? { kind: 'signaled', signal: String(killedBy) } : { kind: 'exited', status },
        );
      });
    });
    signal?.throwIfAborted();
    // This is checked again so that the result does not depend on when the last check happened.
    if (hasTooMuchOutput()) return { kind: 'too much output' };
    return checksLeft < 0 ? { kind: 'too slow' } : end;
  } finally {
    clearInterval(watch);
    signal?.removeEventListener('abort', kill);
    running.delete(kill);
    if (running.size === 0) process.off('exit', killAll);
  }
}
