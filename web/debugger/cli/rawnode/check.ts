/** `check` for etcd's Raft and TinyKV's. It only searches. */
import { spaced } from '../check/text';
import { Budget } from '../go/budget';
import { goOnText, goProblemText, goSearchPart, needingOneVerdict } from '../go/check';
import type { Checker } from '../protocol';
import { ProgramRecord } from '../record/programs';
import { pathOf, shortPath } from '../../../cli/paths';
import { readRawNode } from './folder';
import { RAW_NODE_SEARCH } from './search';

export const RAW_NODE_CHECK: Checker = {
  options: ['minutes'],
  stateOf: (path) => readRawNode(path).then(({ sources }) => JSON.stringify(sources), String),

  async prepare(path, call, use) {
    const { folder, sources } = await readRawNode(path);
    const stored = new ProgramRecord(folder, folder, JSON.stringify(sources));
    const search = goSearchPart({
      kind: RAW_NODE_SEARCH,
      path,
      call,
      record: stored.record,
      budget: new Budget(call.minutes),
    });
    return use({
      main: shortPath(folder),
      stored,
      pathOf: (file) => pathOf(file, [folder]),
      parts: needingOneVerdict([search]),
      outcomeText: (state, printing) =>
        spaced([
          state.problem ? goProblemText(state, printing) : goOnText(state, path, call, printing.terminal),
        ]),
    });
  },
};
