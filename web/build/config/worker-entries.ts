import type { Plugin } from 'vite';

/** The fields of a bundle's file that the check reads. */
export interface Chunk {
  type: 'chunk' | 'asset';
  fileName: string;
  isEntry?: boolean;
  imports?: string[];
  dynamicImports?: string[];
}

/**
 * The files that import a worker's entry script. WebKit, and so Safari, runs that script a second time when another
 * chunk of the worker imports it: the second instance takes over `onmessage` and knows nothing of the run.
 */
export function importersOfEntries(bundle: Record<string, Chunk>): string[] {
  const files = Object.values(bundle);
  const entries = new Set(files.filter(({ isEntry }) => isEntry).map(({ fileName }) => fileName));
  return files
    .filter(({ imports = [], dynamicImports = [] }) =>
      [...imports, ...dynamicImports].some((name) => entries.has(name)),
    )
    .map(({ fileName }) => fileName);
}

/** Fails the build of a worker in which a part imports the worker's entry. */
export function workerEntries(): Plugin {
  return {
    name: 'worker-entries',
    generateBundle(_, bundle) {
      const wrong = importersOfEntries(bundle);
      if (wrong.length > 0) {
        this.error(
          `${wrong.join(', ')} imports the entry of its worker, which WebKit would run a second time. ` +
            'Pass what it needs as an argument, as src/engine/simulator.ts does for inquiries.ts.',
        );
      }
    },
  };
}
