/** Converts between times and positions on a time line. */
import type { CaptionMoment } from '../../engine/protocol/find-protocol';
import type { Action, BranchView } from '../../engine/protocol/protocol';
import { LEADERSHIP, MARK, MARKED } from '../../engine/protocol/marks';

const STEPS = [1, 1.5, 2, 3, 5, 7.5, 10];

const MIN_DURATION_US = 500_000;

/** Longer scenarios do not get their full length at once, which would crowd their start together. In µs. */
const SHORT_SCENARIO_US = 20_000_000;

/**
 * The line's duration in µs. A short scenario gets its full length. Otherwise the line extends past the end
 * of the run and grows in steps, so that marks rarely move.
 */
export function lineDuration(end: number, scenarioEnd: number): number {
  if (end <= scenarioEnd && scenarioEnd <= SHORT_SCENARIO_US) return scenarioEnd;
  const wanted = Math.max(end * 1.02, MIN_DURATION_US);
  const unit = 10 ** Math.floor(Math.log10(wanted));
  const leap = (STEPS.find((step) => step * unit >= wanted) ?? 10) * unit;
  return end <= scenarioEnd ? Math.min(leap, scenarioEnd) : leap;
}

/** All marks of one kind as an SVG path, at most one per pixel. */
export interface Drawn {
  look: string;
  path: string;
}

interface MarkStyle {
  what: number;
  /** The CSS class. */
  look: string;
  /** The text shown on hover. */
  name: string;
  /** The SVG path of a mark from `x` to `to`, on a line of this height. */
  shape(x: number, to: number, height: number): string;
}

const across = (x: number, _: number, height: number): string => `M${x} 1v${height - 2}`;

/** In drawing order: more important marks come later, on top. */
const MARK_STYLES: readonly MarkStyle[] = [
  {
    what: MARKED.STALL,
    look: 'stall',
    name: 'nothing is committed or answered',
    shape: (x, to, height) => `M${x} ${height - 2}H${to}`,
  },
  { what: MARKED.HEAL, look: 'heal', name: 'links are healed', shape: across },
  { what: MARKED.CUT, look: 'cut', name: 'links are cut', shape: across },
  {
    what: MARKED.RESTART,
    look: 'restart',
    name: 'a restart',
    shape: (x) => `M${x - 3} 6a3 3 0 1 0 6 0a3 3 0 1 0-6 0`,
  },
  { what: MARKED.CRASH, look: 'crash', name: 'a crash', shape: (x) => `M${x - 3} 3l6 6m0-6l-6 6` },
  { what: MARKED.PAUSE, look: 'host-pause', name: 'a freeze', shape: (x) => `M${x - 2} 2v8m4 0v-8` },
  { what: MARKED.RESUME, look: 'host-resume', name: 'a freeze ends', shape: (x) => `M${x - 2} 2l5 4l-5 4` },
  { what: MARKED.CLOCK, look: 'host-clock', name: 'a clock changes', shape: (x) => `M${x - 3} 2h6l-6 8h6z` },
  { what: MARKED.DISK, look: 'host-disk', name: 'a disk loses data', shape: (x) => `M${x - 3} 1h6v10h-6z` },
  {
    what: MARKED.ELECTION,
    look: 'election',
    name: 'a leader is elected',
    shape: (x) => `M${x} 2l4 7h-8z`,
  },
  {
    what: MARKED.VIOLATION,
    look: 'violation',
    name: 'an invariant is violated',
    shape: (x, _, height) => `M${x - 1} 0h3v${height}h-3z`,
  },
];

export const styleOf = (what: number): MarkStyle | undefined =>
  MARK_STYLES.find((shown) => shown.what === what);

/** The paths of all marks, in drawing order. */
export function drawMarks(marks: Float64Array, all: number, width: number, height: number): Drawn[] {
  const paths = new Map<number, string>();
  const taken = new Set<number>();
  for (let at = 0; at < marks.length; at += MARK.STRIDE) {
    const what = marks[at + MARK.WHAT]!;
    // The clock is beside the line's end.
    if (marks[at + MARK.AT]! > all) continue;
    const from = Math.round((marks[at + MARK.AT]! / all) * width);
    const to = Math.min(Math.round((marks[at + MARK.UNTIL]! / all) * width), width);
    // Any number of marks can share a pixel. Draw only one.
    if (what !== MARKED.STALL && taken.size === taken.add(from * 16 + what).size) continue;
    const drawn = styleOf(what)?.shape(from, Math.max(to, from + 1), height) ?? '';
    paths.set(what, (paths.get(what) ?? '') + drawn);
  }
  return MARK_STYLES.flatMap(({ what, look }) => {
    const path = paths.get(what);
    return path === undefined ? [] : [{ look, path }];
  });
}

