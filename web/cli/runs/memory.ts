/** Ends a run that needs too much memory with a message, instead of a stack trace or a killed process. */
import type { Memory } from '../../src/engine/core';
import { isOutOfMemory, tooLongText } from '../../src/engine/out-of-memory';
import type { Queue } from '../../src/engine/queue';
import { Failure } from '../status';

/** A smaller run is not to blame if the machine is short of memory. */
const LARGE_BYTES = 2 ** 29;

const RESERVE_BYTES = 2 ** 27;

/** Linux grants more memory than it has, and kills the process that then uses it. */
export function checkFreeMemory(memory: Memory, queue: Queue): void {
  const isAtRisk = process.platform === 'linux' && memory.buffer.byteLength > LARGE_BYTES;
  if (isAtRisk && process.availableMemory() < RESERVE_BYTES) throw new Failure(tooLongText(queue.now));
}

export function withinMemory<T>(memory: Memory, queue: Queue, work: () => T): T {
  try {
    checkFreeMemory(memory, queue);
    return work();
  } catch (thrown) {
    throw isOutOfMemory(thrown, memory) ? new Failure(tooLongText(queue.now)) : thrown;
  }
}
