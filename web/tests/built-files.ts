import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { SITE } from '../build/config/quick-build.ts';

const WEB = fileURLToPath(new URL('..', import.meta.url));

/** The folder of the site under test: `web/dist`, or the quick build's own. */
export const BUILT = pathToFileURL(`${resolve(WEB, SITE)}/`);
