/** The labels that have a place of their own at a tray, and the comparison behind a refusal. */

import { stubIn } from '../replicas/entries';
import type { Denial, Repair } from '../../engine/protocol/mechanisms';
import { clamp, type Layout, type ReplicaSpot } from '../layout/geometry';
import { SPACING } from '../layout/label-layout';
import { drawSeats, drawStoreLine, drawWords, inLine } from '../scene/notes';
import type { Comparison } from '../scene/scene';
import { isBeside, labelBox, trayBox, type LabelKind, type Trays } from '../layout/trays';
import { storeParts, type NoteLook, type StoreLook } from './cards';
import { factsOf, namerOf, reasonText, type FactFrame, type FactOptions, type Namer } from './facts';
import { drawFullSeats, MAX_NAMED_SEATS } from './full-seats';
import { grouped, type Drawing, type Placed } from '../draw/shapes';

const STORE_GAP = 6;

/** How far a store's line may move outward, to make way for a long role. */
const STORE_SHIFTS = [16, 32, 48, 64, 80];

/** A drawing in its own place at a replica's tray, if the layout has such places. */
export function atTray(
  layout: Layout,
  row: number,
  kind: LabelKind,
  drawing: Drawing,
  leads: boolean,
): Placed[] {
  const { trays, replicas } = layout;
  const spot = replicas[row]!;
  if (!trays || (trays.hasStubs && (kind !== 'role' || replicas.length > 9))) return [];

  // Between low rows, a note above one tray would seem to belong to the other.
  if (kind === 'note' && trays.view === 'ring' && (trays.foot === 0 || !isBeside(spot))) return [];

  const place = {
    ...labelBox(spot, trays, kind, drawing, leads),
    shapes: drawing.shapes,
    isReserved: !trays.hasStubs,
  };
  return kind === 'store' ? storePlaces(place, spot, trays) : [place];
}

/** A store's usual place, and those that it takes where a long role is in the way. */
function storePlaces(usual: Placed, spot: ReplicaSpot, trays: Trays): Placed[] {
  const moved = (from: Placed, x: number, y = 0) => ({
    ...from,
    x: from.x + x,
    y: from.y + y,
    isReserved: false,
  });

  if (trays.view === 'table') return [usual, ...STORE_SHIFTS.map((shift) => moved(usual, shift))];

  if (!isBeside(spot) || trays.columns < 3) {
    const role = labelBox(spot, trays, 'role', usual);
    return [usual, moved(usual, role.x - usual.x, usual.height + SPACING + 1)];
  }

  // The store shares its line with the role, and must not read as one phrase with it.
  const indent = spot.side === 'right' ? STORE_GAP : 0;
  const shapes = [grouped(usual.shapes, { x: indent, y: 0 })];
  const spaced = { ...usual, x: usual.x - indent, width: usual.width + STORE_GAP, shapes };
  const outward = spot.side === 'right' ? 1 : -1;
  return [spaced, ...STORE_SHIFTS.map((shift) => moved(spaced, outward * shift))];
}

/** How far a line below a replica may move sideways, to make way for a wall or a neighbor. */
const SIDESTEPS = [0, -12, 12, -24, 24];

/** The places right below a replica's circle and tray. The layout must have trays. */
export function belowReplica(layout: Layout, row: number, drawing: Drawing, leads: boolean): Placed[] {
  const [spot, trays] = [layout.replicas[row]!, layout.trays!];
  const tray = trayBox(spot, trays, leads);
  const y = Math.max(tray.y + tray.height, spot.y + (leads ? trays.leaderRadius : trays.radius)) + SPACING;
  const centered = tray.x + (tray.width - drawing.width) / 2;

  return SIDESTEPS.map((shift) => {
    const x = clamp(centered + shift, SPACING, layout.width - drawing.width - SPACING);
    return { ...drawing, x, y };
  });
}

