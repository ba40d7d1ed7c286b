import { defineConfig } from 'vitest/config';

export default defineConfig({
  // Cargo may have to wait for another suite's build, however long that takes.
  test: { include: ['tests/install/*.test.ts'], testTimeout: 1_800_000, hookTimeout: 600_000 },
});
