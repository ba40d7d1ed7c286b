/** The page and its workers take turns in one thread, on a clock that only the test moves. */
import { deflateSync, gunzipSync, inflateRawSync, inflateSync } from 'node:zlib';
import { createClock } from '@sinonjs/fake-timers';
import { moduleAt, scripts } from './scripts';

/**
 * Max message round trips between the page and its workers per call. A long job continues in the next call.
 */
const TURNS = 4;

export class Threads {
  readonly clock = createClock();
  readonly #problems: string[];
  /** Pending messages. */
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

  /** Globals shared by the page and its workers. */
  scope(): object {
    const { setTimeout, setInterval, clearInterval } = this.clock;
    // CodeMirror clears timer -1, which makes the fake clock warn.
    const clearTimeout = (id: never) => id > 0 && this.clock.clearTimeout(id);
    return {
      ...{ setTimeout, clearTimeout, setInterval, clearInterval, queueMicrotask, structuredClone },
      ...{
        Blob,
        File,
        Response,
        TextDecoder,
        TextEncoder,
        ReadableStream,
        TransformStream,
        WritableStream,
        AbortController,
      },
      performance: { now: () => this.clock.now },
      console: { ...console, error: (said: unknown) => this.#problems.push(String(said)) },
      crypto: { getRandomValues: this.#chance, subtle: crypto.subtle },
      CompressionStream: wholeStream({ deflate: deflateSync }),
      DecompressionStream: wholeStream({
        deflate: inflateSync,
        'deflate-raw': inflateRawSync,
        gzip: gunzipSync,
      }),
      // The page fetches only the core, which is already compiled.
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

  /** Random draws return 0, 1, 2 and so on. */
  readonly #chance = (into: Uint8Array): Uint8Array => into.fill(this.#drawn++);

  /** The page's `Worker` class. */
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
        // A worker slices long jobs by the clock, so its clock advances 1 ms on each read.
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

/** A stream that converts all its bytes at once. The timing of Node's own depends on another thread. */
function wholeStream(formats: Record<string, (bytes: Buffer) => Buffer>): unknown {
  return class extends TransformStream<Uint8Array, Uint8Array> {
    constructor(format: string) {
      const convert = formats[format];
      if (!convert) throw new TypeError(`unsupported format: ${format}`);

      const chunks: Uint8Array[] = [];
      super({
        transform: (chunk) => void chunks.push(chunk),
        flush: (stream) => stream.enqueue(convert(Buffer.concat(chunks))),
      });
    }
  };
}
