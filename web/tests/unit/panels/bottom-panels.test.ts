import { expect, test, vi } from 'vitest';

test('a phone shows one panel below the stage, even for a link that has two', async () => {
  const media = (query: string) => ({ matches: query.includes('max-width'), addEventListener: vi.fn() });
  vi.stubGlobal('matchMedia', media);
  const { bottomPanels, isSeen, view } = await import('../../../src/panels/view');
  const { toggleBottomPanel } = await import('../../../src/panels/view');
  bottomPanels.value = ['history', 'diagram'];
  view.value = 'bottom';
  expect([isSeen('history'), isSeen('diagram')]).toEqual([false, true]);
  toggleBottomPanel('history');
  expect([isSeen('history'), isSeen('diagram')]).toEqual([true, false]);
  toggleBottomPanel('history');
  expect([bottomPanels.value, view.value]).toEqual([[], null]);
});
