/** A card's thumbnail: a table of the logs, or a ring while they are all empty. */
import { useMemo } from 'preact/hooks';
import { Shapes } from '../../stage/draw/svg';
import { ringThumbnail, TABLE_SIZE, tableThumbnail } from '../page/thumbnail';
import { cutsAt, sceneAt, type KeyMoment } from './entries';

export function Picture({ of }: { of: KeyMoment }) {
  // Each letter typed into the search renders all cards again.
  return useMemo(() => {
    const draw = of.replicas.some(({ log }) => log.length > 0) ? tableThumbnail : ringThumbnail;
    const { width, height, shapes } = draw(sceneAt(of), cutsAt(of));

    return (
      <svg
        class="gallery-picture"
        width={width}
        height={TABLE_SIZE.height}
        viewBox={`0 0 ${width} ${height}`}
      >
        <Shapes shapes={shapes} />
      </svg>
    );
  }, [of]);
}
