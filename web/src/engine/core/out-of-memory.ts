/** A run keeps its whole trace, so a long one can use up the core's memory. The core then only traps. */
import type { Memory } from './core';

const PAGE_BYTES = 65_536;

export function tooLongText(now: number): string {
  const reached = Math.floor(now / 1000).toLocaleString('en');
  return `the run is too long: memory ran out after ${reached} ms. Shorten the run, or lower the load`;
}

/** Whether this was thrown for lack of memory. The largest allocation doubles a list, so the test is whether that fits. */
export function isOutOfMemory(thrown: unknown, memory: Memory): boolean {
  if (!(thrown instanceof WebAssembly.RuntimeError && memory instanceof WebAssembly.Memory)) return false;

  try {
    memory.grow(memory.buffer.byteLength / PAGE_BYTES);
    return false;
  } catch {
    return true;
  }
}
