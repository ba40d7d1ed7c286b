import { vi } from 'vitest';
import type { StudentBrowser } from '../../../tests/unit/student-browser';

/** A tab with the real store of programs. */
export async function openWithEditor(browser: StudentBrowser) {
  browser.use();
  vi.stubGlobal('navigator', {});
  const tab = await browser.open();
  const editor = {
    ...(await import('../../workbench/draft')),
    ...(await import('../../workbench/open')),
    ...(await import('../../workbench/steps/stepping')),
    ...(await import('../../workbench/storage/works')),
  };

  tab.setDebuggerLoader(() => Promise.resolve({ parts: { programs: () => editor } as never }));
  await editor.loaded;
  return Object.assign(tab, { editor });
}
