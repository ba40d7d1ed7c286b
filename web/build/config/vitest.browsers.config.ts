import { globSync } from 'tinyglobby';
import { defineConfig } from 'vitest/config';
import { testFiles } from './test-files.ts';

/** `BROWSERS=firefox` or `BROWSERS=webkit` selects one. */
const browsers = (process.env['BROWSERS'] || 'firefox,webkit').split(',');

/** Tests the built page in Firefox and WebKit, in parallel, since both mostly wait. */
export default defineConfig({
  test: {
    include: browsers.flatMap((name) => testFiles(`browsers/${name}.test.ts`)),
    environment: 'node',
    globalSetup: ['tests/e2e/site.ts', ...globSync(testFiles('browsers/go-fault.ts'))],
    maxWorkers: browsers.length,
    // Generous, so that only a hang fails, not a slow machine.
    testTimeout: 300_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 120_000, interval: 50 } },
    // These drivers click where an element was a moment ago. The report marks a test that failed once.
    retry: 1,
  },
});
