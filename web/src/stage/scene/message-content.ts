/** What a message looks like. A yes is round and a no has corners, so color never tells them apart alone. */

import { KIND } from '../../engine/protocol/protocol';
import {
  checkMark,
  crossMark,
  grouped,
  grown,
  termFill,
  termLine,
  type Box,
  type Ink,
  type Shape,
} from '../draw/shapes';
import { textWidth } from '../draw/text';
import { inkOf } from './message-kinds';
import { filled, type MessageContent, type Flight, type Stub, type Tile, type Words } from './scene';
import { centered, cornerOf, MIN_STUB, shadowOf, smallFont, stubShapes, tileShapes } from './tile';
import { TWO_LINES, type Sizes } from '../layout/trays';

/** The origin is the middle of the message, or of its first tile. */
export interface Body {
  box: Box;
  shapes: Shape[];
  ink: Ink;
  /** A quiet message has none. */
  wake?: { fill: Ink; width: number; opacity: number };
}

/** More entries fly as a counted stack. */
export const MAX_TILES = 3;

/** The height of a pill in font sizes: as a message, as the count on a stack, and as a tag on a corner. */
const PILL_LINES = { message: 1.85, count: 1.45, tag: 1.35 };

const DOT = 12;

/** A reply that tells nothing new is as quiet as its heartbeat. */
const QUIET_INK = inkOf(KIND.HEARTBEAT);

const around = (width: number, height: number): Box => ({ x: -width / 2, y: -height / 2, width, height });

/** A stub outside a log need not be as small as the log's tiles. */
const stubBox = ({ tile }: Sizes): Box =>
  around(Math.max(MIN_STUB.width, tile.width), Math.max(MIN_STUB.height, tile.height));

export function bodyOf(flight: Flight, sender: string, sizes: Sizes, words: Words): Body {
  const body = contentBody(flight, sender, sizes, words);
  if (flight.isDot && body.wake) return dotBody(body.ink, sizes);
  if (!flight.isBlocked || !body.wake) return body;

  // A message that was under way when its link was cut may be past the wall, and would seem to get through.
  const tag = tagBody(words.cut, sizes);
  const corner = { x: body.box.x + body.box.width - tag.box.width / 2, y: body.box.y - 3 };
  return { ...body, shapes: [...body.shapes, grouped(tag.shapes, corner)] };
}

function contentBody(
  { content, isBrief, fansOut }: Flight,
  sender: string,
  sizes: Sizes,
  words: Words,
): Body {
  const isInTable = fansOut === true && 'view' in sizes && sizes.view === 'table';

  switch (content.kind) {
    case 'entries':
      return entriesBody(content, sizes, words, isInTable);
    case 'vote-request': {
      const ink = inkOf(content.isPreVote ? KIND.PRE_VOTE : KIND.REQUEST_VOTE);
      if (isBrief || !content.last)
        return pillBody(content.isPreVote ? words.preVote : words.vote, ink, sizes);
      return ballotBody(content, ink, sender, sizes, words);
    }
    case 'reply':
      // A table's links are close together, so most replies there have only their sign.
      return replyBody(isBrief && isInTable ? { ...content, word: '' } : content, sizes);
    case 'pill':
      return pillBody(content.text, content.ink ?? inkOf(KIND.CLIENT_REQUEST), sizes);
    case 'snapshot': {
      const box = around(1.6 * sizes.tile.width, sizes.tile.height);
      const shapes = [...shadowOf(box, cornerOf(box), 4), ...tileShapes({ state: 'snapshot' }, box, words)];
      return { box, shapes, ink: 'ink-3', wake: { fill: 'line-strong', width: 20, opacity: 0.6 } };
    }
    case 'heartbeat':
      return quietBody({ kind: 'circle', x: 0, y: 0, radius: 5.5, fill: 'bg', stroke: QUIET_INK, line: 2 });
    case 'heartbeat-reply':
      return quietBody({ kind: 'circle', x: 0, y: 0, radius: 3.5, fill: QUIET_INK, opacity: 0.6 });
  }
}

