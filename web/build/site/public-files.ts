import { globSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

const PUBLIC = new URL('../../public/', import.meta.url);

/** Copies `public` into the site. Vite's own copy would include hidden files, such as the one that Finder leaves. */
export function publicFiles(): Plugin {
  return {
    name: 'public-files',
    config: () => ({ build: { copyPublicDir: false } }),
    generateBundle() {
      for (const fileName of globSync('*', { cwd: PUBLIC })) {
        this.emitFile({ type: 'asset', fileName, source: readFileSync(new URL(fileName, PUBLIC)) });
      }
    },
  };
}
