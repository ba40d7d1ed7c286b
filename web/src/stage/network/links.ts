/** The links between replicas as SVG lines, and which of them are cut. */

import { linkCurve, type Lane, type Layout } from '../layout/geometry';
import type { LinkTest } from './network';
import { svg } from '../replicas/nodes';

export interface NetworkMarks {
  /** Behind the links between replicas, and in front of them. */
  background: Node[];
  marks: Node[];
  isWalled: LinkTest;
}

export class Links {
  readonly #group: SVGGElement;
  readonly #marks: SVGGElement;
  #lines = new Map<number, SVGPathElement>();
  #layout: Layout | null = null;
  #cuts: number[] = [];
  #isWalled: LinkTest = () => false;
  #lit: SVGPathElement[] = [];

  constructor(lines: SVGGElement, marks: SVGGElement) {
    this.#group = lines;
    this.#marks = marks;
  }

  place(layout: Layout): void {
    this.#layout = layout;
    this.#lines.clear();
    this.#cuts = [];
    this.#lit = [];
    const count = layout.replicas.length;
    for (let a = 0; a < count; a++) {
      for (let b = a + 1; b < count; b++) {
        this.#lines.set(
          keyOf(a, b),
          line(linkCurve(layout, a, b), { class: plain(layout), 'data-link': `S${a + 1} S${b + 1}` }),
        );
      }
    }
    this.#group.replaceChildren(...this.#lines.values());
    this.#marks.replaceChildren();
  }

  /** Shows the cuts of a frame: bit `to` of `cuts[from]`. */
  show(cuts: number[], { background, marks, isWalled }: NetworkMarks): void {
    this.#cuts = cuts;
    this.#isWalled = isWalled;
    for (const [key, { classList }] of this.#lines) {
      const [a, b] = [key >> 8, key & 255];
      classList.toggle('walled', isWalled(a, b));
      classList.toggle('cut', !isWalled(a, b) && this.isCut(a, b) && this.isCut(b, a));
    }
    this.#group.replaceChildren(...background, ...this.#lines.values());
    this.#marks.replaceChildren(...marks);
  }

  /** Among regions, a link between two replicas is drawn only if it is cut. */
  readonly isDrawn: LinkTest = (a, b) =>
    this.#layout?.regions.length === 0 || ((this.isCut(a, b) || this.isCut(b, a)) && !this.#isWalled(a, b));

  isCut(from: number, to: number): boolean {
    return (((this.#cuts[from] ?? 0) >>> to) & 1) === 1;
  }

  /** Highlights the links that the pointer or a stroke is about to change. */
  light(pairs: readonly (readonly [number, number])[], how: 'hovered' | 'crossed'): void {
    for (const element of this.#lit) element.classList.remove('hovered', 'crossed');
    this.#lit = [];
    for (const [a, b] of pairs) {
      const element = this.#lines.get(keyOf(Math.min(a, b), Math.max(a, b)));
      if (!element) continue;
      element.classList.add(how);
      this.#lit.push(element);
    }
  }
}

/** A large ring or a table has many links close together, so they show only while the reader cuts links. */
function plain({ replicas, regions, trays }: Layout): string {
  if (regions.length > 0) return 'link among-regions';
  return replicas.length > 9 || trays?.view === 'table' ? 'link dense' : 'link';
}

const keyOf = (a: number, b: number): number => a * 256 + b;

export const line = ({ a, control, b }: Lane, attributes: Record<string, string>) =>
  svg('path', { ...attributes, fill: 'none', d: `M${a.x} ${a.y}Q${control.x} ${control.y} ${b.x} ${b.y}` });
