/** What `search` does differently for etcd's Raft and TinyKV's. */
import { planFor } from '../../grading/search-program';
import { RAW_NODE } from '../../protocols/rawnode/descriptor';
import { buildRawNode } from './build';
import { readRawNode } from './folder';
import { plain } from '../../../cli/output';
import type { ProgramKind } from '../search/kind';
import { Failure } from '../../../cli/status';

export const RAW_NODE_SEARCH: ProgramKind = {
  title: 'etcd-io/raft or TinyKV, Go',
  options: ['part', 'network'],
  protocol: RAW_NODE,
  needsGo: true,
  secondsPerRun: 120,
  async read(path, variables) {
    if (Object.keys(variables).length > 0)
      throw new Failure('--variables is not needed here: a RawNode reports its own state');
    return buildRawNode(await readRawNode(path));
  },
  codeAt: (path) => readRawNode(path).then(({ folder }) => folder),
  foldersOf: (path) => readRawNode(path).then(({ folder }) => [folder]),
  plan(values, seeds, savedSchedule) {
    const part = RAW_NODE.parts.find(([one]) => one === values.part?.toUpperCase())?.[0];
    const network = (['in-order', 'any'] as const).find((one) => one === values.network);
    if (values.part !== undefined && part === undefined)
      throw new Failure(plain(`--part is "${values.part}": expected 2A, 2C or 3A`));
    if (values.network !== network)
      throw new Failure(plain(`--network is "${values.network!}": expected in-order or any`));
    if (savedSchedule && (part ?? network) !== undefined)
      throw new Failure(
        '--again runs the part and the network saved in its file, so it cannot be used with --part or --network',
      );
    return savedSchedule ? planFor(savedSchedule.found, {}) : RAW_NODE.plan({ seeds, part, network });
  },
  notes: ({ part, faults }) =>
    part !== undefined && !faults.includes('repetition') ? ['To try that as well, add --network any.'] : [],
  afterBug: (out) =>
    `To watch it, ${out === undefined ? 'add --out FILE, and drop that' : `drop ${out}`} on the page.`,
};
