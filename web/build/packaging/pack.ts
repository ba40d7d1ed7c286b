/** Writes the built site as a folder, a zip and an npm package. `cargo xtask package` runs this in `web`, with a folder for them. */
import { globSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { cp, rename, rm } from 'node:fs/promises';
import { basename, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { zipSync, type Zippable } from 'fflate';
import { engines, license, version } from '../../package.json';
import { DIGEST_FILE, PACKAGE_FILE } from '../../src/share/npm-package';
import { IS_QUICK, SITE } from '../config/quick-build';
import { checksumOf } from './checksum';
import { thirdPartyLicences } from './licences';
import { outputOf } from './output-of';

const HOSTING = `\
To publish Raft Playground, copy this folder to any path of any static web host.
To use it here, run "python3 -m http.server --bind 127.0.0.1" in this folder and open http://localhost:8000/.
Opening index.html as a file does not work: browsers load the page's scripts only from a server.
`;

const MANIFEST = {
  name: 'raft-playground',
  version,
  description: 'A whole Raft cluster in a web page, with a command line and a module',
  license,
  type: 'module',
  engines,
  bin: {
    'raft-playground': 'bin/raft-playground.mjs',
    'raft-playground-example': 'bin/raft-playground-example.mjs',
  },
  types: './site/raft-playground.d.mts',
  exports: {
    '.': {
      types: './site/raft-playground.d.mts',
      // A bundler for a server uses Node's conditions, and would leave separate WebAssembly files behind.
      default: './browser/raft-playground.mjs',
    },
    './examples/*': './examples/*',
    './package.json': './package.json',
  },
};

const EXAMPLE_PROGRAM = `\
#!/usr/bin/env node
import '../examples/udp-cluster.mjs';
`;

const README = `\
# Raft Playground

${MANIFEST.description}.

- \`raft-playground\` serves [the page](docs/page.md) on localhost and opens it. "Help" there opens [the manual](docs/index.md).
- \`raft-playground help\` lists [the commands](docs/commands.md).
- \`import { Cluster } from 'raft-playground'\` is [the module](docs/library.md). Install the package without \`-g\` for this.
- \`raft-playground-example\` starts [three replicas as real processes](docs/replicas.md#run-three-real-processes). It is an example, not a database.

Licensed under ${license}. [THIRD-PARTY-LICENSES.txt](THIRD-PARTY-LICENSES.txt) lists the third-party software that it contains.
`;

const LICENCES = {
  LICENSE: readFileSync('../LICENSE', 'utf8'),
  'THIRD-PARTY-LICENSES.txt': thirdPartyLicences(),
};

/** Leaves out hidden files, such as the one that Finder leaves. */
function copyVisible(from: string, to: string): Promise<void> {
  return cp(from, to, { recursive: true, filter: (path) => !basename(path).startsWith('.') });
}

/** The site offers the npm package. The service worker's list of files was made before, so browsers do not cache it. */
async function writeSite(folder: string, npmPackage: string): Promise<string> {
  const site = join(folder, 'site');
  await copyVisible(SITE, site);
  await cp(npmPackage, join(site, PACKAGE_FILE));
  const texts = { ...LICENCES, 'README.txt': HOSTING, [DIGEST_FILE]: checksumOf(npmPackage) };
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(site, name), text);
  return site;
}

function writeZip(zip: string, site: string): string {
  const names = readdirSync(site, { recursive: true, encoding: 'utf8' }).sort();

  const files: Zippable = {};
  for (const name of names.filter((name) => statSync(join(site, name)).isFile())) {
    // The package is compressed already.
    const level = name.endsWith('.tgz') ? 0 : 6;
    files[`raft-playground/${name.replaceAll(sep, '/')}`] = [readFileSync(join(site, name)), { level }];
  }

  writeFileSync(zip, zipSync(files));
  return zip;
}

/** Only the package has this build. A page beside the site imports the site's own module. */
function writeBrowserBuild(folder: string): void {
  const config = ['--config', 'build/config/browser.vite.config.ts'];
  outputOf(process.execPath, ['node_modules/vite/bin/vite.js', 'build', ...config, '--outDir', folder]);
}

/** In a checkout, the examples import by path. In the package, they import by its name, so that a copied file works too. */
function writeExamples(stage: string): void {
  mkdirSync(join(stage, 'examples'));

  for (const name of globSync('*.mjs', { cwd: 'examples' })) {
    const source = readFileSync(join('examples', name), 'utf8');
    const packaged = source
      .replace("'../dist/raft-playground.mjs'", `'${MANIFEST.name}'`)
      .replaceAll(" from './", ` from '${MANIFEST.name}/examples/`);
    writeFileSync(join(stage, 'examples', name), packaged);
  }
}

async function writeNpmPackage(folder: string): Promise<string> {
  const beside = (name: string): string => fileURLToPath(new URL(name, import.meta.url));
  const stage = beside(IS_QUICK ? 'quick-npm' : 'npm');
  await rm(stage, { recursive: true, force: true });
  await copyVisible(SITE, join(stage, 'site'));
  await copyVisible('docs', join(stage, 'docs'));
  await cp(beside('bin.mjs'), join(stage, MANIFEST.bin['raft-playground']));
  writeBrowserBuild(join(stage, 'browser'));
  writeExamples(stage);
  const texts = {
    ...LICENCES,
    [MANIFEST.bin['raft-playground-example']]: EXAMPLE_PROGRAM,
    'README.md': README,
    'package.json': `${JSON.stringify(MANIFEST, null, 2)}\n`,
  };
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(stage, name), text);
  const pack = ['pack', '--loglevel=error', '--pack-destination', folder];
  outputOf('npm', pack, stage);

  const file = join(folder, PACKAGE_FILE);
  await rename(join(folder, `${MANIFEST.name}-${version}.tgz`), file);
  return file;
}

const folder = process.argv[2]!;
mkdirSync(folder, { recursive: true });
const npmPackage = await writeNpmPackage(folder);
// A quick build is not for publishing.
if (!IS_QUICK) {
  const site = await writeSite(folder, npmPackage);
  const archives = [npmPackage, writeZip(join(folder, `raft-playground-site-${version}.zip`), site)];
  writeFileSync(join(folder, 'SHA256SUMS'), archives.map(checksumOf).join(''));
}
