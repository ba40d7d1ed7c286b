/**
 * The oldest versions in which the whole page works. The newest features that it needs and has no fallback for are
 * the `popover` attribute (Chrome and Edge 114, Firefox 125, Safari 17) and, for presenting, the CSS property
 * `zoom` (Firefox 126). The build transpiles newer CSS, such as `light-dark()`.
 */
export const OLDEST_BROWSERS = { chrome: 114, edge: 114, firefox: 126, safari: 17 } as const;

export const BUILD_TARGET = Object.entries(OLDEST_BROWSERS).map(([name, version]) => `${name}${version}`);
