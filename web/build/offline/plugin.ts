import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { IS_EARLY } from '../config/quick-build.ts';

/** Writes the service worker, after the files that it caches. */
export function serviceWorker(): Plugin {
  return {
    name: 'service-worker',
    // A reload must not bring the early page back from the cache.
    apply: (_, { command }) => command === 'build' && !IS_EARLY,
    // Vite still changes scripts after a plugin's `generateBundle`, so only the written files have the right hashes.
    writeBundle({ dir = 'dist' }, bundle) {
      const names = Object.keys(bundle).sort();
      const files = new Map(names.map((name) => [name, readFileSync(join(dir, name))]));
      for (const [name, text] of releaseFiles(files)) writeFileSync(join(dir, name), text);
    },
  };
}

const sha256 = (content: string | Buffer): string => createHash('sha256').update(content).digest('hex');

/** The service worker for these files, and their HTML pages with the release's ID. The ID changes when any file does. */
export function releaseFiles(files: Map<string, Buffer>): Map<string, string> {
  const worker = readFileSync(new URL('service-worker.js', import.meta.url), 'utf8');
  const expected = Object.fromEntries([...files].map(([name, content]) => [name, sha256(content)]));
  const version = sha256(JSON.stringify(expected) + worker).slice(0, 16);

  const written = new Map<string, string>();
  for (const [name, content] of files) {
    if (!name.endsWith('.html')) continue;

    // The name tells a page from the one that a host sends for a missing file.
    expected[name] = `${version}:${name}`;
    // The ID comes last, so a cut-off page lacks it. It is no comment, because some hosts remove those.
    const mark = `<template data-release="${expected[name]}"></template>`;
    written.set(name, content.toString().replace(/(<\/body>\s*<\/html>\s*)?$/, `${mark}$&`));
  }

  const head = `const VERSION = ${JSON.stringify(version)};\nconst FILES = ${JSON.stringify(expected)};\n`;
  return written.set('service-worker.js', head + worker);
}
