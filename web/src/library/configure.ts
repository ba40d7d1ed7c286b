/** Changes the members of a cluster. `configure` in `crate/cluster` takes the same steps, so that hashes agree. */
import { DEFAULT_TIMEOUT_MS, Unavailable } from './client';
import type { Driver } from './driver';

/** Without this pause, two calls with different voters would replace each other's change in every microsecond. */
const ASK_AGAIN_MS = 100;

/** `voters` are some of `replicas`, in the same order. */
export async function configure(
  driver: Driver,
  replicas: readonly string[],
  voters: string[],
): Promise<void> {
  let bits = 0;
  for (const voter of voters) bits |= 1 << replicas.indexOf(voter);

  // Another task may act between the commit and our next step, so we remember that we saw it.
  let wasCommitted = false;
  const isDone = () => (wasCommitted ||= driver.read((run) => run.has_committed_voters(bits)));

  let askedIn = 0;
  const leaderToAsk = () => driver.read((run) => run.leader_to_ask(askedIn));
  const from = driver.now;
  const deadline = driver.after(DEFAULT_TIMEOUT_MS);

  for (;;) {
    await driver.waitUpTo(deadline, { isReached: () => isDone() || leaderToAsk() !== undefined });
    if (isDone()) {
      driver.lastCall.succeed();
      return;
    }

    if (driver.now >= deadline) {
      driver.lastCall.fail({ kind: 'configure', voters, from, at: driver.now });
      const message = `the voters ${voters.join(', ')} are not committed after ${DEFAULT_TIMEOUT_MS} ms`;
      throw new Unavailable(message, 'unknown');
    }

    // Without `ask`, the simulation would repeat the change by itself, even after a later one.
    const leader = leaderToAsk();
    if (leader !== undefined) {
      askedIn = Number(driver.read((run) => run.evaluate(`${leader}.term`)));
      driver.tryAct({ do: 'configure', voters, ask: leader });
    }
    await driver.waitUpTo(Math.min(deadline, driver.after(ASK_AGAIN_MS)), { isReached: isDone });
  }
}
