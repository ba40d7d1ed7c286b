import { expect, test, vi } from 'vitest';

test('a phone shows one panel below the stage, even for a link that has two', async () => {
  const media = (query: string) => ({ matches: query.includes('max-width'), addEventListener: vi.fn() });
  vi.stubGlobal('matchMedia', media);
  const { bottomPanels, isSeen, view, bringToFront, replaceBottomPanels, toggleBottomPanel } =
    await import('../../../src/panels/layout/open-panels');
  replaceBottomPanels(['history', 'diagram']);
  bringToFront('bottom');
  expect([isSeen('history'), isSeen('diagram')]).toEqual([false, true]);
  toggleBottomPanel('history');
  expect([isSeen('history'), isSeen('diagram')]).toEqual([true, false]);
  toggleBottomPanel('history');
  expect([bottomPanels.value, view.value]).toEqual([[], null]);
});
