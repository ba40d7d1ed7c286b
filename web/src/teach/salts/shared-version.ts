/**
 * The assignment as students may have it: the one that the teacher last shared, or opened from its file. Sharing saves
 * a file, so this is also the version by which she can grade elsewhere.
 */
import { signal } from '@preact/signals';
import type { Assignment } from '../../share/assignment';
import { assignmentFileOf, readAssignmentFile } from '../../share/assignment-link';
import { writeStorage, readStorage } from '../../state/browser/storage';
import { readOnly } from '../../state/read-only';

const STORAGE_KEY = 'raft-playground.shared-assignment';

const dismissedKey = (identity: string) => `raft-playground.dismissed-assignment ${identity}` as const;

function readStored(key: string = STORAGE_KEY): Assignment | null {
  const assignment = readAssignmentFile(readStorage(key) ?? '');
  return 'place' in assignment ? null : assignment;
}

const state = {
  sharedVersion: signal(readStored()),
};

export const { sharedVersion } = readOnly(state);

export function rememberShared(assignment: Assignment | null): void {
  state.sharedVersion.value = assignment;
  writeStorage(STORAGE_KEY, assignment && assignmentFileOf(assignment));
}

/** Ends the warnings about edits. Students may still have that version, so `lastSharedVersion` keeps it. */
export function dismissShared(identity: string): void {
  const shared = sharedVersion.peek();
  if (shared) writeStorage(dismissedKey(identity), assignmentFileOf(shared));
  rememberShared(null);
}

export function forgetDismissed(identity: string): void {
  writeStorage(dismissedKey(identity), null);
}

export function lastSharedVersion(identity: string | undefined): Assignment | null {
  return sharedVersion.peek() ?? (identity === undefined ? null : readStored(dismissedKey(identity)));
}

if (typeof addEventListener === 'function') {
  addEventListener('storage', ({ key }) => {
    if (key === STORAGE_KEY) state.sharedVersion.value = readStored();
  });
}
