/** Exports the visible part of the diagram as SVG, always in the light theme. */
import { escaped } from '../files/xml';
import { readPalette, type Palette } from '../stage/draw/palette';
import { regionOf } from '../stage/replicas/replica-words';
import { settings, shownName } from '../state/run/run';
import { title } from '../state/run/open-text';
import type { Document } from '../ui/download';
import { AXIS, drawAxis, drawRows } from './draw';
import { drawing } from './view';
import { SvgPen } from './pen';

const MARGIN = 16;
const HEADING = 22;
const NAMES = 34;
const LETTER = 7;

/** A self-contained SVG document; null while the diagram is hidden. */
export function diagramSvg(): Document | null {
  const now = drawing.peek();
  if (!now) return null;
  const colours = lightPalette();
  const font = 'ui-monospace, Menlo, Consolas, monospace';
  const light = { ...now, palette: colours, marks: { row: -1, arrow: () => false, cursor: -1 } };
  const { width, rows } = now;
  const [axis, picture, names] = [new SvgPen(font), new SvgPen(font), new SvgPen(font)];
  drawAxis(axis, light);
  drawRows(picture, light);

  const regions = rows.rows.map(({ name }) => regionOf(settings.peek(), name) ?? '');
  const namesWidth = NAMES + LETTER * Math.max(0, ...regions.map((region) => region.length));
  for (const [nth, { name, y }] of rows.rows.entries()) {
    names.text(
      `${shownName(name, 6)} ${regions[nth]}`.trim(),
      MARGIN,
      MARGIN + HEADING + AXIS.height + y + 4,
      {
        fill: colours.ink,
        size: 11,
        bold: true,
      },
    );
  }
  const heading = `${title.peek()}, seed ${settings.peek()?.seed ?? 0}`;
  names.text(heading, MARGIN, MARGIN + 11, { fill: colours.ink, size: 11, bold: true });
  const [outerWidth, outerHeight] = [
    width + namesWidth + 2 * MARGIN,
    HEADING + AXIS.height + rows.height + 2 * MARGIN,
  ];
  const part = (y: number, height: number, { elements }: SvgPen) =>
    `<svg x="${MARGIN + namesWidth}" y="${MARGIN + y}" width="${width}" height="${height}" overflow="hidden">${elements}</svg>`;
  const text = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${outerWidth}" height="${outerHeight}" viewBox="0 0 ${outerWidth} ${outerHeight}">`,
    `<title>${escaped(heading)}</title>`,
    `<rect width="100%" height="100%" fill="${colours.surface}"/>`,
    names.elements,
    part(HEADING, AXIS.height, axis),
    part(HEADING + AXIS.height, rows.height, picture),
    '</svg>',
  ].join('\n');
  return { width: outerWidth, height: outerHeight, text };
}

/** Switches the page to the light theme just long enough to read its colours. */
function lightPalette(): Palette {
  const { dataset } = document.documentElement;
  const { theme } = dataset;
  dataset.theme = 'light';
  const light = readPalette();
  if (theme === undefined) delete dataset.theme;
  else dataset.theme = theme;
  return light;
}
