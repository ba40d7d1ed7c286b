/** What the parts of a case's picture share: the case, an answer, and the sizes that fit the room. */
import type { ReplicaAnswer, ReplicaCase, ReplicaVerdict } from '../engine/pkg/raft_playground';
import { indexAfter, logAfter, type Control } from './answer';
import type { Size } from './drawings';

export interface CaseView {
  given: ReplicaCase;
  answer: ReplicaAnswer;
  /** Without it, the picture has no controls. */
  change?: ((answer: ReplicaAnswer) => void) | undefined;
  /** Marks the wrong parts of the answer. */
  verdict?: ReplicaVerdict | undefined;
  /** The controls that carry their letter in the guide. */
  lettered?: Control[] | undefined;
  /** Whether it shares the screen with a verdict and a run. */
  isSmall?: boolean;
}

export interface Layout {
  /** How many slots of the log are drawn. */
  columns: number;
  tile: Size;
  /** A message has few entries, so they need not shrink on a phone. */
  carriedTile: Size;
  /** From one column to the next. */
  pitch: number;
  isNarrow: boolean;
  /** Whether her circle stands above her log, which then has the whole width. */
  isStacked: boolean;
}

const MIN_COLUMNS = 3;

/** By the most columns that each suits. The smallest tile that she can tap is still a target of 44 px, and longer logs scroll. */
const WIDE_TILES = [
  { columns: 5, width: 84, height: 63, gap: 8 },
  { columns: Infinity, width: 68, height: 58, gap: 6 },
];
const NARROW_TILES = [
  { columns: 4, width: 62, height: 52, gap: 6 },
  { columns: 5, width: 54, height: 50, gap: 4 },
  { columns: Infinity, width: 45, height: 48, gap: 4 },
];
const SMALL_TILES = [
  { columns: 5, width: 48, height: 44, gap: 3 },
  { columns: Infinity, width: 40, height: 42, gap: 3 },
];
const NARROW_CARRIED_TILE = { width: 62, height: 52 };

export function layoutOf({ given, answer, isSmall }: CaseView, isNarrow: boolean): Layout {
  const { log = [], message, followers } = given;
  const covered = message.kind === 'append-entries' ? message.prevLogIndex + message.entries.length : 0;

  // The tiles keep their size while she edits the log.
  const planned = Math.max(MIN_COLUMNS, log.length, covered);
  const narrowTiles = isSmall ? SMALL_TILES : NARROW_TILES;
  const tiles = isNarrow ? narrowTiles : WIDE_TILES;

  // The names of a leader's indexes take the room of more columns.
  const crowded = isNarrow && followers ? Math.max(planned, MIN_COLUMNS + 2) : planned;
  const { width, height, gap } = tiles.find(({ columns }) => crowded <= columns)!;

  return {
    columns: Math.max(planned, logAfter(given, answer).length, indexAfter(given, answer, 'commitIndex')),
    tile: { width, height },
    carriedTile: isNarrow ? NARROW_CARRIED_TILE : { width, height },
    pitch: width + gap,
    isNarrow,
    isStacked: isNarrow && planned > MIN_COLUMNS,
  };
}

/** Numbers could be taken for indexes. */
export const GUIDE_LETTERS = 'ABCDE';

/** For the attribute `data-letter`. */
export function letterOf({ lettered = [] }: CaseView, control: Control): string | undefined {
  return GUIDE_LETTERS[lettered.indexOf(control)];
}
