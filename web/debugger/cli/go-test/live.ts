/** What `test` shows on standard error while it runs, and its handling of Ctrl+C. */
import { setMaxListeners } from 'node:events';
import { plain, Progress, warn } from '../../../cli/output';
import { isFailure, withPlace, type Problem } from './results';

export class Live {
  /** Which of several folders this is. */
  prefix = '';
  readonly #progress = new Progress();
  readonly #ticker = setInterval(() => this.#show(), 1000);
  readonly #interrupt = new AbortController();
  readonly #announced = new Set<string>();
  #text = '';
  #runs = { total: 0, done: 0, failed: 0, began: 0 };

  /** From now on Ctrl+C aborts `interrupt` instead of ending the process. */
  constructor() {
    process.on('SIGINT', this.#stop);
    // Each running test listens for the abort, and Node would warn of a leak from the eleventh on.
    setMaxListeners(0, this.interrupt);
  }

  get interrupt(): AbortSignal {
    return this.#interrupt.signal;
  }

  /** An empty text clears the line. */
  set(text: string): void {
    this.#text = text;
    this.#progress.clear();
    this.#show();
  }

  beginRuns(total: number): void {
    this.#runs = { total, done: 0, failed: 0, began: performance.now() };
    this.#announced.clear();
    this.set(`Running 0/${total}`);
  }

  ran(problem: Problem | undefined): void {
    const runs = this.#runs;
    runs.done++;
    if (problem && isFailure(problem)) runs.failed++;
    const seconds = (performance.now() - runs.began) / 1000;
    const left = Math.ceil((seconds / runs.done) * (runs.total - runs.done));
    const estimate =
      seconds < 3 ? '' : `, about ${left < 120 ? `${left} s` : `${Math.round(left / 60)} min`} left`;
    this.#text =
      runs.done === runs.total
        ? 'Checking that the failures replay'
        : `Running ${runs.done}/${runs.total}: ${runs.failed} failed${estimate}`;
    this.#show();
  }

  /** Tells of each test's first failure at once, since the report only comes at the end. */
  announce(test: string, seed: number, problem: Problem): void {
    if (this.#announced.has(test)) return;
    if (this.#announced.size === 0)
      warn('A test failed. The remaining runs continue; press Ctrl+C to see the results so far.');
    this.#announced.add(test);
    warn(plain(`  ${test}, seed ${seed}: ${withPlace(problem)}`));
  }

  end(): void {
    clearInterval(this.#ticker);
    this.set('');
    // npx passes Ctrl+C on, so the signal can come a second time while the report is printed.
    if (!this.interrupt.aborted) process.off('SIGINT', this.#stop);
  }

  readonly #stop = (): void => this.#interrupt.abort(new Error('Ctrl+C was pressed'));

  #show(): void {
    if (this.#text !== '')
      this.#progress.show(`${this.prefix}[${Math.floor(process.uptime())} s] ${this.#text}`);
  }
}
