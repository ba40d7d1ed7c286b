import { expect, test, vi } from 'vitest';

test('a phone shows one panel below the stage, also of a link that has two', async () => {
  const media = (query: string) => ({ matches: query.includes('max-width'), addEventListener: vi.fn() });
  vi.stubGlobal('matchMedia', media);
  const { feet, isSeen, view } = await import('../../src/panels/view');
  const { toggleFoot } = await import('../../src/panels/view');
  feet.value = ['history', 'diagram'];
  view.value = 'logs';
  expect([isSeen('history'), isSeen('diagram')]).toEqual([false, true]);
  toggleFoot('history');
  expect([isSeen('history'), isSeen('diagram')]).toEqual([true, false]);
  toggleFoot('history');
  expect(feet.value).toEqual(['logs']);
});
