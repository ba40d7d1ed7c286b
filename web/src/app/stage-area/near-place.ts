/** Chooses where the button bar of a selection goes. All boxes here are in the window's pixels. */
import { clamp, type Box, type Layout, type Point } from '../../stage/layout/geometry';
import { trayOutlines } from '../../stage/layout/label-layout';
import { placedLabels } from '../../stage/view/late-parts';

interface Anchor {
  /** The selection's center, in the scene. */
  at: Point;
  /** The distance to keep from `at`. */
  reach: number;
  /** A replica's bar names it, so it may go anywhere on the stage. */
  isReplica: boolean;
}

/** Elements that the bar should not cover, with the cost per covered pixel. */
const OBSTACLES = {
  '.body, .toolbar > :is(button, form)': 40,
  '.name, .notice, .story, [role="alert"]': 60,
  '.stage-card': 8,
  '.role': 6,
  '.scene-links > g:first-child': 0.1,
};
const COST_OF_LOG_OR_LABEL = 10;
const COST_OF_SELECTION = 200;

/** The cost per pixel of extra distance from the selection. */
const COST_OF_DISTANCE = 100;

/** With the logs, these are what a replica's bar covers only if it has no other place. */
const KEPT_VISIBLE = '.body, .role, .toolbar > *, .run-bar > *, .notice, .story, [role="alert"]';

/** The bar may reach this far into a log or a label, which have empty edges. */
const EMPTY_EDGE = 3;

/** Puts the bar where it covers the least. If a replica's bar still covers something, it gets `data-has-no-room`. */
export function placeBar(bar: HTMLElement, anchor: Anchor, layout: Layout): void {
  bar.toggleAttribute('data-narrow', false);
  let best = bestPlace(bar, anchor, layout);

  // In two rows, the bar may fit into the margin beside a table.
  if (!best.isFree) {
    bar.toggleAttribute('data-narrow', true);
    const narrow = bestPlace(bar, anchor, layout);
    if (narrow.isFree) best = narrow;
    bar.toggleAttribute('data-narrow', narrow.isFree);
  }

  const room = bar.parentElement!.getBoundingClientRect();
  const { left, top } = best.place;
  bar.style.translate = `${Math.round(left - room.left)}px ${Math.round(top - room.top)}px`;
  bar.toggleAttribute('data-has-no-room', !best.isFree);
}

/** For the size that the bar has now. */
function bestPlace(
  bar: HTMLElement,
  { at, reach, isReplica }: Anchor,
  layout: Layout,
): { place: DOMRect; isFree: boolean } {
  const stage = bar.closest('.stage')!;
  const room = bar.parentElement!.getBoundingClientRect();
  const { width, height } = bar.getBoundingClientRect();

  // The scene may be zoomed.
  const zoom = room.width / layout.width;
  const inWindow = (box: Box) =>
    new DOMRect(room.left + box.x * zoom, room.top + box.y * zoom, box.width * zoom, box.height * zoom);
  const { x, y } = inWindow({ ...at, width: 0, height: 0 });
  const gap = reach * zoom;

  // The bar stays above the sentence and its notes. On a phone, a long note grows upward from its line.
  const sentence = boxesOf(stage, '.say, .say :is(.notice, .hint)');
  const floor = Math.min(stage.getBoundingClientRect().bottom, ...sentence.map(({ top }) => top));

  const beside = [y - height / 2, y + 12 * zoom, y - 12 * zoom - height].flatMap((top) => [
    { left: x + gap, top },
    { left: x - gap - width, top },
  ]);
  // Where its own replica has no room around it, the bar goes above or below another one.
  const rows = [y, ...layout.replicas.map((spot) => room.top + spot.y * zoom), floor];
  const lefts = [x - width / 2, x - gap, x + gap - width, x + gap, x - gap - width];
  const around = rows
    .flatMap((row) => [gap, gap + 28].flatMap((away) => [row + away, row - away - height]))
    .flatMap((top) => lefts.map((left) => ({ left, top })));

  const places = [...beside, ...around].map(({ left, top }) => {
    const leftInRoom = clamp(left, room.left + 4, room.right - width - 4);
    return new DOMRect(leftInRoom, clamp(top, room.top + 2, floor - height - 2), width, height);
  });

  const logs = trayOutlines(layout).map(inWindow);
  const labels = (placedLabels.peek()?.taken ?? []).map(inWindow);
  const obstacles = [
    ...Object.entries(OBSTACLES).flatMap(([selector, weight]) =>
      boxesOf(stage, selector).map((box) => ({ box, weight })),
    ),
    ...[...logs, ...labels].map((box) => ({ box, weight: COST_OF_LOG_OR_LABEL })),
    { box: new DOMRect(x - 12, y - 12, 24, 24), weight: COST_OF_SELECTION },
  ];
  const costOf = (place: DOMRect): number => {
    const distance = Math.max(0, place.top - y - gap, y - gap - place.bottom);
    const covering = obstacles.reduce((sum, { box, weight }) => sum + overlap(place, box) * weight, 0);
    return distance * COST_OF_DISTANCE + covering;
  };

  const keptVisible = isReplica ? [...logs, ...boxesOf(stage, KEPT_VISIBLE)] : [];
  const isFree = (place: DOMRect) => keptVisible.every((box) => overlap(place, box, EMPTY_EDGE) === 0);
  let free = places.filter(isFree);

  // A low stage is full, but the toolbar's row often has room after its last button.
  const lastButton = boxesOf(stage, '.toolbar > *').at(-1);
  if (free.length === 0 && lastButton) {
    const left = Math.min(Math.max(x - width / 2, lastButton.right + 8), room.right - width - 4);
    const top = lastButton.top + (lastButton.height - height) / 2;
    free = [new DOMRect(left, top, width, height)].filter(isFree);
  }

  const choices = (free.length > 0 ? free : places).map((place) => ({ place, cost: costOf(place) }));
  const { place } = choices.reduce((best, other) => (other.cost < best.cost ? other : best));
  return { place, isFree: free.length > 0 };
}

function boxesOf(stage: Element, selector: string): DOMRect[] {
  const boxes = [...stage.querySelectorAll(selector)].map((element) => element.getBoundingClientRect());
  return boxes.filter((box) => box.height > 0);
}

/** The area that both boxes cover, without a margin of `ignored` pixels. */
function overlap(one: DOMRect, other: DOMRect, ignored = 0): number {
  const width = Math.min(one.right, other.right) - Math.max(one.left, other.left) - ignored;
  const height = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) - ignored;
  return Math.max(0, width) * Math.max(0, height);
}
