/** One moment of a figure as an SVG. */
import { MIN_NARROW_SCALE, MIN_SLIDE_FONT } from '../../stage/figure/layout';
import { SceneShapes } from '../../stage/figure/view';
import type { FigureScene } from '../../stage/figure/waiting';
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
  isOnSlide?: boolean;
  /** A prediction's card lies beside the rows. */
  hasCard?: boolean;
  isMoving?: boolean;
}

export function Picture({ figure, take, time, isNarrow, isOnSlide, hasCard, isMoving }: Props) {
  const layout = layoutOf(figure, take, isNarrow);
  if (isOnSlide && !isNarrow) layout.minFont = MIN_SLIDE_FONT;

  const frame = {
    class: isNarrow ? 'scene narrow' : 'scene',
    viewBox: `0 0 ${layout.width} ${layout.height}`,
    style: { '--min-height': `${MIN_NARROW_SCALE * layout.height}px` },
  };
  // An empty picture of the same size keeps the text from jumping later.
  if (!take) return <svg {...frame} aria-hidden="true" />;

  const scene = { ...sceneAt(figure, take, time), isAtRest: !isMoving };
  const description = [describe(figure, momentAt(take.film, time), requestsAt(take, time))];
  for (const { name, note } of scene.replicas) {
    if (note) description.push(name + WORDS.colon + note.text);
  }
  for (const group of scene.majorities?.groups ?? []) {
    if (group) description.push(group.title + WORDS.colon + group.tally);
  }

  return (
    <svg {...frame} role="img" aria-label={description.join('. ')}>
      <SceneShapes scene={hasCard ? withRoomForCard(scene) : scene} layout={layout} words={WORDS.scene} />
    </svg>
  );
}

/** The card is about as tall as three rows, so only a table of five keeps its outer labels. */
function withRoomForCard(scene: FigureScene): FigureScene {
  const replicas = scene.replicas.map((replica, row, { length }) => {
    const isClear = length === 5 && (row === 0 || row === length - 1);
    return isClear ? replica : { ...replica, label: undefined, store: undefined, seats: undefined };
  });
  return { ...scene, replicas, comparison: undefined, majorities: undefined };
}
