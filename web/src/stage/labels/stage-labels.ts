/**
 * Collects the labels that the stage shows at one moment. Each label's `places()` yields its possible positions in
 * order of preference, and `label-layout.ts` chooses among them.
 *
 * - The replicas form a *ring*, or a *table* with one row each and the links at its left.
 * - A *tray* shows a replica's log. With less room, a *stub* shows only the last entry, or a *chip* only its index.
 * - A *side* is one group of a partition, and a *wall* is the line between sides.
 * - A *card* is a label other than a role: a *note* on what a replica is doing, a replica's key-value *store*, a
 *   side's description, or a client's *bubble* with its requests.
 * - A *seat* stands for one of the votes or copies that a majority needs.
 *
 * A `row` is a replica's index, also in a ring. A `slot` counts the replicas and then the clients. A card's `owner`
 * is a row, or a client's index for a bubble. Lengths are in px.
 */

import { clamp, type Layout, type Point } from '../layout/geometry';
import {
  boxOf,
  centerOf,
  layOutLabels,
  nearestReplicaIn,
  outlinesOf,
  pointBox,
  SPACING,
  touches,
  trayOutlines,
} from '../layout/label-layout';
import { networkOn, singleCuts, type Network } from '../network/network';
import { pointsAlong, sidesOf, sitTogether, wallsOf } from '../layout/partition';
import { roleFontSize, type PlacedRole, type RoleLabel, type RoleParts } from '../replicas/role-label';
import { drawBriefComparison, drawComparison, drawSeatRow, drawWords, inLine } from '../scene/notes';
import { NAME_ONLY } from '../scene/replica';
import type { Comparison, Seats } from '../scene/scene';
import {
  chipBox,
  COMPACT,
  crownReach,
  indexLineBox,
  isBeside,
  labelHeight,
  sizesOf,
  trayBox,
} from '../layout/trays';
import { MIN_FONT, smallFont } from '../scene/tile';
import { crosses } from '../layout/stroke';
import { drawBubbles, type BubbleLook } from './bubble';
import { cardContents, type CardContent, type Room } from './card-contents';
import { drawNote, drawStore, STORE_LETTERS, type NoteLook, type StoreLook } from './cards';
import type { FactFrame, FactOptions } from './facts';
import { drawNamedSeats, MAX_NAMED_SEATS } from './full-seats';
import { IMPORTANCE, placedAt, placesOf, type StageLabel } from './label';
import {
  byRole,
  cachedPlaces,
  centeredAt,
  cheapestFirst,
  isInsideRing,
  isLeftOfTable,
  isOnLink,
  nearestFirst,
  placesAround,
  ROLE_HEIGHT,
} from './label-places';
import { cutLabels, linkLabels, regionLabels } from './network-labels';
import { regionNotes } from './region-notes';
import { grouped, grown, type Box, type Drawing, type Placed, type Shape } from '../draw/shapes';
import { textWidth } from '../draw/text';
import { atTray, belowReplica, noteLines, storeLine } from './tray-labels';

/** What the stage shows below its labels. */
export interface ShownStage {
  layout: Layout;
  network: Network;
  replicas: { name: string; label: RoleLabel; hasCrown: boolean; isDeposed?: boolean }[];
}

/** A card, and a shorter form for when it does not fit. */
export type StageCard = CardContent & { shorter?: CardContent | undefined };

export type Card = Placed & Omit<StageLabel, 'places'>;

export interface PlacedLabels {
  /** By replica; undefined where there is no room. */
  roles: (PlacedRole | undefined)[];
  cards: Card[];
  /** The boxes of all labels, crowns and walls. */
  taken: Box[];
  /** The boxes of the labels that messages pass behind. This is not the drawing order, which `isInFront` decides. */
  inFront: Box[];
  ofClients: Box[];
  madeFor: Layout;
}

function roomOf({ width, height, radius, replicas, regions }: Layout): Room {
  if (replicas.length > 9) return 'crowded';
  if (regions.length > 0 || height < 250) return 'tight';
  // On a tall stage, cards fit above and below the circles.
  return width < (height > 440 ? 420 : 620) || radius < 18 ? 'tight' : 'roomy';
}

/** Whether the stage is so small that it shortens some labels and leaves out redundant ones. */
const isCramped = ({ width, height }: Layout): boolean => width < 420 || height < 280;

