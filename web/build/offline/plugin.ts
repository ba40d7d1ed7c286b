import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { IS_EARLY } from '../config/quick-build.ts';

/** Writes the service worker, with the names of all files of the page and a version that changes when any of them does. */
export function serviceWorker(): Plugin {
  return {
    name: 'service-worker',
    // A reload must not bring the early page back from the cache.
    apply: (_, { command }) => command === 'build' && !IS_EARLY,
    enforce: 'post',
    generateBundle(_, bundle) {
      const digest = createHash('sha256');
      const copied = new URL('../../public/', import.meta.url);
      for (const name of readdirSync(copied)) digest.update(name).update(readFileSync(new URL(name, copied)));
      for (const [name, file] of Object.entries(bundle)) {
        digest.update(name).update(file.type === 'chunk' ? file.code : file.source);
      }
      const worker = readFileSync(new URL('service-worker.js', import.meta.url), 'utf8');
      const version = digest.update(worker).digest('hex').slice(0, 16);
      const files = [...new Set([...readdirSync(copied), ...Object.keys(bundle)])].sort();
      const head = `const VERSION = ${JSON.stringify(version)};\nconst FILES = ${JSON.stringify(files)};\n`;
      this.emitFile({ type: 'asset', fileName: 'service-worker.js', source: head + worker });
    },
  };
}
