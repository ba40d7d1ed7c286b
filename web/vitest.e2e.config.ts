import { defineConfig } from 'vitest/config';

/** End to end: the built page in a real Chromium, one browser and one static server for all files. */
export default defineConfig({
  test: {
    include: ['tests/e2e/**/*.test.ts'],
    environment: 'node',
    globalSetup: ['tests/e2e/site.ts'],
    // Each keeps a processor busy. A third would only make pages play for longer while they wait.
    maxWorkers: 2,
    // So files share what they import, and the browser. What tests must not share are pages, and each has its own.
    isolate: false,
    // The longest test takes a slow machine a minute.
    testTimeout: 180_000,
    hookTimeout: 60_000,
    // The runs are the same each time; only how soon the machine draws them is not. What fails twice is wrong, and what
    // fails once is marked in the report.
    retry: 1,
    // How long a person waits for what she expects to see, before the test fails.
    expect: { poll: { timeout: 15_000, interval: 30 } },
  },
});
