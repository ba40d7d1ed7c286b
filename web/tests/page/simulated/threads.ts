/** The page and its workers take turns in one thread, on a clock that only the test moves. */
import { deflateSync, inflateSync } from 'node:zlib';
import { createClock } from '@sinonjs/fake-timers';
import { moduleAt, scripts } from './scripts';

/** How often at a time page and workers answer each other. A long job goes on the next time. */
const TURNS = 4;

export class Threads {
  readonly clock = createClock();
  readonly #problems: string[];
  /** Messages that are on their way. */
  readonly #posted: (() => void)[] = [];
  #drawn = 0;

  constructor(problems: string[]) {
    this.#problems = problems;
  }

  /** Lets promises resolve and messages arrive. */
  async settle(): Promise<void> {
    await new Promise(setImmediate);
    for (let turn = 0; turn < 2 * TURNS && this.#posted.length > 0; turn++) {
      for (const deliver of this.#posted.splice(0)) deliver();
      await new Promise(setImmediate);
    }
  }

  /** What page and workers both have. */
  scope(): object {
    const { setTimeout, setInterval, clearInterval } = this.clock;
    // CodeMirror clears the timer -1, of which the clock would warn.
    const clearTimeout = (id: never) => id > 0 && this.clock.clearTimeout(id);
    return {
      ...{ setTimeout, clearTimeout, setInterval, clearInterval, queueMicrotask, structuredClone },
      ...{ Blob, File, Response, TextDecoder, TextEncoder },
      performance: { now: () => this.clock.now },
      console: { ...console, error: (said: unknown) => this.#problems.push(String(said)) },
      crypto: { getRandomValues: this.#chance, subtle: crypto.subtle },
      CompressionStream: wholeStream(deflateSync),
      DecompressionStream: wholeStream(inflateSync),
      // All that is fetched is the core, and that is compiled already.
      fetch: moduleAt,
      WebAssembly: Object.create(WebAssembly, {
        compileStreaming: { value: (module: unknown) => Promise.resolve(module) },
      }) as unknown,
      XMLHttpRequest: class {
        status = 200;
        response: unknown;
        open = (_: string, address: URL) => (this.response = moduleAt(address));
        send = () => undefined;
      },
    };
  }

  /** Chance gives 0, 1, 2 and so on. */
  readonly #chance = (into: Uint8Array): Uint8Array => into.fill(this.#drawn++);

  /** The class `Worker` of the page. */
  workers(): unknown {
    const scope = () => this.scope();
    const post = (deliver: () => void) => this.#posted.push(deliver);
    return class extends EventTarget {
      onmessage: ((event: MessageEvent) => void) | undefined;
      #inside: { postMessage: unknown; onmessage?: (event: MessageEvent) => void } | null;

      constructor(address: URL) {
        super();
        this.addEventListener('message', (event) => this.onmessage?.(event as MessageEvent));
        const postMessage = (message: unknown) => this.#send(message, (event) => this.dispatchEvent(event));
        // A worker breaks off long jobs by the clock, so its clock goes on a millisecond with each look.
        let looks = 0;
        const inside = { ...scope(), postMessage, performance: { now: () => looks++ } };
        this.#inside = inside;
        // The worker that paints the stage has no script here, and so never answers.
        scripts.get(String(address))?.({ ...inside, globalThis: inside, self: inside });
      }

      postMessage(message: unknown): void {
        this.#send(message, (event) => this.#inside?.onmessage?.(event));
      }

      terminate(): void {
        this.#inside = null;
      }

      #send(message: unknown, receive: (event: MessageEvent) => void): void {
        const data = structuredClone(message);
        post(() => this.#inside && receive(new MessageEvent('message', { data })));
      }
    };
  }
}

/** A stream that converts all its bytes at once. Node's own would end at a moment that depends on another thread. */
function wholeStream(convert: (bytes: Buffer) => Buffer): unknown {
  return class extends TransformStream<Uint8Array, Uint8Array> {
    constructor() {
      const chunks: Uint8Array[] = [];
      super({
        transform: (chunk) => void chunks.push(chunk),
        flush: (stream) => stream.enqueue(convert(Buffer.concat(chunks))),
      });
    }
  };
}
