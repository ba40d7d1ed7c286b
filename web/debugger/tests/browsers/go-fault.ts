/** Finds a fault in a Raft in Go once, with Node, for all browsers to run. Go must be on the PATH. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { BUGS, writeLab } from '../programs/lab-folders';
import { CLI } from '../programs/open-lab';

declare module 'vitest' {
  interface ProvidedContext {
    goFault: GoFault;
  }
}

/** The file of `--out`, and the fault's sentence and time in µs. */
interface GoFault {
  file: string;
  text: string;
  at: number;
}

const CACHE_FILE = join(import.meta.dirname, '../../../node_modules/.cache/go-fault.json');

/** The suites of all three browsers need the fault, so it is kept until the site is built again. */
export function goFault(): GoFault {
  const builtAt = statSync(CLI).mtimeMs;
  if (existsSync(CACHE_FILE)) {
    const cached = JSON.parse(readFileSync(CACHE_FILE, 'utf8')) as { builtAt: number; fault: GoFault };
    if (cached.builtAt === builtAt) return cached.fault;
  }
  const fault = search();
  mkdirSync(dirname(CACHE_FILE), { recursive: true });
  writeFileSync(CACHE_FILE, JSON.stringify({ builtAt, fault }));
  return fault;
}

function search(): GoFault {
  const cwd = mkdtempSync(join(tmpdir(), 'raft-go-'));
  try {
    writeLab(cwd, 2025, BUGS.unsavedVote.edit);
    const call = [CLI, 'search', '--first', '--json', '--out', 'found.json', '--', '.'];
    const { stdout, stderr, status } = spawnSync(process.execPath, call, { cwd, encoding: 'utf8' });
    if (status !== 1) throw new Error(stdout + stderr);
    const { text, at } = JSON.parse(stdout) as { text: string; at: number };
    return { file: readFileSync(join(cwd, 'found.json'), 'utf8'), text, at };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

export default function provide(project: TestProject): void {
  project.provide('goFault', goFault());
}
