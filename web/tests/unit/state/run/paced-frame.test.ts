import { beforeEach, expect, test, vi } from 'vitest';
import type * as paced from '../../../../src/state/run/paced-frame';
import type * as run from '../../../../src/state/run/run';
import { frameOf } from '../../frames';

let page: typeof paced & Pick<typeof run, 'showFrame'>;

beforeEach(async () => {
  vi.resetModules();
  const { showFrame } = await import('../../../../src/state/run/run');
  page = { showFrame, ...(await import('../../../../src/state/run/paced-frame')) };
});

test('views without the time are not redrawn when only time passes', () => {
  const before = frameOf({ now: 10 });
  page.showFrame(before);
  expect(page.changedFrame.value).toBe(before);
  page.showFrame({ ...before, now: 20 });
  expect(page.slowFrame.value?.now).toBe(20);
  expect(page.changedFrame.value).toBe(before);
});

test('they are redrawn after an event', () => {
  page.showFrame(frameOf({ now: 10 }));
  const next = frameOf({ now: 20 });
  page.showFrame(next);
  expect(page.changedFrame.value).toBe(next);
});
