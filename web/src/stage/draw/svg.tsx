/** Shows shapes as SVG: within the page, or as the text of a file. */

import { h, type ComponentChildren } from 'preact';
import { short, tag } from './svg-text';
import { BASELINE, type Drawing, type Placed, type Shape } from './shapes';
import { textWidth } from './text';
import { PAGE_THEME, type Theme } from './theme';

type Attributes = Record<string, string | number | undefined>;

/** Only attributes are used: the Content Security Policy forbids inline styles, and many programs know little CSS. */
function attributesOf(shape: Shape, theme: Theme): Attributes {
  const paint = {
    fill: shape.fill ? theme.color(shape.fill) : 'none',
    stroke: shape.stroke && theme.color(shape.stroke),
    'stroke-width': shape.line,
    'stroke-dasharray': shape.dash?.join(' '),
    opacity: shape.opacity,
  };
  switch (shape.kind) {
    case 'group': {
      const { x, y, turn = 0, scale = 1, opacity } = shape;
      const transform = `translate(${short(x)} ${short(y)}) rotate(${short(turn)}) scale(${short(scale)})`;
      return { transform, opacity };
    }
    case 'rect':
      return { x: shape.x, y: shape.y, width: shape.width, height: shape.height, rx: shape.radius, ...paint };
    case 'circle':
      return { cx: shape.x, cy: shape.y, r: shape.radius, ...paint };
    case 'path':
      return { d: shape.d, 'stroke-linecap': 'round', 'stroke-linejoin': 'round', ...paint };
    case 'text':
      return {
        x: shape.x,
        y: shape.y + BASELINE * shape.size,
        'font-family': shape.mono ? theme.mono : theme.font,
        'font-size': shape.size,
        'font-weight': shape.bold ? 600 : 400,
        'text-anchor': shape.anchor,
        ...paint,
      };
  }
}

const textOf = (shape: Shape): string | undefined => (shape.kind === 'text' ? shape.text : undefined);

function elementOf(shape: Shape, theme: Theme): ComponentChildren {
  if (shape.kind !== 'group') return h(shape.kind, attributesOf(shape, theme), textOf(shape));

  const children = shape.shapes.map((child) => elementOf(child, theme));
  return h('g', attributesOf(shape, theme), children);
}

interface ShapesProps {
  shapes: readonly Shape[];
  x?: number;
  y?: number;
  theme?: Theme | undefined;
}

/** A group of shapes, for use inside an `<svg>`. */
export function Shapes({ shapes, x = 0, y = 0, theme = PAGE_THEME }: ShapesProps) {
  return <g transform={`translate(${x} ${y})`}>{shapes.map((shape) => elementOf(shape, theme))}</g>;
}

interface FigureProps {
  drawing: Drawing;
  /** What screen readers say instead. */
  label: string;
  class?: string;
  theme?: Theme;
  /** More SVG, on top of the drawing. */
  children?: ComponentChildren;
}

/** A whole drawing. With `max-width: 100%; height: auto` it shrinks to fit. */
export function Figure({ drawing: { width, height, shapes }, label, theme, children, ...rest }: FigureProps) {
  return (
    <svg
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label={label}
      {...rest}
    >
      <Shapes shapes={shapes} theme={theme} />
      {children}
    </svg>
  );
}

/** A file is shown in its viewer's fonts, in which a text must not outgrow the room that it has here. */
function fixedWidth(shape: Shape): Attributes {
  if (shape.kind !== 'text' || shape.mono) return {};

  // A short, centered text has room on both sides. Any other may have a neighbor right after it.
  if (shape.text.length < (shape.anchor === 'middle' ? 5 : 2)) return {};
  return { textLength: textWidth(shape.text, shape), lengthAdjust: 'spacingAndGlyphs' };
}

function markupOf(shape: Shape, theme: Theme): string {
  const attributes = { ...attributesOf(shape, theme), ...fixedWidth(shape) };
  if (shape.kind !== 'group') return tag(shape.kind, attributes, textOf(shape));

  const children = shape.shapes.map((child) => markupOf(child, theme));
  return tag('g', attributes, '').replace('</g>', () => `${children.join('')}</g>`);
}

/** A drawing as a `<g>` element. */
export function svgGroup({ x, y, shapes }: Pick<Placed, 'x' | 'y' | 'shapes'>, theme: Theme): string {
  const elements = shapes.map((shape) => markupOf(shape, theme));
  return `<g transform="translate(${short(x)} ${short(y)})">${elements.join('')}</g>`;
}

/** A drawing as an SVG file. */
export function svgFile({ width, height, shapes }: Drawing, theme: Theme, title: string): string {
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
    tag('title', {}, title),
    tag('rect', { width, height, fill: theme.color('surface') }),
    svgGroup({ x: 0, y: 0, shapes }, theme),
    '</svg>',
  ].join('\n');
}
