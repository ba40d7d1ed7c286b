/** Notices edits and builds of a program in any language. Files that its replicas write must not count. */
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isLauncher, languageOfFile } from '../../../../src/share/other-language';

const MAX_FOLDERS = 500;
const SKIPPED = /^(\.|node_modules$|__pycache__$|incremental$|deps$)/;

export interface CodeFile {
  path: string;
  /** A "source" has to be compiled. Everything else can be started. */
  kind: 'source' | 'runnable';
  changedMs: number;
}

function kindOf(name: string, mode: number): CodeFile['kind'] | undefined {
  if (languageOfFile(name) !== undefined) return 'source';

  const isExecutable = !name.includes('.') && (mode & 0o100) !== 0;
  const isRunnable = isExecutable || isLauncher(name) || /\.(jar|class|exe|dll|py|[cm]?js|sh)$/.test(name);
  return isRunnable ? 'runnable' : undefined;
}

export async function codeFilesIn(top: string): Promise<CodeFile[]> {
  const files: CodeFile[] = [];
  const folders = [''];

  for (const folder of folders) {
    const names = await readdir(join(top, folder)).catch(() => []);

    for (const name of names.filter((entry) => !SKIPPED.test(entry)).sort()) {
      const path = join(folder, name);
      const entry = await stat(join(top, path)).catch(() => undefined);
      if (entry?.isDirectory() && folders.length < MAX_FOLDERS) folders.push(path);
      if (!entry?.isFile()) continue;

      const kind = kindOf(name, entry.mode);
      if (kind) files.push({ path, kind, changedMs: entry.mtimeMs });
    }
  }
  return files;
}

/** A source file that was saved after everything that a build could have made. */
export function unbuiltSource(files: readonly CodeFile[]): string | undefined {
  const [newest] = files.toSorted((one, other) => other.changedMs - one.changedMs);
  return newest?.kind === 'source' ? newest.path : undefined;
}
