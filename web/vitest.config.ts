import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { quickCore } from './build/config/quick-build.ts';
import { BUILT } from './tests/built-files.ts';

const UNIT = new URL('tests/unit/', import.meta.url);

/** The modules that the files directly in tests/unit mock, for `between-files.ts`. */
const mocked = readdirSync(UNIT)
  .filter((name) => /\.test\.tsx?$/.test(name))
  .flatMap(
    (name) => readFileSync(new URL(name, UNIT), 'utf8').match(/(?<=vi\.(mock|doMock)\(')[^']+/g) ?? [],
  );

export default defineConfig({
  plugins: [quickCore()],
  // The example imports the library from the full build.
  resolve: { alias: { '../dist/raft-playground.mjs': fileURLToPath(new URL('raft-playground.mjs', BUILT)) } },
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  test: {
    environment: 'node',
    restoreMocks: true,
    // Generous, so that only a hang fails, not a slow machine.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 60_000 } },
    // Starting a process takes longer than most files do, so they share one.
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['{tests,debugger/tests}/unit/**/*.test.{ts,tsx}'],
          provide: { mocked: [...new Set(mocked)] },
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
          // Each poll advances the page's fake clock, so polls need no interval.
          expect: { poll: { timeout: 60_000, interval: 0 } },
        },
      },
      {
        extends: true,
        test: {
          name: 'cli',
          include: ['{tests,debugger/tests}/cli/*.test.ts'],
          isolate: false,
        },
      },
    ],
  },
});
