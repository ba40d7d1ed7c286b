/** Records what the watched sites do in a replay. `python/_playground/facts.py` does the same for Python. */
import type { ReplayWatch } from '../../core/pkg/raft_debugger.js';
import type { RecordedIndex, RecordedPass, RecordedSites, SiteRecorder } from '../replay/watchable';
import { indexHooks } from './indexes';
import { localsOf } from './lines';
import type { Frame } from './observer';
import type { SiteList } from './sites';
import { textOf } from './variables';

type Values = [name: string, text: string][];
type Pass = RecordedPass & { values: Values };

interface Tally {
  count: number;
  last: Pass;
  /** A loop can have both outcomes in one step, so the time does not tell which came last. */
  order: number;
}

/** An endless loop is counted to its end, but its values are only read this often in one step. */
const MAX_READS_PER_STEP = 200_000;

function depthOf(frame: Frame): number {
  let depth = 0;
  for (let { caller } = frame; caller !== null; { caller } = caller) depth += 1;
  return depth;
}

export class Recorder implements SiteRecorder {
  readonly list: SiteList;
  readonly #watch: ReplayWatch;
  readonly #counted: Set<number>;
  readonly #traced: Set<number>;
  /** By site, and then by outcome. */
  readonly #tallies: Map<boolean | undefined, Tally>[];
  /** The statement that each frame is in, with the sides of its current comparison. */
  readonly #open = new WeakMap<Frame, { pass: Pass; sides: Values }>();
  readonly #passes: Pass[] = [];
  readonly #badIndexes = new Map<number, RecordedIndex>();
  #dropped = 0;
  #order = 0;
  #label = '';
  #readsLeft = 0;

  constructor(list: SiteList, watch: ReplayWatch) {
    this.list = list;
    this.#watch = watch;
    this.#traced = new Set(watch.step === undefined ? watch.trace : list.sites.keys());
    this.#counted = new Set([...watch.count, ...this.#traced]);
    this.#tallies = list.sites.map(() => new Map<boolean | undefined, Tally>());
  }

  setLabel(label: string): void {
    this.#label = label;
    this.#readsLeft = MAX_READS_PER_STEP;
  }

  finish(): RecordedSites {
    const tallies = this.#tallies
      .flatMap((byOutcome) => [...byOutcome])
      .sort(([, one], [, other]) => one.order - other.order)
      .map(([outcome, { count, last }]) => {
        const { site, label, values, tests } = last;
        return { site, label, values, count, tests, ...(outcome !== undefined && { outcome }) };
      });
    const indexes = [...this.#badIndexes.values()];
    return { tallies, indexes, passes: this.#passes.slice(-this.#watch.keep), dropped: this.#dropped };
  }

  /** A statement or a call begins. */
  reach(frame: Frame): void {
    this.#open.delete(frame);
    if (this.#label === '') return;

    for (const site of this.list.byStart.get(frame.site.start) ?? []) {
      if (!this.#counted.has(site)) continue;

      const pass = { site, label: this.#label, values: this.#locals(frame, site), tests: [] };
      this.#open.set(frame, { pass, sides: [] });
      this.#count(pass);
      if (this.#traced.has(site)) this.#keep(Object.assign(pass, { depth: depthOf(frame) }));
    }
  }

  /** What the wrappers of `SiteList` call. Each returns the program's value unchanged. */
  readonly hooks = {
    ...indexHooks(this.#badIndexes, () => this.#label),

    result: (frame: Frame, name: string, value: unknown): unknown => {
      this.#open.get(frame)?.pass.values.push([name, this.#textOf(value)]);
      return value;
    },

    update: (frame: Frame, name: string, change: number, before: unknown): unknown => {
      if (typeof before === 'number') this.hooks.result(frame, name, before + change);
      return before;
    },

    side: (frame: Frame, value: unknown): unknown => {
      this.#open.get(frame)?.sides.push(['side', this.#textOf(value)]);
      return value;
    },

    test: (frame: Frame, site: number, value: unknown): unknown => {
      const open = this.#open.get(frame);
      if (!open) return value;

      const values = open.sides.length > 0 ? open.sides.splice(0) : this.#locals(frame, site);
      if (typeof value !== 'boolean') values.push(['value', this.#textOf(value)]);

      const test = { site, label: this.#label, outcome: Boolean(value), values, tests: [] };
      this.#count(test);
      open.pass.tests.push(test);
      return value;
    },

    decide: (frame: Frame, value: unknown): unknown => {
      const pass = this.#open.get(frame)?.pass;
      if (!pass) return value;

      this.#tallies[pass.site]!.get(undefined)!.count -= 1;
      pass.outcome = Boolean(value);
      this.#count(pass);
      return value;
    },
  };

  #textOf(value: unknown): string {
    return typeof value !== 'object' || this.#readsLeft-- > 0 ? textOf(value) : '…';
  }

  #locals(frame: Frame, site: number): Values {
    const names = this.list.reads[site]!;
    return names.length > 0 && this.#readsLeft-- > 0 ? localsOf(frame, names) : [];
  }

  #count(last: Pass): void {
    const byOutcome = this.#tallies[last.site]!;
    const count = (byOutcome.get(last.outcome)?.count ?? 0) + 1;
    byOutcome.set(last.outcome, { count, last, order: this.#order++ });
  }

  #keep(pass: Pass): void {
    const { step, keep } = this.#watch;
    if (step !== undefined && this.#passes.length === keep) this.#dropped += 1;
    else if (this.#passes.push(pass) > 2 * keep) this.#passes.splice(0, keep);
  }
}
