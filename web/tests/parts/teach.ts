/** The dialog for teachers. For tests in both `page` and `e2e`. */
import type { Locator, Page } from 'playwright-core';

export async function dialogOf(page: Page): Promise<Locator> {
  const dialog = page.getByRole('dialog', { name: 'For teachers' });
  await dialog.waitFor();
  return dialog;
}
