/** Limits how many of a client's calls are in flight. The others wait, in the order in which they were made. */

/** This many small datagrams fit into a socket's default receive buffer. */
const MAX_IN_FLIGHT = 64;

/**
 * A call that has waited until it has less time than this is not sent. Otherwise, when many calls time out together,
 * each would free its slot for the next, and all of them would be sent at once. A call with a very short timeout needs
 * only half of that timeout.
 */
const MIN_TIME_LEFT_MS = 50;

interface Waiter {
  /** The latest time at which the call may still be sent. */
  latest: number;
  admit: () => void;
}

export class Slots {
  #free = MAX_IN_FLIGHT;
  readonly #waiters = new Set<Waiter>();

  /** Waits for a slot, and returns the function that releases it. Returns `undefined` if the signal aborts first. */
  take(signal: AbortSignal, timeoutMs: number): Promise<(() => void) | undefined> {
    return new Promise((resolve) => {
      const latest = performance.now() + timeoutMs - Math.min(MIN_TIME_LEFT_MS, timeoutMs / 2);
      const waiter = { latest, admit: () => resolve(this.#occupy()) };
      if (this.#free > 0) {
        waiter.admit();
        return;
      }

      this.#waiters.add(waiter);
      signal.addEventListener('abort', () => {
        this.#waiters.delete(waiter);
        resolve(undefined);
      });
    });
  }

  #occupy(): () => void {
    this.#free--;
    let isReleased = false;

    return () => {
      if (isReleased) return;
      isReleased = true;
      this.#free++;
      this.#admitNext();
    };
  }

  #admitNext(): void {
    for (const waiter of this.#waiters) {
      this.#waiters.delete(waiter);
      if (performance.now() > waiter.latest) continue;

      waiter.admit();
      return;
    }
  }
}
