/** Marks the entries that are compared, hovered or selected, and shows a repair one part at a time. */

import type { Repair } from '../../engine/protocol/mechanisms';
import {
  commitIndexOf,
  flightOf,
  lastAppliedOf,
  leaderRow,
  replicaName,
  rowOf,
} from '../../engine/protocol/packed';
import { FLIGHT, type Frame } from '../../engine/protocol/protocol';
import type { Hover, Pick } from '../../state/run/selection';
import type { FactOptions, RepairPart } from './facts';
import { logNotes } from './log-notes';
import { commandOf } from '../replicas/entries';
import type { Picture } from '../messages/picture';
import type { Marker, Scene, SceneLog, Tile } from '../scene/scene';

export function markScene(
  scene: Scene,
  frame: Frame,
  options: FactOptions,
  selected: Pick = null,
  hovered: Hover = null,
  told?: Picture['told'],
): void {
  const { rows, checks } = logNotes(told ? withOnlyStep(frame, told) : frame, options);
  const leader = leaderRow(frame);
  const { violation, progress } = frame;
  const { choice = {}, focus } = options;

  for (const [row, replica] of scene.replicas.entries()) {
    const { log } = replica;
    replica.letter = choice.letters?.[row];
    if (!log) continue;

    const name = replicaName(row);
    const { repair, marks: noted } = rows[row]!;
    const marks: NonNullable<SceneLog['marks']> = noted.map(({ index, kind }) => ({
      index,
      ink: inkOf(kind),
    }));
    const replacement = told?.repaired === row ? replacedIndex(frame, row) : undefined;
    if (replacement) marks.push({ index: replacement, ink: 'accent' });
    if (violation?.index && violation.replicas.includes(name))
      marks.push({ index: violation.index, ink: 'bad' });

    const isChosen = focus ? focus.follower === row : choice.nextIndex === true;
    const nextIndex = repair?.nextWas ? repair.index + 1 : progress[2 * row];
    if (options.showsMarkers) {
      // Before a repair's new entries are shown, nothing can be committed among them.
      const isMidway = repair?.step === 'accepted' && options.focus && options.focus.part !== 'appended';
      const limit = isMidway ? repair.index : Infinity;
      const indexes = {
        ...(row !== leader && { nextIndex, matchIndex: progress[2 * row + 1] }),
        commitIndex: Math.min(limit, commitIndexOf(frame, row)),
        lastApplied: Math.min(limit, lastAppliedOf(frame, row)),
      };
      log.markers = markersInView(indexes, scene.first, log.tiles.length);
    } else if (isChosen && row !== leader && nextIndex && choice.nextIndex !== false) {
      marks.unshift({ index: nextIndex, ink: 'accent', word: 'nextIndex' });
    }

    const matchIndex = progress[2 * row + 1];
    if (choice.matchIndex && !options.showsMarkers && row !== leader && matchIndex)
      marks.unshift({ index: matchIndex, ink: 'accent', word: 'matchIndex' });

    for (let index = scene.first; index < scene.first + log.tiles.length; index++) {
      if (includes(selected, name, index)) marks.push({ index, ink: 'accent' });
      else if (includes(hovered, name, index)) marks.push({ index, ink: 'ink-3' });
    }
    log.marks = marks;

    if (focus && repair?.step === 'accepted') {
      log.tiles = log.tiles.map((tile, column) =>
        repairedTile(tile, scene.first + column, repair, focus.part),
      );
    }
  }

  const selectedRow = selected?.kind === 'replica' ? rowOf(selected.name) : undefined;
  nameMarkers(scene, options.focus?.follower ?? selectedRow ?? (leader === 1 ? 2 : 1));

  // Several highlighted columns would not tell who compares which.
  const [check] = checks;
  if (check && checks.every(({ index, kind }) => index === check.index && kind === check.kind))
    scene.checked = { index: check.index, ink: inkOf(check.kind) };
}

/** The frame without the comparisons that its step does not speak of. */
function withOnlyStep(frame: Frame, { messages, repaired }: NonNullable<Picture['told']>): Frame {
  const { flights, mechanisms = {} } = frame;
  const offsets = messages.map((id) => flightOf(flights, id)).filter((at) => at >= 0);
  const isTold = (from: number, to: number) =>
    offsets.some((at) => flights[at + FLIGHT.FROM] === from && flights[at + FLIGHT.TO] === to);

  const denials = (mechanisms.denials ?? []).filter(({ voter, candidate }) => isTold(voter, candidate));
  const repairs = (mechanisms.repairs ?? []).filter(({ step, leader, follower }) => {
    if (step === 'retry') return follower === repaired || isTold(leader, follower);
    return step === 'rejected' && follower === repaired;
  });
  return { ...frame, mechanisms: { ...mechanisms, denials, repairs } };
}

const replacedIndex = ({ mechanisms }: Frame, row: number): number | undefined =>
  mechanisms?.repairs?.find(({ follower }) => follower === row)?.removed?.[0];

const inkOf = (kind: string) => (kind === 'ok' || kind === 'bad' ? kind : 'accent');

const MARKERS = ['nextIndex', 'matchIndex', 'commitIndex', 'lastApplied'] as const;

function markersInView(
  indexes: { [Name in Marker['name']]?: number | undefined },
  first: number,
  columns: number,
): Marker[] {
  return MARKERS.flatMap((name) => {
    const index = indexes[name] ?? 0;
    // nextIndex usually points just beyond the last entry.
    const last = first + columns - (name === 'nextIndex' ? 0 : 1);
    return index >= first && index <= last ? { name, index, isNamed: false } : [];
  });
}

/** Names each kind of marker once: in the preferred row, or else in the next row that has it in view. */
function nameMarkers({ replicas }: Scene, preferred: number): void {
  const inOrder = [...replicas.slice(preferred), ...replicas.slice(0, preferred)];
  const markers = inOrder.flatMap(({ log }) => log?.markers ?? []);

  for (const name of MARKERS) {
    const marker = markers.find((one) => one.name === name);
    if (marker) marker.isNamed = true;
  }
}

function includes(pick: Hover, replica: string, index: number): boolean {
  if (pick?.kind === 'entry') return pick.replica === replica && pick.index === index;

  const entries = pick?.entries;
  return (
    entries !== undefined && entries.logs.includes(replica) && entries.first <= index && index <= entries.last
  );
}

/** While the reader steps through a repair, a removed entry stays, crossed out, until the new ones are appended. */
function repairedTile(
  tile: Tile | null,
  index: number,
  { removed, removedEntries, appended }: Repair,
  part: RepairPart,
): Tile | null {
  if (part === 'appended') return tile;

  const isAhead = appended !== undefined && index >= appended[0];
  if (tile && !isAhead) return tile;

  const old = removed && removedEntries?.[index - removed[0]];
  return old
    ? { term: old.term, command: commandOf(old.text), state: part === 'match' ? 'pending' : 'removed' }
    : null;
}
