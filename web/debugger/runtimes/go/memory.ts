/** The memory of a Raft in Go: its limit, and how the host reads and writes it. */

/** For each process. Some stored builds only collect their garbage at 256 MB, so the limit must stay well above that. */
export const MAX_MEMORY_MB = 512;

const PAGES_PER_MB = 16;
const [HEADER_SIZE, MEMORY_SECTION] = [8, 5];
const [NO_MAXIMUM, HAS_MAXIMUM] = [0, 1];

/** LEB128, as WebAssembly writes its numbers. */
const encoded = (value: number): number[] =>
  value < 128 ? [value] : [(value % 128) + 128, ...encoded(Math.floor(value / 128))];

/**
 * The same module with a maximum for its memory. Go's linker sets none, and stored builds need it too.
 * Throws unless the module has exactly one plain memory.
 */
export function withMemoryLimit(wasm: Uint8Array): Uint8Array<ArrayBuffer> {
  let at = HEADER_SIZE;
  const number = (): number => {
    for (let [value, scale] = [0, 1]; at < wasm.length && scale < 2 ** 32; scale *= 128) {
      const byte = wasm[at++]!;
      value += (byte % 128) * scale;
      if (byte < 128) return value;
    }
    throw new RangeError('the module has no memory');
  };
  while (number() !== MEMORY_SECTION) {
    const size = number();
    at += size;
  }
  const start = at;
  const end = number() + at;
  const [count, flags, min] = [number(), number(), number()];
  if (count !== 1 || (flags !== NO_MAXIMUM && flags !== HAS_MAXIMUM) || end < at || end > wasm.length)
    throw new RangeError('the module has another kind of memory');
  const body = [count, HAS_MAXIMUM, ...encoded(min), ...encoded(MAX_MEMORY_MB * PAGES_PER_MB)];
  const limited = new Uint8Array(start + 1 + body.length + wasm.length - end);
  limited.set(wasm.subarray(0, start));
  limited.set([body.length, ...body], start);
  limited.set(wasm.subarray(end), start + 1 + body.length);
  return limited;
}

const decoder = new TextDecoder();

export class Memory {
  readonly #source: () => WebAssembly.Memory;
  #bytes = new Uint8Array();
  #view = new DataView(this.#bytes.buffer);

  constructor(source: () => WebAssembly.Memory) {
    this.#source = source;
  }

  /** When memory grows, the old views become empty. */
  #refresh(): void {
    if (this.#bytes.length === 0) {
      const { buffer } = this.#source();
      [this.#bytes, this.#view] = [new Uint8Array(buffer), new DataView(buffer)];
    }
  }

  get view(): DataView {
    this.#refresh();
    return this.#view;
  }

  bytes(at: number, size: number): Uint8Array {
    this.#refresh();
    return this.#bytes.subarray(at, at + size);
  }

  text(at: number, size: number): string {
    return decoder.decode(this.bytes(at, size));
  }

  /** The bytes of the first of WASI's vectors. Go never passes more than one. */
  vector(at: number): Uint8Array {
    return this.bytes(this.view.getUint32(at, true), this.view.getUint32(at + 4, true));
  }

  put(at: number, ...words: number[]): void {
    words.forEach((word, nth) => this.view.setUint32(at + 4 * nth, word, true));
  }
}
