/** The temporary folder of a build, and the processes that work in it. */
import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { why } from '../../../cli/files';
import { killTree, startTree, STOP_SIGNALS } from '../../../cli/process-tree';
import { Failure } from '../../../cli/status';

export interface Ended {
  isOk: boolean;
  /** Standard output, and after a failure also standard error. */
  output: string;
}

export interface RunOptions {
  cwd: string;
  env?: NodeJS.ProcessEnv;
  input?: string;
}

export class Workspace {
  readonly folder: string;
  readonly #running = new Set<ChildProcess>();
  readonly #interrupt: AbortSignal | undefined;

  /**
   * Runs `work`. Neither the folder nor a process outlives it, also after Ctrl+C. A caller that handles Ctrl+C itself
   * passes the signal that it aborts then. That ends the workspace's processes, but not this one.
   */
  static async with<T>(work: (workspace: Workspace) => Promise<T>, interrupt?: AbortSignal): Promise<T> {
    let workspace: Workspace | undefined;
    const remove = (): void => workspace && workspace.#remove();
    const stop = (_: string, signal: number): never => process.exit(128 + signal);
    const kill = (): void => workspace && workspace.#kill();
    process.on('exit', remove);
    for (const signal of STOP_SIGNALS) if (!interrupt || signal !== 'SIGINT') process.on(signal, stop);
    interrupt?.addEventListener('abort', kill);
    try {
      workspace = new Workspace(interrupt);
      return await work(workspace);
    } finally {
      remove();
      process.off('exit', remove);
      interrupt?.removeEventListener('abort', kill);
      for (const signal of STOP_SIGNALS) process.off(signal, stop);
    }
  }

  private constructor(interrupt: AbortSignal | undefined) {
    this.#interrupt = interrupt;
    try {
      this.folder = mkdtempSync(join(tmpdir(), 'raft-playground-'));
    } catch (failure) {
      throw new Failure(`cannot create a temporary folder in ${tmpdir()}: ${why(failure)}`);
    }
  }

  /** Rejects if the program cannot be started. */
  run(program: string, args: string[], { cwd, env, input = '' }: RunOptions): Promise<Ended> {
    // Go takes its working directory from PWD, and overlays go by that path.
    const ours = { PWD: cwd, GOTMPDIR: this.folder };
    return new Promise((resolve, reject) => {
      this.#interrupt?.throwIfAborted();
      const child = startTree(program, args, { cwd, env: { ...process.env, ...ours, ...env } });
      this.#running.add(child);
      let [stdout, stderr] = ['', ''];
      child.stdout!.setEncoding('utf8').on('data', (text: string) => (stdout += text));
      child.stderr!.setEncoding('utf8').on('data', (text: string) => (stderr += text));
      // A program that ends without reading its input says why in its exit status.
      child.stdin!.on('error', () => {}).end(input);
      child.on('error', reject).on('close', (status) => {
        this.#running.delete(child);
        resolve({ isOk: status === 0, output: status === 0 ? stdout : stdout + stderr });
      });
    });
  }

  #kill(): void {
    for (const child of this.#running) killTree(child);
  }

  #remove(): void {
    this.#kill();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 10, retryDelay: 20 });
  }
}
