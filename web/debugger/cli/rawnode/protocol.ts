import { hereIf, type Project, type Protocol } from '../protocol';
import { buildRawNode } from './build';
import { RAW_NODE_CHECK } from './check';
import { holdsRawNode, isRawNode, readRawNode } from './folder';
import { RAW_NODE_SEARCH } from './search';

async function open(path: string): Promise<Project> {
  const raft = await readRawNode(path);
  const code = JSON.stringify(raft.sources);
  return { name: 'Raft', ...raft, watched: [raft.folder], code, build: () => buildRawNode(raft) };
}

export const RAW_NODE_ITSELF: Protocol = {
  matches: isRawNode,
  search: RAW_NODE_SEARCH,
  check: RAW_NODE_CHECK,
  open,
};

export const RAW_NODE_BELOW: Protocol = {
  matches: holdsRawNode,
  here: hereIf(holdsRawNode),
  search: RAW_NODE_SEARCH,
  check: RAW_NODE_CHECK,
  open,
};
