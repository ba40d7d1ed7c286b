/** The essay "Raft from scratch" as the playground knows it: its addresses, its chapters, and which were read. */
import { writeStorage, readStorage } from './storage';

export const ESSAY_LINK = 'raft.html';
export const LECTURE_LINK = 'lecture.html';
export const LECTURE_NOTES_LINK = 'lecture-notes.html';

/** In reading order. Links and stored progress refer to the ids, so they must not change. */
export const CHAPTERS = [
  { id: 'one-server', title: 'One server' },
  { id: 'copies', title: 'Make copies' },
  { id: 'failover', title: 'When the leader dies' },
  { id: 'elections', title: 'Elections and terms' },
  { id: 'log', title: 'The log' },
  { id: 'commit', title: 'When is a write safe?' },
  { id: 'election-restriction', title: 'Who may lead?' },
  { id: 'figure-8', title: 'Entries from earlier terms' },
  { id: 'clients', title: 'Retries and stale reads' },
  { id: 'snapshots', title: 'Snapshots' },
  { id: 'membership', title: 'Changing the cluster' },
  { id: 'assumptions', title: 'What Raft assumes' },
] as const;

export type ChapterId = (typeof CHAPTERS)[number]['id'];

const STORAGE_KEY = 'raft-playground.essay';

/** The ids of the chapters that were read in this browser. */
export function chaptersRead(): string[] {
  const { read } = stored();
  return Array.isArray(read) ? read.filter((id) => typeof id === 'string') : [];
}

export function markChapterRead(id: string): void {
  const read = chaptersRead();
  // Fields that a later version has stored are preserved.
  if (!read.includes(id)) writeStorage(STORAGE_KEY, JSON.stringify({ ...stored(), read: [...read, id] }));
}

function stored(): { read?: unknown } {
  try {
    const found: unknown = JSON.parse(readStorage(STORAGE_KEY) ?? '{}');
    return typeof found === 'object' && found !== null && !Array.isArray(found) ? found : {};
  } catch {
    return {};
  }
}
