import { execFileSync } from 'node:child_process';

/** The variables that move our cache into `folder`. Go's stays, so that its library is not compiled again. */
export function freshCache(folder: string): NodeJS.ProcessEnv {
  const GOCACHE = execFileSync('go', ['env', 'GOCACHE'], { encoding: 'utf8' }).trim();
  if (process.platform === 'darwin') return { HOME: folder, GOCACHE };
  return { XDG_CACHE_HOME: folder, LOCALAPPDATA: folder, GOCACHE };
}
