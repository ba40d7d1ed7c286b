/** The dialog for teachers. For tests in both `page` and `e2e`. */
import type { Locator, Page } from 'playwright-core';

export async function dialogOf(page: Page): Promise<Locator> {
  const dialog = page.getByRole('main', { name: 'For teachers' });
  await dialog.waitFor();
  return dialog;
}

/** Runs `press`, and returns the file that it downloads. */
export async function saved(page: Page, press: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), press()]);
  return download.path();
}
