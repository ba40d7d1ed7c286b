/** The page's end of a sandbox. `sandbox-frame.js` says what keeps a program from network and storage. */
import { coreAddress } from '../../core/address';
import { eventChecker, mistakeInHeader } from '../../../src/engine/playback/format';
import { Remote, type Answer, type Port } from '../../../src/workers/remote';
import { canSuspend } from '../guest';
import { languageOf, type Program } from '../../../src/files/program';
import { mistakeInStep } from '../probe';
import type { PythonFiles } from '../../../src/share/python-files';
import { bytesOf, pythonFiles } from './downloads';
import type { SandboxCalls } from './sandbox-worker';
import script from './sandbox-worker?worker&url';
import type { Runner } from '../service';

/**
 * How long a call may take, in real ms. The guests stop endless loops themselves; this is for a single operation that
 * never returns, such as `10 ** 10 ** 10`.
 */
const TIME_LIMITS = { start: 120_000, other: 30_000 };

/** The sandbox is asked this often whether it lives, in real ms, and may miss so many answers. */
const PULSE = { every: 1000, maxMissed: 10 };

/** A sandbox that is closed while it starts gets this long to finish loading, in real ms. */
const LONGEST_START = 30_000;

const NEEDS_SUSPENDING =
  'This browser cannot run Python programs, because it cannot suspend WebAssembly. Chrome and Edge 137, Firefox 153, Safari 27 and later versions can. JavaScript programs run here.';

export class Sandbox implements Runner {
  /** Fetching the files may take any time, so calls wait for this before their time limits begin. */
  #loaded: Promise<unknown> | undefined;
  readonly #worker = new Remote<SandboxCalls>((hear) => this.#connect(hear));
  #hasCrashed = false;
  #hasPython = false;
  #mistakeIn: (event: unknown) => string | null = () => null;

  #connect(hear: (answer: Answer) => void): Port {
    const { port1, port2 } = new MessageChannel();
    let onStart: (value?: unknown) => void;
    let onAnswer: typeof onStart | undefined;
    const started = new Promise((resolve) => (onStart = resolve));
    port1.onmessage = ({ data }: MessageEvent<Answer | 'started'>) => {
      onStart();
      if (data === 'started') return;
      onAnswer?.();
      hear('failed' in data ? { failed: `The program’s interpreter failed: ${String(data.failed)}` } : data);
    };
    const frame = document.createElement('iframe');
    Object.assign(frame, { src: 'sandbox.html', hidden: true, title: 'Sandbox' });
    let stopWaiting: (value?: unknown) => void;
    const ended = new Promise((resolve) => (stopWaiting = resolve));
    const loaded = new Promise((resolve) => (frame.onload = resolve));
    /** What the sandbox is loading: its page, then the worker's scripts, then perhaps Python's. */
    let loading = loaded;
    document.body.append(frame);
    const files = Promise.all([script, coreAddress()].map((address) => bytesOf(address)));
    this.#loaded = Promise.all([files, Promise.race([loaded, ended])]).then(
      ([[script, core]]) => {
        if (!this.isOpen) return;
        loading = started;
        frame.contentWindow?.postMessage({ script, core }, '/', [port2, this.#watchPulse()]);
      },
      (failure: unknown) => this.close((failure as Error).message),
    );
    return {
      send(call) {
        const isPython = call.method === 'takePython';
        if (isPython) loading = new Promise((resolve) => (onAnswer = resolve));
        port1.postMessage(call, isPython ? Object.values(call.args[0] as PythonFiles) : []);
      },
      end() {
        // Removing the frame would abort what it is loading. No program runs in it before that is done.
        const overdue = setTimeout(() => frame.remove(), LONGEST_START);
        void loading.then(() => {
          clearTimeout(overdue);
          frame.remove();
        });
        stopWaiting();
      },
    };
  }

  /** Once it is closed, every call fails. */
  get isOpen(): boolean {
    return this.#worker.isOpen;
  }

  /** Whether it was closed by a crash, which may be the fault of another sandbox. */
  get hasCrashed(): boolean {
    return this.#hasCrashed;
  }

  /** No event tells of a crashed frame. Returns the port on which the frame answers. */
  #watchPulse(): MessagePort {
    const { port1, port2 } = new MessageChannel();
    let missed = 0;
    port1.onmessage = () => (missed = 0);
    const pulse = setInterval(() => {
      if (!this.isOpen) clearInterval(pulse);
      else if (++missed <= PULSE.maxMissed) port1.postMessage(null);
      else {
        this.#hasCrashed = true;
        this.close('The program’s sandbox crashed. It may have run out of memory.');
      }
    }, PULSE.every);
    return port2;
  }

  close(why = 'The program was stopped.'): void {
    this.#worker.close(why);
  }

  async #prepare(program: Program): Promise<void> {
    await this.#loaded;
    if (!program.go && languageOf(program) === 'python' && !this.#hasPython) {
      if (!canSuspend()) throw new Error(NEEDS_SUSPENDING);
      await this.#worker.call('takePython', [await pythonFiles()], { limit: limitOf(TIME_LIMITS.start) });
      this.#hasPython = true;
    }
  }

  /** The core checks the outcome when it takes it. */
  trial: Runner['trial'] = async (program, job) => {
    await this.#prepare(program);
    return this.#call('trial', program, job);
  };

  transcribe: Runner['transcribe'] = async (program, job) => {
    await this.#prepare(program);
    return this.#call('transcribe', program, job);
  };

  start: Runner['start'] = async (setup, records) => {
    await this.#prepare(setup.program);
    const started = await this.#call('start', setup, records);
    if ('members' in started) {
      const header = { ...started, title: '' };
      this.#distrust(mistakeInHeader(header));
      this.#mistakeIn = eventChecker(header);
    }
    return started;
  };

  run: Runner['run'] = async (to, untilEvent) => {
    const progress = await this.#call('run', to, untilEvent);
    for (const event of progress.events) this.#distrust(this.#mistakeIn(event));
    return progress;
  };

  startProbed: Runner['startProbed'] = async (setup) => {
    await this.#prepare(setup.program);
    await this.#call('startProbed', setup);
  };

  probe: Runner['probe'] = async (query) => {
    const steps = await this.#call('probe', query);
    for (const step of steps) this.#distrust(mistakeInStep(step));
    return steps;
  };

  act: Runner['act'] = (action) => this.#call('act', action);

  verdict: Runner['verdict'] = () => this.#call('verdict');

  explain: Runner['explain'] = (setup) => this.#call('explain', setup);

  trace: Runner['trace'] = () => this.#call('trace');

  annotate: Runner['annotate'] = async (run, bug) => {
    await this.#prepare(run.setup.program);
    return this.#call('annotate', run, bug);
  };

  milestones: Runner['milestones'] = async (setup, nth) => {
    await this.#prepare(setup.program);
    return this.#call('milestones', setup, nth);
  };

  /** A program shares the worker with the core, so it could forge what comes out of it. */
  #distrust(mistake: string | null): void {
    if (mistake !== null) throw new Error(`The sandbox sent an invalid message: ${mistake}.`);
  }

  #call<Method extends keyof Runner>(method: Method, ...args: Parameters<Runner[Method]>) {
    const ms = ['start', 'startProbed', 'trial', 'transcribe', 'explain', 'annotate', 'milestones'].includes(
      method,
    )
      ? TIME_LIMITS.start
      : TIME_LIMITS.other;
    return this.#worker.call(method, args, { limit: limitOf(ms) });
  }
}

const limitOf = (ms: number) => ({
  ms,
  why: `The program was stopped: one operation took more than ${ms / 1000} seconds.`,
});
