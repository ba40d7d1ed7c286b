/**
 * A notable event or period in a run: a `MARKED`, its start, and its end, which equals the start for an event.
 * An election also has the term that was won, or 0 if that is unknown.
 *
 * To add a kind, add a line to `add_marks` in `crate/src/wasm/views/hosts.rs`, one to `MARKED`, and one to `MARK_STYLES` in
 * `panels/timeline/scale.ts`.
 */
export const MARK = { WHAT: 0, AT: 1, UNTIL: 2, TERM: 3, STRIDE: 4 } as const;

/** A time in which one replica was the newest leader. `UNTIL` is Infinity while it lasts. */
export const LEADERSHIP = { TERM: 0, FROM: 1, UNTIL: 2, STRIDE: 3 } as const;

export const MARKED = {
  ELECTION: 0,
  CRASH: 1,
  RESTART: 2,
  CUT: 3,
  HEAL: 4,
  STALL: 5,
  VIOLATION: 6,
  PAUSE: 7,
  RESUME: 8,
  CLOCK: 9,
  DISK: 10,
} as const;