export function stageCards(frame: FactFrame, layout: Layout, options: FactOptions = {}): StageCard[] {
  const room = roomOf(layout);
  const hasWalls =
    layout.trays?.view === 'table' ? sitTogether(sidesOf(frame.cuts)) : layout.regions.length === 0;
  const cards = cardContents(frame, room, options, hasWalls);
  if (room !== 'roomy') return cards;

  const shorter = cardContents(frame, 'tight', options, hasWalls);
  return cards.map((card) => {
    // A bubble's look already has its shorter form.
    if (card.kind === 'client') return card;
    return { ...card, shorter: shorter.find((other) => idOf(other) === idOf(card)) };
  });
}

const idOf = ({ kind, owner }: CardContent): string => `${kind}-${owner}`;

/** Places the roles, network labels and cards clear of each other. A label without room is left out. */
export function stageLabels(
  stage: ShownStage,
  contents: StageCard[],
  comparison?: Comparison | null,
  scrollbar?: Box | null,
): PlacedLabels {
  const { layout, replicas } = stage;
  const network = networkOn(layout, stage.network);
  const names = replicas.map(({ name }) => name);

  // For a moment after another run opens, the cards may still be those of a larger cluster.
  const seen = contents.filter((card) => !card.isUnseen && hasOwners(card, layout));

  const roleLabels = replicas.map(({ label }, row) => roleOf(label, row, stage));
  const networkLabels = [...regionLabels(network, layout), ...linkLabels(network, layout)];
  networkLabels.push(...regionNotes(stage.network, layout));
  const notes = [
    ...seen.filter((card) => !isStoreLine(card)).map((card) => cardLabel(card, stage)),
    ...cutLabels(network, layout, names, isCramped(layout)),
  ];
  if (comparison && comparison.replica < replicas.length) notes.push(comparisonLabel(comparison, layout));

  // Ignore the walls if a table's sides are interleaved: a wall around one circle would cut it off from its labels.
  const hasMixedRows = layout.trays?.view === 'table' && !sitTogether(sidesOf(network.cuts));
  const walls = hasMixedRows ? [] : wallsOn(layout, network.cuts);

  const obstacles = [...crownBoxes(stage), ...wallBoxes(layout, network.cuts)];
  if (layout.hasChips) obstacles.push(...layout.replicas.map((spot) => chipBox(spot, layout)));
  if (layout.trays?.view === 'table') obstacles.push(indexLineBox(layout.replicas[0]!, layout.trays));
  if (scrollbar) obstacles.push(scrollbar);

  const layOutWith = (stores: StoreLabel[]) => {
    const roles = roleLabels.map((role, row) => {
      const store = stores.find(({ owners, takesRolePlace }) => takesRolePlace && owners?.[0] === row);
      return store ? besideStore(role, store) : role;
    });

    // What seldom changes comes first, so that it stays where it is while notes come and go.
    const labels = [...roles, ...networkLabels, ...stores, ...notes];
    for (const label of labels) {
      const owners = label.owners?.flatMap((slot) => layout.replicas[slot] ?? []) ?? [];
      if (owners.length > 0)
        label.accepts = (place) => owners.some((owner) => !isBehind(walls, place, owner));
    }
    return { labels, places: layOutLabels(labels, layout, obstacles) };
  };

  // Use the first form that fits all stores, or show none. Showing only some would make equal stores look different.
  const layOutAll = () => {
    for (const stores of storeForms(
      seen.filter((card) => isStoreLine(card)),
      stage,
    )) {
      const tried = layOutWith(stores);
      if (stores.every((store) => tried.places[tried.labels.indexOf(store)])) return tried;
    }
    return layOutWith([]);
  };
  const { labels, places } = layOutAll();

  const roles = replicas.map(({ label }, row) => {
    const place = places[row];
    return place && { ...place, isLong: place.width === roleSize(label.long, layout).width };
  });

  const cards = labels.flatMap((label, nth): Card[] => {
    const place = places[nth];
    if (!place || nth < replicas.length) return [];

    const pointer =
      label.hasPointer && place.shapes[0]?.stroke
        ? pointerTo(nearestPoint(label.owners![0]!, place, layout), place)
        : [];
    return [{ ...label, ...place, shapes: [...pointer, ...place.shapes] }];
  });

  const boxes = places.filter((place) => place !== undefined).map(boxOf);
  // A client's card lies on its link, and would hide each request as it sets out. But on top of several rows, that
  // request would seem to have another row's outcome.
  const behind = seen.filter((card) => card.kind === 'client' && card.look.recent.length < 2).map(idOf);
  const inFront = places.flatMap((place, nth) =>
    place && !behind.includes(labels[nth]!.id) ? boxOf(place) : [],
  );
  const ofClients = cards.filter(({ id }) => id.startsWith('client')).map(boxOf);
  return { roles, cards, taken: [...boxes, ...obstacles], inFront, ofClients, madeFor: layout };
}

