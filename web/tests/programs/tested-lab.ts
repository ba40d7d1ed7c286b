/** A whole lab that `go test` can run: our own Raft, network, tester and tests, in MIT's layout of 2024. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

type Edit = [from: string, to: string];

/** What a tester needs from `rafts/lab-raft.go` and the search does not: `Kill`, and prints for `--debug`. */
const FOR_THE_TESTER: Edit[] = [
  ['\t"lab/labrpc"\n\ttester "lab/tester1"\n', '\t"6.5840/labrpc"\n'],
  ['*tester.', '*'],
  ['\t"sync"\n', '\t"sync"\n\t"sync/atomic"\n'],
  ['\tme        int\n', '\tme        int\n\tdead      int32\n'],
  [
    'func (rf *Raft) tick() {\n\tfor {',
    `func (rf *Raft) Kill() {
\tatomic.StoreInt32(&rf.dead, 1)
}

func (rf *Raft) killed() bool {
\treturn atomic.LoadInt32(&rf.dead) == 1
}

func (rf *Raft) tick() {
\tfor !rf.killed() {`,
  ],
  ['\tvotes, args := 1,', '\tDPrintf("S%d starts an election in term %d", rf.me, rf.term)\n$&'],
];

/**
 * Writes the lab into `folder`, and returns the folder of its Raft and tests. The edits change `raft.go`: pass those of
 * `BUGS` in lab-folders.ts to plant a bug.
 */
export function writeTestedLab(folder: string, ...edits: Edit[]): string {
  cpSync(fileURLToPath(new URL('rafts/tested-lab', import.meta.url)), join(folder, 'src'), {
    recursive: true,
  });
  let raft = readFileSync(new URL('rafts/lab-raft.go', import.meta.url), 'utf8');
  for (const [from, to] of [...edits, ...FOR_THE_TESTER]) {
    if (!raft.includes(from)) throw new Error(`the Raft has no ${from}`);
    raft = raft.replaceAll(from, to);
  }
  const own = join(folder, 'src', 'raft');
  writeFileSync(join(own, 'raft.go'), raft);
  return own;
}
