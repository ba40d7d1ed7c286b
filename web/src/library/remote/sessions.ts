/** A client's side of its sessions, with which each write takes effect at most once (§8; dissertation §6.3). */
import type { SessionHeader } from '../../engine/protocol/wire';
import type { Ending, Requests } from './requests';

/** An attempt that reaches a new leader opens another session. After more than these, the first may have expired already. */
const MAX_HARMLESS_ATTEMPTS = 4;

/**
 * A random number from 2³² to about 2⁵². After a restore from a backup, the store can give two clients the same session.
 * It tells their writes apart by such numbers: see `crate/raft/src/kv/sessions.rs`.
 */
function randomSequence(): number {
  const [high = 0, low = 0] = crypto.getRandomValues(new Uint32Array(2));
  return (1 + (high % 2 ** 20)) * 2 ** 32 + low;
}

export class Session {
  readonly #id: number;
  #last = randomSequence();
  /** The writes that may still be sent. A set keeps its order, so the first is the lowest. */
  readonly #unanswered = new Set<number>();

  constructor(id: number) {
    this.#id = id;
  }

  /** Numbers the next write. Its retries keep that number. */
  begin(): number {
    this.#unanswered.add(++this.#last);
    return this.#last;
  }

  headerOf(sequence: number): SessionHeader {
    const [unanswered = sequence] = this.#unanswered;
    return { session: this.#id, sequence, unanswered };
  }

  /** Nobody waits for this write's answer any more, so the store may forget it, or skip a late copy. */
  end(sequence: number): void {
    this.#unanswered.delete(sequence);
  }
}

/** A request for a session, and the writes that wait for it. */
interface Opening {
  waiters: Set<(result: Session | Ending) => void>;
  cancel: AbortController;
}

export class Sessions {
  readonly #requests: Requests;
  #session: Session | undefined;
  #opening: Opening | undefined;

  constructor(requests: Requests) {
    this.#requests = requests;
  }

  /** The session, which is opened if there is none, or else how the wait for it ended. */
  current(signal: AbortSignal): Promise<Session | Ending> {
    if (this.#session) return Promise.resolve(this.#session);
    if (signal.aborted) return Promise.resolve({ kind: 'timeout' });

    return new Promise((resolve) => {
      const isFirst = this.#opening === undefined;
      const opening = (this.#opening ??= { waiters: new Set(), cancel: new AbortController() });
      opening.waiters.add(resolve);

      // Each write has its own timeout. The request goes on as long as any of them waits.
      signal.addEventListener('abort', () => {
        resolve({ kind: 'timeout' });
        opening.waiters.delete(resolve);
        if (opening.waiters.size > 0 || this.#opening !== opening) return;

        this.#opening = undefined;
        opening.cancel.abort();
      });
      if (isFirst) void this.#open(opening);
    });
  }

  expire(session: Session): void {
    if (this.#session === session) this.#session = undefined;
  }

  async #open(opening: Opening): Promise<void> {
    const ask = () => this.#requests.ask(() => ({ type: 'open_session' }), { signal: opening.cancel.signal });

    let ending = await ask();
    if (ending.kind === 'answer' && ending.attempts > MAX_HARMLESS_ATTEMPTS) ending = await ask();
    if (this.#opening !== opening) return;

    this.#opening = undefined;
    if (ending.kind === 'answer' && ending.answer.type === 'ok')
      this.#session = new Session(ending.answer.session!);
    for (const resolve of opening.waiters) resolve(this.#session ?? ending);
  }
}
