/** Ends a run that is too long or needs too much memory with a message, instead of a stack trace or a killed process. */
import { existsSync, readFileSync } from 'node:fs';
import { freemem } from 'node:os';
import type { Core, Memory } from '../../src/engine/core/core';
import { isOutOfMemory, tooLongText } from '../../src/engine/core/out-of-memory';
import { whyStopped } from '../../src/engine/run/limits';
import type { Queue } from '../../src/engine/run/queue';
import { Failure } from '../status';

/** A smaller run is not to blame if the machine is short of memory. */
const LARGE_BYTES = 2 ** 27;

const RESERVE_BYTES = 2 ** 26;

const LIMITS = '/proc/self/limits';

/** The bytes that `ulimit -d` still allows. At that limit, Node may abort instead of throwing. */
function roomBelowLimit(): number {
  const limit = /^Max data size +(\d+)/m.exec(readFileSync(LIMITS, 'utf8'))?.[1];
  const usedKb = /^VmData:\s+(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1];
  return limit && usedKb ? Number(limit) - 1024 * Number(usedKb) : Infinity;
}

/** Linux grants more memory than it has, and kills the process that then uses it. */
export function checkFreeMemory(memory: Memory, queue: Queue): void {
  if (memory.buffer.byteLength < LARGE_BYTES || !existsSync(LIMITS)) return;

  const room = Math.min(freemem(), roomBelowLimit());
  if (room < RESERVE_BYTES) throw new Failure(tooLongText(queue.now));
}

export function checkLimits(core: Core, queue: Queue): void {
  const reason = whyStopped(core, queue);
  if (reason !== undefined) throw new Failure(reason);
}

export function withinMemory<T>(memory: Memory, queue: Queue, work: () => T): T {
  try {
    checkFreeMemory(memory, queue);
    return work();
  } catch (thrown) {
    throw isOutOfMemory(thrown, memory) ? new Failure(tooLongText(queue.now)) : thrown;
  }
}
