/** The page's state and its guide over the real core, in virtual real time. */
import { afterEach, vi } from 'vitest';
import type { Frame } from '../../src/engine/protocol/protocol';
import { Simulator } from '../../src/engine/simulator';
import type { NarrationStep } from '../../src/stage/steps/step';
import { loadInquiries } from './load-inquiries';
import { realCore } from './real-core';

const load = await realCore();

afterEach(() => void vi.useRealTimers());

/** The real time between two pictures, in ms. */
export const TICK = 50;

/** What is on screen after a tick. */
export interface Picture {
  time: number;
  frame: Frame;
  step: NarrationStep | undefined;
  text: string;
  seats: string[] | undefined;
}

export type GuidedPage = Awaited<ReturnType<typeof guidedPage>>;

/** A first visit that plays this scenario. Only `watch` moves its clock and its timers. */
export async function guidedPage(scenario: object, prefersStill = false, loadCore = load) {
  vi.resetModules();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  const callbacks: ((ms: number) => void)[] = [];
  vi.stubGlobal('requestAnimationFrame', (callback: (ms: number) => void) => callbacks.push(callback));
  vi.stubGlobal('matchMedia', () => ({ matches: prefersStill, addEventListener: () => undefined }));

  const run = await import('../../src/state/run/run');
  const narration = await import('../../src/stage/guide/narration');
  const { fullSeats } = await import('../../src/stage/view/shown-facts');
  const { textOf } = await import('../../src/stage/steps/sentence');
  const { watchEntries } = await import('../../src/state/run/selection');

  watchEntries(undefined, 4);
  const hideSentence = narration.noteVisibleLine();
  const simulator = new Simulator(loadCore, () => 0);
  await run.start(JSON.stringify(scenario), { request: (body) => Promise.resolve(simulator.answer(body)) });
  await loadInquiries(simulator);
  run.play();

  const pictures: Picture[] = [];
  let time = 0;

  function look(): Picture {
    const step = narration.line.value;
    return {
      time,
      frame: run.frame.value!,
      step,
      text: step ? textOf(step) : '',
      seats: fullSeats.value?.names,
    };
  }

  /** Watches for this long, or until a picture is the awaited one. Returns the new pictures. */
  async function watch(ms: number, until?: (picture: Picture) => unknown): Promise<Picture[]> {
    const first = pictures.length;
    for (const end = time + ms; time < end;) {
      time += TICK;
      vi.advanceTimersByTime(TICK);
      for (const callback of callbacks.splice(0)) callback(time);
      await new Promise((resolve) => setImmediate(resolve));

      pictures.push(look());
      if (until?.(pictures.at(-1)!)) break;
    }
    return pictures.slice(first);
  }

  return { run, narration, pictures, look, watch, hideSentence };
}

/** The sentences in their order, each with its pictures. */
export function sentencesOf(pictures: Picture[]): { text: string; pictures: Picture[] }[] {
  const sentences: { text: string; pictures: Picture[] }[] = [];
  for (const picture of pictures) {
    if (sentences.at(-1)?.text !== picture.text) sentences.push({ text: picture.text, pictures: [] });
    sentences.at(-1)!.pictures.push(picture);
  }
  return sentences.filter(({ text }) => text !== '');
}
