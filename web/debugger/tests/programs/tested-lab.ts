/**
 * A whole lab that `go test` can run: our own Raft, network, tester and tests, in MIT's layout of 2024.
 * The site offers it as the Go tutorial's example (`debugger/build/flaky-lab.ts`).
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const RAFTS = fileURLToPath(new URL('rafts', import.meta.url));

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

/** The lab's files by path. The edits change `raft.go`: pass those of `BUGS` in lab-folders.ts to plant a bug. */
export function testedLabFiles(...edits: Edit[]): Map<string, string> {
  // Git may check the files out with Windows line ends, which the edits would not match.
  const read = (path: string) => readFileSync(join(RAFTS, path), 'utf8').replaceAll('\r', '');
  let raft = read('lab-raft.go');
  for (const [from, to] of [...edits, ...FOR_THE_TESTER]) {
    if (!raft.includes(from)) throw new Error(`the Raft has no ${from}`);
    raft = raft.replaceAll(from, to);
  }
  const files = new Map([['src/raft/raft.go', raft]]);
  for (const path of readdirSync(join(RAFTS, 'tested-lab'), { recursive: true, encoding: 'utf8' }).sort()) {
    if (/\.(go|mod)$/.test(path))
      files.set(['src', ...path.split(sep)].join('/'), read(join('tested-lab', path)));
  }
  return files;
}

/** Writes the lab into `folder`, and returns the folder of its Raft and tests. */
export function writeTestedLab(folder: string, ...edits: Edit[]): string {
  for (const [path, text] of testedLabFiles(...edits)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return join(folder, 'src', 'raft');
}