/** Whether a card is drawn above the messages' canvas. A note among regions is, because it cannot avoid the links. */
export function isInFront({ id, button }: Card, { regions }: Layout): boolean {
  if (button !== undefined || id === 'comparison') return true;
  return regions.length > 0 && id.startsWith('note');
}

const leads = ({ replicas }: ShownStage, row: number): boolean =>
  replicas[row]!.hasCrown && !replicas[row]!.isDeposed;

/** The point on the line through a replica's circle and tray that is nearest to a card. */
function nearestPoint(slot: number, card: Box, layout: Layout): Point {
  const center = centerOf(outlinesOf(layout)[slot]!);
  const tray = trayOutlines(layout)[slot];
  return tray && isBeside(layout.replicas[slot]!)
    ? { x: clamp(centerOf(card).x, tray.x, tray.x + tray.width), y: center.y }
    : center;
}

/** How far a comparison may be from its replica's tray. */
const COMPARISON_REACH = 140;

/**
 * Places a comparison near the replica that makes it, and over a ring's links only as a last resort. On a narrow
 * ring, it uses its brief form and may take any free place.
 */
function comparisonLabel(comparison: Comparison, layout: Layout): StageLabel {
  const outline = trayOutlines(layout)[comparison.replica] ?? outlinesOf(layout)[comparison.replica]!;
  const own = sizesOf(layout);
  const smaller = own.font > COMPACT.font ? [{ ...COMPACT, tile: own.tile, font: own.font - 2 }] : [];
  const drawings = [own, ...smaller].map((sizes) => drawComparison(comparison, sizes));

  const isTable = layout.trays?.view === 'table';
  const isNarrowRing = layout.width < 560 && !isTable;
  drawings.push(enlarged(drawBriefComparison(comparison), smallFont(own.tile) / MIN_FONT));

  const reach = grown(outline, isNarrowRing ? layout.height : COMPARISON_REACH);

  // Beside a table's last row, the stage may end too soon for the card to be level with it.
  const isAtEnd = ({ y, height }: Box) =>
    isTable && y + height > layout.height - 8 && outline.y > y + height / 2;

  const find = ({ width, height }: Drawing): Box[] => {
    const grid: Box[] = [];
    for (let x = layout.width - width - 4; x >= 0; x -= 12) {
      for (let y = 2; y + height <= layout.height; y += 8) grid.push({ x, y, width, height });
    }

    const nearestReplica = nearestReplicaIn(layout);
    const near = grid.filter((place) => touches(place, reach) && !touches(place, outline));
    const beside = near.filter(
      (place) => isNarrowRing || nearestReplica(centerOf(place)) === comparison.replica || isAtEnd(place),
    );
    return nearestFirst(beside, centeredAt(centerOf(outline), { width, height }, layout));
  };
  const everywhere = placesOf(isNarrowRing ? [drawBriefComparison(comparison)] : drawings, (size) =>
    cachedPlaces(layout, ['comparison', comparison.replica, size.width].join(), () => find(size)),
  );

  function* places(): Generator<Placed> {
    const onLinks: Placed[] = [];
    for (const place of everywhere()) {
      if (isTable ? place.x < outline.x : isInsideRing(place, layout)) onLinks.push(place);
      else yield place;
    }

    // The left of a table is for messages.
    if (!isTable) yield* onLinks;
  }

  // In a table, a comparison fits only at the end of its row, so it outranks even a role.
  const importance = isTable ? IMPORTANCE.wrong : IMPORTANCE.comparison;
  return { id: 'comparison', importance, places };
}

