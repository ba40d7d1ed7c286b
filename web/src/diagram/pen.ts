/** One drawing interface for both the canvas and SVG files. */
import { escaped } from '../files/xml';

export interface Style {
  fill?: string;
  stroke?: string;
  width?: number;
  alpha?: number;
  dash?: readonly number[];
  /** Only for `shape`. */
  scale?: number;
}

export interface TextStyle {
  fill: string;
  size: number;
  bold?: boolean;
  middle?: boolean;
  /** An outline in this colour separates the text from its background. */
  halo?: string;
}

/** Width of that outline. The letters cover half of it. */
const HALO = 4;

export interface Pen {
  rect(x: number, y: number, width: number, height: number, style: Style, round?: number): void;
  /** A polyline; x and y alternate. */
  line(points: readonly number[], style: Style, closed?: boolean): void;
  /** An SVG path, drawn with its origin at (x, y). */
  shape(path: string, x: number, y: number, style: Style): void;
  text(text: string, x: number, y: number, style: TextStyle): void;
}

export class CanvasPen implements Pen {
  readonly #context: CanvasRenderingContext2D;
  readonly #font: string;
  /** Caches parsed paths. */
  static readonly #paths = new Map<string, Path2D>();

  constructor(context: CanvasRenderingContext2D, font: string) {
    this.#context = context;
    this.#font = font;
  }

  rect(x: number, y: number, width: number, height: number, style: Style, round = 0): void {
    const context = this.#context;
    const { fill, stroke, alpha = 1 } = style;
    // Fast path: a histogram has thousands of these per frame, and a path for each takes twice as long.
    if (round === 0 && fill !== undefined && stroke === undefined) {
      context.globalAlpha = alpha;
      context.fillStyle = fill;
      context.fillRect(x, y, width, height);
      context.globalAlpha = 1;
      return;
    }
    context.beginPath();
    if (round > 0) context.roundRect(x, y, width, height, Math.min(round, width / 2, height / 2));
    else context.rect(x, y, width, height);
    this.#finish(style);
  }

  line(points: readonly number[], style: Style, closed = false): void {
    const context = this.#context;
    context.beginPath();
    for (let i = 0; i < points.length; i += 2) context.lineTo(points[i]!, points[i + 1]!);
    if (closed) context.closePath();
    this.#finish(style);
  }

  shape(path: string, x: number, y: number, style: Style): void {
    const context = this.#context;
    let read = CanvasPen.#paths.get(path);
    if (!read) CanvasPen.#paths.set(path, (read = new Path2D(path)));

    const { scale = 1 } = style;
    context.save();
    context.transform(scale, 0, 0, scale, x, y);
    this.#finish(style, read);
    context.restore();
  }

  text(text: string, x: number, y: number, { fill, size, bold, middle, halo }: TextStyle): void {
    const context = this.#context;
    context.font = `${bold ? '600 ' : ''}${size}px ${this.#font}`;
    context.textAlign = middle ? 'center' : 'left';
    if (halo !== undefined) {
      context.strokeStyle = halo;
      context.lineWidth = HALO;
      context.lineJoin = 'round';
      context.strokeText(text, x, y);
      context.lineJoin = 'miter';
    }
    context.fillStyle = fill;
    context.fillText(text, x, y);
  }

  #finish({ fill, stroke, width = 1, alpha = 1, dash }: Style, path?: Path2D): void {
    const context = this.#context;
    context.globalAlpha = alpha;
    if (fill !== undefined) {
      context.fillStyle = fill;
      if (path) context.fill(path);
      else context.fill();
    }
    if (stroke !== undefined) {
      context.strokeStyle = stroke;
      context.lineWidth = width;
      if (dash) context.setLineDash(dash as number[]);
      if (path) context.stroke(path);
      else context.stroke();
      if (dash) context.setLineDash([]);
    }
    context.globalAlpha = 1;
  }
}

/** Collects the drawing as SVG elements. */
export class SvgPen implements Pen {
  readonly #written: string[] = [];
  readonly #font: string;

  constructor(font: string) {
    this.#font = escaped(font);
  }

  get elements(): string {
    return this.#written.join('\n');
  }

  rect(x: number, y: number, width: number, height: number, style: Style, round = 0): void {
    const rx = round > 0 ? ` rx="${r2(Math.min(round, width / 2, height / 2))}"` : '';
    this.#write(
      `<rect x="${r2(x)}" y="${r2(y)}" width="${r2(Math.max(width, 0))}" height="${r2(height)}"${rx}${attributes(style)}/>`,
    );
  }

  line(points: readonly number[], style: Style, closed = false): void {
    const pairs = points.map(r2).join(' ');
    this.#write(
      `<${closed ? 'polygon' : 'polyline'} points="${pairs}"${attributes({ fill: 'none', ...style })}/>`,
    );
  }

  shape(path: string, x: number, y: number, style: Style): void {
    const scaled = style.scale === undefined ? '' : ` scale(${style.scale})`;
    this.#write(
      `<path transform="translate(${r2(x)} ${r2(y)})${scaled}" d="${path}"${attributes({ fill: 'none', ...style })}/>`,
    );
  }

  text(text: string, x: number, y: number, { fill, size, bold, middle, halo }: TextStyle): void {
    const look = `font-family="${this.#font}" font-size="${size}"${bold ? ' font-weight="600"' : ''}`;
    const anchor = middle ? ' text-anchor="middle"' : '';
    const rim =
      halo === undefined
        ? ''
        : ` stroke="${escaped(halo)}" stroke-width="${HALO}" stroke-linejoin="round" paint-order="stroke"`;
    this.#write(
      `<text x="${r2(x)}" y="${r2(y)}" fill="${escaped(fill)}" ${look}${anchor}${rim}>${escaped(text)}</text>`,
    );
  }

  #write(element: string): void {
    this.#written.push(element);
  }
}

function attributes({ fill, stroke, width = 1, alpha = 1, dash }: Style): string {
  const pairs: [string, string | number][] = [['fill', fill ?? 'none']];
  if (stroke !== undefined) pairs.push(['stroke', stroke], ['stroke-width', width]);
  if (dash) pairs.push(['stroke-dasharray', dash.join(' ')]);
  if (alpha !== 1) pairs.push(['opacity', alpha]);
  return pairs.map(([name, value]) => ` ${name}="${escaped(String(value))}"`).join('');
}

const r2 = (n: number): number => Math.round(n * 100) / 100;