/** A store's line without a frame. */
export function storeLine(look: StoreLook, trays: Trays): Drawing {
  const { symbolInk, ink, text, sizeText } = storeParts(look);
  const line = drawStoreLine([{ text, ink }], trays, symbolInk);
  if (!sizeText) return line;

  return inLine([line, drawWords({ text: sizeText, ink: 'ink-3' }, trays, false)], trays.font / 4);
}

/** A note as a single line without a frame, from long to short. */
export function noteLines({ lines, counts = [], tone, names }: NoteLook, trays: Trays): Drawing[] {
  if (names && names.length <= MAX_NAMED_SEATS) return drawFullSeats(names, lines[0]!, trays);
  if (counts.length > 0 && counts.length === lines.length)
    return [stacked(counts.map((count, nth) => drawSeats([{ ...count, text: lines[nth] }], trays)))];
  if (counts.length > 0 || lines.length > (tone === 'bad' ? 2 : 1)) return [];

  const ink = tone === 'vote' ? 'k-vote' : tone === 'bad' || tone === 'warn' ? tone : 'ink-2';
  const line = drawWords({ text: lines.join(': '), ink }, trays);
  return line.width < 16 * trays.font ? [line] : [];
}

const ROW_GAP = 3;

/** From top to bottom, and flush right, so that the seats of a joint configuration stand in columns. */
function stacked(rows: Drawing[]): Drawing {
  const width = Math.max(...rows.map((row) => row.width));
  const pitch = rows[0]!.height + ROW_GAP;
  const shapes = rows.map((row, nth) => grouped(row.shapes, { x: width - row.width, y: nth * pitch }));
  return { width, height: rows.length * pitch - ROW_GAP, shapes };
}

/** The consistency check that the reader steps through, or else the latest refusal that rests on two entries. */
export function comparisonOf(frame: FactFrame, options: FactOptions): Comparison | undefined {
  const name = namerOf(options);
  const { focus } = options;
  if (focus) {
    const repair = frame.mechanisms?.repairs?.find(({ follower }) => follower === focus.follower);
    return repair && repair.index > 0 && focus.part === 'match' ? checkOf(frame, repair, name) : undefined;
  }

  const { denials, repairs } = factsOf(frame, options);
  const denial = denials.findLast(({ candidateLast, voterLast }) => candidateLast && voterLast);
  if (denial) return voteOf(frame, denial, name);

  // The sentence below the stage is also about the latest one.
  const rejected = repairs
    .toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0))
    .findLast(({ step, leaderTerm, followerTerm }) => step === 'rejected' && leaderTerm !== followerTerm);
  return rejected && checkOf(frame, rejected, name);
}

function voteOf(frame: FactFrame, denial: Denial, name: Namer): Comparison {
  const side = (row: number, [index, term]: [number, number]) => ({
    title: `${name(row)} ends at`,
    stub: stubIn(frame, row, index, term),
  });
  return {
    replica: denial.voter,
    left: side(denial.candidate, denial.candidateLast!),
    right: side(denial.voter, denial.voterLast!),
    sign: '<',
    verdict: reasonText(denial, name),
    ink: 'bad',
  };
}

function checkOf(
  frame: FactFrame,
  { leader, follower, step, index, leaderTerm, followerTerm }: Repair,
  name: Namer,
): Comparison {
  const sides = {
    replica: follower,
    left: { title: `${name(leader)} expects`, stub: stubIn(frame, leader, index, leaderTerm) },
    right: { title: `${name(follower)} has`, stub: stubIn(frame, follower, index, followerTerm) },
  };

  if (step === 'check' || step === 'retry')
    return { ...sides, sign: '?', verdict: 'Do they match?', ink: 'accent' };
  if (leaderTerm === followerTerm) return { ...sides, sign: '=', verdict: 'The entries match', ink: 'ok' };
  return {
    ...sides,
    sign: '≠',
    verdict: step === 'rejected' ? 'The check fails' : 'The entries differ',
    ink: 'bad',
  };
}
