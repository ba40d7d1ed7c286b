import { dts } from 'rolldown-plugin-dts';
import { quickCore, SITE } from './quick-build.ts';

/** Bundles the library's types into one file beside it. */
export default {
  input: { 'raft-playground': 'src/library/index.ts' },
  external: [/\?url$/],
  plugins: [quickCore(), dts({ dtsOnly: true })],
  output: { dir: SITE, entryFileNames: '[name].mjs' },
};
