import { fileURLToPath } from 'node:url';
import { normalizePath, runnerImport, type Plugin } from 'vite';
import type * as SearchEntries from './search-entries.ts';

const pathOf = (name: string): string => normalizePath(fileURLToPath(new URL(name, import.meta.url)));

/** The page gets these modules' values instead of their code. */
const COMPUTED = [pathOf('activities.ts'), pathOf('lecture-outline.ts'), pathOf('rule-card.ts')];

async function searchFiles(): Promise<Record<string, string>> {
  const { module } = await runnerImport<typeof SearchEntries>(pathOf('search-entries.ts'));
  return {
    'search.json': JSON.stringify(module.searchEntries()),
    'search-zh.json': JSON.stringify(module.chineseEntries()),
  };
}

export function computedModules(): Plugin {
  return {
    name: 'computed-modules',
    enforce: 'pre',
    async load(id) {
      if (!COMPUTED.includes(id)) return undefined;

      const { module } = await runnerImport<object>(id);
      const exports = Object.entries(module).map(
        ([name, value]) => `export const ${name} = ${JSON.stringify(value)};`,
      );
      return exports.join('\n');
    },
  };
}

/** Computes the catalog and the search's text at build time, so that listing an activity does not load it. */
export function catalog(): Plugin {
  return {
    ...computedModules(),
    name: 'catalog',
    async generateBundle() {
      for (const [fileName, source] of Object.entries(await searchFiles())) {
        this.emitFile({ type: 'asset', fileName, source });
      }
    },
    configureServer({ middlewares }) {
      for (const name of ['search.json', 'search-zh.json']) {
        middlewares.use(`/${name}`, (_, response, next) => {
          searchFiles().then((files) => response.end(files[name]), next);
        });
      }
    },
  };
}
