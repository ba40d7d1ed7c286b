/** Draws the messages on the stage's canvas, as `arrangement.ts` places them. */

import { FLIGHT, MAX_WHOLE } from '../../engine/protocol/protocol';
import {
  arrange,
  boxOfMessage,
  liftedRoomOf,
  type Arrangement,
  type StagedMessage,
} from '../messages/arrangement';
import { Crowd } from './crowd';
import { paint } from '../draw/canvas';
import { grown, type Box, type Shape } from '../draw/shapes';
import type { Theme } from '../draw/theme';
import { crossShapes, DropMarks, type Context } from './drop-marks';
import { isCrowded } from '../messages/frame-flights';
import { slotOf } from '../layout/lane-position';
import type { PainterState, Picture } from '../messages/picture';
import { overlaps, type Cover } from '../scene/covers';
import { messageShapes, slotShapes, titleShapes, trailShapes } from '../scene/flights';
import { boxAround } from '../scene/free-places';
import { SIGN_SIZE } from '../messages/signs';

/** A crowd stays one for this long, in ms of real time, so that messages do not flicker between two looks. */
const CALM = 2000;

/** How far shadows, tilted corners and stacks reach beyond a message's box. */
const OVERHANG = { whole: 20, sign: 8 };

export class MessageLayer {
  readonly #context: Context;
  readonly #crowd: Crowd;
  readonly #drops = new DropMarks();
  #crowdedAt = -Infinity;

  constructor(context: Context) {
    this.#context = context;
    this.#crowd = new Crowd(context);
  }

  take({ dropped, now }: Picture): void {
    this.#drops.absorb(dropped, now, performance.now());
  }

  /**
   * Draws on an empty canvas whose unit is the CSS pixel, below and above `drawReplicas`. Returns whether to draw
   * again even if virtual time stands still.
   */
  draw(state: PainterState, theme: Theme, drawReplicas: () => void): boolean {
    const { layout } = state;
    const arrangement = arrange(state, this.#isCrowd(state));
    const { messages, covers } = arrangement;

    // To cut each of very many signs to shape would be slow, so these pass behind whole trays.
    const signs = messages.filter(({ whole }) => !whole);
    const isFlood = messages.length > MAX_WHOLE;
    if (isFlood) this.#crowd.draw(state, signs);

    const crosses = this.#drops.crosses(state, performance.now());
    const trails = messages.flatMap(({ whole }) => (whole ? trailShapes(whole, layout) : []));
    paint(this.#context, trails, theme);
    if (isFlood || trails.length > 0) this.#uncover(covers, state.labels.ofClients);

    drawReplicas();

    // An answer ends behind its client's bubble, so that the request stays readable.
    const withBubbles = [...covers, ...(state.labels.ofClients ?? []).map((box) => ({ ...box, radius: 0 }))];
    for (const sign of isFlood ? [] : signs) {
      const room = grown(boxOfMessage(sign), OVERHANG.sign);
      this.#behind(isToClient(sign, state) ? withBubbles : covers, room, () =>
        this.#crowd.draw(state, [sign]),
      );
    }
    for (const cross of crosses) {
      const room = grown(boxAround(cross, SIGN_SIZE), OVERHANG.sign);
      this.#behind(covers, room, () => paint(this.#context, crossShapes(cross), theme));
    }

    this.#drawWhole(arrangement, state, theme);
    return crosses.length > 0;
  }

  #isCrowd({ picture, layout }: PainterState): boolean {
    if (isCrowded(picture, layout)) this.#crowdedAt = performance.now();
    else if (picture.pose !== 'moving') this.#crowdedAt = -Infinity;
    return performance.now() <= this.#crowdedAt + CALM;
  }

  #drawWhole({ messages, covers, discarded }: Arrangement, state: PainterState, theme: Theme): void {
    const { layout, picture } = state;
    const scene = { ...state.scene, reducedMotion: picture.reducedMotion };
    const [titles, marked]: [Shape[], Shape[]] = [[], []];
    const slots = messages.flatMap(({ whole }) => (whole ? slotShapes(whole, scene, layout) : []));
    paint(this.#context, slots, theme);

    for (const message of messages) {
      const { whole, isMarked } = message;
      if (!whole) continue;

      const body = messageShapes(whole.flight, whole.placed, scene, layout);
      if (isMarked) {
        marked.push(...body, ringAround(message), ...titleShapes(whole, layout));
        continue;
      }
      // The resting pose covers a label only where the message would otherwise be lost.
      const inFront = picture.pose === 'resting' ? [] : covers;
      this.#behind(inFront, grown(liftedRoomOf(whole), OVERHANG.whole), () =>
        paint(this.#context, body, theme),
      );
      titles.push(...titleShapes(whole, layout));
    }
    paint(this.#context, [...titles, ...discarded, ...marked], theme);
  }

  /** Labels lie below the canvas, and a crashed replica's entries are translucent. Circles hide what is under them. */
  #uncover(covers: Cover[], clientCards: Box[] = []): void {
    const boxes = covers.filter(({ radius, width }) => 2 * radius < width);
    for (const { x, y, width, height } of [...boxes, ...clientCards])
      this.#context.clearRect(x, y, width, height);
  }

  /** Draws within `room`, but not on any cover. */
  #behind(covers: Cover[], room: Box, draw: () => void): void {
    const context = this.#context;
    context.save();
    for (const cover of covers) {
      if (!overlaps(cover, room)) continue;

      context.beginPath();
      context.rect(room.x, room.y, room.width, room.height);
      context.roundRect(cover.x, cover.y, cover.width, cover.height, cover.radius);
      context.clip('evenodd');
    }
    draw();
    context.restore();
  }
}

function isToClient({ at }: StagedMessage, { picture, layout }: PainterState): boolean {
  const count = layout.replicas.length;
  return slotOf(picture.flights[at + FLIGHT.TO]!, count) >= count;
}

function ringAround(message: StagedMessage): Shape {
  return { kind: 'rect', ...grown(boxOfMessage(message), 6), radius: 13, stroke: 'accent', line: 2 };
}
