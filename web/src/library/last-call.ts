import type { FailedCall } from '../share/failure';

/** The last call that ended, if it failed. A link carries it. `last_call.rs` in `crate/cluster` has the same rules. */
export class LastCall {
  failed: FailedCall | undefined;

  fail(call: FailedCall): void {
    this.failed = call;
  }

  /** A request or a change has succeeded. */
  succeed(): void {
    this.failed = undefined;
  }

  /** A wait such as `leader` has succeeded. It only watched the cluster, so a failed request or change stays. */
  endWait(): void {
    if (this.failed?.kind === 'wait') this.failed = undefined;
  }
}
