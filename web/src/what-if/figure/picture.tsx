/** The scene of a run at one position. It plays the step that led there. In a game, each replica is a button. */
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { WhatIfRun } from '../../engine/pkg/raft_playground';
import { FIGURE_WIDTH, layOutFigure, type FigureLayout } from '../../stage/figure/layout';
import { SceneShapes, useIsNarrow } from '../../stage/figure/view';
import { prefersStill } from '../../state/browser/motion';
import { filled } from '../../ui/filled';
import { DragArrow, useDrag, type DragHandlers } from './drag';
import { hasMotion } from './flights';
import { longestLog, momentAt, type WhatIfMoment } from './moment';
import { describeLogs } from './notes';
import { Requests } from './requests';
import { roleOf, sceneOfStep } from './step-scene';
import { useWords } from './words';

interface Selection {
  replica: number | undefined;
  select(replica: number): void;
  send(from: number, to: number): void;
}

interface Props {
  run: WhatIfRun;
  position: number;
  setup: number;
  hasLogs?: boolean | undefined;
  selection?: Selection;
  /** A short word on one replica, such as "You". */
  badge?: { replica: number; text: string };
}

/** How long a request and its reply take, in ms. */
const STEP_TIME = 1800;

const MIN_COLUMNS = 3;

/** Longer logs may have to scroll. Before that, a wide picture shrinks to this scale. */
const MIN_SCALE = 0.85;
const GREATEST_SCALE = 1.05;

const usualWidthOf = (isNarrow: boolean): number => (isNarrow ? FIGURE_WIDTH.narrow : FIGURE_WIDTH.wide);

/** The height depends only on the room, so the buttons below stay in place while the logs grow. */
function sizeOf({ width, height, isNarrow }: FigureLayout, mayScroll: boolean) {
  const usualWidth = usualWidthOf(isNarrow);
  const scaled = (length: number) => `min(${(100 * length) / usualWidth}cqw, ${GREATEST_SCALE * length}px)`;
  const minWidth = isNarrow ? scaled(width) : `${MIN_SCALE * width}px`;
  return { height: scaled(height), minWidth: mayScroll ? minWidth : '0' };
}

export function Picture({ run, position, setup, hasLogs = true, selection, badge }: Props) {
  const words = useWords();
  const root = useRef<HTMLDivElement>(null);
  const isNarrow = useIsNarrow(root);
  const moment = momentAt(run, position, setup);
  const clock = useStepClock(moment, selection !== undefined);

  const columns = hasLogs ? Math.max(MIN_COLUMNS, longestLog(run)) : 0;
  const layout = layOutFigure({ replicas: moment.state.replicas.length, columns }, isNarrow);
  const view = { previous: momentAt(run, Math.max(0, position - 1), setup), moment, clock, hasLogs };
  const { width, height } = layout;
  const mayScroll = width > usualWidthOf(isNarrow);
  const { drag, handlersFor } = useDrag(layout, (from, to) => selection?.send(from, to));

  return (
    <div class="whatif-picture" ref={root}>
      <div
        class="whatif-scene"
        role="group"
        aria-label={words.picture.replicas}
        tabIndex={mayScroll ? 0 : undefined}
      >
        <svg viewBox={`0 0 ${width} ${height}`} role="none" style={sizeOf(layout, mayScroll)}>
          {layout.order.map((at) => (
            <Replica
              key={at}
              at={at}
              layout={layout}
              moment={moment}
              selection={selection}
              isDropTarget={drag?.over === at}
              dragHandlers={selection && handlersFor(at)}
            />
          ))}
          <g role="img" aria-label={describeLogs(moment.state, words)}>
            <SceneShapes scene={sceneOfStep(view, words)} layout={layout} words={words.scene} />
          </g>
          {badge && <Badge {...badge} layout={layout} />}
          {drag && <DragArrow drag={drag} layout={layout} />}
        </svg>
      </div>
      <Requests run={run} position={(clock < 1 ? view.previous : moment).position} />
    </div>
  );
}

const BADGE = { width: 40, height: 20 };

function Badge({ replica, text, layout }: { replica: number; text: string; layout: FigureLayout }) {
  const { x, y } = layout.replicas[replica]!;
  return (
    <g class="whatif-badge" transform={`translate(${x} ${y + layout.timerRadius + 2})`}>
      <rect x={-BADGE.width / 2} y={-BADGE.height / 2} rx={BADGE.height / 2} {...BADGE} />
      <text>{text}</text>
    </g>
  );
}

/** Runs from 0 to 1 whenever another step is shown. In a game, Undo does not play the earlier move again. */
function useStepClock(moment: WhatIfMoment, isGame: boolean): number {
  const lastPosition = useRef(moment.position);
  const motion = useMemo(() => {
    const isUndone = isGame && moment.position <= lastPosition.current;
    lastPosition.current = moment.position;
    return { isWanted: hasMotion(moment) && !isUndone && !prefersStill() };
  }, [moment.step]);
  const [latest, setLatest] = useState({ motion, clock: 0 });

  useEffect(() => {
    if (!motion.isWanted) return undefined;

    let start: number | undefined;
    let request = requestAnimationFrame(function frame(now) {
      start ??= now;
      const clock = Math.min(1, (now - start) / STEP_TIME);
      setLatest({ motion, clock });
      if (clock < 1) request = requestAnimationFrame(frame);
    });
    return () => cancelAnimationFrame(request);
  }, [motion]);

  if (!motion.isWanted) return 1;
  return latest.motion === motion ? latest.clock : 0;
}

interface ReplicaProps {
  at: number;
  layout: FigureLayout;
  moment: WhatIfMoment;
  selection: Selection | undefined;
  isDropTarget: boolean;
  dragHandlers: DragHandlers | undefined;
}

/** A ring around a replica's circle, which has its spoken name and takes clicks and drags. */
function Replica({ at, layout, moment, selection, isDropTarget, dragHandlers }: ReplicaProps) {
  const { scene, roles } = useWords();
  const replica = moment.state.replicas[at]!;
  const { x, y } = layout.replicas[at]!;
  const term = filled(scene.term, { x: replica.term });
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    selection?.select(at);
  };

  return (
    <circle
      class="whatif-replica"
      cx={x}
      cy={y}
      r={layout.timerRadius + 6}
      data-tone={isDropTarget ? 'accent' : toneOf(moment, at)}
      role={selection ? 'button' : 'img'}
      aria-label={[replica.name, roles[roleOf(replica)], term, moment.stores[at] ?? scene.emptyStore].join(
        ', ',
      )}
      aria-pressed={selection && selection.replica === at}
      tabindex={selection && 0}
      onClick={() => selection?.select(at)}
      onKeyDown={onKeyDown}
      {...dragHandlers}
    />
  );
}

function toneOf({ loss, step }: WhatIfMoment, replica: number): 'bad' | 'warn' | undefined {
  if (loss?.first.replica === replica || loss?.second.replica === replica) return 'bad';
  return step?.differences.some((difference) => difference.replica === replica) ? 'warn' : undefined;
}
