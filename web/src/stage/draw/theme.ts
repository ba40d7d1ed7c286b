/** The colors and fonts in which shapes are shown. */

import type { Ink } from './shapes';
import { addColorProbe } from '../../ui/color-probe';

export interface Theme {
  color(ink: Ink): string;
  font: string;
  mono: string;
}

/** The fonts of tokens.css, for canvases and files, which cannot read its variables. */
export const FONT = "'Stage Sans', system-ui, -apple-system, 'Segoe UI', Roboto, 'Noto Sans', sans-serif";
const MONO = "ui-monospace, 'SF Mono', 'Cascadia Mono', 'DejaVu Sans Mono', Menlo, monospace";

/** For SVG within the page: it follows light and dark mode by itself. */
export const PAGE_THEME: Theme = { color: (ink) => `var(--${ink})`, font: FONT, mono: MONO };

/** Black and white, for paper. */
export const PRINT_THEME: Theme = {
  color(ink) {
    if (['bg', 'surface', 'raised', 'shine'].includes(ink) || ink.endsWith('-soft')) return '#fff';
    if (/^term-\d+$/.test(ink)) return '#e4e4e4';
    return ink === 'line' || ink === 'line-strong' ? '#999' : '#000';
  },
  font: FONT,
  mono: MONO,
};

/** The colors that the page has now, for canvases and exported files. Ask again after the theme has changed. */
export function currentTheme(): Theme {
  const known = new Map<Ink, string>();
  const color = (ink: Ink): string => {
    if (!known.has(ink)) {
      const probe = addColorProbe();
      probe.style.color = `var(--${ink})`;
      known.set(ink, getComputedStyle(probe).color);
      probe.remove();
    }
    return known.get(ink)!;
  };
  return { color, font: FONT, mono: MONO };
}
