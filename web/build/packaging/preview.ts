import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { DIGEST_FILE, PACKAGE_FILE } from '../../src/share/npm-package.ts';
import { checksumOf } from './checksum.ts';

/**
 * Lets `cargo xtask serve` offer the npm package, as the zip does. The package holds the site, so it cannot be part of
 * the site's build. `RAFT_PLAYGROUND_PACKAGES` names its folder.
 */
export function offerPackage(): Plugin {
  return {
    name: 'offer-package',
    configurePreviewServer({ middlewares }) {
      const folder = process.env['RAFT_PLAYGROUND_PACKAGES'];
      middlewares.use(({ url = '' }, response, next) => {
        const file = folder && join(folder, PACKAGE_FILE);
        const name = url.slice(1).replace(/\?.*/, '');

        if (!file || ![DIGEST_FILE, PACKAGE_FILE].includes(name) || !existsSync(file)) next();
        else if (name === DIGEST_FILE) response.end(checksumOf(file));
        else response.setHeader('Content-Type', 'application/gzip').end(readFileSync(file));
      });
    },
  };
}
