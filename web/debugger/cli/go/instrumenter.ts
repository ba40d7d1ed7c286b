/** Builds the instrumenter with the user's Go, keeps it in the user's cache, and runs it. */
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { INSTRUMENTER, type PackageRequest, type PreparedPackage } from '../../runtimes/go/instrument';
import { why } from '../../../cli/files';
import { printable, type Toolchain } from './toolchain';
import type { Workspace } from './workspace';
import { Failure, NoCompiler } from '../../../cli/status';
import { inCache } from '../user-cache';

export type Instrumenter = (request: PackageRequest) => Promise<PreparedPackage>;

const EXTENSION = process.platform === 'win32' ? '.exe' : '';

export async function instrumenterOf(go: Toolchain, workspace: Workspace): Promise<Instrumenter> {
  const hash = createHash('sha256').update(JSON.stringify([INSTRUMENTER, go.version, go.host]));
  const name = `instrumenter-${hash.digest('hex').slice(0, 24)}${EXTENSION}`;
  const cached = inCache(name);
  const running =
    (program: string): Instrumenter =>
    async (request) => {
      const { isOk, output } = await workspace
        .run(program, [], { cwd: workspace.folder, input: JSON.stringify(request) })
        .catch((failure: unknown) => ({ isOk: false, output: why(failure) }));
      if (!isOk) throw new Failure(`the search's Go instrumenter failed: ${printable(output)}`);
      return JSON.parse(output) as PreparedPackage;
    };
  // A cached program that is missing or damaged is built again.
  const works = (program: string): Promise<boolean> =>
    running(program)({ sources: {}, system: 'linux', isRaft: false }).then(
      () => true,
      () => false,
    );
  if (await works(cached)) return running(cached);
  const built = await build(go, mkdtempSync(join(workspace.folder, 'instrumenter-')));
  keep(built, cached);
  // Either folder may be on a disk from which no program runs.
  return running((await works(cached)) ? cached : built);
}

async function build(go: Toolchain, folder: string): Promise<string> {
  for (const [path, text] of Object.entries(INSTRUMENTER)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }

  const program = join(folder, `instrumenter${EXTENSION}`);
  const { isOk, output } = await go.run(['build', '-ldflags=-s -w', '-o', program], {
    cwd: folder,
    env: { ...go.host, GO111MODULE: 'on' },
  });
  if (!isOk)
    throw new NoCompiler(`${go.version} cannot build the search's instrumenter:\n${printable(output)}`);
  return program;
}

/** Another search may start at the same time, so the program appears whole or not at all. */
function keep(built: string, cached: string): void {
  const partial = `${cached}.${process.pid}`;
  try {
    mkdirSync(dirname(cached), { recursive: true, mode: 0o700 });
    try {
      copyFileSync(built, partial);
      renameSync(partial, cached);
    } finally {
      rmSync(partial, { recursive: true, force: true });
    }
  } catch {
    // Without a cache, each build takes a second longer.
  }
}
