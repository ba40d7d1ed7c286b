/** The part of a scene that changes only with an event: trays, logs and circles. */

import { grouped, type Shape } from '../draw/shapes';
import { textWidth } from '../draw/text';
import type { Layout } from '../layout/geometry';
import { markerKey, markerShapes } from './markers';
import { circleShapes, trayShapes } from './replica';
import { WORDS, type Scene, type Words } from './scene';
import { centered, chipShapes } from './tile';
import { chipBox, sizesOf, tileBox } from '../layout/trays';

export function restingShapes(scene: Scene, layout: Layout, words: Words = WORDS): Shape[] {
  const { trays } = layout;
  const logs = checkedColumn(scene, layout);
  const markers: Shape[] = [];
  const circles: Shape[] = [];

  for (const [row, replica] of scene.replicas.entries()) {
    const spot = layout.replicas[row]!;
    if (trays) logs.push(...trayShapes(replica, spot, trays, scene.first, words));
    if (trays?.view === 'table' && replica.log?.markers)
      markers.push(...markerShapes(replica.log.markers, spot, trays, scene.first, layout.width));
    if (layout.hasChips && replica.log?.last)
      markers.push(grouped(chipShapes(replica.log.last, chipBox(spot, layout))));
    circles.push(circleShapes(replica, spot, sizesOf(layout), words));
  }

  for (let column = 0; trays?.view === 'table' && column < trays.columns; column++) {
    const { x, y, width } = tileBox(layout.replicas[0]!, trays, column);
    const index = String(scene.first + column);
    const text = column === 0 && index.length < 3 ? `${words.index} ${index}` : index;
    const ink = scene.checked?.index === scene.first + column ? scene.checked.ink : 'ink-3';
    // Above a narrow tile, the word moves to the left, so that it stays clear of the next index.
    const overhang = trays.indent
      ? Math.max(0, textWidth(text, { size: trays.font, bold: true }) - width)
      : 0;
    logs.push(
      centered(text, x + (width - overhang) / 2, y - trays.padding - 0.8 * trays.font, trays.font, ink, true),
    );
  }

  if (trays?.hasMarkerKey) {
    const all = scene.replicas.flatMap(({ log }) => log?.markers ?? []);
    markers.push(markerKey(all, { x: layout.width / 2, y: tileBox(layout.replicas[0]!, trays, 0).y - 29 }));
  }
  return [grouped(logs), ...circles, ...markers];
}

function checkedColumn({ checked, first }: Scene, { trays, replicas }: Layout): Shape[] {
  if (!checked || trays?.view !== 'table') return [];

  const column = checked.index - first;
  if (column < 0 || column >= trays.columns) return [];

  const top = tileBox(replicas[0]!, trays, column);
  const y = top.y - trays.padding - 1.6 * trays.font;
  const bottom = replicas.at(-1)!.y + top.height / 2 + 2 * trays.padding;
  const band = { x: top.x - trays.gap, y, width: top.width + 2 * trays.gap, height: bottom - y };
  return [{ kind: 'rect', ...band, radius: 10, fill: checked.ink, opacity: 0.11 }];
}
