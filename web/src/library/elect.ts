/** Makes a replica the leader. The core chooses each step, as it does for `crate/cluster`, so that hashes agree. */
import { Campaign, type Simulation } from '../engine/pkg/raft_playground.js';
import type { Driver } from './driver';
import { refusing } from './refused';

export async function elect(driver: Driver, replica: string): Promise<void> {
  const read = <T>(call: (run: Simulation) => T): T => driver.read((run) => call(run as Simulation));

  // The bindings free it when it is garbage collected.
  const campaign = read((run) => refusing(() => new Campaign(run, replica, driver.now)));

  // Another task may act between the election and our next step, so we remember that we saw it.
  let hasLed = false;
  const hasWon = () => (hasLed ||= read((run) => campaign.has_won(run)));

  // As every wait does, this rejects if the run has ended, and never settles if it was stopped.
  if (driver.hasEnded || driver.isStopped) await driver.wait(0);

  while (!hasWon()) {
    const step = read((run) => campaign.next_step(run, driver.now));

    if (step.kind === 'give_up') throw driver.giveUp(step.reason, 'fail');
    if (step.kind === 'wait') await driver.waitUpTo(step.until, { isReached: hasWon });
    else driver.tryAct({ do: step.kind, replica });
  }
  driver.lastCall.endWait();
}
