import { MAX_EARLIER, type EarlierCall, type FailedCall, type Failure } from '../share/failure';

/** The calls that have failed. A link carries them. `failed_calls.rs` in `crate/cluster` has the same rules. */
export class LastCall {
  /** The last call that ended, if it failed. */
  #call: FailedCall | undefined;
  readonly #earlier: EarlierCall[] = [];
  #earlierCount = 0;

  fail(call: FailedCall): void {
    this.#replace(call);
  }

  /** A request or a change has succeeded. */
  succeed(): void {
    this.#replace(undefined);
  }

  /** A wait such as `leader` has succeeded. It only watched the cluster, so a failed request or change stays. */
  endWait(): void {
    if (this.#call?.kind === 'wait') this.#call = undefined;
  }

  /** The field `failure` of a link whose moment has this hash, if any call has failed. */
  failureAt(hash: string): Failure | undefined {
    const failure: Failure = { hash };
    if (this.#call) failure.call = this.#call;

    if (this.#earlierCount > 0) {
      failure.earlier = [...this.#earlier];
      failure.earlierCount = this.#earlierCount;
    }
    return failure.call || failure.earlier ? failure : undefined;
  }

  #replace(next: FailedCall | undefined): void {
    const last = this.#call;
    this.#call = next;
    if (!last || last.kind === 'wait') return;

    this.#earlierCount++;
    this.#earlier.push(last);
    if (this.#earlier.length > MAX_EARLIER) this.#earlier.shift();
  }
}
