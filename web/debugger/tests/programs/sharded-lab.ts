/** Our small sharded service with its tests, beside the Raft of tested-lab.ts. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Edit } from './lab-folders';
import { writeTestedLab } from './tested-lab';

/** A method of the student's own, which a handler calls and which assigns to a field of Raft. */
const OWN_METHOD: Edit[] = [
  ['\tdeadline  ', '\trequests int\n$&'],
  [
    'func (rf *Raft) persist(',
    'func (rf *Raft) CountRequest() {\n\trf.mu.Lock()\n\trf.requests++\n\trf.mu.Unlock()\n}\n\n$&',
  ],
];

/** Returns the folder of the service and its tests. */
export function writeShardedLab(top: string): string {
  const folder = join(writeTestedLab(top, ...OWN_METHOD), '..', 'shardkv');
  cpSync(new URL('services/sharded', import.meta.url), folder, { recursive: true });
  return folder;
}
