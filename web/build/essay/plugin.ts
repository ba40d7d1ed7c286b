import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build, runnerImport, type InlineConfig, type Plugin } from 'vite';
import { BUILD_TARGET } from '../config/oldest-browsers.ts';
import type { Assets } from './html.ts';
import type * as Pages from './pages.ts';

const ENTRY = 'src/essay/main.ts';
const WEB = new URL('../../', import.meta.url);

/** The typefaces' license asks to be distributed with them. */
const TYPEFACES = ['source-serif-4', 'source-sans-3'];

/** Writes the essay, the glossary, the lecture and its notes next to the page. They add nothing to its first load. */
export function essay(shared: Pick<InlineConfig, 'oxc' | 'worker' | 'plugins'>): Plugin {
  return {
    name: 'essay',
    async generateBundle(_, bundle) {
      const built = await buildScript(shared);
      const files = await essayFiles({
        script: built.find((file) => file.type === 'chunk' && file.isEntry)!.fileName,
        style: built.find(({ fileName }) => fileName.endsWith('.css'))!.fileName,
      });
      for (const name of TYPEFACES) {
        const license = new URL(`node_modules/@fontsource-variable/${name}/LICENSE`, WEB);
        files.set(`assets/${name}-license.txt`, readFileSync(license, 'utf8'));
      }
      for (const [fileName, source] of files) this.emitFile({ type: 'asset', fileName, source });
      for (const file of built) {
        // The page's build has the core's files already, under the same names.
        if (file.fileName in bundle) continue;
        const source = file.type === 'chunk' ? file.code : file.source;
        this.emitFile({ type: 'asset', fileName: file.fileName, source });
      }
    },
    configureServer({ middlewares }) {
      middlewares.use((request, response, next) => {
        const [url = ''] = (request.url ?? '').split('?');
        if (!/^\/(raft|glossary|lecture|theme)[\w.-]+$/.test(url)) {
          next();
          return;
        }
        essayFiles({ script: ENTRY }).then((files) => {
          if (url.endsWith('.js')) response.setHeader('Content-Type', 'text/javascript');
          if (files.has(url.slice(1))) response.end(files.get(url.slice(1)));
          else next();
        }, next);
      });
    },
  };
}

/** A build of its own: as a second entry of the page's build, the script would join the chunk of the first load. */
async function buildScript(shared: InlineConfig) {
  const built = await build({
    ...shared,
    configFile: false,
    root: fileURLToPath(WEB),
    base: './',
    publicDir: false,
    logLevel: 'warn',
    build: {
      write: false,
      target: BUILD_TARGET,
      assetsInlineLimit: 0,
      cssCodeSplit: false,
      modulePreload: false,
      reportCompressedSize: false,
      rolldownOptions: {
        input: { essay: fileURLToPath(new URL(ENTRY, WEB)) },
        checks: { bundlerTimings: false },
        output: { minify: true, chunkFileNames: 'assets/essay-[name]-[hash].js' },
      },
    },
  });
  return [built].flat().flatMap((result) => ('output' in result ? result.output : []));
}

/** The pages import from `src`, whose imports have no extensions, so Vite must load them and not Node. */
async function essayFiles(assets: Assets): Promise<Map<string, string>> {
  const { module } = await runnerImport<typeof Pages>(fileURLToPath(new URL('pages.ts', import.meta.url)));
  return module.essayFiles(assets);
}
