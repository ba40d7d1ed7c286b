import { defineConfig } from 'vitest/config';

/** Students' programs in virtual time. */
export default defineConfig({
  test: {
    include: ['debugger/tests/programs/*.test.ts'],
    // Each worker takes the next file when it is free, and keeps one Python interpreter for all its files.
    maxWorkers: 2,
    isolate: false,
    // Most builds run for a second, and V8 would count their calls for inlining that never pays off.
    execArgv: ['--no-wasm-inlining'],
    // Only ends a test that hangs.
    testTimeout: 600_000,
    hookTimeout: 600_000,
  },
});
