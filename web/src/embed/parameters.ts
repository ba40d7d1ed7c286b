/** Parses an embed's URL: `?embed=stage,logs&theme=dark`. Documented in `web/docs/embed.md`. */
import type { Theme } from '../state/browser/theme';

export const PANELS = [
  'stage',
  'transport',
  'logs',
  'diagram',
  'history',
  'events',
  'inspector',
  'client',
  'toolbar',
  'sentence',
] as const;

export type Panel = (typeof PANELS)[number];

/** The default panels. */
const USUAL: Panel[] = ['stage', 'transport'];

const THEMES = ['light', 'dark'] as const;

export interface Parameters {
  /** In the order of `PANELS`. */
  panels: Panel[];
  theme: Theme;
  /** An error for each unknown value, listing the allowed ones. */
  wrong: string[];
}

/** Ignores other parameters, because host sites often add their own. */
export function parametersOf(search: string): Parameters {
  const given = new URLSearchParams(search);
  const wrong: string[] = [];
  const names = (given.get('embed') ?? '').split(',').map((name) => name.trim());
  const named = names.filter((name) => name !== '');
  const isPanel = (name: string): name is Panel => PANELS.some((panel) => panel === name);
  for (const name of named.filter((other) => !isPanel(other))) {
    wrong.push(`embed: ${quoted(name)} is not a panel; choose from ${PANELS.join(', ')}`);
  }
  // The toolbar and the sentence are parts of a stage.
  const needsStage = named.includes('toolbar') || named.includes('sentence');
  if (needsStage && !named.includes('logs')) named.push('stage');
  const chosen = PANELS.filter((panel) => named.includes(panel));
  const asked = given.get('theme');
  const theme = THEMES.find((name) => name === asked);
  if (asked !== null && theme === undefined) {
    wrong.push(`theme: ${quoted(asked)} is not a theme; the themes are ${THEMES.join(' and ')}`);
  }
  return { panels: chosen.length > 0 ? chosen : USUAL, theme: theme ?? 'system', wrong };
}

const quoted = (text: string): string => JSON.stringify(text.slice(0, 40));
