/** Keeps a Python program from taking the machine's memory. */
import type { PyodideAPI } from 'pyodide';

const WASM_PAGE = 2 ** 16;

/** Files are held in memory too, but outside the interpreter's. In bytes. */
const FILES = { inOneStep: 20e6, inAll: 300e6, counted: 1e6 };

/** Makes Python raise a MemoryError where the interpreter would grow beyond this size. */
export function limitMemory(pyodide: PyodideAPI, megabytes: number): void {
  const { _module: module } = pyodide as unknown as { _module: { HEAPU8: Uint8Array } };
  // Pyodide does not expose its memory object, so the method of all memories looks for it.
  const { prototype } = WebAssembly.Memory;
  const { grow } = prototype;
  prototype.grow = function (this: WebAssembly.Memory, pages: number) {
    const isOver = this.buffer.byteLength + pages * WASM_PAGE > megabytes * 1e6;
    if (isOver && this.buffer === module.HEAPU8.buffer) throw new RangeError('out of memory');
    return grow.call(this, pages);
  };
}

interface FileSystem {
  write(
    stream: { node: { usedBytes?: number } },
    bytes: unknown,
    offset: number,
    length: number,
    ...more: unknown[]
  ): number;
  ErrnoError: new (code: number) => Error;
}

/**
 * A process that writes without end gets "File too large", which is its bug. A run whose files outgrow the limit gets
 * "No space left on device", which is not: a real disk would hold a long debug log.
 */
export class FileLimits {
  /** Null between steps, when only the runtime writes: it puts a replica's files back at a restart. */
  #writtenInStep: number | null = null;
  /** The files of this run that are large enough to count. */
  readonly #large = new Set<{ usedBytes?: number }>();

  constructor({ FS, ERRNO_CODES }: PyodideAPI) {
    const files = FS as unknown as FileSystem;
    const write = files.write.bind(files);
    files.write = (stream, bytes, offset, length, ...more) => {
      const refusal = this.#refusal(stream.node, length);
      if (refusal !== null) throw new files.ErrnoError(ERRNO_CODES[refusal]!);
      return write(stream, bytes, offset, length, ...more);
    };
  }

  beginRun(): void {
    this.#large.clear();
  }

  beginStep(): void {
    this.#writtenInStep = 0;
  }

  endStep(): void {
    this.#writtenInStep = null;
  }

  #refusal(file: { usedBytes?: number }, length: number): 'EFBIG' | 'ENOSPC' | null {
    if (this.#writtenInStep === null) return null;
    // A program that saves its whole log after each change also writes much, but its file stays small.
    if ((file.usedBytes ?? 0) + length < FILES.counted) return null;
    if ((this.#writtenInStep += length) > FILES.inOneStep) return 'EFBIG';
    const inAll = [...this.#large.add(file)].reduce((sum, { usedBytes = 0 }) => sum + usedBytes, length);
    return inAll > FILES.inAll ? 'ENOSPC' : null;
  }
}