/** A role has no shapes, since its text is part of the replica's button. */
function roleSize(parts: RoleParts, layout: Layout): Drawing {
  const width = textWidth(parts.join(''), { size: roleFontSize(layout), bold: true });
  return {
    width: Math.ceil(width) + 2,
    height: layout.trays ? labelHeight(layout.trays) : ROLE_HEIGHT,
    shapes: [],
  };
}

/** The gaps to try between a replica and its role. Any role but "Follower" may also sit closer or farther away. */
const FOLLOWER_GAPS = [4, 11];
const ROLE_GAPS = [...FOLLOWER_GAPS, 2, 16];

function roleOf({ long, short }: RoleLabel, row: number, stage: ShownStage): StageLabel {
  const { layout } = stage;
  const spot = layout.replicas[row]!;
  const isOrdinary = long.join('') === 'Follower';
  const longSize = roleSize(long, layout);
  const shortSize = roleSize(short, layout);

  function* places(): Generator<Placed> {
    const usual = byRole(spot, shortSize, layout);
    const reserved = [longSize, shortSize].flatMap((size) =>
      atTray(layout, row, 'role', size, leads(stage, row)),
    );
    yield* reserved.filter((place) => !isOrdinary || !isOnLink(place, layout));

    const isBusy = isCramped(layout) && (layout.regions.length > 0 || sidesOf(stage.network.cuts).length > 1);
    const isTable = layout.trays?.view === 'table';
    if (isOrdinary && (isBusy || isTable || (layout.trays && layout.replicas.length > 9))) return;
    // In a table, "Leader" gets no other place: the crown already says it, and the left is for messages.
    if (isTable && long.join('') === 'Leader') return;
    // Nor does "Down", if the circle is large enough to show that word itself.
    if (isTable && short.join('') === 'Down' && layout.timerRadius >= NAME_ONLY) return;

    if (!layout.trays) {
      if (layout.regions.length === 0) yield placedAt(byRole(spot, longSize, layout), longSize);
      yield placedAt(usual, shortSize);
    }

    const around = placesAtReplica(row, shortSize, isOrdinary ? FOLLOWER_GAPS : ROLE_GAPS, layout);
    const overLinks: Placed[] = [];
    for (const place of nearestFirst(around, usual)) {
      // The text and its outline reach a little below their line.
      if (layout.trays && place.y + place.height > layout.height - 4) continue;
      if (isInsideRing(place, layout) || isLeftOfTable(place, layout))
        overLinks.push(placedAt(place, shortSize));
      else yield placedAt(place, shortSize);
    }

    // An unusual role matters more than the links under it.
    if (!isOrdinary) yield* overLinks;
  }

  const importance = isOrdinary ? IMPORTANCE.follower : IMPORTANCE.role;
  return { id: `role-${row}`, importance, owners: [row], places };
}

function placesAtReplica(row: number, size: Drawing, gaps: number[], layout: Layout): Box[] {
  const outlines = [outlinesOf(layout)[row], trayOutlines(layout)[row]];
  return outlines.flatMap((outline) => (outline ? placesAround(outline, size, gaps, layout) : []));
}

function hasOwners(card: CardContent, { replicas, clients }: Layout): boolean {
  if (card.kind === 'side') return card.members.every((row) => row < replicas.length);
  return card.owner < (card.kind === 'client' ? clients : replicas).length;
}

function importanceOf(card: CardContent): number {
  if (card.isWrong) return IMPORTANCE.wrong;
  if (card.hasTimedOutLast) return IMPORTANCE.timeout;
  if (card.kind === 'client') return card.isWaiting ? IMPORTANCE.waiting : IMPORTANCE.answer;
  return IMPORTANCE[card.kind];
}

type StoreCard = StageCard & { kind: 'store' };

type StoreLabel = StageLabel & { takesRolePlace?: boolean };

const PHONE_WIDTH = 480;

/** A wrong value has a frame of its own, and never gives way. */
const isStoreLine = (card: StageCard): card is StoreCard => card.kind === 'store' && !card.isWrong;

