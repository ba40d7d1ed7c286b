/** Programs in `localStorage`: those that release 0.1 kept there, and backups of edits that a closing tab had not stored. */
import type { StoredKey } from '../../../src/state/browser/stored-keys';
import { writeStorage, readStorage } from '../../../src/state/browser/storage';
import { isRecord, type WorkRecord } from '../../../src/state/learner/program-records';

const OLD_OPEN = 'raft-playground.program';
const OLD_EARLIER = 'raft-playground.earlier-programs';
const OLD_STEP = 'raft-playground.step.';
const BACKUP = 'raft-playground.unsaved.';

function storedNames(prefix: typeof OLD_STEP | typeof BACKUP): StoredKey[] {
  try {
    const names = Array.from({ length: localStorage.length }, (_, nth) => localStorage.key(nth) ?? '');
    return names.filter((name): name is StoredKey => name.startsWith(prefix)).sort();
  } catch {
    return [];
  }
}

export interface OldProgram {
  /** The same in every tab, so two tabs that migrate at once write one record. */
  id: string;
  file: string;
  /** Whether it was the student's code for a step. */
  isOfStep: boolean;
  wasOpen: boolean;
}

/** The programs of release 0.1, the latest first, and a function to call once the database has them all. */
export function oldPrograms(): { programs: OldProgram[]; remove(): void } {
  const texts = [...storedNames(OLD_STEP), ...([OLD_OPEN, OLD_EARLIER] as const)].flatMap((name) => {
    const text = readStorage(name);
    return text === null ? [] : [{ name, text }];
  });
  return {
    // A program's file is one line.
    programs: texts.flatMap(({ name, text }) =>
      text
        .split('\n')
        .filter((line) => line.trim() !== '')
        .map((line, nth) => ({
          id: `${name}.${nth}`,
          file: `${line}\n`,
          isOfStep: name.startsWith(OLD_STEP),
          wasOpen: name === OLD_OPEN,
        })),
    ),
    remove() {
      // A tab that still runs the old release may have written since. The next load takes that over.
      for (const { name, text } of texts) if (readStorage(name) === text) writeStorage(name, null);
    },
  };
}

export interface Backup extends WorkRecord {
  /** The stored file that the edits started from. */
  base: string | null;
}

/** Returns the name that it is kept under, or null if the browser refuses. */
export function storeBackup(backup: Backup): StoredKey | null {
  const name = `${BACKUP}${backup.writer}.${backup.id}` as const;
  const text = JSON.stringify(backup);
  writeStorage(name, text);
  return readStorage(name) === text ? name : null;
}

export function backups(): { name: StoredKey; backup: Backup }[] {
  return storedNames(BACKUP).flatMap((name) => {
    try {
      const read = JSON.parse(readStorage(name) ?? '') as Partial<Backup>;
      const base = typeof read.base === 'string' ? read.base : null;
      return isRecord(read) ? [{ name, backup: { ...read, base } }] : [];
    } catch {
      return [];
    }
  });
}
