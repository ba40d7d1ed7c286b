/** Our own small Raft with the interface of etcd or of TinyKV, and with the bugs that such Rafts have had. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export type Edit = [from: string, to: string];
export type Library = 'etcd' | 'tinykv';

const textOf = (name: string): string =>
  readFileSync(new URL(`rafts/rawnode/${name}.go`, import.meta.url), 'utf8');

/** Writes a repository, and returns the text of its `raft.go`. */
export function writeRawNode(folder: string, library: Library, ...edits: Edit[]): string {
  const [raft, messages, name] =
    library === 'etcd' ? ['', 'raftpb', 'raftpb'] : ['raft/', 'proto/pkg/eraftpb', 'eraftpb'];
  const files: Record<string, string> = {
    'go.mod': `module example.com/${library}\n\ngo 1.24\n`,
    [`${raft}raft.go`]: textOf('raft'),
    [`${raft}rawnode.go`]: textOf(library),
    [`${messages}/wire.go`]: textOf('wire'),
    [`${messages}/messages.go`]: textOf(name),
  };
  for (const [from, to] of edits) {
    const path = Object.keys(files).find((one) => files[one]!.includes(from));
    if (path === undefined) throw new Error(`the Raft has no ${from}`);
    files[path] = files[path]!.replace(from, to);
  }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return files[`${raft}raft.go`]!;
}

interface Bug {
  library: Library;
  title: string;
  inFunction: string;
  edit: Edit;
}

export const BUGS = {
  oldVotes: {
    library: 'tinykv',
    title: 'No majority',
    inFunction: 'countVote',
    edit: ['if m.Term < r.Term {', 'if m.Term < r.Term && m.Type != msgVoteResponse {'],
  },
  voteNotLoaded: {
    library: 'tinykv',
    title: 'Vote forgotten',
    inFunction: 'newRaft',
    edit: ['r.Vote = hard.vote', 'r.Vote = 0'],
  },
  halfIsMajority: {
    library: 'tinykv',
    title: 'Commit without a majority',
    inFunction: 'maybeCommit',
    edit: ['2*count > len(voters)', '2*count >= len(voters)'],
  },
  endlessTransfer: {
    library: 'tinykv',
    title: 'No progress',
    inFunction: 'transfer',
    edit: ['r.elapsed, r.leadTransferee = 0, 0', 'r.elapsed = 0'],
  },
  entriesAfterSnapshotUnsaved: {
    library: 'tinykv',
    title: 'False acknowledgement',
    inFunction: 'handleAppend',
    edit: ['log.stabled = min(log.stabled, e.Index-1)', 'log.stabled = min(log.stabled, log.LastIndex())'],
  },
  oldSnapshot: {
    library: 'etcd',
    title: 'Old snapshot',
    inFunction: 'handleSnapshot',
    edit: ['} else if own.index > log.committed {', '} else {'],
  },
  unconfirmedRead: {
    library: 'etcd',
    title: 'Stale ReadIndex',
    inFunction: 'confirmReads',
    edit: ['r.Prs[id].confirmed >= r.reads[0].round', 'r.Prs[id].Match > 0'],
  },
  jointIgnored: {
    library: 'etcd',
    title: 'Commit without a majority',
    inFunction: 'maybeCommit',
    edit: ['len(r.members.outgoing) == 0 || isMajority', 'true || isMajority'],
  },
} satisfies Record<string, Bug>;
