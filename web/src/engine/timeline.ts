import type { Core } from './core';
import type { Stamped } from './protocol';
import type { Held, Queue } from './queue';

/** A moment of a run: a time, and the number of events so far, since several may share a time. */
export interface Moment {
  now: number;
  processed: number;
}

export const BEGINNING: Moment = { now: 0, processed: 0 };

/**
 * Events between two checkpoints at first, and the most checkpoints of a branch. If it gets
 * more, every other one is dropped.
 */
const APART = 4096;
const MOST = 96;

/**
 * Going to a moment leaves a checkpoint at most `NEAR` events before it. The last `VISITED` of these are kept.
 */
const NEAR = 2048;
const VISITED = 8;

/** A saved moment: going there runs nothing. */
interface Checkpoint {
  /** Its number in the core; null for the start, which needs none. */
  number: number | null;
  held: Held;
}

/** One course that a run took, with everything that was done to it from the start. */
export interface Branch {
  number: number;
  /** The branch that it left, and where; null for the first branch. */
  parent: number | null;
  from: Moment;
  /** How far it has been run. */
  end: Moment;
  actions: Stamped[];
  /** The name that a person gave it. */
  name?: string;
  /** If this branch was made by undo: the branch that has the undone action. */
  undone?: number;
  /** What stands out, and up to which moment that is known. */
  marks: { upTo: Moment; packed: Float64Array } | null;
  /** After `from`, in order of time. */
  checkpoints: Checkpoint[];
  /** Events between two checkpoints. */
  apart: number;
}

/**
 * All branches of a run, with checkpoints along them.
 *
 * Going to a moment restores the nearest checkpoint before it and replays the rest, which gives the same events. A
 * checkpoint is a clone in the core, which shares most of its data, and the queue's records in flight. Each branch
 * has a bounded number of them, so they lie further apart on longer branches.
 */
export class Timeline {
  /** By number. The first branch is 0. */
  readonly branches = new Map<number, Branch>();
  current: number;

  readonly #core: Core;
  readonly #queue: Queue;
  readonly #beginning: Checkpoint;
  /** Checkpoints shortly before the moments visited last: people step back from there, or return. */
  readonly #visited: (Checkpoint & { branch: number })[] = [];
  #numbers = 0;

  /** Expects a run at its start. The branches and the number of the current one may come from an earlier run. */
  constructor(core: Core, queue: Queue, branches: Iterable<Branch>, current = 0) {
    this.#core = core;
    this.#queue = queue;
    for (const branch of branches) this.#add({ ...branch, checkpoints: [] }, branch.number);
    this.#beginning = { number: null, held: queue.save() };
    this.current = current;
    this.#schedule();
  }

  get branch(): Branch {
    return this.branches.get(this.current)!;
  }

  /** Records how far the run has come, and saves a checkpoint every so many events. */
  follow(): void {
    const { branch } = this;
    const { now, processed } = this.#queue;
    if (processed < branch.end.processed || now < branch.end.now) return;
    branch.end = { now, processed };
    const last = branch.checkpoints.at(-1)?.held ?? branch.from;
    if (processed - last.processed >= branch.apart) this.#keep();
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
    this.#leave(done);
    this.#put(stamped);
  }

  /** Records an action that has run. From then on, redo no longer finds what was undone before. */
  acted(stamped: Stamped): void {
    const { branch } = this;
    branch.actions = [...branch.actions, stamped];
    delete branch.undone;
  }

  /** Goes to a moment of a branch. */
  seek(moment: Moment, to = this.current): void {
    this.mark();
    const here = this.#queue;
    const kept = this.#nearest(moment, to);
    const ahead = to === this.current && isUpTo(here, moment) && kept.held.processed <= here.processed;
    this.current = to;
    if (!ahead) this.#restore(kept);
    this.#runTo(moment);
    this.follow();
  }

  /** Goes to the start, on a branch without actions. */
  restart(): void {
    const { current, branch } = this;
    this.seek(BEGINNING);
    if (branch.actions.length === 0) return;
    this.#leave(0);
    this.branch.undone = current;
  }

  /**
   * Goes to right before the last action so far, on a branch without that action. The branch that it leaves keeps it.
   * Returns false if there was no action.
   */
  undo(): boolean {
    const done = this.#core.added_done();
    const last = this.branch.actions[done - 1];
    if (last === undefined) return false;
    const { current, branch } = this;
    // If nothing happened on this branch since it was made by undo, the new branch replaces it.
    const again =
      branch.undone !== undefined && branch.actions.length === done && !this.#hasBranches(current);
    this.seek({ now: Math.max(last.at - 1, 0), processed: last.at === 0 ? 0 : Infinity });
    this.#leave(done - 1);
    this.branch.undone = again ? branch.undone! : current;
    if (again) this.delete(current);
    return true;
  }

