/** The time line in the play controls: the whole run, its notable events and the current time. */
import { computed, useComputed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { BranchView, Frame, Landmark } from '../../engine/protocol/protocol';
import { chooseLandmark, goTo, jumpTo, landmark, LANDMARKS, redo, undo } from '../../state/run/moment';
import { actions, frame, settings } from '../../state/run/run';
import { startMark, syncTimeline, timeline } from '../../state/inquiries/timeline';
import { captions } from '../../state/controls/captions';
import { addStyles } from '../../add-styles';
import { onDemand } from '../../ui/on-demand';
import { Select } from '../../ui/select';
import { ms } from '../../ui/format';
import { slowFrame } from '../../state/run/paced-frame';
import { room } from '../../state/browser/screen-size';
import { splitBottomPanel, toggleBottomPanel, bottomPanels, isSeen } from '../layout/open-panels';
import { Glyph, Marks, useWidth } from './parts';
import { usePointed } from './pointed';
import { clamped, lineDuration, legendMarks, timeUnder } from './scale';
import { Terms } from './terms';
import css from './timeline.css?inline';

addStyles(css);

const HoverCard = onDemand(async () => (await import('./hover-card')).HoverCard);

export function TimeLine() {
  useEffect(syncTimeline, []);
  return (
    <div class="time-line">
      <Track />
      <Legend />
    </div>
  );
}

export function TimeTools() {
  return (
    <>
      <div class="time-buttons">
        <button
          class="quiet square"
          aria-label="Undo"
          title="Undo the last action (Ctrl Z)"
          onClick={() => void undo()}
        >
          <Glyph name="undo" />
        </button>
        <button
          class="quiet square"
          aria-label="Redo"
          title="Redo it (Ctrl Shift Z)"
          onClick={() => void redo()}
        >
          <Glyph name="redo" />
        </button>
        <button
          class="quiet square key"
          popovertarget="time-key"
          aria-label="Timeline legend"
          title="What the timeline’s marks mean"
        >
          <Glyph name="key" />
        </button>
      </div>
      <div class="time-buttons">
        <Jump />
        <Diagram />
        <Branches />
        {room.value === 'phone' ? null : <Split />}
      </div>
    </>
  );
}

/** The current branch, as last fetched. */
const branch = (): BranchView | undefined =>
  timeline.value?.branches.find(({ number }) => number === timeline.value?.current);

/** A link or a reload brings actions that the run has yet to reach. The line goes up to the last of them. */
const endOf = (shown: Frame | null): number => Math.max(shown?.end ?? 0, actions.value.at(-1)?.at ?? 0);

/** The time that the track spans, in µs. */
export const trackDuration = computed(() =>
  lineDuration(endOf(slowFrame.value), (settings.value?.end_ms ?? Infinity) * 1000),
);

function Track() {
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box).value;
  const pointed = usePointed();
  const all = trackDuration;
  // Signals update these attributes directly, so the track does not render again as time advances.
  const now = useComputed(() => Math.round((slowFrame.value?.now ?? 0) / 1000));
  const end = useComputed(() => Math.round(endOf(slowFrame.value) / 1000));
  const text = useComputed(() => `${ms(slowFrame.value?.now ?? 0)} of ${ms(endOf(slowFrame.value))} ms`);
  const timeAt = (event: PointerEvent): number =>
    timeUnder(event, box.current!, all.peek(), endOf(frame.peek()));
  const drag = useDrag();
  const run = branch();
  return (
    <div
      ref={box}
      class="track"
      role="slider"
      tabIndex={0}
      aria-label="Time"
      aria-valuemin={0}
      aria-valuemax={end}
      aria-valuenow={now}
      aria-valuetext={text}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        drag.to(timeAt(event));
      }}
      onPointerMove={(event) => {
        pointed.hover(timeAt(event));
        if (event.currentTarget.hasPointerCapture(event.pointerId)) drag.to(timeAt(event));
      }}
      onPointerLeave={pointed.leave}
      onKeyDown={(event) => {
        const to = keyed(event.key, all.peek());
        if (to === null) return;
        event.preventDefault();
        event.stopPropagation();
        drag.to(to);
      }}
    >
      <Elapsed all={all.value} width={width}>
        {run && <Terms branch={run} all={all.value} width={width} />}
      </Elapsed>
      {run && width > 0 ? (
        <Marks {...{ branch: run, captions: captions.value, all: all.value, width }} height={24} />
      ) : null}
      <StartMark all={all.value} width={width} />
      <Playhead all={all.value} width={width} />
      {run && pointed.at !== null ? (
        <HoverCard
          {...{ branch: run, captions: captions.value, at: pointed.at, all: all.value, width }}
          close={pointed.close}
        />
      ) : null}
    </div>
  );
}

