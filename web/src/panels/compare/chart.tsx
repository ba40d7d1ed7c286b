/** The cumulative distribution of one metric for each variant. Every point is a run, which a click or Enter opens. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { figure, variantLabels } from '../../engine/jobs/compare';
import type { MetricSummary } from '../../engine/pkg/raft_playground.js';
import { curvesOf, nearest, pathOf, type Curves, type Point } from './curves';
import { onStage, watch, type RunId } from './stand-in';
import type { Result } from './state';

/** About the width of a label's character, in px. */
const CHARACTER = 7;

export const colorClass = (variant: number): string => `variant-${variant}`;

export const axisText = ({ isLogarithmic }: Curves): string =>
  `Share of runs at or below each value${isLogarithmic ? ' (log scale)' : ''}`;

export function Chart({ result, metric }: { result: Result; metric: MetricSummary }) {
  const box = useRef<HTMLDivElement>(null);
  const [{ width, height }, setSize] = useState({ width: 560, height: 220 });
  const [pointedRun, point] = useState<RunId | null>(null);

  useLayoutEffect(() => {
    const element = box.current!;
    const sizes = new ResizeObserver(() => {
      if (element.clientWidth > 0) setSize({ width: element.clientWidth, height: element.clientHeight });
    });
    sizes.observe(element);
    return () => sizes.disconnect();
  }, []);

  const labels = variantLabels(result);
  const curves = useMemo(() => curvesOf(result, metric, width, height), [result, metric, width, height]);
  const plot = useMemo(() => <Plot curves={curves} labels={labels} unit={metric.unit} />, [curves]);

  const pointOf = (run: RunId | null) =>
    run ? curves.points[run.variant]?.find(({ seed }) => seed === run.seed) : undefined;
  const pointed = pointOf(pointedRun);
  const shown = pointOf(onStage.value);
  const first = curves.points.find((points) => points.length > 0)!;
  const current = pointed ?? shown ?? first[Math.ceil(first.length / 2) - 1]!;
  const siblings = curves.points[current.variant]!;
  const about = ({ seed, value }: Point) => `seed ${seed}: ${figure(value, metric.unit)}`;

  const under = ({ clientX, clientY }: MouseEvent): Point => {
    const { left, top } = box.current!.getBoundingClientRect();
    return nearest(curves, clientX - left, clientY - top);
  };

  const onKeyDown = (event: KeyboardEvent): void => {
    const next = afterKey(event.key, current, curves);
    if (next) point(next);
    else if (event.key === 'Enter' || event.key === ' ') void watch(result, current, metric.metric);
    else return;

    event.preventDefault();
    event.stopPropagation();
  };

  return (
    <>
      <p class="quiet-text">{axisText(curves)}. Select a run to watch it.</p>
      <div
        ref={box}
        class="compare-chart"
        role="slider"
        tabIndex={0}
        aria-label="Runs. Left and Right choose a run, Up and Down a curve, and Enter opens the run"
        aria-valuemin={1}
        aria-valuemax={siblings.length}
        aria-valuenow={siblings.indexOf(current) + 1}
        aria-valuetext={`${labels[current.variant]}, ${about(current)}`}
        onPointerMove={(event) => point(under(event))}
        onPointerLeave={() => point(null)}
        onFocus={({ currentTarget }) => currentTarget.matches(':focus-visible') && point(current)}
        onBlur={() => point(null)}
        onClick={(event) => void watch(result, under(event), metric.metric)}
        onKeyDown={onKeyDown}
      >
        <svg class="compare-plot" width={width} height={height} aria-hidden="true">
          {plot}
          {shown && (
            <Marker
              point={shown}
              curves={curves}
              text={pointed && pointed !== shown ? '' : `on the stage, ${about(shown)}`}
            />
          )}
          {pointed && pointed !== shown && <Marker point={pointed} curves={curves} text={about(pointed)} />}
        </svg>
      </div>
    </>
  );
}

function afterKey(key: string, from: Point, { points }: Curves): Point | undefined {
  const own = points[from.variant]!;
  const rank = own.indexOf(from);

  if (key === 'ArrowUp' || key === 'ArrowDown') {
    const drawn = points.filter(({ length }) => length > 0);
    const other = drawn.at((drawn.indexOf(own) + (key === 'ArrowUp' ? -1 : 1)) % drawn.length)!;
    return other[Math.floor((rank * other.length) / own.length)];
  }

  const page = Math.ceil(own.length / 10);
  const step = {
    ArrowLeft: -1,
    ArrowRight: 1,
    PageDown: -page,
    PageUp: page,
    Home: -Infinity,
    End: Infinity,
  }[key];
  return step === undefined ? undefined : own[Math.min(Math.max(rank + step, 0), own.length - 1)];
}

/** The axes and the curves, for the page and for the saved picture. */
export function Plot({ curves, labels, unit }: { curves: Curves; labels: string[]; unit: string }) {
  const { left, right, top, bottom, points, ticks } = curves;

  return (
    <g>
      {[0, 25, 50, 75, 100].map((percent) => (
        <g key={percent} transform={`translate(0 ${bottom - ((bottom - top) * percent) / 100})`}>
          <line x1={left} x2={right} />
          {percent % 50 === 0 && <text x={left - 8} y={4} text-anchor="end">{`${percent}%`}</text>}
        </g>
      ))}
      {ticks.map(({ value, x }) => (
        <g key={value}>
          <line x1={x} x2={x} y1={bottom} y2={bottom + 5} />
          <text x={x} y={bottom + 19} text-anchor="middle">
            {figure(value, unit)}
          </text>
        </g>
      ))}
      {points.map((own, variant) => (
        <g key={variant} class={colorClass(variant)}>
          <path d={pathOf(own, bottom)} />
          {own.length > 0 && <circle cx={own.at(-1)!.x} cy={top} r={3.5} />}
        </g>
      ))}
      {labels.length > 1 &&
        labels.map((label, variant) => <CurveLabel key={variant} {...{ curves, variant, label }} />)}
    </g>
  );
}

/** Each label has a height of its own, so no two can overlap. It takes the side of its curve with fewer other curves. */
function CurveLabel({ curves, variant, label }: { curves: Curves; variant: number; label: string }) {
  const { points, left, right, top, bottom } = curves;
  const share = 1 - (variant + 1) / (points.length + 1);
  const crossings = points.map((own) => own[Math.floor(share * own.length)]?.x ?? NaN);
  const x = crossings[variant]!;
  if (Number.isNaN(x)) return null;

  const room = label.length * CHARACTER + 10;
  const crossed = (from: number, to: number) =>
    from < left || to > right + 24
      ? Infinity
      : crossings.filter((other) => other > from && other < to).length;
  const isLeft = crossed(x - room, x) < crossed(x, x + room);

  return (
    <text
      class={`curve-label ${colorClass(variant)}`}
      x={isLeft ? x - 10 : x + 10}
      y={bottom - share * (bottom - top) + (isLeft ? 2 : 7)}
      text-anchor={isLeft ? 'end' : 'start'}
    >
      {label}
    </text>
  );
}

function Marker({ point: { x, y, variant }, curves, text }: { point: Point; curves: Curves; text: string }) {
  const half = (text.length * CHARACTER) / 2;
  const middle = Math.min(Math.max(x, curves.left + half), curves.right + 24 - half);

  return (
    <g class={colorClass(variant)}>
      <circle cx={x} cy={y} r={6.5} />
      <text class="marker-label" x={middle} y={y - 12} text-anchor="middle">
        {text}
      </text>
    </g>
  );
}
