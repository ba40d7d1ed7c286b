import type { OnProgress } from '../../../src/grading/report';
import { Progress } from '../../../cli/output';

/** Shows on a terminal what the search is doing, how far it is, and for how long it has run. */
export class Stage {
  /** Which of several programs this is. */
  prefix = '';
  /** How many schedules of the current search have run. */
  tried = 0;
  readonly #progress = new Progress();
  readonly #ticker = setInterval(() => this.#show(), 1000);
  readonly #interrupt = new AbortController();
  #text = 'starting';
  #total = 0;

  readonly onProgress: OnProgress = (now) => {
    if (this.#interrupt.signal.aborted) return;
    if ('tried' in now) this.tried = now.tried;
    const count = this.#total > 0 ? `${this.tried} of ${this.#total} schedules` : `${this.tried} schedules`;
    this.#text = 'tried' in now ? count : `${count}, shrinking: ${now.shrinking}`;
    this.#show();
  };

  /** A search of `total` schedules begins. */
  begin(text: string, total: number): void {
    this.tried = 0;
    this.#total = total;
    this.set(text);
  }

  /** An empty text clears the line, so that a result can be printed. */
  set(text: string): void {
    this.#text = text;
    this.#progress.clear();
  }

  /** From now on Ctrl+C aborts the signal instead of ending the process, so the search can say how far it got. */
  catchInterrupt(): AbortSignal {
    process.on('SIGINT', this.#stop);
    return this.#interrupt.signal;
  }

  end(): void {
    clearInterval(this.#ticker);
    this.set('');
    // npx passes Ctrl+C on, so the signal can come a second time while the report is printed.
    if (!this.#interrupt.signal.aborted) process.off('SIGINT', this.#stop);
  }

  readonly #stop = (): void => this.#interrupt.abort(new Error('Ctrl+C was pressed'));

  #show(): void {
    if (this.#text !== '')
      this.#progress.show(`${this.prefix}${this.#text}, ${Math.floor(process.uptime())} s`);
  }
}
