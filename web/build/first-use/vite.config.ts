import { defineConfig } from 'vite';

/** Builds `first-use.ts` as a plain module for Node. */
export default defineConfig({
  build: {
    ssr: true,
    target: 'es2022',
    outDir: 'node_modules/.first-use',
    emptyOutDir: true,
    copyPublicDir: false,
    minify: false,
    rolldownOptions: { input: ['build/first-use/first-use.ts'] },
  },
});
