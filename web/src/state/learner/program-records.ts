/** The IndexedDB database of programs. Every function rejects if the browser refuses. */
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import { embedded, isStoredByNewerVersion } from '../browser/storage';
import type { Owner } from './student';

/** One piece of work. Later versions may add fields, which a write keeps. */
export interface WorkRecord {
  id: string;
  /** The text of its `.program.json`, so the readers of that format migrate it too. */
  file: string;
  /** Whether the user changed its code here. A friend's link does not count, even if the friend typed it. */
  isOwn: boolean;
  /** When its code last changed, in ms since 1970. */
  changedAt: number;
  /** The page load that wrote it. */
  writer: string;
  /** Releases up to 1.1 stored none. */
  owner?: Owner;
}

interface Schema extends DBSchema {
  programs: { key: string; value: WorkRecord };
}

type Database = IDBPDatabase<Schema>;

/** In ms. A request to open can wait forever, for example behind another tab's upgrade. */
const OPEN_TIMEOUT = 10_000;

let connection: Database | undefined;

/** While a request to open is overdue, later ones would only wait behind it. */
let isOverdue = false;

function disconnect(): void {
  connection?.close();
  connection = undefined;
}

function connect(): Promise<Database> {
  const opening = openDB<Schema>('raft-playground', 1, {
    upgrade: (database) => void database.createObjectStore('programs', { keyPath: 'id' }),
    blocking: disconnect,
    terminated: disconnect,
  });
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      isOverdue = true;
      reject(new Error('IndexedDB is not responding'));
      void opening.then((late) => late.close(), reject).finally(() => (isOverdue = false));
    }, OPEN_TIMEOUT);
    opening.finally(() => clearTimeout(timer)).then(resolve, reject);
  });
}

async function withDatabase<T>(use: (database: Database) => Promise<T>): Promise<T> {
  if (embedded || isStoredByNewerVersion()) throw new Error('this page stores nothing');
  if (isOverdue) throw new Error('IndexedDB is not responding');
  if (connection) {
    try {
      return await use(connection);
    } catch {
      // Safari closes the connections of a tab in the background, so try a new one.
      disconnect();
    }
  }
  connection = await connect();
  return use(connection);
}

export function isRecord(value: unknown): value is WorkRecord {
  const { id, file, changedAt } = (value ?? {}) as Partial<WorkRecord>;
  return typeof id === 'string' && typeof file === 'string' && Number.isFinite(changedAt);
}

export const readAll = (): Promise<WorkRecord[]> =>
  withDatabase(async (database) => (await database.getAll('programs')).filter(isRecord));

type Decision = WorkRecord | null | undefined;

/**
 * Reads a record and writes what `decide` returns in one transaction, so no other tab comes between. Null deletes the
 * record, and undefined leaves it. Resolves with that decision once it is committed.
 */
export function update(
  id: string,
  decide: (stored: WorkRecord | undefined) => Decision,
  durability: IDBTransactionDurability = 'default',
): Promise<Decision> {
  return withDatabase(async (database) => {
    const { store, done } = database.transaction('programs', 'readwrite', { durability });
    const write = async (): Promise<Decision> => {
      const stored = await store.get(id);
      const decision = decide(isRecord(stored) ? stored : undefined);
      if (decision === null) await store.delete(id);
      else if (decision) await store.put(decision);
      return decision;
    };
    // A full disk may only abort the transaction, after the request has succeeded.
    const [decision] = await Promise.all([write(), done]);
    return decision;
  });
}
