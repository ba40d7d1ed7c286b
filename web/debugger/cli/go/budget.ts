/** The processor time of one `check` of Go: that of this process with its threads, and of the tests. Builds are free. */

/** Even after slow tests, each later stage gets this share of the whole. */
const MIN_SHARE = 0.1;

export class Budget {
  readonly minutes: number;
  readonly #began = process.cpuUsage();
  #testsMs = 0;

  constructor(minutes: number) {
    this.minutes = minutes;
  }

  charge(processorMs: number): void {
    this.#testsMs += processorMs;
  }

  /** Begins a stage that may use this share of what is left. The result tells whether it has. */
  allow(share: number): () => boolean {
    const wholeMs = this.minutes * 60_000;
    const before = this.#spentMs();
    const allowedMs = Math.max(share * (wholeMs - before), MIN_SHARE * wholeMs);
    return () => this.#spentMs() - before >= allowedMs;
  }

  /** Whether one run fits into the least that a stage gets. */
  isSmall(processorMs: number): boolean {
    return processorMs <= MIN_SHARE * this.minutes * 60_000;
  }

  #spentMs(): number {
    const { user, system } = process.cpuUsage(this.#began);
    return this.#testsMs + (user + system) / 1000;
  }
}
