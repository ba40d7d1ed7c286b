/** Our own small Raft in the layouts of MIT's lab, and with the bugs that students make. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const RAFT = readFileSync(new URL('rafts/lab-raft.go', import.meta.url), 'utf8');

export type Edit = [from: string, to: string];
export type Year = 2020 | 'GOPATH' | 2022 | 2025 | 2026;

/** The tester's files. None of them would compile, so a build shows that they are left out. */
const needsTester = (name: string): string =>
  `package raft\n\nimport "lab/labrpc"\n\ntype ${name} struct{ net *labrpc.Network }\n`;

/** Like that of 2020, it returns nil for what was never saved. Solutions add to this file. */
const PERSISTER = `package raft

type Persister struct{ raftState, snapshot []byte }

func (disk *Persister) ReadRaftState() []byte { return disk.raftState }
func (disk *Persister) ReadSnapshot() []byte  { return disk.snapshot }
func (disk *Persister) SaveBoth(state, snapshot []byte) {
	disk.raftState, disk.snapshot = state, snapshot
}

func printLogs(test *config) { println(len(test.rafts)) }
`;

/** Writes a repository, and returns the text of its Raft. */
export function writeLab(folder: string, year: Year, ...edits: Edit[]): string {
  const isNew = year === 2025 || year === 2026;
  const prefix = { 2020: '../', GOPATH: '', 2022: '6.824/', 2025: '6.5840/', 2026: '6.5840/' }[year];
  const ofYear: Edit[] = isNew
    ? []
    : [
        ['\ttester "lab/tester1"\n', ''],
        ['*tester.', '*'],
        ['.Save(', '.SaveBoth('],
        [
          '\trf.wait()\n\tgo rf.tick',
          '\tif rf.base == 0 && rf.snapshot != nil {\n\t\tpanic("no snapshot")\n\t}\n$&',
        ],
      ];
  const raft = [...edits, ...ofYear, ['"lab/', `"${prefix}`] as Edit].reduce((text, [from, to]) => {
    if (!text.includes(from)) throw new Error(`the Raft has no ${from}`);
    return text.replaceAll(from, to);
  }, RAFT);
  const own = isNew ? 'raft1' : 'raft';
  const files = {
    [`${own}/raft.go`]: raft,
    [`${own}/raft_test.go`]: 'package raft\n\nvar _ missing\n',
    'labrpc/labrpc.go': 'package labrpc\n\ntype ClientEnd missing\n',
    ...(isNew
      ? { 'raft1/server.go': needsTester('rfsrv'), 'raft1/test.go': needsTester('Test') }
      : { 'raft/config.go': needsTester('config'), 'raft/persister.go': PERSISTER }),
    ...(isNew && { 'tester1/persister.go': 'package tester\n\ntype Persister missing\n' }),
    ...(year === 2026 && { 'raft1/proxy.go': needsTester('Rfproxy') }),
    ...(prefix.startsWith('6') && {
      'go.mod': `module ${prefix.slice(0, -1)}\n\ngo ${isNew ? '1.22' : '1.15'}\n\nrequire example.invalid/unused v1.0.0\n`,
    }),
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, 'src', path)), { recursive: true });
    writeFileSync(join(folder, 'src', path), text.replace('"lab/', `"${prefix}`));
  }
  return raft;
}

export interface Bug {
  /** The function that holds it. */
  inFunction: string;
  edit: Edit;
}

/** Edits only within the named method, so a bug is always where its entry says. */
export function bug(inFunction: string, right: string, wrong: string): Bug {
  const body = new RegExp(`^func (?:\\(rf \\*Raft\\) )?${inFunction}\\(.*?\\n}\\n`, 'ms').exec(RAFT)?.[0];
  if (body?.split(right).length !== 2) throw new Error(`${inFunction} does not have exactly one ${right}`);
  return { inFunction, edit: [body, body.replace(right, wrong)] };
}

export const BUGS = {
  twoVotes: bug('RequestVote', '(rf.votedFor == -1 || rf.votedFor == args.From) && ', ''),
  clearedVote: bug('obeys', 'rf.role = follower', 'rf.role, rf.votedFor = follower, -1'),
  longerLogWins: bug('RequestVote', 'args.LogTerm == own && ', ''),
  lateVotes: bug('send', 'rf.term == args.Term', 'rf.term == args.Term || method == "RequestVote"'),
  unsavedVote: bug('RequestVote', 'rf.persist()', ''),
  unsavedEntries: bug('AppendEntries', 'rf.persist()', ''),
  blindTruncation: bug(
    'AppendEntries',
    '\tcommit := args',
    '\tif end := args.Index + len(args.Entries); end >= rf.commitIndex {\n\t\trf.log = rf.log[:end+1-rf.base]\n\t}\n\tcommit := args',
  ),
  noCheckOfPrevLogTerm: bug('AppendEntries', '!rf.holds(args.Index, args.LogTerm)', 'args.Index > rf.last()'),
  figure8: bug('commit', ' && rf.termAt(index) == rf.term', ''),
  minorityCommits: bug('commit', '2*holders >', '2*holders+2 >'),
  saveDropsSnapshot: bug('persist', 'rf.snapshot)', 'rf.snapshot)\n\trf.snapshot = nil'),
  snapshotDropsTail: bug('InstallSnapshot', 'log = rf.log[args.Index-rf.base:]', ''),
  indexOutOfRange: bug('holds', 'index <= rf.last() && ', ''),
  sendUnderLock: bug(
    'apply',
    'rf.mu.Unlock()\n\t\tapplyCh <- message\n\t\trf.mu.Lock()',
    'applyCh <- message',
  ),
  busyLoop: bug('apply', 'rf.changed.Wait()', 'rf.mu.Unlock()\n\t\t\trf.mu.Lock()'),
};
