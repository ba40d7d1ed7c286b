/** The project as a git repository, for Cargo to install from. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT, run, TARGET } from './installed';

/**
 * Returns the repository's URL. Test files run side by side, so each needs its own `name`. The same files give the
 * same commit, so that Cargo reuses its last build.
 */
export async function commitWorkingTree(name: string): Promise<string> {
  const repository = join(TARGET, `install/${name}.git`);
  mkdirSync(repository, { recursive: true });

  const date = '2025-01-01T00:00:00Z';
  const env = {
    GIT_DIR: repository,
    GIT_WORK_TREE: ROOT,
    GIT_INDEX_FILE: undefined,
    GIT_AUTHOR_DATE: date,
    GIT_COMMITTER_DATE: date,
  };
  const git = async (...args: string[]) =>
    (
      await run('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args], env, ROOT)
    ).trim();

  await git('init');
  await git('add', '--all');
  await git('update-ref', 'HEAD', await git('commit-tree', '-m', 'test', await git('write-tree')));
  return pathToFileURL(repository).href;
}
