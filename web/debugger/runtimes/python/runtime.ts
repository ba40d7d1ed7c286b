/**
 * Python programs as guests. One Pyodide interpreter runs all processes, each thread on a stack of its own that is
 * suspended while it waits. `_playground` is the Python side.
 */
import type { loadPyodide, PyodideAPI } from 'pyodide';
import type { CompilerWarning, Process, Launch, Output, GuestStep } from '../guest';
import type { Program } from '../../../src/files/program';
import type { Probed } from '../probe';
import type { RecordedSites, WatchableGuest } from '../replay/watchable';
import { FileLimits, limitMemory } from './limits';
import { watchReads, type FileNode } from './reads-back';

const RUNTIME = import.meta.glob<string>('./_playground/*.py', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/**
 * A process counts as stuck after this many looks at the interrupt buffer in one step. Python looks about once in 50
 * calls or turns of a loop, so the verdict does not depend on the speed of the machine.
 */
const MAX_LOOKS = 600_000;

/** `Program` in program.py. */
interface Loaded {
  start(bridge: Bridge, ids: string, seed: number, now: number, options: string): string;
  /** The paths of the files that the process's earlier lives may have written, as JSON. */
  inherited(id: string): string;
  /** `probe` is JSON. */
  ask(id: string, probe: string): void;
  /** These three are as in `WatchableGuest`, but with JSON. */
  sites(): string;
  watch(watch: string): { set_label: (label: string) => void; finish(): string; destroy(): void };
  inspect(id: string): string;
  run: { callPromising(id: string, thread: number): Promise<void> };
  kill(id: string, slowDisk: boolean): void;
  destroy(): void;
}

/** What a thread calls before it waits. */
interface Bridge {
  /** Ends the step. */
  pause(thread: number, wake: number, output: string, probed: string): void;
  /** Lets another thread of the process go on. A thread that has ended passes 0 for itself. */
  switch(thread: number, to: number): void;
  /**
   * What the caller then waits for. After `pause` it resolves with the time, followed by a space and the datagram if one
   * has arrived. Pyodide would wrap a returned promise in a future, which is slow.
   */
  resumed?: Promise<number | string>;
}

export class Python {
  readonly #pyodide: PyodideAPI;
  readonly #module: { STOP: number; MAX_MEGABYTES: number; Program(files: string, main: string): Loaded };
  readonly #files: FileLimits;
  #loaded: Loaded | undefined;
  #looks = 0;
  /** The process that is in a step. */
  #stepping: Process | undefined;

  static async load(load: typeof loadPyodide, config: Parameters<typeof loadPyodide>[0]): Promise<Python> {
    const ignore = (): void => undefined;
    const env = { PYTHONHASHSEED: '0' };
    return new Python(await load({ ...config, env, jsglobals: {}, stdin: () => null, stdout: ignore }));
  }

  private constructor(pyodide: PyodideAPI) {
    this.#pyodide = pyodide;
    pyodide.FS.mkdirTree('/lib/_playground');
    for (const [path, text] of Object.entries(RUNTIME)) pyodide.FS.writeFile(`/lib/${path}`, text);
    pyodide.runPython('import sys; sys.path.append("/lib")');
    this.#module = pyodide.pyimport('_playground.program') as never;
    const { _module: exported } = pyodide as unknown as { _module: Record<string, number> };
    const uncounted = pyodide.pyimport('_playground.uncounted') as {
      use_addresses(...addresses: unknown[]): void;
    };
    uncounted.use_addresses(
      exported['__Py_emscripten_signal_clock'],
      exported['_Py_EMSCRIPTEN_SIGNAL_HANDLING'],
    );
    const { STOP, MAX_MEGABYTES } = this.#module;
    limitMemory(pyodide, MAX_MEGABYTES);
    this.#files = new FileLimits(pyodide);
    const get = (): number => (++this.#looks === MAX_LOOKS ? STOP : 0);
    pyodide.setInterruptBuffer(Object.defineProperty({}, 0, { get, set() {} }) as Int32Array);
  }

  warnings({ files, main }: Program): CompilerWarning[] {
    const sources = Object.entries(files).filter(([name]) => name === main || name.endsWith('.py'));
    const compiler = this.#pyodide.pyimport('_playground.compiler') as {
      warnings_in(sources: string): string;
    };
    this.#looks = 0;
    return JSON.parse(compiler.warnings_in(JSON.stringify(Object.fromEntries(sources)))) as CompilerWarning[];
  }

  /** All processes of the guest before must have been killed. */
  guest({ files, main }: Program): WatchableGuest {
    this.#loaded?.destroy();
    this.#files.beginRun();
    const loaded = (this.#loaded = this.#module.Program(JSON.stringify(files), main));
    return {
      start: (launch) => this.#process(loaded, launch),
      sites: () => JSON.parse(loaded.sites()) as ReturnType<WatchableGuest['sites']>,
      inspect: (id) => JSON.parse(loaded.inspect(id)) as ReturnType<WatchableGuest['inspect']>,
      watch(watch) {
        const recorder = loaded.watch(JSON.stringify(watch));
        return {
          setLabel: recorder.set_label,
          finish() {
            const recorded = JSON.parse(recorder.finish()) as RecordedSites;
            recorder.destroy();
            return recorded;
          },
        };
      },
    };
  }

  #process(loaded: Loaded, launch: Launch): Process {
    const { id, peers, seed, now, records, watch = [], traces = false, probes = false } = launch;
    const waiting = new Map<number, (value: number | string) => void>();
    const running = new Map<number, Promise<unknown>>();
    const { FS } = this.#pyodide;
    let paused = 1;
    let readsBack = false;
    let step: { resolve(step: GuestStep): void; reject(failure: unknown): void };

    const wait = (thread: number) => new Promise<number | string>((go) => waiting.set(thread, go));
    const resume = (thread: number, value: number | string): void => {
      const go = waiting.get(thread);
      waiting.delete(thread);
      if (go !== undefined) go(value);
      else {
        const ended = loaded.run.callPromising(id, thread).then(
          () => running.delete(thread),
          (failure: unknown) => step.reject(failure),
        );
        running.set(thread, ended);
      }
    };
    const bridge: Bridge = {
      pause: (thread, wake, output, probed) => {
        paused = thread;
        this.#files.endStep();
        folder = FS.cwd();
        bridge.resumed = wait(thread);
        const outputs = output === '' ? [] : (JSON.parse(output) as Output[]);
        // First, since the core ignores what follows an exit.
        if (readsBack) outputs.unshift(['reads-back']);
        step.resolve({
          wake: Math.ceil(wake),
          output: outputs,
          work: this.#looks / MAX_LOOKS,
          ...(probed !== '' && { probed: JSON.parse(probed) as Probed }),
        });
      },
      switch(thread, to) {
        // The caller is still running.
        queueMicrotask(() => resume(to, 0));
        if (thread !== 0) bridge.resumed = wait(thread);
      },
    };
    let folder = loaded.start(
      bridge,
      [id, ...peers].join(' '),
      seed,
      now,
      JSON.stringify({ records, watch, traces, probes }),
    );
    for (const path of JSON.parse(loaded.inherited(id)) as string[])
      watchReads(
        FS.lookupPath(path, {}).node as unknown as FileNode,
        () => (readsBack ||= this.#stepping === started),
      );
    const started: Process = {
      step: (time, datagram, probe) =>
        new Promise((resolve, reject) => {
          step = { resolve, reject };
          if (probe) loaded.ask(id, JSON.stringify(probe));
          this.#looks = 0;
          this.#files.beginStep();
          this.#stepping = started;
          readsBack = false;
          FS.chdir(folder);
          resume(paused, datagram === null ? time : `${time} ${datagram}`);
        }),
      kill: async (slowDisk) => {
        loaded.kill(id, slowDisk);
        for (const thread of [...waiting.keys()]) {
          this.#looks = 0;
          resume(thread, 0);
          await running.get(thread);
        }
      },
    };
    return started;
  }
}