/** The labels of all stores, from the longest form to the shortest. All stores use the same form. */
function* storeForms(stores: StoreCard[], stage: ShownStage): Generator<StoreLabel[]> {
  if (stores.length === 0) return;

  const importance = stores.some(({ look }) => look.warns) ? IMPORTANCE.differingStores : IMPORTANCE.store;
  const withoutSize = (card: StoreCard, changes: Partial<StoreLook> = {}) =>
    storeLabel(card, { ...card.look, size: undefined, ...changes }, importance, stage);

  // A phone's replicas are so close that a line anywhere else has to say whose it is.
  const { trays, width, regions } = stage.layout;
  if (trays?.view === 'ring' && width < PHONE_WIDTH && regions.length === 0) {
    for (const letters of [STORE_LETTERS.belowReplica, STORE_LETTERS.tight]) {
      yield stores.map((card) => {
        const line = storeLine({ ...card.look, size: undefined, letters }, trays);
        const places = () => belowReplica(stage.layout, card.owner, line, leads(stage, card.owner));
        return { id: idOf(card), importance, owners: [card.owner], places, takesRolePlace: true };
      });
    }
    yield stores.map((card) => withoutSize(card, { name: stage.replicas[card.owner]?.name }));
    return;
  }

  // The size is not worth the place of another label.
  if (stores.some(({ look }) => look.size !== undefined))
    yield stores.map((card) => storeLabel(card, card.look, IMPORTANCE.detail, stage));

  yield stores.map((card) => withoutSize(card));
  if (stores.some(({ look }) => look.rebuilds))
    yield stores.map((card) => withoutSize(card, { letters: STORE_LETTERS.tight }));
}

/** A store's line replaces the word "Follower". Any other role moves aside if it can. */
function besideStore(role: StageLabel, store: StageLabel): StageLabel {
  const [taken] = store.places();

  function* places(): Generator<Placed> {
    if (role.importance === IMPORTANCE.follower) return;

    for (const place of role.places()) if (!touches(place, taken!)) yield place;
    yield* role.places();
  }
  return { ...role, places };
}

function storeLabel(card: StoreCard, look: StoreLook, importance: number, stage: ShownStage): StageLabel {
  const { layout } = stage;
  const { owner } = card;
  const trays = layout.trays?.hasStubs ? undefined : layout.trays;
  const drawing = trays ? storeLine(look, trays) : enlarged(drawStore(look), cardScale(layout));

  function* places(): Generator<Placed> {
    yield* atTray(layout, owner, 'store', drawing, leads(stage, owner));

    // Stay at the tray if a shorter form, without the size, is still to be tried. In a table, always stay there.
    if (trays && (look.size !== undefined || trays.view === 'table')) return;

    const key = ['store', drawing.width, drawing.height, owner].join();
    const boxes = cachedPlaces(layout, key, () =>
      replicaPlaces(card, drawing, layout).filter((box) => isInOwnRegion(box, owner, layout)),
    );
    for (const box of boxes) if (!isOverLinks(box, layout)) yield placedAt(box, drawing);
    if (look.size !== undefined) return;

    for (const box of boxes) if (isOverLinks(box, layout)) yield placedAt(box, drawing);
  }

  return { id: idOf(card), importance, owners: [owner], places };
}

/** Between regions, a store would lie on the links, and could be anyone's. */
function isInOwnRegion(place: Box, row: number, { regions }: Layout): boolean {
  const own = regions.find(({ slots }) => slots.includes(row));
  if (!own) return true;

  const opposite = { x: place.x + place.width, y: place.y + place.height };
  return [place, opposite].every((corner) => touches(own, pointBox(corner)));
}

const isOverLinks = (place: Box, layout: Layout): boolean => isInsideRing(pointBox(centerOf(place)), layout);

const cardScale = (layout: Layout): number => Math.max(1, roleFontSize(layout) / 13);

