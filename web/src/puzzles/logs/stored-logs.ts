/** Logs as the core has written them, in the browser's storage or in a link. */
import { noteProgress, readProgress } from '../../state/learner/progress';

const STORED_AS = 'drawn-logs';

/** The latest drawing comes first. Those that progress files have brought follow, each after this character. */
const SEPARATOR = '\f';

export function storeDrawing(logs: string): void {
  const [latest = '', ...others] = readProgress(STORED_AS)?.split(SEPARATOR) ?? [];

  // Undo has led to a file's drawing, and that must not cost her this browser's.
  const kept = others.map((other) => (other === logs ? latest : other));
  noteProgress(STORED_AS, [logs, ...kept].join(SEPARATOR));
}

/** The latest first. */
export const storedDrawings = (): string[] =>
  readProgress(STORED_AS)?.split(SEPARATOR).map(unambiguous) ?? [];

export const lastDrawing = (): string | null => storedDrawings()[0] ?? null;

export const joinDrawings = (ours: string, theirs: string): string =>
  [...new Set([...ours.split(SEPARATOR), ...theirs.split(SEPARATOR)])].join(SEPARATOR);

/** Earlier releases wrote "Ann: 1 2 3" without brackets. In typed text, that could be a header or a remark. */
export const unambiguous = (logs: string): string =>
  logs.replace(/^(\S*[^\d\s]): (\d+(?: \d+)*)(?= \(|$)/gm, '$1: [$2]');
