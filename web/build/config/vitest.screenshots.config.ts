import { defineConfig } from 'vitest/config';
import e2e from './vitest.e2e.config.ts';
import { testFiles } from './test-files.ts';

/** `npm run screenshots` writes the tutorials' pictures and the README's animation to `docs`. */
export default defineConfig({
  test: {
    ...e2e.test,
    include: testFiles('tutorial/{screenshots,animation}.ts'),
    retry: 0,
    env: { OPTIMISE: 'yes' },
    testTimeout: 1_200_000,
  },
});