function cardLabel(card: StageCard, stage: ShownStage): StageLabel {
  const importance = importanceOf(card);
  const { layout } = stage;
  const slot = card.owner + (card.kind === 'client' ? layout.replicas.length : 0);

  const owners = card.kind === 'side' ? card.members : [slot];
  const find = (size: Drawing): Box[] => {
    // A side's label stands beside a crashed replica only if there is no other room.
    if (card.kind === 'side')
      return [card.up, card.members].flatMap((rows) => sidePlaces(rows, size, layout));
    if (card.kind === 'client') return clientPlaces(slot, size, layout);
    return replicaPlaces(card, size, layout);
  };
  const whose = [card.kind, owners, card.kind === 'side' && card.up].join(';');
  const boxesFor = (size: Drawing): Box[] =>
    cachedPlaces(layout, [whose, size.width, size.height].join(), () => find(size));

  const everywhere =
    card.kind === 'client'
      ? bubblePlaces(card.look, boxesFor, layout)
      : placesOf(allDrawingsOf(card, layout), boxesFor);

  // A narrower card outside the ring is better than a wide one that hides messages.
  function* places(): Generator<Placed> {
    const { trays } = layout;
    if (trays && card.kind === 'note') {
      const lines = [card, card.shorter].flatMap((form) =>
        form?.kind === 'note' ? noteLines(form.look, trays) : [],
      );
      for (const line of lines) yield* atTray(layout, slot, card.kind, line, leads(stage, slot));
    }

    const staysInRegion = card.kind === 'note' && !card.isWrong && hasCutsBetweenRegions(stage);
    const inside: Placed[] = [];
    for (const place of everywhere()) {
      if (staysInRegion && !isInOwnRegion(place, slot, layout)) continue;

      const isOnTableLinks = card.kind !== 'client' && isLeftOfTable(place, layout);
      if (isOnTableLinks && !mayCoverTableLinks(card, place)) continue;

      if (isOnTableLinks || isOverLinks(place, layout)) inside.push(place);
      else yield place;
    }
    yield* inside.sort((a, b) => a.width * a.height - b.width * b.height);

    if (card.kind === 'side' && card.verdictOnly)
      yield* placesOf(drawingsOf({ ...card, look: card.verdictOnly }, layout), boxesFor)();
  }

  return {
    id: idOf(card),
    importance,
    owners,
    // A note that names an entry gets no pointer, because the pointer might end at a different entry of the log.
    hasPointer: (card.kind === 'note' && card.look.entry === undefined) || card.kind === 'client',
    places,
  };
}

/** On a cramped stage, the dashes of single cut links fill the room between the regions. */
const hasCutsBetweenRegions = ({ layout, network }: ShownStage): boolean =>
  isCramped(layout) && layout.regions.length > 0 && singleCuts(network).length > 0;

/** More than the height of a card with one line, and less than that of one with two. */
const ONE_LINE = 30;

/** All links of a table share the strip at its left, so a tall card there would hide most of them. */
function mayCoverTableLinks(card: StageCard, { height }: Box): boolean {
  const isBesideWall = card.kind === 'side' && card.verdictOnly !== undefined;
  return card.isWrong || isBesideWall || height < ONE_LINE;
}

function bubblePlaces(
  look: BubbleLook,
  boxesFor: (size: Drawing) => Box[],
  layout: Layout,
): StageLabel['places'] {
  return function* () {
    for (const bubble of drawBubbles(look, layout.trays?.view === 'table')) {
      const drawing = enlarged(bubble, cardScale(layout));
      for (const box of boxesFor(drawing)) yield placedAt(box, drawing);
    }
  };
}

type ReplicaCard = Exclude<StageCard, { kind: 'client' }>;

/** How many of the shorter form's drawings to try, counting from the narrowest. */
const SHORTER_DRAWINGS = 2;

function allDrawingsOf(card: ReplicaCard, layout: Layout): Drawing[] {
  const { shorter } = card;
  const drawings = drawingsOf(card, layout);
  if (shorter && shorter.kind !== 'client')
    drawings.push(...drawingsOf(shorter, layout).slice(-SHORTER_DRAWINGS));

  // Between two rows of a table, a denied vote may have no room for its reason.
  if (layout.trays?.view === 'table' && card.kind === 'note' && card.look.icon === 'cross') {
    const look = { ...card.look, lines: card.look.lines.slice(0, 1) };
    drawings.push(...drawingsOf({ ...card, look }, layout));
  }
  return drawings;
}

/** The maximum widths to try for a note. */
const ROOMY_NOTE_WIDTHS = [310, 190, 130, 90];
const TIGHT_NOTE_WIDTHS = [124, 80, 60];

