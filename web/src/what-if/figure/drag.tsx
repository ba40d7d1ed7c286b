/** Dragging from one replica's circle to another's sends a request. */
import { useRef, useState } from 'preact/hooks';
import type { FigureLayout } from '../../stage/figure/layout';
import type { Point } from '../../stage/layout/geometry';

interface Drag {
  from: number;
  pointer: Point;
  /** The replica under the pointer. */
  over: number | undefined;
}

/** A finger hides its target, so it may miss a circle by this much. */
const TOLERANCE = 14;

export function useDrag(layout: FigureLayout, send: (from: number, to: number) => void) {
  const [drag, setDrag] = useState<Drag>();
  const hasDragged = useRef(false);

  function dragAt(event: PointerEvent, from: number): Drag | undefined {
    const circle = event.currentTarget as SVGCircleElement;
    if (!circle.hasPointerCapture(event.pointerId)) return undefined;

    const pointer = new DOMPoint(event.clientX, event.clientY).matrixTransform(
      circle.getScreenCTM()!.inverse(),
    );
    const over = layout.order.find((at) => {
      const { x, y } = layout.replicas[at]!;
      return Math.hypot(x - pointer.x, y - pointer.y) <= layout.timerRadius + TOLERANCE;
    });
    return over === from ? undefined : { from, pointer, over };
  }

  const handlersFor = (from: number) => ({
    onPointerDown(event: PointerEvent): void {
      hasDragged.current = false;
      if (event.button === 0) (event.currentTarget as Element).setPointerCapture(event.pointerId);
    },
    onPointerMove: (event: PointerEvent) => setDrag(dragAt(event, from)),
    onPointerUp(event: PointerEvent): void {
      const to = drag && dragAt(event, from)?.over;
      hasDragged.current = drag !== undefined;
      setDrag(undefined);
      if (to !== undefined) send(from, to);
    },
    onPointerCancel: () => setDrag(undefined),
    // A mouse ends a drag with a click, which must not also count as a selection.
    onClickCapture(event: MouseEvent): void {
      if (hasDragged.current) event.stopImmediatePropagation();
      hasDragged.current = false;
    },
    // The page must not scroll under the finger, and not every browser applies `touch-action` within an SVG.
    onTouchMove: (event: TouchEvent) => event.preventDefault(),
  });

  return { drag, handlersFor };
}

export type DragHandlers = ReturnType<ReturnType<typeof useDrag>['handlersFor']>;

/** It follows the pointer, and snaps to the edge of the circle under it. */
export function DragArrow({ drag: { from, pointer, over }, layout }: { drag: Drag; layout: FigureLayout }) {
  const sender = layout.replicas[from]!;
  const target = over === undefined ? pointer : layout.replicas[over]!;

  // In a table it bends to the left, as messages do, and so avoids the circles in between.
  const bend = layout.trays ? 3.5 * layout.timerRadius : 0;
  const control = { x: (sender.x + target.x) / 2 - bend, y: (sender.y + target.y) / 2 };
  const edgeOf = ({ x, y }: Point): Point => {
    const share = (layout.timerRadius + 8) / Math.hypot(control.x - x, control.y - y);
    return { x: x + share * (control.x - x), y: y + share * (control.y - y) };
  };

  const start = edgeOf(sender);
  const end = over === undefined ? pointer : edgeOf(target);
  const degrees = (Math.atan2(end.y - control.y, end.x - control.x) * 180) / Math.PI;
  return (
    <g class="whatif-drag">
      <path d={`M${start.x} ${start.y}Q${control.x} ${control.y} ${end.x} ${end.y}`} />
      <path d="M-10 -8L0 0L-10 8" transform={`translate(${end.x} ${end.y}) rotate(${degrees})`} />
    </g>
  );
}