  /** Does again what was undone, or goes to the next action. Returns false if there is none. */
  redo(): boolean {
    const { current, branch } = this;
    const done = this.#core.added_done();
    const undone = branch.actions.length === done ? branch.undone : undefined;
    const next = this.branches.get(undone ?? current)!.actions[done];
    if (next === undefined) return false;
    this.seek({ now: next.at, processed: Infinity }, undone);
    if (undone !== undefined && !this.#hasBranches(current)) this.delete(current);
    return true;
  }

  /**
   * Finds what stands out on the current branch. This only works at its end, since the core's trace stops at the
   * current moment. It reads the whole trace, so it does nothing if nothing has happened since the last time.
   */
  mark(): void {
    const { branch } = this;
    if (this.isPast || (branch.marks !== null && isUpTo(branch.end, branch.marks.upTo))) return;
    branch.marks = { upTo: branch.end, packed: this.#core.marks(this.#queue.now) };
  }

  /**
   * Deletes a branch, but not the first one nor the one on screen. Branches that left it are attached to its parent.
   */
  delete(number: number): boolean {
    const branch = this.branches.get(number);
    if (branch === undefined || branch.parent === null || number === this.current) return false;
    for (const checkpoint of branch.checkpoints) this.#forget(checkpoint);
    for (const checkpoint of this.#visited.filter((visited) => visited.branch === number)) {
      this.#forget(checkpoint);
      this.#visited.splice(this.#visited.indexOf(checkpoint), 1);
    }
    for (const other of this.branches.values()) {
      if (other.parent === number) {
        other.parent = branch.parent;
        if (isUpTo(branch.from, other.from)) other.from = branch.from;
      }
      if (other.undone === number) delete other.undone;
    }
    return this.branches.delete(number);
  }

  /** Calls `look`, which may go to other moments, and comes back to the current one. */
  aside<T>(look: () => T): T {
    const { current } = this;
    const here = this.#save();
    try {
      return look();
    } finally {
      this.current = current;
      this.#restore(here);
      this.#forget(here);
    }
  }

  #hasBranches(number: number): boolean {
    return [...this.branches.values()].some(({ parent }) => parent === number);
  }

  /** The last checkpoint up to a moment, on the branch or its ancestors. */
  #nearest(moment: Moment, at: number): Checkpoint {
    const { parent, from, checkpoints } = this.branches.get(at)!;
    const visited = this.#visited.filter(({ branch }) => branch === at);
    const kept = [...checkpoints, ...visited]
      .filter(({ held }) => isUpTo(held, moment))
      .reduce<Checkpoint | null>(
        (last, one) => (one.held.processed > (last?.held.processed ?? -1) ? one : last),
        null,
      );
    if (kept !== null || parent === null) return kept ?? this.#beginning;
    return this.#nearest(isUpTo(from, moment) ? from : moment, parent);
  }

  /** Runs on to a moment, or until nothing is left to happen. A violation does not stop it. */
  #runTo({ now, processed }: Moment): void {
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
    this.#visited.push({ ...near, branch: this.#branchAt(near.held).number });
    if (this.#visited.length > VISITED) this.#forget(this.#visited.shift()!);
  }

  /** The branch on which a moment of the current one lies: an ancestor, if the moment is before the branch began. */
  #branchAt(moment: Moment): Branch {
    let { branch } = this;
    while (branch.parent !== null && !isUpTo(branch.from, moment)) branch = this.branches.get(branch.parent)!;
    return branch;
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

  #put({ at, action }: Stamped): void {
    this.#core.enqueue(JSON.stringify(action), at);
  }

  /** Starts a branch here, with the first `actions` actions of the current one. */
  #leave(actions: number): void {
    const { now, processed } = this.#queue;
    const from = { now, processed };
    const parent = this.#branchAt(from);
    const done = this.branch.actions.slice(0, actions);
    this.current = this.#add({ ...newBranch(done), parent: parent.number, from, end: from });
    // The script still has the next actions of the other branch.
    this.#restore(this.#nearest(from, this.current));
    this.#runTo(from);
  }

  #add(branch: Omit<Branch, 'number'>, number = this.#numbers): number {
    this.branches.set(number, { ...branch, number });
    this.#numbers = Math.max(this.#numbers, number + 1);
    return number;
  }

  #keep(): void {
    const { branch } = this;
    branch.checkpoints.push(this.#save());
    if (branch.checkpoints.length <= MOST) return;
    const [kept, given]: [Checkpoint[], Checkpoint[]] = [[], []];
    branch.checkpoints.forEach((checkpoint, nth) => (nth % 2 === 0 ? kept : given).push(checkpoint));
    for (const checkpoint of given) this.#forget(checkpoint);
    branch.checkpoints = kept;
    branch.apart *= 2;
  }
}

/** A branch with these actions, none of which have run yet. */
export function newBranch(actions: readonly Stamped[]): Omit<Branch, 'number'> {
  return {
    parent: null,
    from: BEGINNING,
    end: BEGINNING,
    actions: actions.toSorted((one, other) => one.at - other.at),
    marks: null,
    checkpoints: [],
    apart: APART,
  };
}

function isUpTo(one: Moment, other: Moment): boolean {
  return one.now <= other.now && one.processed <= other.processed;
}