/** A card's drawings, from wide to narrow. */
function drawingsOf(card: ReplicaCard, layout: Layout): Drawing[] {
  const names = card.kind === 'note' ? card.look.names : undefined;
  if (names && names.length <= MAX_NAMED_SEATS && isCramped(layout)) {
    const count = { has: names.length, needs: names.length };
    return [drawNamedSeats(names, sizesOf(layout), false), seatsCard(count)];
  }

  if (card.kind === 'note' && isCramped(layout) && !card.isWrong && card.look.counts?.length === 1)
    return [seatsCard(card.look.counts[0]!, card.look)];

  const widths = roomOf(layout) === 'roomy' ? ROOMY_NOTE_WIDTHS : TIGHT_NOTE_WIDTHS;
  const drawings =
    card.kind === 'store'
      ? [drawStore(card.look)]
      : widths.map((widest) => drawNote({ ...card.look, widest }));

  const distinct = drawings.filter(({ width }, nth) => width !== drawings[nth - 1]?.width);
  return distinct.map((drawing) => enlarged(drawing, cardScale(layout)));
}

/** A count without words. The role beside it says whether these are votes or copies. */
function seatsCard(count: Seats, { entry, lastEntry }: Pick<NoteLook, 'entry' | 'lastEntry'> = {}): Drawing {
  let seats = drawSeatRow(count, count.needs > 5 ? 11 : 14, 2);
  if (entry !== undefined) {
    const text = lastEntry === undefined ? `#${entry}` : `#${entry}–${lastEntry}`;
    seats = inLine([drawWords({ text }, { ...COMPACT, font: MIN_FONT }), seats], 3);
  }

  const size = { width: seats.width + 10, height: seats.height + 8 };
  const frame: Shape = {
    kind: 'rect',
    x: 0,
    y: 0,
    ...size,
    radius: 8,
    fill: 'surface',
    stroke: 'line-strong',
    line: 1,
  };
  return { ...size, shapes: [frame, grouped(seats.shapes, { x: 5, y: 4 })] };
}

/** The group has the frame's stroke, from which the pointer takes its color. */
function enlarged({ width, height, shapes }: Drawing, scale: number): Drawing {
  return {
    width: Math.ceil(width * scale),
    height: Math.ceil(height * scale),
    shapes: [{ ...grouped(shapes), scale, stroke: shapes[0]?.stroke }],
  };
}

/**
 * The places around a replica, best first. A store prefers to be below the tray or role, and a note above it. Without
 * trays, at the top and bottom of a ring, a store prefers the circle's right and a note its left.
 */
function replicaPlaces({ kind, owner }: CardContent, size: Drawing, layout: Layout): Box[] {
  const spot = layout.replicas[owner]!;
  const side = kind === 'store' ? 1 : -1;
  if (layout.trays) {
    const { x, y } = centerOf(trayBox(spot, layout.trays));
    const wanted = centeredAt({ x: x + (x - spot.x) / 2, y: y + side * layout.radius }, size, layout);
    const gaps = [6, 16, 28, 48, 80];
    return [gaps, gapsBetweenRows(layout)].flatMap((some) =>
      nearestFirst(placesAtReplica(owner, size, some, layout), wanted),
    );
  }

  let usual = byRole(spot, size, layout, side);

  if (spot.label.anchor === 'middle' && layout.regions.length === 0) {
    const x = spot.x + side * (layout.timerRadius + 8 + size.width / 2);
    usual = centeredAt({ x, y: spot.y }, size, layout);
  }

  const around = placesAround(outlinesOf(layout)[owner]!, size, [6, 13, 22], layout);
  return [usual, ...nearestFirst(around, usual)];
}

/** Between two rows of a table, a card fits only close to its own. */
const gapsBetweenRows = ({ trays }: Layout): number[] => (trays?.view === 'table' ? [SPACING] : []);

/** Away from the ring if there is room, and otherwise to the right. */
function clientPlaces(slot: number, size: Drawing, layout: Layout): Box[] {
  const outline = outlinesOf(layout)[slot]!;
  const isBesideRing = layout.replicas.every(({ x }) => x > outline.x) && outline.x > size.width + 8;
  const x = isBesideRing ? outline.x - size.width : outline.x + outline.width;
  const wanted = { x, y: centerOf(outline).y - size.height / 2 };

  // A narrow bubble gets a smaller gap, so that it stays nearer to its client than to a tray beside it.
  const gaps = size.width < outline.width + 12 ? [4] : [6];

  return nearestFirst(placesAround(outline, size, gaps, layout), wanted);
}

