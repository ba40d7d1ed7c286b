/** Keeps the last few builds with sites, so that a question only costs a replay. */
import { createHash } from 'node:crypto';
import { constants, accessSync, copyFileSync, readdirSync, renameSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { INSTRUMENTER } from '../../../runtimes/go/instrument';
import { PROBE_PACKAGE } from '../../../runtimes/go/sim/probe/overlay';
import type { Workspace } from '../../go/workspace';
import { inCache, readCached, removeCached, writeCached } from '../../user-cache';
import { buildProbed, type ProbedBuild, type ProbedOptions } from './build';

/** Each takes about 5 MB. */
const MAX_BUILDS = 4;

const buildsFolder = (): string => inCache('probed-builds');

export function homeOfBuild(inputs: unknown[]): string {
  const hash = createHash('sha256').update(JSON.stringify([inputs, INSTRUMENTER]));
  return join(buildsFolder(), hash.digest('hex').slice(0, 24));
}

/** `toolchain` tells apart the builds of the same code that give different runs. */
export async function cachedBuild(
  folder: string,
  workspace: Workspace,
  options: ProbedOptions,
  toolchain: string,
): Promise<ProbedBuild> {
  const home = homeOfBuild([folder, options, toolchain, PROBE_PACKAGE]);

  const known = load(home, workspace);
  if (known) return known;

  const build = await buildProbed(folder, workspace, options);
  save(home, build);
  return build;
}

function load(home: string, workspace: Workspace): ProbedBuild | undefined {
  try {
    const { bytes, ...build } = JSON.parse(readCached(join(home, 'build.json'))) as ProbedBuild & {
      bytes: number;
    };
    const path = join(home, basename(build.executable.path));
    if (statSync(path).size !== bytes) return undefined;

    // The cache may be on a disk from which no program runs.
    accessSync(path, constants.X_OK);
    return { ...build, executable: { ...build.executable, path, work: workspace.folder } };
  } catch {
    return undefined;
  }
}

function save(home: string, build: ProbedBuild): void {
  const { path } = build.executable;
  if (!writeCached(join(home, 'build.json'), JSON.stringify({ ...build, bytes: statSync(path).size })))
    return;

  try {
    // Another command may be starting this binary.
    const partial = join(home, `partial-${process.pid}`);
    copyFileSync(path, partial);
    renameSync(partial, join(home, basename(path)));
  } catch {
    // The next question builds again.
  }
  removeOldBuilds();
}

export function removeOldBuilds(): void {
  try {
    const homes = readdirSync(buildsFolder()).map((name) => join(buildsFolder(), name));
    homes.sort((one, other) => statSync(other).mtimeMs - statSync(one).mtimeMs);
    for (const old of homes.slice(MAX_BUILDS)) removeCached(old);
  } catch {
    // Another command is removing them.
  }
}
