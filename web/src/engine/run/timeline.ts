import { BEGINNING, isUpTo, type Branch, type Branches, type RunMoment } from './branches';
import type { Core } from '../core/core';
import type { Stamped } from '../protocol/protocol';
import type { Extent } from '../protocol/requests';
import type { QueueState, Queue } from './queue';

/**
 * Events between two checkpoints at first, and the most checkpoints of a branch. If it gets
 * more, every other one is dropped.
 */
const APART = 4096;
const MAX_CHECKPOINTS = 96;

/**
 * Going to a moment leaves a checkpoint at most `NEAR` events before it. The last `VISITED` of these are kept.
 */
const NEAR = 2048;
const VISITED = 8;

/** A saved moment: going there runs nothing. */
interface Checkpoint {
  /** Its number in the core; null for the start, which needs none. */
  number: number | null;
  held: QueueState;
}

/** What a `Timeline` keeps of a branch. */
export interface Checkpoints extends Extent {
  /** After `from`, in order of time. */
  checkpoints: Checkpoint[];
  /** Events between two checkpoints. */
  apart: number;
}

/**
 * Moves a run along its branches, with checkpoints.
 *
 * Going to a moment restores the nearest checkpoint before it and replays the rest, which gives the same events. A
 * checkpoint is a clone in the core, which shares most of its data, and the queue's records in flight. Each branch
 * has a bounded number of them, so they lie further apart on longer branches.
 */
export class Timeline {
  readonly branches: Branches<Checkpoints>;
  readonly #core: Core;
  readonly #queue: Queue;
  readonly #beginning: Checkpoint;
  /** Checkpoints shortly before the moments visited last: people step back from there, or return. */
  #visited: (Checkpoint & { branch: number })[] = [];

  /** Expects a run at its start. The branches may come from an earlier run. */
  constructor(core: Core, queue: Queue, branches: Branches<Checkpoints>) {
    this.#core = core;
    this.#queue = queue;
    this.branches = branches;
    for (const branch of branches.all.values()) branch.checkpoints = [];
    branches.onDelete = ({ number, checkpoints }) => {
      const visited = this.#visited.filter(({ branch }) => branch === number);
      for (const checkpoint of [...checkpoints, ...visited]) this.#forget(checkpoint);
      this.#visited = this.#visited.filter(({ branch }) => branch !== number);
    };
    this.#beginning = { number: null, held: queue.save() };
    this.#schedule();
  }

  get branch(): Branch & Checkpoints {
    return this.branches.current;
  }

  /** Records how far the run has come, and saves a checkpoint every so many events. */
  follow(): void {
    const { branch } = this;
    const { now, processed } = this.#queue;
    if (processed < branch.end.processed || now < branch.end.now) return;
    branch.end = { now, processed };
    const last = branch.checkpoints.at(-1)?.held ?? branch.from;
    if (processed - last.processed >= branch.apart) this.#addCheckpoint();
  }

  /** Whether the branch was run further than now. */
  get isPast(): boolean {
    return this.#queue.now < this.branch.end.now || this.#queue.processed < this.branch.end.processed;
  }

  /**
   * Adds an action to the script, to run next. If the branch goes on from here, since it was run further or has
   * actions ahead (as a link brings them), the action starts a new branch, once the core has accepted it.
   */
  act(stamped: Stamped): void {
    const done = this.#core.added_done();
    this.#put(stamped);
    if (!this.isPast && this.branch.actions.length === done) return;
    this.#leave((here) => this.branches.fork(here, done, startingAt(here)));
    this.#put(stamped);
  }

  /** Goes to a moment of a branch. */
  seek(moment: RunMoment, to = this.branch): void {
    this.mark();
    const here = this.#queue;
    const nearest = this.#nearest(moment, to);
    const ahead = to === this.branch && isUpTo(here, moment) && nearest.held.processed <= here.processed;
    this.branches.current = to;
    if (!ahead) this.#restore(nearest);
    this.#runTo(moment);
    this.follow();
  }

  /** Goes to the start, on a branch without actions. */
  restart(): void {
    this.seek(BEGINNING);
    if (this.branch.actions.length > 0) this.#leave(() => this.branches.restart(startingAt(BEGINNING)));
  }

