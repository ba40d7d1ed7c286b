import {
  restoredText,
  type Frame,
  type Numbered,
  type Posted,
  type Reply,
  type Request,
  type Stamped,
} from './protocol';

/** What a worker posts: that it has loaded, that it failed for good, or a numbered reply. */
export type FromWorker = { ready: true } | { failed: string } | Numbered<Reply>;

/** The part of `Worker` that the client uses, so that tests can replace it. */
export interface Port {
  postMessage(message: Posted): void;
  terminate(): void;
  onmessage: ((event: MessageEvent<FromWorker>) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
}

/** A worker that does not answer for this long, in real ms, counts as stuck in an endless loop. */
const PATIENCE = 10_000;

/** Extra time for a replay, in real ms per event of the run. */
const FOR_EACH_EVENT = 0.01;

const NO_DEATHS = new Float64Array(0);

interface Waiting {
  body: Request;
  settle: (answer: Reply) => void;
  fail: (why: Error) => void;
}

/** What a new worker needs to restore the run. */
interface Recording {
  text: string;
  seed: number;
  actions: Stamped[];
}

/**
 * The page's end of the worker: posts requests and resolves each with its reply. Replies come in order.
 *
 * If the worker dies or hangs, nothing is lost. The client keeps the recording, so a new worker can open the same
 * scenario, repeat the actions and run to the time of the last frame.
 */
export class Client {
  readonly #spawn: () => Port;
  #port: Port;
  #ready = false;
  #lastId = 0;
  /** Posted requests, oldest first. The first one has the id #lastId − length + 1. */
  #waiting: Waiting[] = [];
  #frame: Frame | null = null;
  /** Whether time has advanced here without the worker. The next request tells it. */
  #ahead = false;
  #recording: Recording | null = null;
  /** The last request of each type that has a lasting effect, for a new worker. */
  readonly #standing = new Map<string, Request>();
  /** Workers lost since the last frame arrived. */
  #lost = 0;
  #gone: Error | null = null;
  #watchdog: ReturnType<typeof setTimeout> | undefined;
  /** When the wait for the oldest request began, by `performance.now()`. */
  #waitsSince = 0;

  constructor(spawn: () => Port = spawnWorker) {
    this.#spawn = spawn;
    this.#port = this.#start();
  }

  request(body: Request): Promise<Reply> {
    return new Promise((settle, fail) => {
      if (this.#gone !== null) {
        fail(this.#gone);
        return;
      }
      if (body.type === 'advance' && this.#isQuietUntil(body.to)) {
        settle({ type: 'frame', frame: this.#later(body.to) });
        return;
      }
      this.#waiting.push({ body, settle, fail });
      this.#post(body);
      if (this.#waiting.length === 1) this.#watch();
    });
  }

  /**
   * Whether nothing happens until `to`. Then time advances here, without the worker: in slow
   * motion that is so for most frames.
   */
  #isQuietUntil(to: number): boolean {
    return this.#frame !== null && this.#waiting.length === 0 && to < this.#frame.next;
  }

  /** The last frame, moved to a later time. */
  #later(to: number): Frame {
    const before = this.#frame!;
    const now = Math.max(before.now, Math.floor(to));
    // The worker runs everything up to the time it is told. If time has not moved, it must
    // not run what is still due at it.
    this.#ahead ||= now > before.now;
    this.#frame = { ...before, now, end: Math.max(before.end, now), deaths: NO_DEATHS };
    return this.#frame;
  }

  #start(): Port {
    const port = this.#spawn();
    this.#ready = false;
    port.onmessage = ({ data }) => {
      if (port === this.#port) this.#hear(data);
    };
    port.onerror = (event) => {
      if (port === this.#port) this.#replace(event.message || 'its script could not be loaded');
    };
    return port;
  }

  #post(body: Request): void {
    this.#lastId += 1;
    const message = { id: this.#lastId, body };
    this.#port.postMessage(this.#ahead ? { ...message, now: this.#frame!.now } : message);
    this.#ahead = false;
  }

  #hear(message: FromWorker): void {
    if ('ready' in message) {
      this.#ready = true;
      this.#watch();
    } else if ('failed' in message) {
      this.#replace(message.failed);
    } else {
      this.#answer(message);
    }
  }

  #answer({ id, body: answer }: Numbered<Reply>): void {
    const expected = this.#lastId - this.#waiting.length + 1;
    const waiting = this.#waiting.shift();
    if (waiting === undefined || id !== expected) throw new Error(`reply ${id} came out of order`);
    this.#watch();
    this.#note(waiting.body, answer);
    waiting.settle(answer);
  }

  /** Keeps the recording and the last frame up to date. */
  #note(body: Request, answer: Reply): void {
    if ('frame' in answer) {
      this.#frame = answer.frame;
      this.#lost = 0;
    }
    if (body.type === 'watch' || body.type === 'hold') this.#standing.set(body.type, body);
    if (answer.type === 'opened') {
      const text = body.type === 'open' ? body.text : (this.#recording?.text ?? '');
      this.#recording = { text, seed: answer.settings.seed, actions: answer.actions };
    } else if ('actions' in answer && this.#recording !== null) {
      // Of all branches, a new worker restores only the one on screen.
      this.#recording = { ...this.#recording, actions: answer.actions };
    }
  }

  /**
   * Restarts the wait for the oldest request. Every frame does this, so the timer keeps running, and checks how long
   * the request has really waited when it fires.
   */
  #watch(): void {
    this.#waitsSince = performance.now();
    this.#watchdog ??= setTimeout(() => this.#look(), PATIENCE);
  }

