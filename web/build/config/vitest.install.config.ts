import { defineConfig } from 'vitest/config';
import { testFiles } from './test-files.ts';

export default defineConfig({
  // Cargo may have to wait for another suite's build, however long that takes.
  test: { include: testFiles('install/*.test.ts'), testTimeout: 1_800_000, hookTimeout: 600_000 },
});
