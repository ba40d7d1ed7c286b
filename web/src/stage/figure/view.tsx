/** A figure's scene within the page. */
import { signal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { prefersStill } from '../../state/browser/motion';
import { Shapes } from '../draw/svg';
import { forgetWidths } from '../draw/text';
import { PAGE_THEME, type Theme } from '../draw/theme';
import type { Scene, Words } from '../scene/scene';
import { MIN_WIDE_ROOM, type FigureLayout } from './layout';
import { drawScene } from './shapes';

/** The essay's own fonts follow, since they include Chinese. */
export const FIGURE_THEME: Theme = { ...PAGE_THEME, font: "'Stage Sans', var(--sans, var(--font))" };

/** Texts are measured again when a font arrives. */
const fontsLoaded = signal(0);
if (typeof FontFace !== 'undefined') {
  document.fonts.addEventListener('loadingdone', () => {
    forgetWidths();
    fontsLoaded.value += 1;
  });
}

/** For use inside an `<svg>`. */
export function SceneShapes({ scene, layout, words }: { scene: Scene; layout: FigureLayout; words: Words }) {
  const { shapes } = drawScene({ ...scene, reducedMotion: prefersStill() }, layout, words);
  return <Shapes key={fontsLoaded.value} shapes={shapes} theme={FIGURE_THEME} />;
}

/** Whether an element is too narrow for a wide figure. */
export function useIsNarrow(element: RefObject<HTMLElement | null>): boolean {
  const [isNarrow, setNarrow] = useState(innerWidth < MIN_WIDE_ROOM);

  useLayoutEffect(() => {
    const observer = new ResizeObserver(() => {
      // A hidden slide has no width.
      const width = element.current?.clientWidth;
      if (width) setNarrow(width < MIN_WIDE_ROOM);
    });
    observer.observe(element.current!);
    return () => observer.disconnect();
  }, []);
  return isNarrow;
}
