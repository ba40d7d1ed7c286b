/** Marks the entries that are compared, hovered or selected, and shows a repair one part at a time. */

import type { Repair } from '../engine/mechanisms';
import type { Frame } from '../engine/protocol';
import { leaderRow } from '../state/roles';
import type { Hover, Pick } from '../state/selection';
import type { FactOptions, RepairPart } from './draw/facts';
import { logNotes } from './draw/log-notes';
import { commandOf } from './entries';
import { replicaName } from './geometry';
import { hasSymbol } from './layers';
import type { Scene, SceneLog, Tile } from './scene/scene';

export function markScene(
  scene: Scene,
  frame: Frame,
  options: FactOptions,
  selected: Pick = null,
  hovered: Hover = null,
): void {
  const { rows } = logNotes(frame, options);
  const leader = leaderRow(frame.replicas);
  const { violation, progress } = frame;
  // A lesson that teaches nextIndex shows it for every follower.
  const isLesson = options.choice?.layers !== undefined;

  for (const [row, { log }] of scene.replicas.entries()) {
    if (!log) continue;

    const name = replicaName(row);
    const { repair, marks: noted } = rows[row]!;
    const marks: NonNullable<SceneLog['marks']> = [];
    for (const { index, kind } of noted) {
      if (kind !== 'new') marks.push({ index, ink: kind === 'ok' || kind === 'bad' ? kind : 'accent' });
    }
    if (violation?.index && violation.replicas.includes(name))
      marks.push({ index: violation.index, ink: 'bad' });

    const isChosen = options.focus
      ? options.focus.follower === row
      : isLesson || (selected?.kind === 'replica' && selected.name === name);
    const nextIndex = repair?.nextWas ? repair.index + 1 : progress[2 * row];
    if (isChosen && row !== leader && nextIndex && hasSymbol(options.choice ?? {}, 'nextIndex')) {
      marks.unshift({ index: nextIndex, ink: 'accent', word: 'nextIndex' });
    }

    for (let index = scene.first; index < scene.first + log.tiles.length; index++) {
      if (includes(selected, name, index)) marks.push({ index, ink: 'accent' });
      else if (includes(hovered, name, index)) marks.push({ index, ink: 'ink-3' });
    }
    log.marks = marks;

    if (repair?.step === 'accepted') {
      const part = options.focus?.part ?? 'appended';
      log.tiles = log.tiles.map((tile, column) => repairedTile(tile, scene.first + column, repair, part));
    }
  }
}

function includes(pick: Hover, replica: string, index: number): boolean {
  if (pick?.kind === 'entry') return pick.replica === replica && pick.index === index;

  const entries = pick?.entries;
  return (
    entries !== undefined && entries.logs.includes(replica) && entries.first <= index && index <= entries.last
  );
}

/** A removed entry stays, crossed out, until a new one takes its slot. */
function repairedTile(
  tile: Tile | null,
  index: number,
  { removed, removedEntries, appended }: Repair,
  part: RepairPart,
): Tile | null {
  const isAhead = part !== 'appended' && appended !== undefined && index >= appended[0];
  if (tile && !isAhead) return tile;

  const old = removed && removedEntries?.[index - removed[0]];
  return old
    ? { term: old.term, command: commandOf(old.text), state: part === 'match' ? 'pending' : 'removed' }
    : null;
}
