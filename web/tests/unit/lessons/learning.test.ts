import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openLessonBefore, storeOpenLesson } from '../../../src/state/learner/learning';
import { stubStorage } from '../stored';

beforeEach(() => {
  stubStorage('sessionStorage');
});
afterEach(() => vi.unstubAllGlobals());

const comesBy = (type: string) =>
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as unknown as PerformanceEntry]);

test('the open lesson returns after a reload, and after going back to the page', () => {
  storeOpenLesson('a lesson');
  for (const type of ['reload', 'back_forward']) {
    comesBy(type);
    expect(openLessonBefore()).toBe('a lesson');
  }
});

test('opening a link starts without a lesson, even after a reload', () => {
  storeOpenLesson('a lesson');
  for (const type of ['navigate', 'reload']) {
    comesBy(type);
    expect(openLessonBefore()).toBeNull();
  }
});
