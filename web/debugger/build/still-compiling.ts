import type { Plugin } from 'vite';
import { IS_EARLY } from '../../build/config/quick-build.ts';

const NOTICE =
  'The debugger is still being compiled. Everything else works. Reload this page when the terminal says that it is ready.';

/** No part ever arrives, so no error replaces the notice, and no submission gets a grade. */
const PAGE_ENTRY = `
import { notify } from '../src/state/notices';

function waitForever() {
  notify(${JSON.stringify(NOTICE)});
  return new Promise(() => {});
}

export const parts = new Proxy({}, { get: () => waitForever });
`;

/** Replaces `page.ts` while the debugger's core does not exist yet. */
export function stillCompiling(): Plugin[] {
  if (!IS_EARLY) return [];

  return [
    {
      name: 'still-compiling',
      enforce: 'pre',
      load: (id) => (id.endsWith('/debugger/page.ts') ? PAGE_ENTRY : undefined),
    },
  ];
}
