import { spawnSync } from 'cross-spawn';

/** Runs a program and returns its standard output. Node alone cannot start a `.cmd` file, such as npm on Windows. */
export function outputOf(program: string, args: string[], cwd = process.cwd()): string {
  const { error, status, stdout, stderr } = spawnSync(program, args, {
    cwd,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if (error) throw error;
  if (status !== 0) throw new Error(`${program} ${args.join(' ')} failed:\n${stderr}`);
  return stdout;
}