  /** Goes to right before the last action so far, on a branch without it. Returns false if there was no action. */
  undo(): boolean {
    const done = this.#core.added_done();
    const last = this.branch.actions[done - 1];
    if (last === undefined) return false;
    this.seek({ now: Math.max(last.at - 1, 0), processed: last.at === 0 ? 0 : Infinity });
    this.#leave((here) => this.branches.undo(here, done, startingAt(here)));
    return true;
  }

  redo(): boolean {
    return this.branches.redo(this.#core.added_done(), (now, to) =>
      this.seek({ now, processed: Infinity }, to),
    );
  }

  /**
   * Collects the current branch's notable events. This only works at its end, since the core's trace stops at the
   * current moment. It reads the whole trace, so it is skipped if nothing has happened since the last time.
   */
  mark(): void {
    const { branch } = this;
    if (this.isPast || (branch.marks !== null && isUpTo(branch.end, branch.marks.upTo))) return;
    branch.marks = {
      upTo: branch.end,
      packed: this.#core.marks(this.#queue.now),
      leaderships: this.#core.leaderships(),
    };
  }

  /** Calls `look`, which may go to other moments, and comes back to the current one. */
  aside<T>(look: () => T): T {
    const { branch } = this;
    const here = this.#save();
    try {
      return look();
    } finally {
      this.branches.current = branch;
      this.#restore(here);
      this.#forget(here);
    }
  }

  /** The last checkpoint up to a moment, on the branch or its ancestors. */
  #nearest(moment: RunMoment, { number, parent, from, checkpoints }: Branch & Checkpoints): Checkpoint {
    const visited = this.#visited.filter(({ branch }) => branch === number);
    const latest = [...checkpoints, ...visited]
      .filter(({ held }) => isUpTo(held, moment))
      .reduce<Checkpoint | null>(
        (last, one) => (one.held.processed > (last?.held.processed ?? -1) ? one : last),
        null,
      );
    if (latest !== null || parent === null) return latest ?? this.#beginning;
    return this.#nearest(isUpTo(from, moment) ? from : moment, this.branches.all.get(parent)!);
  }

  /** Runs on to a moment, or until nothing is left to happen. A violation does not stop it. */
  #runTo({ now, processed }: RunMoment): void {
    const queue = this.#queue;
    let near: Checkpoint | null = null;
    let next = queue.processed + NEAR;
    while (!queue.runUntil(now, Math.min(processed, next) - queue.processed) && queue.processed < processed) {
      if (queue.processed < next) continue;
      next += NEAR;
      this.follow();
      if (near !== null) this.#forget(near);
      near = this.#save();
    }
    if (near === null) return;
    this.#visited.push({ ...near, branch: this.branches.at(near.held).number });
    if (this.#visited.length > VISITED) this.#forget(this.#visited.shift()!);
  }

  #save(): Checkpoint {
    return { number: this.#core.save(), held: this.#queue.save() };
  }

  #restore({ number, held }: Checkpoint): void {
    if (number === null) this.#core.rewind();
    else this.#core.restore(number);
    this.#queue.restore(held);
    this.#schedule(this.#core.added_done());
  }

  #forget({ number }: Checkpoint): void {
    if (number !== null) this.#core.forget(number);
  }

  /** Adds the actions of the branch to the script, except the first `done`. */
  #schedule(done = 0): void {
    for (const stamped of this.branch.actions.slice(done)) this.#put(stamped);
  }

  #put({ at, action, endsScript }: Stamped): void {
    this.#core.enqueue(action, at);
    if (endsScript) this.#core.end_script(at);
  }

  /** Calls `fork`, which starts a branch here, and replays it: the script still has the other branch's next actions. */
  #leave(fork: (here: RunMoment) => void): void {
    const here = { now: this.#queue.now, processed: this.#queue.processed };
    fork(here);
    this.#restore(this.#nearest(here, this.branch));
    this.#runTo(here);
  }

  #addCheckpoint(): void {
    const { branch } = this;
    branch.checkpoints.push(this.#save());
    if (branch.checkpoints.length <= MAX_CHECKPOINTS) return;
    const [retained, released]: [Checkpoint[], Checkpoint[]] = [[], []];
    branch.checkpoints.forEach((checkpoint, nth) => (nth % 2 === 0 ? retained : released).push(checkpoint));
    for (const checkpoint of released) this.#forget(checkpoint);
    branch.checkpoints = retained;
    branch.apart *= 2;
  }
}

/** The data of a new branch. */
export const startingAt = (end: RunMoment): Checkpoints => ({
  end,
  marks: null,
  checkpoints: [],
  apart: APART,
});
