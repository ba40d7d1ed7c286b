/** Runs `open FOLDER` on our own Raft of MIT's lab. Go must be on the PATH. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { writeLab, type Edit } from './lab-folders';

export const CLI = fileURLToPath(new URL('../../../dist/cli.mjs', import.meta.url));

/** Makes the Raft print when it has won, if `Debug` is on. */
export const PRINTS: Edit[] = [
  ['\t"math/rand"', '\t"log"\n\t"math/rand"'],
  ['rf.role, rf.next,', 'if Debug { log.Printf("wins term %d", rf.term) }; rf.role, rf.next,'],
  ['type Entry struct', 'const Debug = false\n\ntype Entry struct'],
];

export async function openLab(...edits: Edit[]) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-open-'));
  const save = (...now: Edit[]): string => writeLab(folder, 2025, ...now);
  const raft = save(...edits);
  const child = spawn(process.execPath, [CLI, 'open', folder, '--port=0', '--no-open']);
  const [said] = (await Promise.race([once(child.stdout, 'data'), once(child.stderr, 'data')])) as [Buffer];
  const [, site, at] = /(http:\S+)(#go\.\w+)/.exec(String(said)) ?? [];
  if (site === undefined || at === undefined) throw new Error(String(said));
  const closed = once(child, 'close');
  const close = async (): Promise<void> => {
    child.kill();
    await closed;
    rmSync(folder, { recursive: true, force: true });
  };
  return { site, at, raft, save, close };
}
