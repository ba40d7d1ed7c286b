/** Two groups of replicas side by side, with a seat for each member. In a wide table, the seats line up with the rows. */
import { replicaName } from '../../engine/protocol/packed';
import { grouped, grown, type Box, type Ink, type Shape } from '../draw/shapes';
import { between, type Point } from '../layout/geometry';
import { drawSeatRow } from '../scene/notes';
import { centered } from '../scene/tile';
import type { FigureLayout } from './layout';

export interface Group {
  title: string;
  /** "2, needs 3". */
  tally: string;
  isMajority: boolean;
  /** Rows in ascending order: the replicas that could count, and those that do. */
  members: number[];
  counted: number[];
}

export interface Majorities {
  /** A group that does not exist at this moment keeps its place free. */
  groups: [Group | undefined, Group | undefined];
  /** The rows to point out, since both groups have them. */
  shared: number[];
}

export function majorityShapes({ groups, shared }: Majorities, layout: FigureLayout): Shape[] {
  const { isNarrow, width, replicas, clients } = layout;
  const radius = isNarrow ? 8 : 13;
  const middle = clients.length > 0 ? width - 116 : width / 2;
  const seatAt = (group: number, row: number): Point =>
    isNarrow
      ? { x: middle + 44 * (row - (replicas.length - 1) / 2), y: 25 + 42 * group }
      : { x: width - 156 + 104 * group, y: replicas[row]!.y };

  const shapes = shared.map((row): Shape => {
    const box = spanning(seatAt(0, row), seatAt(1, row), isNarrow ? 15 : 28);
    return { kind: 'rect', ...box, radius: 12, fill: 'accent-soft', stroke: 'accent', line: 2 };
  });
  for (const row of groups.some(Boolean) ? replicas.keys() : []) {
    const { x, y } = between(seatAt(0, row), seatAt(1, row), 0.5);
    shapes.push(
      centered(replicaName(row), x, y, isNarrow ? 13 : 16, shared.includes(row) ? 'ink' : 'ink-3', true),
    );
  }

  for (const [nth, group] of groups.entries()) {
    if (!group) continue;

    const { title, tally, isMajority, members, counted } = group;
    const ink: Ink = isMajority ? 'ok' : 'ink-3';
    const box = spanning(seatAt(nth, members[0]!), seatAt(nth, members.at(-1)!), 1.5 * radius);
    const paint = isMajority ? { fill: 'ok-soft' as const } : { fill: 'surface' as const, dash: [5, 4] };
    shapes.push({ kind: 'rect', ...box, radius: 1.5 * radius, stroke: ink, line: 1.6, ...paint });

    for (const row of members) {
      const { x, y } = seatAt(nth, row);
      const seat = drawSeatRow({ has: Number(counted.includes(row)), needs: 1 }, 2 * radius, 0);
      shapes.push(grouped(seat.shapes, { x: x - radius, y: y - radius }));
    }

    if (isNarrow) {
      shapes.push(centered(`${title} · ${tally}`, middle, 1 + 89 * nth, 13, ink, true));
    } else {
      const { x } = seatAt(nth, 0);
      const y = box.y - (shared.includes(members[0]!) ? 22 : 13);
      shapes.push(centered(title, x, y - 19, 16, 'ink', true), centered(tally, x, y, 15, ink));
    }
  }
  return shapes;
}

function spanning(from: Point, to: Point, margin: number): Box {
  return grown({ ...from, width: to.x - from.x, height: to.y - from.y }, margin);
}
