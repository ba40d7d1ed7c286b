/** The stage: links, messages and circles, from back to front. */

import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { tool } from '../input/tool';
import { StageView } from './stage-view';
import './stage.css';

const GROUP = 'Replicas and clients. Arrow keys move between them, Enter opens the actions.';

export function Stage({ children }: { children?: ComponentChildren }) {
  const root = useRef<HTMLDivElement>(null);
  const links = useRef<SVGGElement>(null);
  const marks = useRef<SVGGElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const nodes = useRef<SVGGElement>(null);
  const stroke = useRef<SVGPolylineElement>(null);
  useEffect(
    () =>
      new StageView({
        root: root.current!,
        links: links.current!,
        marks: marks.current!,
        canvas: canvas.current!,
        nodes: nodes.current!,
        stroke: stroke.current!,
      }).follow(),
    [],
  );
  return (
    <div class="scene">
      <div class="scene-field" ref={root} data-tool={tool.value}>
        <svg class="scene-links" aria-hidden="true">
          <g ref={links} />
          <g ref={marks} />
        </svg>
        <canvas class="scene-canvas" ref={canvas} aria-hidden="true" />
        {/* Orca takes a plain SVG for another document, and is silent when the focus enters or leaves it. */}
        <svg class="scene-nodes" role="none">
          {/* In a toolbar, screen readers pass the arrow keys and the shortcuts on to the page. */}
          <g ref={nodes} role="toolbar" aria-label={GROUP} />
          <polyline class="scene-stroke" ref={stroke} />
        </svg>
      </div>
      {children}
    </div>
  );
}
