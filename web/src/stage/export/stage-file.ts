/**
 * The stage as an SVG document: links, messages, circles and cards as on the page, in its colours and in the
 * same order. Below them is a caption.
 *
 * Roles and links are made by the same code as on the page, but out of sight. Their styles are written into the
 * elements, since many programs that read SVG know little CSS.
 */

import type { Frame } from '../../engine/protocol/protocol';
import { settings } from '../../state/run/run';
import { crossShapes, type Cross } from '../painter/drop-marks';
import { isInFront, stageCards, stageLabels } from '../labels/stage-labels';
import { svgGroup } from '../draw/svg';
import { wrapped } from '../draw/text';
import { currentTheme } from '../draw/theme';
import { comparisonOf } from '../labels/tray-labels';
import { layOutFrame, layoutKey } from '../layout/frame-layout';
import { sceneOf } from '../replicas/frame-scene';
import type { Layout } from '../layout/geometry';
import { Links } from '../network/links';
import { exportedMoment, movingShapes } from './moving-shapes';
import { networkOf } from '../network/network';
import { networkMarks } from '../labels/network-marks';
import { Nodes, svg } from '../replicas/nodes';
import type { Palette } from '../draw/palette';
import type { StageMoment } from '../messages/picture';
import { markScene } from '../labels/scene-marks';
import { restingShapes } from '../scene/resting';
import { centered } from '../scene/tile';
import { logOptions } from '../view/shown-facts';
import { circleName, layoutOptions, stageLayout } from '../view/stage-view';
import { tag, written } from '../draw/svg-text';
import '../view/stage.css';

/** The height of the caption. */
const FOOT = 30;

/** The sentence between the stage and the caption. */
const SENTENCE = { type: { size: 17 }, line: 24 };

/** The space beside the caption. */
const MARGIN = 12;

export interface StageFile {
  width: number;
  height: number;
  text: string;
}

interface Extras {
  sentence?: string;
  /** A film has this, for the messages that were lost. Its messages take no resting pose. */
  crossesOf?: (moment: StageMoment) => readonly Cross[];
}

export class StageDrawing {
  readonly #size: { width: number; height: number };
  readonly #palette: Palette;
  readonly #host = document.createElement('div');
  readonly #lines = svg('g');
  readonly #marks = svg('g');
  readonly #circles = svg('g');
  readonly #links = new Links(this.#lines, this.#marks);
  readonly #nodes = new Nodes(this.#circles);
  readonly #measure = document.createElement('canvas').getContext('2d')!;
  readonly #theme = currentTheme();
  #layout: Layout | null = null;
  #layoutKey = '';

  /** Draws a stage of this size. It needs a place in the document until `end`. */
  constructor(size: { width: number; height: number }, palette: Palette) {
    this.#size = size;
    this.#palette = palette;
    this.#host.className = 'unseen';
    this.#host.inert = true;
    this.#host.ariaHidden = 'true';
    // Transitions would show a state that is out of date.
    this.#host.style.setProperty('--quick', '0ms');
    this.#host.append(
      svg('svg', { class: 'scene-links' }, this.#lines, this.#marks),
      svg('svg', { class: 'scene-nodes' }, this.#circles),
    );
    document.body.append(this.#host);
    this.#measure.font = `500 11.5px ${palette.font}`;
  }

  end(): void {
    this.#host.remove();
  }

  /** Draws one moment, with a caption. */
  draw(frame: Frame, name: string, { sentence = '', crossesOf }: Extras = {}): StageFile {
    const layout = this.#layoutFor(frame);
    this.#nodes.show(frame);
    const network = networkOf(frame, settings.peek()?.network);
    this.#links.show(network.cuts, networkMarks(layout, network));

    const stage = { layout, network, replicas: this.#nodes.labels() };
    const options = { ...logOptions.peek(), hidesEarlierRequests: true };
    const { roles, cards, taken } = stageLabels(
      stage,
      stageCards(frame, layout, options),
      comparisonOf(frame, options),
    );
    this.#nodes.placeRoles(roles);

    const scene = sceneOf(frame, circleName);
    markScene(scene, frame, options);
    const moment = exportedMoment(frame, scene, layout, crossesOf ? undefined : taken);
    const crosses = crossesOf?.(moment) ?? [];
    const moving = [...movingShapes(moment), ...crosses.flatMap(crossShapes)];

    const palette = this.#palette;
    const { width } = this.#size;
    const lines = sentence ? wrapped(sentence, SENTENCE.type, width - 2 * MARGIN) : [];
    const said = lines.map((line, nth) =>
      centered(line, width / 2, (nth + 0.5) * SENTENCE.line, SENTENCE.type.size, 'ink'),
    );
    const height = this.#size.height + (sentence ? lines.length * SENTENCE.line + MARGIN : 0) + FOOT;
    const labels = (inFront: boolean) =>
      cards.filter((card) => isInFront(card, layout) === inFront).map((card) => svgGroup(card, this.#theme));
    const text = [
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
      tag('title', {}, name),
      tag('rect', { width, height, fill: palette.bg }),
      written(this.#lines),
      written(this.#marks),
      ...labels(false),
      svgGroup({ x: 0, y: 0, shapes: restingShapes(scene, layout) }, this.#theme),
      written(this.#circles),
      svgGroup({ x: 0, y: 0, shapes: moving }, this.#theme),
      ...labels(true),
      svgGroup({ x: 0, y: this.#size.height, shapes: said }, this.#theme),
      this.#foot(name, height - FOOT),
      '</svg>',
    ].join('\n');
    return { width, height, text };
  }

  #layoutFor(frame: Frame): Layout {
    const key = layoutKey(frame) + JSON.stringify(layoutOptions.peek());
    if (this.#layout && key === this.#layoutKey) return this.#layout;

    this.#layoutKey = key;
    // A frame has as many entries as the page's own layout shows.
    const stage = { ...this.#size, hasToolbar: stageLayout.peek()?.hasToolbar };
    const layout = layOutFrame(stage, frame, layoutOptions.peek());
    this.#links.place(layout);
    this.#nodes.place(layout);
    return (this.#layout = layout);
  }

  #foot(name: string, height: number): string {
    const { line, ink2 } = this.#palette;
    const { width } = this.#size;
    const [room, wanted] = [width - 2 * MARGIN, this.#widthOf(name)];
    const squeezed = wanted > room ? { textLength: room, lengthAdjust: 'spacingAndGlyphs' } : {};
    const at = { x: MARGIN, y: height + FOOT / 2 + 4, fill: ink2 };
    return [
      tag('path', { d: `M0 ${height + 0.5}H${width}`, stroke: line }),
      tag('text', { ...at, ...this.#type(), ...squeezed }, name),
    ].join('\n');
  }

  #type() {
    return { 'font-family': this.#palette.font, 'font-size': 11.5 };
  }

  #widthOf(text: string): number {
    return this.#measure.measureText(text).width;
  }
}
