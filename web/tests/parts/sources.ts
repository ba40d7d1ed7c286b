import type { Page } from 'playwright-core';
import { zipOf } from '../zips';

/** Opens these files as `all.zip`, from the menu of scenarios. */
export async function picksZip(page: Page, files: Record<string, string>): Promise<void> {
  await page.getByRole('button', { name: /^Scenario: / }).click();
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByRole('button', { name: 'Open file…' }).click(),
  ]);
  await chooser.setFiles({ name: 'all.zip', mimeType: 'application/zip', buffer: zipOf(files) });
}
