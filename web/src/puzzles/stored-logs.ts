/** Logs as the core has written them, in the browser's storage or in a link. */
import { writeStorage, readStorage } from '../state/browser/storage';

const STORAGE_KEY = 'raft-playground.drawn-logs';

export const storeDrawing = (logs: string): void => writeStorage(STORAGE_KEY, logs);

export function lastDrawing(): string | null {
  const logs = readStorage(STORAGE_KEY);
  return logs === null ? null : unambiguous(logs);
}

/** Earlier releases wrote "Ann: 1 2 3" without brackets. In typed text, that could be a header or a remark. */
export const unambiguous = (logs: string): string =>
  logs.replace(/^(\S*[^\d\s]): (\d+(?: \d+)*)(?= \(|$)/gm, '$1: [$2]');
