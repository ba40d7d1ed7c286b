/** The Go tutorial's download: the lab that our own tests use, with a bug that fails a few runs in a hundred. */
import { zipSync } from 'fflate';
import { testedLabFiles } from '../tests/programs/tested-lab.ts';

const BUG = `\t// Drop whatever an old leader left behind.
\tif end := args.Index + len(args.Entries); end >= rf.commitIndex {
\t\trf.log = rf.log[:end+1-rf.base]
\t}
`;

export function flakyLab(): Uint8Array {
  const files = testedLabFiles(
    ['\tcommit := args', `${BUG}$&`],
    // The rest only matters to our tests, and would puzzle a reader.
    [
      ', only for tests. ../lab-folders.ts changes it by replacing texts.',
      ", and a bug for Raft Playground's Go tutorial.",
    ],
    ['\t// The search must not take the term in it for that of the message.\n\tBase Entry\n', ''],
    [', args.Base.Term = rf.termAt(args.Index), rf.log[0].Term+100', ' = rf.termAt(args.Index)'],
  );
  const entries = [...files].map(([path, text]) => [`flaky-lab/${path}`, Buffer.from(text)] as const);
  // With the current time, every build would be a new version of the site.
  return zipSync(Object.fromEntries(entries), { mtime: new Date(2026, 0, 1) });
}