/** For a side's label, being near its own members counts this much more than being far from everyone else. */
const OWN_SIDE_WEIGHT = 1.3;

/** Around the members of a side, as far as possible from everyone else. */
function sidePlaces(members: number[], size: Drawing, layout: Layout): Box[] {
  const outlines = outlinesOf(layout);
  const own = members.map((row) => outlines[row]!);
  const others = outlines.filter((outline) => !own.includes(outline));

  const distance = (place: Box, to: Box[]): number => {
    const { x, y } = centerOf(place);
    return to.reduce(
      (min, other) => Math.min(min, Math.sqrt((other.x - x) ** 2 + (other.y - y) ** 2)),
      Infinity,
    );
  };
  const gaps = members.length > 2 ? [8, 30] : [8, 30, 52];
  const places = members.flatMap((row) =>
    placesAtReplica(row, size, layout.trays ? [...gaps, 90, ...gapsBetweenRows(layout)] : gaps, layout),
  );
  const sorted = cheapestFirst(
    places,
    (place) => OWN_SIDE_WEIGHT * distance(place, own) - distance(place, others),
  );

  // Tucked against a circle, the label would seem to describe only that replica.
  const squares = own.map((outline) => grown(outline, outline.radius - 3));
  const isTucked = (place: Box) => squares.some((square) => touches(place, square));
  return [...sorted.filter((place) => !isTucked(place)), ...sorted.filter(isTucked)];
}

/** What a leader covers beyond a follower: its crown, and its larger circle and tray. */
function crownBoxes(stage: ShownStage): Box[] {
  const { layout, replicas } = stage;
  const sizes = sizesOf(layout);
  const radius = sizes.leaderRadius;

  return layout.replicas.flatMap((spot, row) => {
    if (!replicas[row]!.hasCrown) return [];

    const boxes = [
      { x: spot.x - 0.44 * radius, y: spot.y - crownReach(sizes), width: 0.88 * radius, height: radius / 2 },
    ];
    if (layout.trays && leads(stage, row)) boxes.push(trayBox(spot, layout.trays, true));
    if (radius > sizes.radius)
      boxes.push({ x: spot.x - radius, y: spot.y - radius, width: 2 * radius, height: 2 * radius });
    return boxes;
  });
}

function wallsOn(layout: Layout, cuts: ArrayLike<number>): Point[][] {
  const sides = sidesOf(cuts);
  return sides.length < 2 || layout.regions.length > 0 ? [] : wallsOf(layout, sides);
}

/** Behind a wall, a label would seem to describe the other side. */
const isBehind = (walls: Point[][], place: Box, owner: Point): boolean =>
  walls.some((wall) => crosses(wall, { a: centerOf(place), b: owner }));

/** Less than the height of a card or a message's label, so that none fits between two squares. */
const WALL_STEP = 12;

/** Small squares along the walls of a partition. */
export function wallBoxes(layout: Layout, cuts: ArrayLike<number>): Box[] {
  const points = wallsOn(layout, cuts).flatMap((wall) => pointsAlong(wall, WALL_STEP));
  return points.map(({ x, y }) => ({ x: x - 4, y: y - 4, width: 8, height: 8 }));
}

/** A small triangle on the side of a card that faces its owner, in the color of the card's edge. */
function pointerTo(owner: Point, { x, y, width, height, shapes }: Placed): Shape[] {
  const [toX, toY] = [owner.x - x, owner.y - y];
  const [beside, over] = [Math.max(-toX, toX - width), Math.max(-toY, toY - height)];
  const d =
    beside >= over
      ? `M${toX < 0 ? 0.5 : width - 0.5} ${clamp(toY, 10, height - 10) - 4}l${toX < 0 ? -5 : 5} 4l${toX < 0 ? 5 : -5} 4z`
      : `M${clamp(toX, 10, width - 10) - 4} ${toY < 0 ? 0.5 : height - 0.5}l4 ${toY < 0 ? -5 : 5}l4 ${toY < 0 ? 5 : -5}z`;
  return [{ kind: 'path', d, fill: shapes[0]?.stroke }];
}
