/** The tree of a run's branches, with undo and redo. `Simulator` and `Player` share it, and each replays in its own way. */
import type { BranchView, Stamped } from '../protocol/protocol';
import type { Branch, RunMoment, Reply } from '../protocol/requests';

export type { Branch, RunMoment };

export const BEGINNING: RunMoment = { now: 0, processed: 0 };

const LONGEST_NAME = 60;

/** `Data` is what the engine keeps of each branch. `done` counts the actions of the current branch that have run. */
export class Branches<Data> {
  /** By number. The first branch is 0. */
  readonly all = new Map<number, Branch & Data>();
  current: Branch & Data;
  onDelete: (branch: Branch & Data) => void = () => undefined;
  #made = 1;

  constructor(actions: readonly Stamped[], data: Data) {
    const sorted = actions.toSorted((one, other) => one.at - other.at);
    this.current = { ...data, number: 0, parent: null, from: BEGINNING, actions: sorted };
    this.all.set(0, this.current);
  }

  /** Replaces all branches with those of an earlier run. */
  restore(branches: readonly (Branch & Data)[], current: number): void {
    this.all.clear();
    for (const branch of branches) this.all.set(branch.number, branch);
    this.current = this.all.get(current)!;
    this.#made = Math.max(...this.all.keys()) + 1;
  }

  /** The branch on which a moment of the current one lies: an ancestor, if the moment is before the branch began. */
  at(moment: RunMoment): Branch & Data {
    let branch = this.current;
    while (branch.parent !== null && !isUpTo(branch.from, moment)) branch = this.all.get(branch.parent)!;
    return branch;
  }

  /** Starts a branch that keeps the first `actionCount` actions, and makes it the current one. */
  fork(from: RunMoment, actionCount: number, data: Data): void {
    const [parent, actions] = [this.at(from).number, this.current.actions.slice(0, actionCount)];
    this.current = { ...data, number: this.#made++, parent, from, actions };
    this.all.set(this.current.number, this.current);
  }

  /** Records an action that has run. From then on, redo no longer finds what was undone before. */
  record(stamped: Stamped): void {
    this.current.actions = [...this.current.actions, stamped];
    delete this.current.undone;
  }

  /** Starts a branch without actions. Redo brings them back. */
  restart(data: Data): void {
    const left = this.current;
    this.fork(BEGINNING, 0, data);
    this.current.undone = left.number;
  }

  /** Starts a branch without the last action that has run. Repeated undos share one branch. */
  undo(from: RunMoment, done: number, data: Data): void {
    const left = this.current;
    const earlier = left.actions.length === done && !this.#hasChildren(left) ? left.undone : undefined;
    this.fork(from, done - 1, data);
    this.current.undone = earlier ?? left.number;
    if (earlier !== undefined) this.delete(left.number);
  }

  /** Finds the action that was undone, or else the next one. `go` must make its branch the current one. */
  redo(done: number, go: (at: number, branch: Branch & Data) => void): boolean {
    const left = this.current;
    const branch = (left.actions.length === done && this.all.get(left.undone ?? -1)) || left;
    const next = branch.actions[done];
    if (next === undefined) return false;
    go(next.at, branch);
    if (!this.#hasChildren(left)) this.delete(left.number);
    return true;
  }

  rename(number: number, name: string): void {
    const branch = this.all.get(number);
    if (branch !== undefined) branch.name = name.slice(0, LONGEST_NAME);
  }

  /** Deletes a branch, unless it is the first or the current one. Its children move to its parent. */
  delete(number: number): void {
    const branch = this.all.get(number);
    if (branch === undefined || branch.parent === null || branch === this.current) return;
    this.all.delete(number);
    for (const other of this.all.values()) {
      if (other.parent === number) {
        other.parent = branch.parent;
        if (isUpTo(branch.from, other.from)) other.from = branch.from;
      }
      if (other.undone === number) delete other.undone;
    }
    this.onDelete(branch);
  }

  /** The reply that lists all branches. */
  reply(extent: (branch: Data) => Pick<BranchView, 'end' | 'marks' | 'leaderships'>): Reply {
    const branches = Array.from(this.all.values(), (branch) => {
      const { number, parent, from, actions, name } = branch;
      return {
        number,
        parent,
        from: from.now,
        actions,
        ...extent(branch),
        ...(name !== undefined && { name }),
      };
    });
    return { type: 'timeline', timeline: { current: this.current.number, branches } };
  }

  #hasChildren({ number }: Branch): boolean {
    return [...this.all.values()].some(({ parent }) => parent === number);
  }
}

export function isUpTo(one: RunMoment, other: RunMoment): boolean {
  return one.now <= other.now && one.processed <= other.processed;
}
