import { globSync, readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { askBeforeLeaving } from '../../../src/state/browser/leaving';

test.for([true, false])('leaving asks in both ways if and only if work would be lost: %s', (isAtRisk) => {
  const listen = vi.fn<(name: string, listener: (event: object) => void) => void>();
  vi.stubGlobal('addEventListener', listen);
  onTestFinished(() => void vi.unstubAllGlobals());
  askBeforeLeaving(() => isAtRisk);

  // Chrome before 119 reads only `returnValue`.
  const event = { preventDefault: vi.fn(), returnValue: '' };
  const [name, listener] = listen.mock.lastCall!;
  listener(event);

  expect(name).toBe('beforeunload');
  expect([event.preventDefault.mock.calls.length > 0, Boolean(event.returnValue)]).toEqual([
    isAtRisk,
    isAtRisk,
  ]);
});

test('no other file listens to beforeunload', () => {
  const source = new URL('../../../src/', import.meta.url);
  const files = globSync('**/*.{ts,tsx}', { cwd: source }).map((file) => file.replaceAll('\\', '/'));
  const listens = (file: string) => readFileSync(new URL(file, source), 'utf8').includes("'beforeunload'");

  expect(files.filter(listens)).toEqual(['state/browser/leaving.ts']);
});
