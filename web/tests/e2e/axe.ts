import axe from 'axe-core';
import type { Page } from 'playwright-core';

/**
 * What axe-core objects to, each with the first elements concerned. With `alsoDark` it checks the colours again in the
 * dark theme, in which nothing else differs.
 */
export async function objections(page: Page, alsoDark = false): Promise<string[]> {
  if (await page.evaluate(() => !('axe' in globalThis))) await page.evaluate(axe.source);
  return page.evaluate(async (dark) => {
    const checker = (globalThis as unknown as { axe: typeof axe }).axe;
    // What lies behind a modal dialog is inert, and axe would only sort it out again.
    const context = document.querySelector(':modal') ?? document;
    const check = async (rules: axe.RunOptions) =>
      (await checker.run(context, { resultTypes: ['violations'], preload: false, ...rules })).violations;
    // What is on its way in or out has colours that nobody reads.
    for (const animation of document.getAnimations()) animation.finish();
    const { dataset } = document.documentElement;
    // axe passes over what is transparent, as an unpainted tab is.
    dataset['painted'] = '';
    const found = await check({});
    if (dark) {
      dataset['theme'] = 'dark';
      found.push(...(await check({ runOnly: ['color-contrast'] })));
      delete dataset['theme'];
    }
    delete dataset['painted'];
    return found.map(
      ({ id, nodes }) =>
        `${id}: ${nodes
          .slice(0, 3)
          .map(({ html }) => html)
          .join(' ')}`,
    );
  }, alsoDark);
}