const quietBody = (shape: Shape): Body => ({ box: around(13, 13), shapes: [shape], ink: QUIET_INK });

/** Filled, unlike a heartbeat. As with replies, a no has corners. */
function dotBody(ink: Ink, sizes: Sizes): Body {
  const box = around(DOT, DOT);
  const shapes: Shape[] = [{ kind: 'rect', ...box, radius: ink === 'bad' ? 2 : DOT / 2, fill: ink }];
  return { box, shapes, ink, wake: thinWake(ink, sizes) };
}

function entriesBody(
  { tiles, count = tiles.length, previous }: MessageContent & { kind: 'entries' },
  sizes: Sizes,
  words: Words,
  passesLogs: boolean,
): Body {
  const first = around(sizes.tile.width, sizes.tile.height);
  const pitch = first.width + sizes.gap;
  const radius = cornerOf(first);
  if (count === 0 && previous) {
    const box = stubBox(sizes);
    const shapes = [...shadowOf(box, radius, 5), ...stubShapes(previous, box, words)];
    return { box, shapes, ink: 'ink-3', wake: thinWake('ink-3', sizes) };
  }

  const isStack = count > Math.min(MAX_TILES, Math.max(1, tiles.length));
  const shown = isStack || tiles.length === 0 ? [tiles[0]] : tiles;

  const stubWidth = Math.max(MIN_STUB.width, first.width);
  const before = previous && first.height >= TWO_LINES ? stubWidth + sizes.gap : 0;
  const box = { ...first, x: first.x - before, width: before + shown.length * pitch - sizes.gap };
  const shapes = shadowOf(box, radius, 5);
  // The frame sets tiles apart from the logs that they pass.
  if (box.width > pitch || passesLogs)
    shapes.push({
      kind: 'rect',
      ...grown(box, 5),
      radius: radius + 5,
      fill: 'raised',
      stroke: 'ink-2',
      line: 2,
    });
  if (previous && before)
    shapes.push(...stubShapes(previous, { ...first, x: box.x, width: stubWidth }, words));

  for (const depth of isStack ? [8, 4] : []) {
    shapes.push({
      kind: 'rect',
      ...first,
      x: first.x + depth,
      y: first.y - depth / 2,
      radius,
      fill: 'raised',
      stroke: 'line-field',
      line: 1,
    });
  }
  for (const [nth, tile] of shown.entries()) {
    // An unknown entry is a plain gray tile: dashes would claim that it is not committed.
    shapes.push(...tileShapes(tile ?? { state: 'committed' }, { ...first, x: first.x + nth * pitch }, words));
  }
  if (isStack) {
    const badge = pillBody(
      filled(words.entries, count),
      'ink-2',
      { ...sizes, font: smallFont(first) },
      PILL_LINES.count,
    );
    shapes.push(grouped(badge.shapes, { x: 3, y: (first.height + badge.box.height) / 2 }));
  }

  const term = tiles[0]?.term;
  const wake = {
    fill: term ? termFill(term) : 'line-strong',
    width: first.height / 2,
    opacity: 0.8,
  } as const;
  return { box, shapes, ink: term ? termLine(term) : 'ink-3', wake };
}

/** An entry that a replica has rejected or deleted, with a word below it. A cross would hide which entry it was. */
export function discardedBody(
  entry: Tile | Stub,
  word: string,
  sizes: Sizes,
  words: Words,
): Pick<Body, 'box' | 'shapes'> {
  const first = 'state' in entry ? around(sizes.tile.width, sizes.tile.height) : stubBox(sizes);
  const outline = { kind: 'rect', ...first, radius: cornerOf(first) } as const;
  const face = 'state' in entry ? tileShapes(entry, first, words) : stubShapes(entry, first, words);
  const tag = tagBody(word, sizes);

  const shapes: Shape[] = [
    { ...outline, fill: 'raised' },
    ...face,
    { ...outline, stroke: 'bad', line: 2 },
    grouped(tag.shapes, { x: 0, y: (first.height + tag.box.height) / 2 }),
  ];
  const width = Math.max(first.width, tag.box.width);
  return { box: { x: -width / 2, y: first.y, width, height: first.height + tag.box.height }, shapes };
}

