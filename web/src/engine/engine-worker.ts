import { inWorker, Remote, type Connect } from '../workers/remote';
import { restoredText, type Frame, type Stamped } from './protocol/protocol';
import type { Reply, Request } from './protocol/requests';
import type { EngineCalls } from './worker';

/** A worker that does not answer for this long, in real ms, counts as stuck in an endless loop. */
const REPLY_TIME_LIMIT = 10_000;

/** Extra time for a replay, in real ms per event of the run. */
const FOR_EACH_EVENT = 0.01;

const NO_DROPS = new Float64Array(0);

/** What a new worker needs to restore the run. */
interface Recording {
  text: string;
  seed: number;
  actions: Stamped[];
}

/**
 * The page's end of the worker: posts requests and resolves each with its reply. Replies come in order.
 *
 * If the worker dies or hangs, nothing is lost. This class keeps the recording, so a new worker can open the same
 * scenario, repeat the actions and run to the time of the last frame.
 */
export class EngineWorker {
  readonly #connect: Connect;
  #worker: Remote<EngineCalls>;
  /** Requests that have no reply yet. */
  #waiting = 0;
  #frame: Frame | null = null;
  /** Whether time has advanced here without the worker. The next request tells it. */
  #ahead = false;
  #recording: Recording | null = null;
  /** The last request of each type that has a lasting effect, for a new worker. */
  readonly #lastingRequests = new Map<string, Request>();
  /** Workers lost since the last frame arrived. */
  #lost = 0;
  #gone: Error | null = null;

  constructor(connect: Connect = toWorker) {
    this.#connect = connect;
    this.#worker = this.#start();
  }

  async request(body: Request): Promise<Reply> {
    if (this.#gone !== null) throw this.#gone;
    if (body.type === 'advance' && this.#isQuietUntil(body.to))
      return { type: 'frame', frame: this.#later(body.to) };
    const worker = this.#worker;
    const now = this.#ahead ? this.#frame!.now : undefined;
    this.#ahead = false;
    this.#waiting += 1;
    try {
      const reply = await worker.call('handle', [body, now], { limit: this.#limitOf(body) });
      this.#note(body, reply);
      return reply;
    } catch (failure) {
      // The oldest request fails first, and is not repeated. The others go to the new worker.
      return await (worker === this.#worker ? this.#replace((failure as Error).message) : this.request(body));
    } finally {
      this.#waiting -= 1;
    }
  }

  #limitOf(body: Request): { ms: number; why: string } {
    const replayed =
      body.type === 'open' && body.to !== undefined ? (this.#frame?.counters.processed ?? 0) : 0;
    const why = `it did not respond for ${REPLY_TIME_LIMIT / 1000} seconds`;
    return { ms: REPLY_TIME_LIMIT + replayed * FOR_EACH_EVENT, why };
  }

  /**
   * Whether nothing happens until `to`. Then time advances here, without the worker, as for most frames in slow
   * motion.
   */
  #isQuietUntil(to: number): boolean {
    return this.#frame !== null && this.#waiting === 0 && to < this.#frame.next;
  }

  /** The last frame, moved to a later time. */
  #later(to: number): Frame {
    const before = this.#frame!;
    const now = Math.max(before.now, Math.floor(to));
    // The worker runs everything up to the time it is told. If time has not moved, it must
    // not run what is still due at it.
    this.#ahead ||= now > before.now;
    this.#frame = { ...before, now, end: Math.max(before.end, now), dropped: NO_DROPS };
    return this.#frame;
  }

  #start(): Remote<EngineCalls> {
    const worker = new Remote<EngineCalls>(this.#connect);
    // Loading may take any time. The time limits of later calls begin when this one is answered.
    worker.call('ready', []).catch(() => undefined);
    return worker;
  }

  /** Keeps the recording and the last frame up to date. */
  #note(body: Request, answer: Reply): void {
    if ('frame' in answer) {
      this.#frame = answer.frame;
      this.#lost = 0;
    }
    if (body.type === 'watch' || body.type === 'hold') this.#lastingRequests.set(body.type, body);
    if (answer.type === 'opened') {
      const text = body.type === 'open' ? body.text : (this.#recording?.text ?? '');
      this.#recording = { text, seed: answer.settings.seed, actions: answer.actions };
    } else if ('actions' in answer && this.#recording !== null) {
      // Of all branches, a new worker restores only the one on screen.
      this.#recording = { ...this.#recording, actions: answer.actions };
    }
  }

  /** Restores the run in a new worker. If the replay is lost, too, the next worker starts without the actions. */
  async #replace(why: string): Promise<Reply> {
    this.#worker.close();
    this.#lost += 1;
    if (this.#recording === null || this.#frame === null || this.#lost > 2)
      throw (this.#gone ??= new Error(`The simulation stopped: ${why}. Reload the page to continue.`));
    const { text, seed, actions } = this.#recording;
    const replay = this.#lost === 1 ? { actions, to: this.#frame.now } : undefined;
    this.#worker = this.#start();
    // The new worker refuses these, as it has no run yet, but they take effect from then on.
    for (const body of this.#lastingRequests.values())
      this.#worker.call('handle', [body], { limit: this.#limitOf(body) }).catch(() => undefined);
    const reply = await this.request({ type: 'open', text, seed, ...replay });
    return reply.type === 'opened'
      ? { ...reply, type: 'restored', text: restoredText(why, replay?.to ?? 0) }
      : reply;
  }
}

const toWorker: Connect = (hear) =>
  inWorker(new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }))(hear);
