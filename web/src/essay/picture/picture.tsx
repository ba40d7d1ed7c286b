/** One moment of a figure as an SVG. */
import { LEAST_NARROW_SCALE } from '../../stage/figure/layout';
import { SceneShapes } from '../../stage/figure/view';
import type { Figure } from '../figures/figure';
import type { Take } from '../figures/take';
import { momentAt } from '../runs/film';
import { WORDS } from '../words';
import { layoutOf, requestsAt, sceneAt } from './film-scene';
import { describe } from './labels';

interface Props {
  figure: Figure;
  take: Take | undefined;
  time: number;
  isNarrow: boolean;
}

export function Picture({ figure, take, time, isNarrow }: Props) {
  const layout = layoutOf(figure, take, isNarrow);
  const frame = {
    class: isNarrow ? 'scene narrow' : 'scene',
    viewBox: `0 0 ${layout.width} ${layout.height}`,
    style: { '--least-height': `${LEAST_NARROW_SCALE * layout.height}px` },
  };
  // An empty picture of the same size keeps the text from jumping later.
  if (!take) return <svg {...frame} aria-hidden="true" />;

  return (
    <svg
      {...frame}
      role="img"
      aria-label={describe(figure, momentAt(take.film, time), requestsAt(take, time))}
    >
      <SceneShapes scene={sceneAt(figure, take, time)} layout={layout} words={WORDS.scene} />
    </svg>
  );
}
