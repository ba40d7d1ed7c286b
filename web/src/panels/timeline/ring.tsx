/** The cluster at one moment of the run, as a small ring. It keeps its room while the moment loads. */
import { replicaName } from '../../engine/protocol/packed';
import type { Glance } from '../../engine/protocol/protocol';
import { Shapes } from '../../stage/draw/svg';
import { sceneOf } from '../../stage/replicas/frame-scene';
import { shownName } from '../../state/run/run';
import { RING_SIZE, ringThumbnail } from '../page/thumbnail';

const nameOf = (row: number): string => shownName(replicaName(row), 4);

export function Ring({ glance }: { glance: Glance | null }) {
  return (
    <svg class="ring" {...RING_SIZE} aria-hidden="true">
      {glance && <Shapes shapes={ringThumbnail(sceneOf(glance, nameOf), glance.cuts).shapes} />}
    </svg>
  );
}
