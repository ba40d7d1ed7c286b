import later from './later.css?inline';
import controls from './ui/controls.css?inline';
import panels from './ui/panels.css?inline';

const added = new Set<string>();

/**
 * Adds the styles of a lazily loaded part, which come as text in its script. Parts may share styles.
 *
 * Plain CSS imports would not keep the order of these calls. Vite links a shared sheet such as `guide.css` after the
 * part's own, so the shared rules would win. Each chunk's styles would also take one more request.
 */
export function addStyles(css: string): void {
  if (added.has(css)) return;
  added.add(css);

  const sheet = new CSSStyleSheet();
  sheet.replaceSync(css);
  document.adoptedStyleSheets.push(sheet);
}

// Added first, so that each part's own styles override these.
addStyles(controls + panels + later);
