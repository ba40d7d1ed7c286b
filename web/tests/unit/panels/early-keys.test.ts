/** Keys that are pressed before the cluster runs. */
import { expect, test, vi } from 'vitest';
import { bufferKeys, takeBufferedKeys } from '../../../src/app/start/early-keys';
import { pause, play } from '../../../src/state/run/run';

test('keys are replayed once each, in the order of their last press', () => {
  let press: (event: Partial<KeyboardEvent>) => void = () => undefined;
  vi.stubGlobal('addEventListener', (_: string, take: typeof press) => (press = take));
  vi.stubGlobal('removeEventListener', () => undefined);
  bufferKeys();
  for (const key of ['1', '2', '1', 'c']) press({ key });
  press({ key: '2', repeat: true });
  expect(takeBufferedKeys().map(({ key }) => key)).toEqual(['2', '1', 'c']);
  vi.unstubAllGlobals();
});

test('a buffered Space is dropped if the run has started or paused by itself', () => {
  let press: (event: Partial<KeyboardEvent>) => void = () => undefined;
  vi.stubGlobal('addEventListener', (_: string, take: typeof press) => (press = take));
  vi.stubGlobal('removeEventListener', () => undefined);
  vi.stubGlobal('requestAnimationFrame', () => 0);
  for (const [before, after, taken] of [
    [true, true, 1],
    [false, false, 1],
    [false, true, 0],
    [true, false, 0],
  ] as const) {
    (before ? play : pause)();
    bufferKeys();
    press({ key: ' ' });
    (after ? play : pause)();
    expect(
      takeBufferedKeys().filter(({ key }) => key === ' '),
      `${before}, then ${after}`,
    ).toHaveLength(taken);
  }
  pause();
  vi.unstubAllGlobals();
});
