/** Writes SVG as text: new elements, and elements of the page with the styles that they have there. */
import { escaped } from '../../files/xml';

/** An element without children, or with a text. Attributes that are undefined are left out. */
export function tag(
  name: string,
  attributes: Record<string, string | number | undefined>,
  text?: string,
): string {
  const written = Object.entries(attributes)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => ` ${key}="${escaped(typeof value === 'number' ? short(value) : value!)}"`);
  return text === undefined
    ? `<${name}${written.join('')}/>`
    : `<${name}${written.join('')}>${escaped(text)}</${name}>`;
}

/** Two decimals are more than anyone can see. */
export const short = (n: number): string => String(Math.round(n * 100) / 100);

/** The style properties of shapes and of texts, with the defaults that can be omitted. */
const OF_SHAPE: Record<string, string> = {
  fill: '',
  opacity: '1',
  'fill-opacity': '1',
  stroke: 'none',
  'stroke-width': '1px',
  'stroke-dasharray': 'none',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'paint-order': 'normal',
};
const OF_TEXT: Record<string, string> = {
  'font-family': '',
  'font-size': '',
  'font-weight': '400',
  'text-anchor': 'start',
  'dominant-baseline': 'auto',
};

/** An element of the page as text, with its computed styles; "" if it shows nothing. */
export function written(element: Element): string {
  const style = getComputedStyle(element);
  // Text that small is only for screen readers.
  if (style.display === 'none' || parseFloat(style.fontSize) < 1) return '';
  const isText = element instanceof SVGTextContentElement;
  const said = {
    ...Object.fromEntries(
      [...element.attributes].filter(({ name }) => PLACED.has(name)).map(({ name, value }) => [name, value]),
    ),
    ...(element instanceof SVGGElement ? {} : saidOf(style, OF_SHAPE)),
    ...(isText ? saidOf(style, OF_TEXT) : {}),
  };
  if (element instanceof SVGLineElement) delete said['fill'];
  if (said['fill'] === 'none' && said['stroke'] === undefined) return '';
  const label = element.getAttribute('aria-label');
  const inner = [...element.childNodes].map((child) =>
    child instanceof Element ? written(child) : isText ? escaped(child.textContent ?? '') : '',
  );
  if (label !== null) inner.unshift(tag('title', {}, label));
  const attributes = Object.entries(said).map(([name, value]) => ` ${name}="${escaped(value)}"`);
  const head = `${element.localName}${attributes.join('')}`;
  const content = inner.join('');
  if (content !== '') return `<${head}>${content}</${element.localName}>`;
  return element instanceof SVGGElement ? '' : `<${head}/>`;
}

/** Attributes for position and shape. */
const PLACED = new Set([
  'transform',
  'd',
  'points',
  'x',
  'y',
  'x1',
  'y1',
  'x2',
  'y2',
  'cx',
  'cy',
  'r',
  'rx',
  'width',
  'height',
]);

/** The styles that need to be written. Lengths lose their "px", since the unit of SVG is the pixel. */
function saidOf(style: CSSStyleDeclaration, properties: Record<string, string>): Record<string, string> {
  const values = Object.keys(properties).map((name) => [name, style.getPropertyValue(name)] as const);
  const said = values.filter(([name, value]) => value !== properties[name]);
  return Object.fromEntries(said.map(([name, value]) => [name, value.replace(/(\d)px\b/g, '$1')]));
}
