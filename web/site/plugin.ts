import { fileURLToPath } from 'node:url';
import { normalizePath, runnerImport, type Plugin } from 'vite';
import type * as Activities from './activities.ts';
import type * as SearchEntries from './search-entries.ts';

const pathOf = (name: string): string => normalizePath(fileURLToPath(new URL(name, import.meta.url)));

const CATALOG = pathOf('activities.ts');

async function searchFile(): Promise<string> {
  const { module } = await runnerImport<typeof SearchEntries>(pathOf('search-entries.ts'));
  return JSON.stringify(module.searchEntries());
}

/** Computes the catalog and the search's text at build time, so that listing an activity does not load it. */
export function catalog(): Plugin {
  return {
    name: 'catalog',
    enforce: 'pre',
    async load(id) {
      if (id !== CATALOG) return undefined;

      const { module } = await runnerImport<typeof Activities>(CATALOG);
      return `export const ACTIVITIES = ${JSON.stringify(module.ACTIVITIES)};`;
    },
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: 'search.json', source: await searchFile() });
    },
    configureServer({ middlewares }) {
      middlewares.use('/search.json', (_, response, next) => {
        searchFile().then((text) => response.end(text), next);
      });
    },
  };
}
