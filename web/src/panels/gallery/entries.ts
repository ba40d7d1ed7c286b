/** The gallery's data: the catalog's tours, and for most of them the cluster at its key moment. */
import recorded from '../../../../crate/scenarios/gallery/cards.json';
import { replicaName } from '../../engine/protocol/packed';
import { gallerySections, type GallerySection } from '../../site/catalog';
import type { Scene, SceneLog, SceneReplica, Tile } from '../../stage/scene/scene';

/** A replica at that moment. */
interface GalleryReplica {
  is: string;
  term: number;
  /** The index of the first entry in `log`, which holds the terms of the last entries. */
  first: number;
  log: number[];
  commit: number;
}

export interface KeyMoment {
  replicas: GalleryReplica[];
  /** The sender and receiver of each cut link, numbered from 0. */
  cuts: number[][];
}

export const pictureOf = (scenarioId: string): KeyMoment | undefined =>
  recorded.find(({ id }) => id === scenarioId);

const SECTIONS = gallerySections();

/** The gallery's sections, with only the tours that contain all the typed words. */
export function sectionsMatching(typed: string): GallerySection[] {
  const words = typed.toLowerCase().split(/\s+/);

  const filtered = SECTIONS.map(({ heading, activities }) => ({
    heading,
    activities: activities.filter(({ title, summary, keywords }) => {
      const text = `${title} ${heading} ${summary} ${keywords}`.toLowerCase();
      return words.every((word) => text.includes(word));
    }),
  }));
  return filtered.filter(({ activities }) => activities.length > 0);
}

export function sceneAt(moment: KeyMoment): Scene {
  const first = Math.min(...moment.replicas.map((replica) => replica.first));
  const replicas = moment.replicas.map((replica, row) => ({
    name: replicaName(row),
    role: roleOf(replica, moment),
    term: replica.term,
    log: logOf(replica, first),
  }));
  return { replicas, clients: [], first, flights: [] };
}

function roleOf({ is, term }: GalleryReplica, { replicas }: KeyMoment): SceneReplica['role'] {
  if (is === 'down' || is === 'follower') return is;
  if (is !== 'leader') return 'candidate';

  const isReplaced = replicas.some((other) => other.is === 'leader' && other.term > term);
  return isReplaced ? 'deposed' : 'leader';
}

function logOf({ first, log, commit }: GalleryReplica, firstShown: number): SceneLog {
  const replaced = Array.from({ length: first - firstShown }, (): Tile => ({ state: 'snapshot' }));
  const entries = log.map((term, nth): Tile => ({
    term,
    state: first + nth <= commit ? 'committed' : 'pending',
  }));

  const index = first + log.length - 1;
  const last = { index, term: log.at(-1) ?? -1, isPending: index > commit };
  return { tiles: [...replaced, ...entries], last: index > 0 ? last : null };
}

/** The cut links in a frame's format. */
export function cutsAt({ replicas, cuts }: KeyMoment): Uint32Array {
  const bits = new Uint32Array(replicas.length);
  for (const [from = 0, to = 0] of cuts) bits[from]! |= 1 << to;
  return bits;
}
