/** The package that the sites of `show` call. This does no I/O. */

const SOURCES = import.meta.glob<string>('./*.go', { query: '?raw', import: 'default', eager: true });

/**
 * Its files, by their paths in Go's `src`. Go looks on the disk for its library's packages, so an overlay cannot add one.
 * These files therefore join a small package that nothing else in the library imports.
 */
function packageWithout(otherEngine: string): Record<string, string> {
  const files = Object.entries(SOURCES).filter(([path]) => path !== otherEngine);
  return Object.fromEntries(
    files.map(([path, text]) => [
      path.replace('./', 'testing/iotest/playground_'),
      text.replace(/^package probe/m, 'package iotest'),
    ]),
  );
}

export const PROBE_PACKAGE = packageWithout('./engine_search.go');
export const PROBE_PACKAGE_FOR_SEARCH = packageWithout('./engine_tests.go');
