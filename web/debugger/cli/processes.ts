import type { ChildProcess } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import type { Socket } from 'node:net';
import { extname, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { killTree, startTree, STOP_SIGNALS } from '../../cli/process-tree';
import { quoted } from '../../cli/shell';
import { Failure } from '../../cli/status';

/** Receives the events of the replica processes. */
export interface Listener {
  /** Milliseconds since the test began. */
  now(): number;
  /** A process printed a line. */
  printed(id: string, line: string, isError: boolean): void;
  /** A process exited, or closed its output, which the CS 3700 grader treats as an exit. */
  ended(id: string): void;
  /** The program cannot be started. */
  failed(why: Failure): void;
}

/** The usual reasons why a file does not start. */
function whyNot(program: string, code: string | undefined, cwd: string): string | undefined {
  let mode: number;
  try {
    const file = statSync(resolve(cwd, program));
    if (file.isDirectory()) return 'it is a folder';
    ({ mode } = file);
  } catch {
    return undefined;
  }
  const path = program.includes('/') ? program : `./${program}`;
  if (process.platform === 'win32') return undefined;
  if ((mode & 0o100) === 0)
    return `it is not executable. ${path === program ? 'Run' : `Name it as ${quoted(path)}, and first run`}:\n  chmod +x ${quoted(path)}`;
  if (code !== 'ENOENT') return undefined;
  return path === program
    ? 'the interpreter on its first line (#!) was not found. Check its path, and that the line does not end in CRLF'
    : `name a file in this folder as ${quoted(path)}`;
}

/** Windows would hand such a file to cmd.exe, whose refusal looks like a replica that exits at once. */
function lacksWindowsExtension(path: string): boolean {
  const hasTwin = ['.exe', '.com', '.cmd', '.bat'].some((extension) => existsSync(path + extension));
  if (extname(path) !== '' || hasTwin || !statSync(path, { throwIfNoEntry: false })?.isFile()) return false;

  return readFileSync(path).toString('latin1', 0, 2) !== '#!';
}

/** The exit status of cmd.exe for a command that it does not know. */
const UNKNOWN_COMMAND = 9009;

/** The processes of the program under test, one per replica. None outlives this process, however it ends. */
export class Processes {
  readonly #listener: Listener;
  readonly #running = new Map<string, ChildProcess>();
  readonly #killed = new Set<ChildProcess>();
  /** The replicas that exited by themselves, and after how many ms. */
  readonly #ended = new Map<string, number>();
  readonly #gone: Promise<unknown>[] = [];

  constructor(listener: Listener) {
    this.#listener = listener;
    process.once('exit', this.#killAll);
    for (const signal of STOP_SIGNALS) process.once(signal, this.#endedBy);
  }

  start(id: string, program: string, call: readonly string[], cwd = '.'): void {
    const listener = this.#listener;
    if (process.platform === 'win32' && lacksWindowsExtension(resolve(cwd, program))) {
      listener.failed(new Failure(`cannot start ${program}: on Windows, its name must end in .exe`));
      return;
    }

    const child = startTree(program, call, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
    this.#running.set(id, child);
    this.#gone.push(
      new Promise((gone) => {
        child.on('exit', gone);
        child.on('error', ({ code, message }: NodeJS.ErrnoException) => {
          gone(null);
          listener.failed(new Failure(`cannot start ${program}: ${whyNot(program, code, cwd) ?? message}`));
        });
      }),
    );
    for (const output of [child.stdout, child.stderr] as Socket[]) {
      // A process that has left the tree may keep its output open, and must not keep us from exiting.
      output.unref();
      createInterface({ input: output }).on('line', (line) =>
        listener.printed(id, line, output === child.stderr),
      );
      output.on('end', () => {
        if (child.pid === undefined || this.#killed.has(child) || this.#ended.has(id)) return;
        this.#ended.set(id, listener.now());
        listener.ended(id);
      });
    }
  }

  /** Known after `end`. */
  get hasUnknownCommand(): boolean {
    return [...this.#running.values()].some(({ exitCode }) => exitCode === UNKNOWN_COMMAND);
  }

  kill(id: string): void {
    const child = this.#running.get(id);
    if (child === undefined || this.#killed.has(child)) return;
    this.#killed.add(child);
    killTree(child);
  }

  /** Kills all processes, and describes those that exited by themselves. */
  async end(): Promise<string[]> {
    this.#killAll();
    process.off('exit', this.#killAll);
    for (const signal of STOP_SIGNALS) process.off(signal, this.#endedBy);
    await Promise.all(this.#gone);
    return [...this.#ended].map(([id, at]) => {
      const { exitCode, signalCode } = this.#running.get(id)!;
      const how =
        signalCode === 'SIGKILL'
          ? 'closed its output, which the course treats as an exit,'
          : 'exited on its own';
      return `${id} ${how} after ${(at / 1000).toFixed(1)} s: ${exitCode ?? signalCode}`;
    });
  }

  readonly #killAll = (): void => {
    for (const id of this.#running.keys()) this.kill(id);
  };

  readonly #endedBy = (_: string, signal: number): never => process.exit(128 + signal);
}
