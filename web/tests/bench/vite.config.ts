import { defineConfig } from 'vite';

/** The benches as plain modules for Node, below node_modules, where they find playwright-core. */
export default defineConfig({
  build: {
    ssr: true,
    target: 'es2022',
    outDir: 'node_modules/.bench',
    emptyOutDir: true,
    copyPublicDir: false,
    minify: false,
    rolldownOptions: {
      input: ['learn-work', 'run-work', 'measure', 'run-page', 'cluster'].map(
        (name) => `tests/bench/${name}.ts`,
      ),
    },
  },
});
