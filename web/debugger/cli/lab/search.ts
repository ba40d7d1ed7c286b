/** What `search` does differently for Rafts of MIT's lab. */
import { join } from 'node:path';
import { planFor, type ProgramResult } from '../../grading/search-program';
import { LAB } from '../../protocols/lab/descriptor';
import { notesOnService } from '../kv/folder';
import { buildRaft } from './build';
import { readLab } from './folder';
import { rememberLabFailure } from './show/failure';
import { plain } from '../../../cli/output';
import { foldersWithRawNode } from '../rawnode/folder';
import type { ProgramKind } from '../search/kind';
import { Failure } from '../../../cli/status';

export const notesOnVariables = ({ rulesOff, variables }: ProgramResult): string[] =>
  rulesOff.length > 0 && ['term', 'log', 'commitIndex'].some((meaning) => !(meaning in variables))
    ? ['To specify a Raft field: --variables term=NAME,log=NAME']
    : [];

const notesOnRawNode = async (path: string): Promise<string[]> =>
  (await foldersWithRawNode(path)).map(
    (folder) => `The etcd-style Raft in ${folder} was not searched. To search it, name that folder.`,
  );

export const LAB_SEARCH: ProgramKind = {
  title: 'MIT 6.5840, Go',
  options: ['part'],
  protocol: LAB,
  needsGo: true,
  secondsPerRun: 120,
  read: async (path, variables) => buildRaft(await readLab(path), variables),
  codeAt: (path) => readLab(path).then(({ root, folder }) => join(root, folder)),
  foldersOf: (path) => readLab(path).then(({ root, folder }) => [join(root, folder)]),
  plan(values, seeds, stored) {
    const given = values.part?.toUpperCase().replace(/^[23]/, '');
    const part = LAB.parts.find(([one]) => one === given)?.[0];
    if (given !== part) throw new Failure(plain(`--part is "${values.part!}": expected A, B, C or D`));
    if (stored && part !== undefined)
      throw new Failure('--again runs the part saved in its file, so it cannot be used with --part');
    return stored ? planFor(stored.found, {}) : LAB.plan({ seeds, part });
  },
  notes: async (result, _, path) => [
    ...notesOnVariables(result),
    ...(await notesOnService(path)),
    ...(await notesOnRawNode(path)),
  ],
  remember: rememberLabFailure,
  afterBug: (out) =>
    `To watch it, ${out === undefined ? 'add --out FILE, and drop that' : `drop ${out}`} on the page.`,
};
