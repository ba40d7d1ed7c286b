import { defineConfig } from 'vitest/config';
import { testFiles } from './test-files.ts';

/** End to end: the built page in a real Chromium, one browser and one static server for all files. */
export default defineConfig({
  test: {
    include: testFiles('e2e/**/*.test.ts'),
    environment: 'node',
    globalSetup: ['tests/e2e/site.ts'],
    // Each worker keeps a core busy. A third would only make pages play for longer while they wait.
    maxWorkers: 2,
    // Files share their imports and the browser. Each test has its own page.
    isolate: false,
    // Only a hang should fail. The longest test, axe-core on every panel, takes a busy machine four minutes.
    testTimeout: 480_000,
    hookTimeout: 60_000,
    // Runs are deterministic; only rendering speed varies. A test that fails twice is a real failure, and one that
    // fails once is marked in the report.
    retry: 1,
    // How long to poll for an expected state before the test fails.
    expect: { poll: { timeout: 60_000, interval: 30 } },
  },
});