/** Seeks one position at a time, then continues with the latest requested one. */
function useDrag(): { to(at: number): void } {
  const state = useRef({ going: false, wanted: null as number | null });
  const go = async (): Promise<void> => {
    const now = state.current;
    if (now.going) return;
    now.going = true;
    while (now.wanted !== null) {
      const at = now.wanted;
      now.wanted = null;
      await goTo(at);
    }
    now.going = false;
  };
  return {
    to(at) {
      state.current.wanted = at;
      void go();
    },
  };
}

/** The time that a slider key moves to. Arrows move by 1% of the line. */
function keyed(key: string, all: number): number | null {
  const now = frame.peek()?.now ?? 0;
  const end = endOf(frame.peek());
  const to = {
    ArrowLeft: now - all / 100,
    ArrowDown: now - all / 100,
    ArrowRight: now + all / 100,
    ArrowUp: now + all / 100,
    PageDown: now - all / 10,
    PageUp: now + all / 10,
    Home: 0,
    End: end,
  }[key];
  return to === undefined ? null : clamped(to, end);
}

interface LineScale {
  /** The line's duration in µs, and its width in px. */
  all: number;
  width: number;
}

/** A position rounded to half pixels, so that smaller movements cause no DOM update. */
const placeOf = (at: number, { all, width }: LineScale): number => Math.round((at / all) * width * 2) / 2;

function Elapsed({ children, ...along }: LineScale & { children: ComponentChildren }) {
  return (
    <i class="ran" style={{ width: `${placeOf(slowFrame.value?.end ?? 0, along)}px` }}>
      {children}
    </i>
  );
}

function StartMark(along: LineScale) {
  const mark = startMark.value;
  if (mark === null) return null;

  const left = placeOf(mark.at, along);
  return (
    <i
      class="start-mark"
      data-label={mark.label}
      data-late={left > along.width / 2}
      style={{ left: `${left}px` }}
    />
  );
}

/** The playhead. It stops at the end of the line until the line grows. */
function Playhead(along: LineScale) {
  const index = Math.min(placeOf(slowFrame.value?.now ?? 0, along), along.width);
  return <i class="head" style={{ left: `${index}px` }} />;
}

function Jump() {
  const { name } = LANDMARKS[landmark.value];
  return (
    <div class="jump" role="group" aria-label="Jump">
      <button
        class="quiet square"
        aria-label={`Previous ${name}`}
        title={`Previous ${name} ([)`}
        onClick={() => void jumpTo(true)}
      >
        <Glyph name="back" />
      </button>
      <Select<Landmark>
        bare
        label="What to jump to"
        value={landmark.value}
        options={(Object.keys(LANDMARKS) as Landmark[]).map((key) => [key, LANDMARKS[key].title])}
        set={chooseLandmark}
      />
      <button
        class="quiet square"
        aria-label={`Next ${name}`}
        title={`Next ${name} (])`}
        onClick={() => void jumpTo(false)}
      >
        <Glyph name="ahead" />
      </button>
    </div>
  );
}

function Diagram() {
  return (
    <button
      class="quiet"
      aria-expanded={isSeen('diagram')}
      aria-label="Message diagram"
      title="Message diagram: every message as an arrow (0)"
      onClick={() => toggleBottomPanel('diagram')}
    >
      <Glyph name="diagram" />
      {room.value === 'wide' ? 'Message diagram' : null}
    </button>
  );
}

function Split() {
  return (
    <button
      class="quiet square"
      aria-label="Two panels side by side"
      aria-pressed={bottomPanels.value.length > 1}
      title="Show two panels side by side, such as the diagram and the history (;)"
      onClick={splitBottomPanel}
    >
      <Glyph name="split" />
    </button>
  );
}

function Branches() {
  const many = timeline.value?.branches.length ?? 1;
  return (
    <button
      class="quiet"
      aria-expanded={isSeen('branches')}
      aria-label={`Branches: ${many}`}
      title="All branches of the run (B)"
      onClick={() => toggleBottomPanel('branches')}
    >
      <Glyph name="branches" />
      {room.value === 'phone' ? <b>{many}</b> : many > 1 ? `${many} branches` : 'Branches'}
    </button>
  );
}

/** The height of the line. */
const SIZE = 24;

export const explainMarks = (): void => document.getElementById('time-key')?.showPopover();

/** The legend of the time line, as a popover above it. */
function Legend() {
  return (
    <ul id="time-key" popover="auto" class="time-key" aria-label="Timeline legend">
      {legendMarks(SIZE).map(({ look, path, name }) => (
        <li key={look}>
          <svg class="marks" width={SIZE} height={SIZE} aria-hidden="true">
            <path class={look} d={path} />
          </svg>
          {name}
        </li>
      ))}
    </ul>
  );
}
