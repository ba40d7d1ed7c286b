/** xtask runs this in `web` while the core compiles, so that bundling the page finds the library ready. */
import { pathToFileURL } from 'node:url';
import { compiledLibrary } from './python-library.ts';

await compiledLibrary(pathToFileURL('./'));
