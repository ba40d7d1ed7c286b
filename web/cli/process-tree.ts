/** Starts a program on any system, and ends it together with the programs that it has started. */
import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { spawn } from 'cross-spawn';
import killSync from 'kill-sync';

const IS_WINDOWS = process.platform === 'win32';

/** The signals with which a user or a scheduler ends a program. Only Windows has the last one. */
export const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK'] as const;

/**
 * On Windows, this also starts `.cmd` files and scripts with a `#!` line. The tree gets its own process group or hidden
 * console, so Ctrl+C reaches only us, and the tree is still whole when we end it.
 */
export function startTree(program: string, args: readonly string[], options: SpawnOptions): ChildProcess {
  return spawn(program, args, { ...options, detached: !IS_WINDOWS, windowsHide: true });
}

/** Synchronous, so that it also works while this process exits. */
export function killTree(child: ChildProcess): void {
  const { pid } = child;
  if (pid === undefined) return;
  try {
    // A group also holds the processes whose parent has exited.
    if (!IS_WINDOWS) process.kill(-pid, 'SIGKILL');
    // Signal 0 asks whether the child still runs. Otherwise its number may belong to another process by now.
    else if (child.kill(0)) killSync(pid, 'SIGKILL', true);
  } catch {
    // The tree has already exited, or Windows' taskkill is missing.
    child.kill('SIGKILL');
  }
}
