/** The labels that the stage gives a frame, and a check of their places that shares no code with their layout. */
import { isLeader, replicaName } from '../../src/engine/protocol/packed';
import type { Frame } from '../../src/engine/protocol/protocol';
import type { FactOptions } from '../../src/stage/labels/facts';
import { stageCards, stageLabels, wallBoxes } from '../../src/stage/labels/stage-labels';
import { layOutFrame } from '../../src/stage/layout/frame-layout';
import { controlBoxes, type Box, type StageSize } from '../../src/stage/layout/geometry';
import { scrollbarBox } from '../../src/stage/layout/log-window';
import { networkOf } from '../../src/stage/network/network';
import { roleLabel, statesOf } from '../../src/stage/replicas/role-label';
import type { Comparison } from '../../src/stage/scene/scene';
import { trayBox } from '../../src/stage/layout/trays';
import type { LayoutOptions } from '../../src/stage/layout/stage-layout';

export function labelsOf(
  frame: Frame,
  size: StageSize,
  options: LayoutOptions = {},
  comparison?: Comparison,
  facts: FactOptions = {},
  layout = layOutFrame(size, frame, options),
) {
  const network = networkOf(frame);
  const replicas = statesOf(frame).map((state, row) => ({
    name: replicaName(row),
    label: roleLabel(state),
    hasCrown: isLeader(frame, row),
  }));

  const wanted = stageCards(frame, layout, facts).filter(({ isUnseen }) => !isUnseen);
  const scrollbar = scrollbarBox(frame, layout);
  const labels = stageLabels({ layout, network, replicas }, wanted, comparison, scrollbar);
  return { layout, network, wanted, scrollbar, ...labels };
}

export const distance = (a: Box, b: Box): number =>
  Math.hypot(
    Math.max(0, a.x - b.x - b.width, b.x - a.x - a.width),
    Math.max(0, a.y - b.y - b.height, b.y - a.y - a.height),
  );

export function labelProblems({
  layout,
  network,
  scrollbar,
  roles,
  cards,
}: ReturnType<typeof labelsOf>): string[] {
  const roleLabels = roles.flatMap((box, row) => (box ? { ...box, id: `role-${row}`, owners: [row] } : []));
  const labels = [...roleLabels, ...cards];
  const obstacles = [...controlBoxes(layout), ...wallBoxes(layout, network.cuts)];
  if (scrollbar) obstacles.push(scrollbar);
  const problems: string[] = [];

  for (const [nth, label] of labels.entries()) {
    const { id, x, y, width, height, owners } = label;
    if (Math.min(x, y, layout.width - x - width, layout.height - y - height) < 0)
      problems.push(`${id} leaves the stage`);
    if (obstacles.some((box) => distance(label, box) === 0))
      problems.push(`${id} covers a control or a wall`);

    for (const other of labels.slice(0, nth)) {
      if (distance(label, other) === 0) problems.push(`${id} covers ${other.id}`);
    }

    const gaps = [
      ...layout.replicas.map((spot) =>
        Math.min(
          distance(label, { ...spot, width: 0, height: 0 }) - layout.timerRadius,
          layout.trays ? distance(label, trayBox(spot, layout.trays)) : Infinity,
        ),
      ),
      ...layout.clients.map(({ x, y, halfWidth, halfHeight }) =>
        distance(label, {
          x: x - halfWidth,
          y: y - halfHeight,
          width: 2 * halfWidth,
          height: 2 * halfHeight,
        }),
      ),
    ];
    const nearest = gaps.indexOf(Math.min(...gaps));
    if (gaps[nearest]! <= 0) problems.push(`${id} covers slot ${nearest}`);
    if (owners && !owners.includes(nearest)) problems.push(`${id} is nearer to slot ${nearest}`);
  }
  return problems;
}
