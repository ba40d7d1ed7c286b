/**
 * Lets clusters work only while the program waits. All clusters share one line of turns, so that a program with
 * several of them is repeatable too.
 */

/** A turn must not fail. */
type Turn = () => void | Promise<void>;

const turns: Turn[] = [];
let isRunning = false;

/** Calls `turn` after all earlier turns, once the program has reacted to their results. */
export function whenAllWait(turn: Turn): void {
  turns.push(turn);
  if (!isRunning) void takeTurns();
}

/** Does work that takes real time. No virtual time passes meanwhile, so its duration cannot change a run. */
export function withTimeStopped<T>(work: () => Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    turns.unshift(() => work().then(resolve, reject));
    if (!isRunning) void takeTurns();
  });
}

async function takeTurns(): Promise<void> {
  isRunning = true;

  // A message arrives after all pending promise reactions. Unlike a timer, it is neither throttled nor faked by tests.
  const { port1, port2 } = new MessageChannel();
  for (;;) {
    await new Promise((resolve) => {
      port1.onmessage = resolve;
      port2.postMessage(null);
    });

    const turn = turns.shift();
    if (turn === undefined) break;
    await turn();
  }

  // An open port would keep Node from exiting.
  port1.close();
  isRunning = false;
}
