/** The runs that the reader has left, as she left them. Their entries in the browser's history may have older copies. */
import { needsEntry, type KeptRun } from './own-runs';

/** Browsers keep no more entries than this. */
const MAX_LEFT_RUNS = 50;

export class LeftRuns {
  /** By ID, in the order in which they were left. */
  readonly #runs: Map<number, KeptRun>;
  readonly #store: (runs: readonly KeptRun[]) => void;

  /** `store` keeps the runs through a reload. */
  constructor(runs: readonly KeptRun[], store: (runs: readonly KeptRun[]) => void) {
    this.#runs = new Map(runs.map((kept) => [kept.id, kept]));
    this.#store = store;
  }

  get all(): KeptRun[] {
    return [...this.#runs.values()];
  }

  find(id: number | undefined): KeptRun | undefined {
    return id === undefined ? undefined : this.#runs.get(id);
  }

  /** Adds the run as the newest one. */
  keep(kept: KeptRun): void {
    this.#runs.delete(kept.id);
    this.#runs.set(kept.id, kept);
    this.save();
  }

  /** Makes a run known that is about to be opened. Nothing is saved, because its entry has it. */
  expect(kept: KeptRun): void {
    this.#runs.set(kept.id, kept);
  }

  forget(id: number): void {
    if (this.#runs.delete(id)) this.save();
  }

  /** If there are too many, the runs that are not her own go first, and then the oldest. */
  save(): void {
    const runs = this.all;
    const spare = runs.filter((kept) => !needsEntry(kept));
    const excess = Math.max(runs.length - MAX_LEFT_RUNS, 0);

    for (const { id } of new Set([...spare, ...runs].slice(0, excess))) this.#runs.delete(id);
    this.#store(this.all.filter(({ run }) => run !== null));
  }
}
