import { defineConfig, type Plugin } from 'vite';
import { quickCore } from './quick-build.ts';

/** The library hands both files to the core's loader, so the loader's own addresses would only inline them again. */
const withoutCoreAddresses: Plugin = {
  name: 'without-core-addresses',
  enforce: 'pre',
  transform: {
    filter: { id: /engine\/core\/core-address\.ts$/ },
    handler: (code) => code.replace(/new URL\('.*\.wasm', import\.meta\.url\)/g, "new URL('about:blank')"),
  },
};

/**
 * Builds the package's main export: the library as one file, with the core inside. Bundlers disagree on how to
 * find a dependency's other files, and on what to do with an import of Node's modules.
 */
export default defineConfig({
  plugins: [quickCore(), withoutCoreAddresses],
  resolve: { alias: [{ find: /^\.\/files$/, replacement: './inlined-files' }] },
  build: {
    lib: { entry: 'src/library/index.ts', formats: ['es'], fileName: () => 'raft-playground.mjs' },
    rolldownOptions: { output: { codeSplitting: false } },
    target: 'es2022',
    minify: false,
    emptyOutDir: false,
    copyPublicDir: false,
    reportCompressedSize: false,
  },
});