const thinWake = (fill: Ink, { font }: Sizes) => ({ fill, width: 0.7 * font, opacity: 0.35 });

export function pillBody(text: string, ink: Ink, sizes: Sizes, lines = PILL_LINES.message): Body {
  const { font } = sizes;
  const box = around(textWidth(text, { size: font, bold: true }) + 1.2 * font, lines * font);
  const shapes: Shape[] = [
    ...shadowOf(box, 9, 3),
    { kind: 'rect', ...box, radius: 9, fill: 'raised', stroke: ink, line: 1.6 },
    centered(text, 0, -0.5, font, ink, true),
  ];
  return { box, shapes, ink, wake: thinWake(ink, sizes) };
}

/** A small red word: "cut", "rejected". */
export const tagBody = (word: string, sizes: Sizes): Body =>
  pillBody(word, 'bad', { ...sizes, font: smallFont(sizes.tile) }, PILL_LINES.tag);

function replyBody(reply: MessageContent & { kind: 'reply' }, sizes: Sizes): Body {
  const { isYes, word, messageKind = KIND.APPEND_ANSWER } = reply;
  const type = { size: sizes.font, bold: true };
  const height = Math.round(1.9 * sizes.font);
  const box = around(word ? textWidth(word, type) + 1.35 * height : height, height);
  const radius = isYes ? height / 2 : 5;
  const ink = inkOf(messageKind, isYes);
  const x = box.x + height / 2;

  const shapes: Shape[] = [
    ...shadowOf(box, radius, 3),
    { kind: 'rect', ...box, radius, fill: ink, stroke: 'bg', line: 1 },
    {
      kind: 'path',
      d: isYes ? checkMark(x + 1, 0, height / 5.2) : crossMark(x, 0, height / 6.6),
      stroke: 'bg',
      line: height / 11.5,
    },
    { kind: 'text', x: box.x + height - 1, y: -0.5, text: word, ...type, fill: 'bg' },
  ];
  return { box, shapes, ink, wake: thinWake(ink, sizes) };
}

function ballotBody(
  { last, isPreVote }: MessageContent & { kind: 'vote-request' },
  ink: Ink,
  sender: string,
  sizes: Sizes,
  words: Words,
): Body {
  const isEmpty = !last?.index;
  const isLarge = sizes.font >= 15;
  const question = isPreVote ? words.preVote : isLarge ? filled(words.voteFor, sender) : words.vote;
  const detail = isEmpty ? words.logIsEmpty : isLarge ? words.logEndsAt : '';
  const large = { size: sizes.font + 2, bold: true };
  const small = { size: Math.max(11, sizes.font - 2) };

  const stub = { width: Math.max(52, 3.8 * sizes.font), height: Math.max(34, sizes.tile.height - 3) };
  const textRoom = Math.max(textWidth(question, large), textWidth(detail, small)) + 22;
  const box = around(textRoom + (isEmpty ? 0 : stub.width + 6), stub.height + 12);

  const shapes: Shape[] = [
    ...shadowOf(box, 13, 4),
    { kind: 'rect', ...box, radius: 13, fill: ink, stroke: 'bg', line: 1 },
    { kind: 'text', x: box.x + 12, y: detail ? -0.62 * sizes.font : 0, text: question, ...large, fill: 'bg' },
    { kind: 'text', x: box.x + 12, y: 0.68 * sizes.font, text: detail, ...small, fill: 'bg' },
  ];
  if (!isEmpty) shapes.push(...stubShapes(last, { x: box.x + textRoom, y: box.y + 6, ...stub }, words));
  return { box, shapes, ink, wake: { fill: ink, width: 1.2 * sizes.font, opacity: 0.4 } };
}