const MARKS_OF_ACTIONS: Partial<Record<Action['do'], number>> = {
  crash: MARKED.CRASH,
  crash_region: MARKED.CRASH,
  restart: MARKED.RESTART,
  isolate: MARKED.CUT,
  isolate_region: MARKED.CUT,
  partition: MARKED.CUT,
  cut: MARKED.CUT,
  heal: MARKED.HEAL,
  pause: MARKED.PAUSE,
  resume: MARKED.RESUME,
  clock: MARKED.CLOCK,
  wipe: MARKED.DISK,
  corrupt: MARKED.DISK,
  restore: MARKED.DISK,
};

/** A branch's marks, and those of the actions that it has not reached, as after a reload. */
export function marksWithLaterActions({ marks, actions, end }: BranchView): Float64Array {
  const later = actions.flatMap(({ at, action }) => {
    const kind = action.do === 'fault' && action.kind !== 'slow_disk' ? action.kind : action.do;
    const what = MARKS_OF_ACTIONS[kind];
    return at > end && what !== undefined ? [what, at, at, 0] : [];
  });
  return later.length === 0 ? marks : Float64Array.from([...marks, ...later]);
}

export interface TermBand {
  term: number;
  /** In px. */
  left: number;
  width: number;
}

/** A band for each leadership, however short. At most one starts in each pixel. */
export function termBands(leaderships: ArrayLike<number>, all: number, width: number): TermBand[] {
  const placeOf = (time: number) => Math.min(Math.round((time / all) * width), width);

  const bands: TermBand[] = [];
  for (let at = 0; at < leaderships.length; at += LEADERSHIP.STRIDE) {
    const from = leaderships[at + LEADERSHIP.FROM]!;
    if (from > all) break;

    const left = placeOf(from);
    const right = placeOf(leaderships[at + LEADERSHIP.UNTIL]!);
    if (bands.at(-1)?.left === left) bands.pop();
    bands.push({ term: leaderships[at + LEADERSHIP.TERM]!, left, width: Math.max(right - left, 1) });
  }
  return bands;
}

/** The legend: a sample of each mark, with its meaning. */
export function legendMarks(height: number): (Drawn & { name: string })[] {
  const [middle, end] = [height / 2, height - 2];
  const marks = MARK_STYLES.map(({ what, look, name, shape }) => ({
    look,
    name,
    path: what === MARKED.STALL ? shape(2, end, height) : shape(middle, middle, height),
  }));
  return [
    ...marks.reverse(),
    { look: 'action', name: 'your action', path: drawActions([{ at: 1 }], 2, height, height) },
    { look: 'says', name: 'a caption', path: drawCaptions([{ at: 1, text: '' }], 2, height, height) },
  ];
}

/** The user's actions, as diamonds along the lower edge. */
export function drawActions(
  actions: readonly { at: number }[],
  all: number,
  width: number,
  height: number,
): string {
  const places = new Set(actions.flatMap(({ at }) => (at > all ? [] : Math.round((at / all) * width))));
  return [...places].map((x) => `M${x} ${height - 9}l4 4l-4 4l-4-4z`).join('');
}

/** Captions, including future ones, as speech bubbles along the lower edge. */
export function drawCaptions(
  captions: readonly CaptionMoment[],
  all: number,
  width: number,
  height: number,
): string {
  const known = captions.flatMap(({ at }) => (at === null || at > all ? [] : Math.round((at / all) * width)));
  return [...new Set(known)].map((x) => `M${x - 5} ${height - 11}h10v6h-4l-3 3v-3h-3z`).join('');
}

/** The time under the pointer, at most `end`. */
export function timeUnder(event: MouseEvent, line: HTMLElement, all: number, end: number): number {
  const { left, width } = line.getBoundingClientRect();
  return clamped(((event.clientX - left) / Math.max(width, 1)) * all, end);
}

export const clamped = (at: number, end: number): number => Math.round(Math.min(Math.max(at, 0), end));
