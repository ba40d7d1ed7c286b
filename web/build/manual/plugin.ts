import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'vite';
import { BUILD_TARGET } from '../config/oldest-browsers.ts';
import { manualFiles } from './pages.ts';

/** `cargo xtask package --without-lab` sets the variable. */
const WITH_LAB = process.env['RAFT_PLAYGROUND_WITHOUT_LAB'] === undefined;

/** The style sheet's name for the typeface. A library build would inline the file, which the policy forbids. */
const TYPEFACE = 'source-sans-3.woff2';
const TYPEFACE_SOURCE =
  '../../node_modules/@fontsource-variable/source-sans-3/files/source-sans-3-latin-wght-normal.woff2';

/** Writes the manual to `manual/`. The page only links to it, so it adds nothing to the first load. */
export function manual(makeLab?: () => Uint8Array): Plugin {
  const allFiles = () => filesWith(WITH_LAB ? makeLab?.() : undefined);

  return {
    name: 'manual',
    async generateBundle() {
      for (const [name, source] of await allFiles())
        this.emitFile({ type: 'asset', fileName: `manual/${name}`, source });
    },
    configureServer({ middlewares }) {
      middlewares.use('/manual', ({ url = '' }, response, next) => {
        const name = url.slice(1).replace(/\?.*/, '') || 'index.html';
        allFiles().then((files) => {
          if (name.endsWith('.css')) response.setHeader('Content-Type', 'text/css');
          if (files.has(name)) response.end(files.get(name));
          else next();
        }, next);
      });
    },
  };
}

async function filesWith(lab: Uint8Array | undefined): Promise<Map<string, string | Uint8Array>> {
  // A build of its own: as a second entry of the page's build, the script would join the chunk of the first load.
  const built = await build({
    configFile: false,
    logLevel: 'warn',
    build: {
      write: false,
      target: BUILD_TARGET,
      reportCompressedSize: false,
      rolldownOptions: { external: [TYPEFACE], checks: { bundlerTimings: false } },
      lib: {
        entry: fileURLToPath(new URL('main.ts', import.meta.url)),
        // A classic script runs before the first paint, so the page never shows in the wrong theme.
        formats: ['iife'],
        name: 'manual',
        fileName: () => 'manual.js',
        cssFileName: 'manual',
      },
    },
  });
  const files = manualFiles(lab);
  files.set(TYPEFACE, readFileSync(new URL(TYPEFACE_SOURCE, import.meta.url)));
  for (const file of [built].flat().flatMap((result) => ('output' in result ? result.output : [])))
    files.set(file.fileName, file.type === 'chunk' ? file.code : file.source);
  return files;
}
