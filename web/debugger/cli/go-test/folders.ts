/** Finds the Go packages that the operands of `test` mean. This needs no Go, so it only looks for texts. */
import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { reading } from '../../../cli/files';
import { readSource } from '../go/read-source';
import { Failure } from '../../../cli/status';
import type { Selector } from './pattern';

/** A package to test, or why an operand has none. */
export interface Target {
  folder: string;
  error?: string;
}

interface Package {
  folder: string;
  tests: string[];
}

/** Go's `...` skips these too, except for node_modules. */
const SKIPPED = /^([._]|(testdata|vendor|node_modules)$)/;
const TEST_FILE = /^[^._].*_test\.go$/;
const TEST_FUNCTION = /^func\s+(?!TestMain\b)(Test[\p{L}\p{N}_]*)\s*\(/gmu;
const RAFT_OF_LAB = /^raft1?$/;
const ALL_BELOW = /(^|[/\\])\.\.\.$/;

/** The current folder may be a home folder or a whole disk. */
const MAX_FOLDERS = 5000;

export async function targetsOf(path: string, select: Selector): Promise<Target[]> {
  try {
    const folders = await foldersAt(path, select);
    if (folders.length > 1 && !ALL_BELOW.test(path))
      throw severalPackages(path, folders, `, or run all with ${path.replace(/[/\\]$/, '')}/...`);
    return folders.map((folder) => ({ folder }));
  } catch (failure) {
    return [{ folder: path, error: (failure as Failure).message }];
  }
}

/** The packages that the path may mean. Throws a `Failure` if there is none. */
export const foldersAt = (path: string, select: Selector): Promise<string[]> =>
  reading(path, () => foldersOf(path, select));

export function severalPackages(path: string, folders: readonly string[], otherWay = ''): Failure {
  const list = folders.map((folder) => `  ${folder}`).join('\n');
  return new Failure(`${path} has several packages with tests. Name one${otherWay}\n${list}`);
}

async function foldersOf(path: string, select: Selector): Promise<string[]> {
  const wantsAll = ALL_BELOW.test(path);
  let top = wantsAll ? dirname(path) : path;
  if (!(await stat(top)).isDirectory()) {
    if (!top.endsWith('.go')) throw new Failure(`${top} is not a folder or a Go file`);
    top = dirname(top);
  }
  // Here the compiler decides which tests there are.
  if (!wantsAll && (await readdir(top)).some((name) => TEST_FILE.test(name))) return [top];

  const { packages, isComplete } = await packagesBelow(top);
  if (!isComplete && (wantsAll || packages.length === 0))
    throw new Failure(`${top} has over ${MAX_FOLDERS} folders below it. Name the folder with your tests`);
  if (packages.length === 0) throw new Failure(`there are no Go tests in ${top} or below it`);
  const matching = packages.filter(({ tests }) => select(tests).length > 0).map(({ folder }) => folder);
  if (matching.length === 0) throw new Failure(`no test below ${top} matches --run`);
  if (wantsAll || matching.length === 1) return matching;
  const rafts = matching.filter((folder) => RAFT_OF_LAB.test(basename(folder)));
  return rafts.length === 1 ? rafts : matching;
}

/** Goes level by level, and like Go it follows no links. */
async function packagesBelow(top: string): Promise<{ packages: Package[]; isComplete: boolean }> {
  const packages: Package[] = [];
  const queue = [top];
  for (let nth = 0; nth < Math.min(queue.length, MAX_FOLDERS); nth++) {
    const folder = queue[nth]!;
    const tests: string[] = [];
    for (const entry of await readdir(folder, { withFileTypes: true }).catch(() => [])) {
      const path = join(folder, entry.name);
      if (entry.isDirectory() && !SKIPPED.test(entry.name)) queue.push(path);
      else if (TEST_FILE.test(entry.name)) tests.push(...(await testsIn(path)));
    }
    if (tests.length > 0) packages.push({ folder, tests });
  }
  packages.sort((one, other) => (one.folder < other.folder ? -1 : 1));
  return { packages, isComplete: queue.length <= MAX_FOLDERS };
}

async function testsIn(file: string): Promise<string[]> {
  // Reading a pipe would never end.
  if (!(await stat(file).catch(() => null))?.isFile()) return [];
  return testsInText(readSource(file));
}

export function testsInText(text: string): string[] {
  return [...text.matchAll(TEST_FUNCTION)].map(([, name]) => name!);
}
