/** The colours of tokens.css for canvases, resolved for the current theme. */

import { signal, type ReadonlySignal } from '@preact/signals';
import { addColorProbe } from '../../ui/color-probe';

const NAMES = {
  bg: '--bg',
  surface: '--surface',
  line: '--line',
  lineStrong: '--line-strong',
  ink: '--ink',
  ink2: '--ink-2',
  ink3: '--ink-3',
  accent: '--accent',
  accentSoft: '--accent-soft',
  ok: '--ok',
  bad: '--bad',
  cut: '--cut',
  vote: '--k-vote',
  append: '--k-append',
  beat: '--k-beat',
  client: '--k-client',
  termInk: '--term-ink',
} as const;

/** The other tokens that a scene uses. */
const OF_SCENE = ['--raised', '--line-field', '--warn', '--crown', '--shine', '--shade'];

/** How many hues tell terms apart. After that they repeat. */
export const HUES = 8;

export type Palette = Record<keyof typeof NAMES, string> & {
  /** The fill and line colours, by hue from 0. */
  terms: string[];
  termLines: string[];
  /** By the names that shapes use. */
  inks: Record<string, string>;
  font: string;
  mono: string;
};

export const hueOf = (term: number): number => (((term - 1) % HUES) + HUES) % HUES;

const current = signal<Palette | null>(null);
export const palette: ReadonlySignal<Palette | null> = current;

let watchers = 0;
let stop = () => {};

/** Keeps `palette` in step with the theme while anything draws. Returns a function that stops watching. */
export function watchPalette(): () => void {
  watchers += 1;
  if (watchers === 1) stop = start();
  return () => {
    watchers -= 1;
    if (watchers === 0) stop();
  };
}

function start(): () => void {
  const read = () => (current.value = readPalette());
  // The page switches the theme on the document element, the system by a media query.
  const observer = new MutationObserver(read);
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme', 'class'] });
  const dark = matchMedia('(prefers-color-scheme: dark)');
  dark.addEventListener('change', read);
  read();
  return () => {
    observer.disconnect();
    dark.removeEventListener('change', read);
  };
}

/** The colours of the current theme. */
export function readPalette(): Palette {
  const probe = addColorProbe();
  const inks: Palette['inks'] = {};
  const colour = (name: string): string => {
    probe.style.color = `var(${name})`;
    return (inks[name.slice(2)] = getComputedStyle(probe).color);
  };
  for (const name of OF_SCENE) colour(name);

  const font = (name: string): string => {
    probe.style.fontFamily = `var(${name})`;
    return getComputedStyle(probe).fontFamily;
  };
  const entries = Object.entries(NAMES).map(([key, name]) => [key, colour(name)] as const);
  const hues = Array.from({ length: HUES }, (_, i) => i + 1);
  const result: Palette = {
    ...(Object.fromEntries(entries) as Record<keyof typeof NAMES, string>),
    terms: hues.map((hue) => colour(`--term-${hue}`)),
    termLines: hues.map((hue) => colour(`--term-${hue}-line`)),
    inks,
    font: font('--font'),
    mono: font('--mono'),
  };
  probe.remove();
  return result;
}
