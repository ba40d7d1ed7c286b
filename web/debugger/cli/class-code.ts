/** `search` and `test` have no sandbox, so they run a class's code only if the teacher confirms that. */
import { readdir, stat } from 'node:fs/promises';
import { dirname, join, relative, resolve } from 'node:path';
import { flag } from '../../cli/options';
import { Failure } from '../../cli/status';
import { readSource } from './go/read-source';

export const UNSANDBOXED_OPTION = flag(
  "let several students' code run with all your permissions; use a disposable machine",
);

/** `paths` are the programs, or the Go packages, of one call. `top` is set if they are all that lie below one folder. */
export async function refuseClass(command: string, paths: readonly string[], top?: string): Promise<void> {
  const present: string[] = [];
  for (const path of new Set(paths.map((one) => resolve(one)))) if (await exists(path)) present.push(path);
  if (present.length < 2 || (await areOneProject(present, top))) return;

  throw new Failure(
    `${command} has no sandbox, and these ${present.length} programs may be from a class. A student's code can read, change and send anything that you can, including your grades. Use a disposable machine, and add --unsandboxed there`,
  );
}

const exists = (path: string): Promise<boolean> => stat(path).then(Boolean, () => false);

/** One's own Go packages share a module. A class's packages may too, but they repeat each other's names and files. */
async function areOneProject(folders: readonly string[], top: string | undefined): Promise<boolean> {
  const modules = new Set(await Promise.all(folders.map(moduleOf)));
  const packages = await Promise.all(folders.map(goFilesIn));
  if (modules.size > 1 || packages.some((files) => files.length === 0)) return false;

  // A whole module, as in `test ./...`, may have two packages of one name.
  const [module] = modules;
  if (module && top !== undefined && !relative(top, module).startsWith('..')) return true;

  const all = packages.flat();
  return new Set(all).size === all.length;
}

async function moduleOf(folder: string): Promise<string | null> {
  if (await exists(join(folder, 'go.mod'))) return folder;
  return dirname(folder) === folder ? null : moduleOf(dirname(folder));
}

/** Each Go file as its package and name, such as `raft/raft.go`. Every command has the package `main`, so that says nothing. */
async function goFilesIn(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  const names = entries
    .filter((entry) => entry.isFile() && entry.name.endsWith('.go'))
    .map(({ name }) => name);

  return names.map((name) => {
    const own = packageOf(join(folder, name));
    return `${own === 'main' ? folder : own}/${name}`;
  });
}

function packageOf(file: string): string {
  try {
    return /^package\s+(\S+)/m.exec(readSource(file))?.[1] ?? '';
  } catch {
    // The command reports the file when it builds that package.
    return '';
  }
}
