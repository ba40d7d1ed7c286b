/** What `search` does differently for the key-value service of MIT's lab. */
import { join } from 'node:path';
import { planFor } from '../../grading/search-program';
import { KV } from '../../protocols/kv/descriptor';
import { buildRaft } from '../lab/build';
import { LAB_SEARCH, notesOnVariables } from '../lab/search';
import type { ProgramKind } from '../search/kind';
import { readService } from './folder';

export const KV_SEARCH: ProgramKind = {
  ...LAB_SEARCH,
  title: 'MIT 6.5840 key-value service and its Raft, Go',
  options: [],
  protocol: KV,
  read: async (path, variables) => buildRaft(await readService(path), variables),
  codeAt: (path) => readService(path).then(({ root, service }) => join(root, service!.folder)),
  foldersOf: (path) => readService(path).then(({ root }) => [root]),
  plan: (_, seeds, savedSchedule) => (savedSchedule ? planFor(savedSchedule.found, {}) : KV.plan({ seeds })),
  notes: notesOnVariables,
};
