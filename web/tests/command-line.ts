/**
 * Runs the command line in the test's thread, since starting Node takes longer than most commands. Tests of
 * pipes, threads and other process features start `CLI` instead.
 */
import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import type * as threads from 'node:worker_threads';
import { vi } from 'vitest';
import { main } from '../cli/commands';
import { serveInThread } from '../cli/thread-calls';
import { BUILT } from './built-files';

export const CLI = fileURLToPath(new URL('cli.mjs', BUILT));

export interface Ended {
  status: number;
  stdout: string;
  stderr: string;
}

vi.mock('../cli/core', async () => {
  const load = await (await import('./unit/real-core')).realCore();
  return {
    loadCore: () => Promise.resolve(load()),
    // Without a bundle, an imported address is the file's path from `web`.
    beside: (name: string) => new URL('..' + name, import.meta.url),
  };
});

vi.mock('node:worker_threads', async (original) => ({
  ...(await original<typeof threads>()),
  Worker: function () {
    const { port1: inside, port2: outside } = new MessageChannel() as unknown as threads.MessageChannel;
    serveInThread(inside);
    return Object.assign(outside, {
      stdout: Readable.from([]),
      stderr: Readable.from([]),
      terminate: () => outside.close(),
    });
  },
}));

export async function call(args: readonly string[], input = ''): Promise<Ended> {
  const written = { stdout: '', stderr: '' };
  const stdin = Readable.from([Buffer.from(input)]) as unknown as typeof process.stdin;
  const spies = [
    vi.spyOn(process, 'stdin', 'get').mockReturnValue(stdin),
    ...(['stdout', 'stderr'] as const).map((name) =>
      vi.spyOn(process[name], 'write').mockImplementation((text) => {
        written[name] += String(text);
        return true;
      }),
    ),
  ];
  try {
    return { status: await main([...args]), ...written };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
