import { execFileSync } from 'node:child_process';

/** The seconds that a command takes by the clock, and on the processor with all that it starts. Throws if it fails. */
export function costOf(cwd: string, ...command: string[]): { clock: number; processor: number } {
  const began = performance.now();
  const times = execFileSync('sh', ['-c', '"$@" >/dev/null && times', '-', ...command], {
    cwd,
    encoding: 'utf8',
  });
  const clock = (performance.now() - began) / 1000;
  let processor = 0;
  for (const [, minutes, seconds] of times.matchAll(/(\d+)m([\d.]+)s/g))
    processor += 60 * Number(minutes) + Number(seconds);
  return { clock, processor };
}
