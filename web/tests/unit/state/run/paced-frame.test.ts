import { beforeEach, expect, test, vi } from 'vitest';
import type * as paced from '../../../../src/state/run/paced-frame';
import type * as run from '../../../../src/state/run/run';
import { frameOf } from '../../frames';

let page: typeof paced & Pick<typeof run, 'frame'>;

beforeEach(async () => {
  vi.resetModules();
  const { frame } = await import('../../../../src/state/run/run');
  page = { frame, ...(await import('../../../../src/state/run/paced-frame')) };
});

test('views without the time are not redrawn when only time passes', () => {
  const before = frameOf({ now: 10 });
  page.frame.value = before;
  expect(page.changedFrame.value).toBe(before);
  page.frame.value = { ...before, now: 20 };
  expect(page.slowFrame.value?.now).toBe(20);
  expect(page.changedFrame.value).toBe(before);
});

test('they are redrawn after an event, and when the run is gone', () => {
  page.frame.value = frameOf({ now: 10 });
  const next = frameOf({ now: 20 });
  page.frame.value = next;
  expect(page.changedFrame.value).toBe(next);
  page.frame.value = null;
  expect(page.changedFrame.value).toBe(null);
});
