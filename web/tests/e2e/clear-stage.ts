/** Finds circles and labels that are covered, or that leave the stage. */

export const REGIONS = {
  regions: { West: ['S1', 'S2', 'C1'], Central: ['S3', 'S4'], East: ['S5', 'C2'] },
  links: [{ between: ['West', 'East'], latency_ms: [40, 40] }],
};

/** Runs in the page. */
export function problemsOnStage(minCircle: number): string[] {
  const boxesOf = (selector: string) =>
    [...document.querySelectorAll(selector)]
      .map((element) => ({ element, box: element.getBoundingClientRect() }))
      .filter(({ box }) => box.width > 0);
  const gap = (a: DOMRect, b: DOMRect) =>
    Math.hypot(
      Math.max(0, a.left - b.right, b.left - a.right),
      Math.max(0, a.top - b.bottom, b.top - a.bottom),
    );
  // A text's box includes the space between lines.
  const inset = ({ x, y, width, height }: DOMRect, by: number) =>
    new DOMRect(x + by, y + by, width - 2 * by, height - 2 * by);

  const stage = document.querySelector('.scene')!.getBoundingClientRect();
  const bodies = boxesOf('.scene-nodes .body');
  const labels = boxesOf('.replica:not(.unlabelled) .role, .stage-card rect:first-of-type');
  const isVisible = ({ element }: { element: Element }) =>
    element.checkVisibility({ visibilityProperty: true });
  const controls = boxesOf('.toolbar button, .near').filter(isVisible);
  const problems: string[] = labels.length === 0 ? ['no labels'] : [];

  for (const { element, box } of bodies) {
    const isSeen = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2) === element;
    if (!isSeen) problems.push(`${element.parentElement!.textContent} is hidden`);
    if (element.matches('circle') && box.width < minCircle) problems.push(`a circle of ${box.width} px`);
  }

  for (const { element, box: outer } of labels) {
    const box = inset(outer, 1);
    const text = element.parentElement!.textContent;
    const margin = Math.min(
      box.left - stage.left,
      box.top - stage.top,
      stage.right - box.right,
      stage.bottom - box.bottom,
    );
    if (margin < 0) problems.push(`${text} leaves the stage`);

    for (const other of [...labels, ...controls, ...bodies]) {
      const radius = other.element.matches('circle') ? other.box.width / 2 : 0;
      const covers = other.element !== element && gap(box, inset(other.box, radius)) <= radius;
      if (covers) problems.push(`${text} covers ${other.element.parentElement!.textContent}`);
    }
  }

  for (const text of document.querySelectorAll<SVGTextElement>('.scene text')) {
    const size = parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM()!.a;
    if (size > 0 && size < 10.99) problems.push(`${text.textContent} has ${size} px`);
  }
  if (document.querySelector('[data-logs="none"]')) problems.push('no logs');

  const layerOf = (element: Element) => Number(getComputedStyle(element).zIndex) || 0;
  for (const { element } of boxesOf('[data-card^="link"], [data-card^="region"]')) {
    if (layerOf(element.closest('svg')!) < layerOf(document.querySelector('.scene-canvas')!))
      problems.push(`messages cover ${element.textContent}`);
  }

  if (document.querySelector('#app')!.scrollHeight > innerHeight + 1) problems.push('the page is too high');
  return problems;
}
