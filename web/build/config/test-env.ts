import { fileURLToPath } from 'node:url';

/** The commands remember their outputs in this folder, which would otherwise be in the developer's home. */
export const TEST_ENV = {
  XDG_STATE_HOME: fileURLToPath(new URL('../../node_modules/.state', import.meta.url)),
};
