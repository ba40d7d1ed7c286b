/** The crown that a person drags from the leader onto another replica, to transfer the leadership. */

import { replicaName } from '../../engine/protocol/packed';
import { act } from '../../state/run/run';
import { CROWN, type Layout, type Point } from '../layout/geometry';
import { replicaAt } from './hit';
import { svg } from '../replicas/nodes';

export class HeldCrown {
  readonly #ghost = svg('path', { class: 'held-crown', d: CROWN });
  readonly #nodes: SVGGElement;

  /** `nodes` is the group in which the replicas are drawn. */
  constructor(nodes: SVGGElement) {
    this.#nodes = nodes;
  }

  /** Shows the crown at the pointer, and highlights the replica that would get it. */
  carry(layout: Layout, { x, y }: Point): void {
    this.#ghost.setAttribute('transform', `translate(${x} ${y})`);
    this.#nodes.after(this.#ghost);
    this.#mark(replicaAt(layout, { x, y }));
  }

  /** Drops the crown. Over another replica, this transfers the leadership to it. */
  drop(layout: Layout, point: Point, from: string): void {
    this.putBack();
    const over = replicaAt(layout, point);
    if (over >= 0 && replicaName(over) !== from) void act({ do: 'transfer', replica: replicaName(over) });
  }

  putBack(): void {
    this.#ghost.remove();
    this.#mark(-1);
  }

  #mark(replica: number): void {
    for (const [i, node] of [...this.#nodes.children].entries()) {
      node.classList.toggle('receives', i === replica);
    }
  }
}
