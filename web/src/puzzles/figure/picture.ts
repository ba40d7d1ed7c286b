/** Turns a puzzle into rows of tiles, and into words for those who cannot see it. */
import { drawLogs, type LogMark, type LogRow } from './log-rows';
import type { Drawing, Shape } from '../../stage/draw/shapes';
import { lastTermOf } from '../../share/puzzle-words';
import { longestLog } from '../logs/edits';
import { drawGameLogs } from './game-picture';
import type { Puzzle, PuzzleGame, PuzzleMark } from '../logs/types';

export interface Mark extends PuzzleMark {
  kind: LogMark['kind'];
}

export const marked = (marks: readonly PuzzleMark[], kind: Mark['kind']): Mark[] =>
  marks.map((mark) => ({ ...mark, kind }));

export interface PuzzleLook {
  puzzle: Puzzle;
  marks?: readonly Mark[] | undefined;
  /** The least number of columns. */
  columns?: number | undefined;
  /** Adds commitIndex, and the leader's nextIndex and matchIndex. */
  game?: PuzzleGame | undefined;
  /** Writes "down" and "leader of term 4" beside the logs, which needs more width. */
  withNotes?: boolean | undefined;
  /** A translation of "index". */
  indexLabel?: string;
}

export function drawPuzzle({ puzzle, marks = [], columns = 1, game, withNotes, indexLabel }: PuzzleLook) {
  const rows = puzzle.replicas.map(({ name, log, down }, replica): LogRow => {
    const leader = puzzle.leader?.replica === replica;
    const status = statusOf(puzzle, replica);
    const isTracked = !leader && log !== null;
    return {
      name,
      cells: log?.map((term) => ({ term })) ?? null,
      down,
      leader,
      note: withNotes && status !== '' ? status : undefined,
      marks: joined(marks.filter((mark) => mark.replica === replica)),
      commitIndex: game?.commit_index[replica],
      nextIndex: isTracked ? game?.next_index[replica] : undefined,
      matchIndex: isTracked ? game?.match_index[replica] : undefined,
    };
  });
  // A mark may be on the empty place after a log.
  const needed = Math.max(columns, longestLog(puzzle), ...marks.map(({ index }) => index));
  const drawing = game ? drawGameLogs(rows, needed) : drawLogs(rows, needed, indexLabel);
  if (!withNotes || !puzzle.no_later_term) return drawing;
  const note: Shape = {
    kind: 'text',
    x: 4,
    y: drawing.height + 12,
    text: lastTermOf(puzzle),
    anchor: 'start',
    size: 15,
    fill: 'ink',
  };
  return {
    ...drawing,
    width: Math.max(drawing.width, 200),
    height: drawing.height + 24,
    shapes: [...drawing.shapes, note],
  };
}

/** Neighbors share one ring where a mark is about a stretch of the log. */
function joined(marks: Mark[]): LogMark[] {
  const rings: LogMark[] = [];
  for (const { index, kind } of marks.toSorted((one, other) => one.index - other.index)) {
    const before = rings.at(-1);
    const isStretch = kind === 'ok' || kind === 'new' || kind === 'accent';
    if (isStretch && before?.kind === kind && before.last === index - 1) before.last = index;
    else rings.push({ index, last: index, kind });
  }
  return rings;
}

/** A photocopy loses light gray. So nothing is faded, entries get an outline, and empty places lose theirs. */
export function forPaper(drawing: Drawing): Drawing {
  const shapes = drawing.shapes.flatMap((drawn): Shape[] => {
    const shape = { ...drawn, opacity: 1 };
    if (shape.kind !== 'rect') return [shape];
    if (shape.fill?.startsWith('term-')) return [{ ...shape, stroke: 'ink', line: 1 }];
    return shape.stroke === 'line' ? [] : [shape];
  });
  return { ...drawing, shapes };
}

/** "leader of term 4, down", or "" for an ordinary replica. */
export function statusOf({ replicas, leader }: Puzzle, replica: number): string {
  const parts = [];
  if (leader?.replica === replica) parts.push(`leader of term ${leader.term}`);
  if (replicas[replica]!.down) parts.push('down');
  return parts.join(', ');
}

const MARK_WORDS: Record<Mark['kind'], string> = {
  ok: 'marked with a check',
  bad: 'marked with a cross',
  ask: 'in question',
  new: 'to be sent',
  accent: 'marked',
  muted: 'marked',
};

/** "term 2, marked". */
export function cellWords({ puzzle, marks = [] }: PuzzleLook, { replica, index }: PuzzleMark): string {
  const { log } = puzzle.replicas[replica]!;
  if (log === null) return 'unknown';
  const holds = index > log.length ? 'empty' : `term ${log[index - 1]}`;
  const mark = marks.findLast((one) => one.replica === replica && one.index === index);
  return mark ? `${holds}, ${MARK_WORDS[mark.kind]}` : holds;
}