  /** Replaces the worker if the oldest request has waited too long. Loading may take any time. */
  #look(): void {
    this.#watchdog = undefined;
    const [waiting] = this.#waiting;
    if (!this.#ready || waiting === undefined) return;
    const replays = waiting.body.type === 'open' && waiting.body.to !== undefined;
    const events = replays ? (this.#frame?.counters.processed ?? 0) : 0;
    const left = this.#waitsSince + PATIENCE + events * FOR_EACH_EVENT - performance.now();
    if (left > 0) this.#watchdog = setTimeout(() => this.#look(), left);
    else this.#replace(`it did not answer for ${PATIENCE / 1000} seconds`);
  }

  /**
   * Replaces a lost worker. The request that it was working on is not repeated: its reply is that the run was
   * restored. If the replay is lost, too, the next worker starts without the actions.
   */
  #replace(why: string): void {
    clearTimeout(this.#watchdog);
    this.#watchdog = undefined;
    this.#port.terminate();
    this.#lost += 1;
    if (this.#recording === null || this.#frame === null || this.#lost > 2) {
      this.#giveUp(why);
      return;
    }
    const { text, seed, actions } = this.#recording;
    const now = this.#lost === 1 ? this.#frame.now : 0;
    const reopen: Request =
      this.#lost === 1 ? { type: 'open', text, seed, actions, to: now } : { type: 'open', text, seed };
    const culprit = this.#waiting.shift();
    this.#waiting.unshift({
      body: reopen,
      settle: (answer) => {
        culprit?.settle(
          answer.type === 'opened' ? { ...answer, type: 'restored', text: restoredText(why, now) } : answer,
        );
      },
      fail: (failure) => {
        culprit?.fail(failure);
      },
    });
    // These go out before `open`. The new worker refuses them, as it has no run yet, but they take effect from then on.
    for (const body of this.#standing.values()) {
      this.#waiting.unshift({ body, settle: () => undefined, fail: () => undefined });
    }
    this.#port = this.#start();
    for (const { body } of this.#waiting) this.#post(body);
  }

  #giveUp(why: string): void {
    this.#gone = new Error(`The simulation stopped: ${why}. Reload the page to go on.`);
    for (const { fail } of this.#waiting.splice(0)) fail(this.#gone);
  }
}

function spawnWorker(): Port {
  return new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
}
