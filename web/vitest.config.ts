import { readdirSync, readFileSync } from 'node:fs';
import { defineConfig } from 'vitest/config';

const files = readdirSync(new URL('tests/unit', import.meta.url), { recursive: true, encoding: 'utf8' })
  .filter((name) => /\.test\.tsx?$/.test(name))
  .map((name) => `tests/unit/${name}`);

/** A mocked module stays mocked for the rest of its process. */
const mocks = (file: string): boolean =>
  /vi\.(mock|doMock)\(/.test(readFileSync(new URL(file, import.meta.url), 'utf8'));

export default defineConfig({
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  test: {
    environment: 'node',
    restoreMocks: true,
    // A slow machine is no reason to fail; what hangs still ends.
    testTimeout: 120_000,
    // Starting a process takes longer than most files do, so those that can share one do.
    projects: [
      { extends: true, test: { name: 'unit-mocked', pool: 'threads', include: files.filter(mocks) } },
      {
        extends: true,
        test: {
          name: 'unit',
          include: files.filter((file) => !mocks(file)),
          isolate: false,
          setupFiles: ['tests/unit/between-files.ts'],
        },
      },
      {
        extends: true,
        test: {
          name: 'page',
          // With this much room, most of a page's nodes are garbage by the first collection.
          execArgv: ['--min-semi-space-size=256', '--max-semi-space-size=256', '--single-threaded-gc'],
          include: ['tests/page/*.test.ts'],
          isolate: false,
          // The page's time passes with each look at it, so there is nothing to wait for between two looks.
          expect: { poll: { timeout: 15_000, interval: 0 } },
        },
      },
      {
        extends: true,
        test: {
          name: 'cli',
          include: ['tests/cli/*.test.ts'],
          isolate: false,
          expect: { poll: { timeout: 15_000 } },
        },
      },
    ],
  },
});
