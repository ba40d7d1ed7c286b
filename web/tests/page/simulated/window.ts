/**
 * One load of the built page in happy-dom, with its workers in the same thread. Nothing happens until `frame` is called,
 * so a test does the same on every machine.
 */
import { createContext, runInContext } from 'node:vm';
import { deflateSync, inflateSync } from 'node:zlib';
import { createClock } from '@sinonjs/fake-timers';
import { Window } from 'happy-dom';
import { withoutLayout } from './no-layout';
import { SITE, indexHtml, moduleAt, scripts } from './scripts';

/** What outlasts a load of the page. */
export interface Profile {
  viewport: { width: number; height: number };
  localStorage: Storage;
  sessionStorage: Storage;
  clipboard: string;
  downloads: File[];
  problems: string[];
}

/** The most time that the page lets one frame stand for, in ms. */
const FRAME = 100;
/** How often in a frame page and workers answer each other. A long job goes on in the next frame. */
const TURNS = 4;

export class LoadedPage {
  readonly window: typeof globalThis;
  readonly #happyDom: Window['happyDOM'];
  readonly #clock = createClock();
  readonly #profile: Profile;
  readonly #drawing = new Map<number, FrameRequestCallback>();
  #lastDrawing = 0;
  /** Messages between the page and its workers. */
  #posted: (() => void)[] = [];

  constructor(address: string, profile: Profile) {
    this.#profile = profile;
    const settings = {
      disableCSSFileLoading: true,
      disableJavaScriptFileLoading: true,
      handleDisabledFileLoadingAsSuccess: true,
    };
    const made = new Window({ url: address, ...profile.viewport, settings });
    made.document.write(indexHtml);
    this.#happyDom = made.happyDOM;
    const window = (this.window = made as unknown as typeof globalThis);
    withoutLayout(window);
    const { localStorage, sessionStorage } = profile;
    define(window, {
      ...this.#scope(),
      localStorage,
      sessionStorage,
      URL: this.#downloadable(),
      DataTransfer: Carried,
      Worker: this.#workers(),
      requestAnimationFrame: (draw: FrameRequestCallback) => {
        this.#drawing.set(++this.#lastDrawing, draw);
        return this.#lastDrawing;
      },
      cancelAnimationFrame: (id: number) => this.#drawing.delete(id),
    });
    define(window.navigator, {
      hardwareConcurrency: 2,
      clipboard: {
        readText: () => Promise.resolve(profile.clipboard),
        writeText: (text: string) => Promise.resolve(void (profile.clipboard = text)),
      },
    });
    window.addEventListener('error', (event) => profile.problems.push(String(event.error)));
  }

  start(): void {
    const address = new URL(/<script[^>]* src="([^"]+)"/.exec(indexHtml)![1]!, SITE);
    scripts.get(address.href)!.runInContext(this.window);
  }

  /** Runs a function in the page. As in a browser it takes nothing with it but its arguments. */
  run(code: unknown, ...given: unknown[]): unknown {
    return (runInContext(`(${String(code)})`, this.window) as (...all: unknown[]) => unknown)(...given);
  }

  async frame(): Promise<void> {
    await this.#settle();
    this.#clock.tick(FRAME);
    for (const [id, draw] of [...this.#drawing]) if (this.#drawing.delete(id)) draw(this.#clock.now);
    await this.#settle();
  }

  async close(): Promise<void> {
    this.window.dispatchEvent(new this.window.Event('pagehide'));
    await this.#happyDom.close();
  }

  async #settle(): Promise<void> {
    await new Promise(setImmediate);
    for (let turn = 0; turn < 2 * TURNS && this.#posted.length > 0; turn++) {
      for (const deliver of this.#posted.splice(0)) deliver();
      await new Promise(setImmediate);
    }
  }

  /** What page and workers both have. */
  #scope(): object {
    const { setTimeout, clearTimeout, setInterval, clearInterval } = this.#clock;
    return {
      ...{ setTimeout, clearTimeout, setInterval, clearInterval, queueMicrotask, structuredClone },
      // A copied message has the classes of Node, so `instanceof` needs these.
      ...{ Map, Set, ArrayBuffer, Uint8Array, Blob, File, Response, URL, TextDecoder, TextEncoder },
      performance: { now: () => this.#clock.now, getEntriesByType: () => [] },
      console: { ...console, error: (said: unknown) => this.#profile.problems.push(String(said)) },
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

  #drawn = 0;

  /** Chance gives 0, 1, 2 and so on. */
  readonly #chance = (into: Uint8Array): Uint8Array => into.fill(this.#drawn++);

  #workers(): unknown {
    const scope = () => this.#scope();
    const post = (deliver: () => void) => this.#posted.push(deliver);
    return class extends EventTarget {
      onmessage: ((event: MessageEvent) => void) | undefined;
      #inside: { onmessage?: (event: MessageEvent) => void } | null;

      constructor(address: URL) {
        super();
        this.addEventListener('message', (event) => this.onmessage?.(event as MessageEvent));
        const postMessage = (message: unknown) => this.#send(message, (event) => this.dispatchEvent(event));
        // A worker breaks off long jobs by the clock, so its clock goes on a millisecond with each look.
        let looks = 0;
        const inside = createContext({ ...scope(), postMessage, performance: { now: () => looks++ } });
        inside['self'] = inside;
        this.#inside = inside;
        // The worker that paints the stage has no script here, and so never answers.
        scripts.get(String(address))?.runInContext(inside);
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

  /** The page saves a file by clicking a link to it. */
  #downloadable(): typeof URL {
    const { downloads } = this.#profile;
    let offered = new Blob();
    const { document } = this.window;
    const make = (document as { createElement(name: string): HTMLAnchorElement }).createElement.bind(
      document,
    );
    define(document, {
      createElement(name: string) {
        const made = make(name);
        if (name === 'a') made.click = () => void downloads.push(new File([offered], made.download));
        return made;
      },
    });
    return class extends URL {
      static override createObjectURL(blob: Blob): string {
        offered = blob;
        return 'blob:';
      }
    };
  }
}

/** Files that are dragged. happy-dom's own class does not take those of Node. */
class Carried {
  readonly types = ['Files'];
  readonly files: File[] = [];
  readonly items = Object.assign([] as object[], {
    add: (file: File) => {
      this.files.push(file);
      this.items.push({ getAsFile: () => file, webkitGetAsEntry: () => null });
    },
  });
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

/** Unlike an assignment, this also replaces what has only a getter. */
export function define(on: object, values: object): void {
  Object.defineProperties(on, Object.getOwnPropertyDescriptors(values));
}
