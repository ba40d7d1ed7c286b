import { readFile } from 'node:fs/promises';
import { initSync } from '../src/engine/pkg/raft_playground.js';
import type { Action, Request } from '../src/engine/protocol';
import { Session } from '../src/engine/session';
import { loadWasm } from '../src/engine/wasm';
import { FIRST_SCENARIO } from '../src/state/scenarios';
import { printCounters } from './counters';

// Uses a core with counters as a first visitor would, and prints the counts. `cargo xtask build` takes from them which
// functions the page loads at first, and which way branches usually go.

const [file = ''] = process.argv.slice(2);
const whole = { first: await readFile(file), rest: () => new Uint8Array() };
const session = new Session(await loadWasm(whole), () => 0);

let now = 0;
opens();
plays(3000);
asks();
breaks();
printCounters((initSync as () => object)());

/** A person opens the page: the first scenario, with the logs in sight. */
function opens(): void {
  answered({ type: 'open', text: FIRST_SCENARIO });
  answered({ type: 'watch', watch: { logs: { first: 1, count: 40 } } });
}

/** She lets it run for so many milliseconds of virtual time. */
function plays(ms: number): void {
  for (const until = now + ms * 1000; now < until;) {
    now += 5000;
    answered({ type: 'advance', to: now });
  }
  // The time line below the stage.
  answered({ type: 'timeline' });
}

/** She asks as a client. */
function asks(): void {
  acts({ do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' });
  plays(300);
  acts({ do: 'request', client: 'C1', to: 'leader', op: 'get', key: 'x' });
  plays(300);
  answered({ type: 'step' });
  // The cells of the logs show what they hold.
  for (const index of [1, 2, 3]) answered({ type: 'entry', replica: 'S1', index });
}

/** She crashes and cuts. */
function breaks(): void {
  acts({ do: 'crash', replica: 'S1' });
  plays(1000);
  acts({ do: 'restart', replica: 'S1' });
  acts({ do: 'isolate', replica: 'S2' });
  plays(1000);
  acts({ do: 'heal' });
  plays(1000);
}

function acts(action: Action): void {
  answered({ type: 'act', action });
}

function answered(request: Request): void {
  const reply = session.answer(request);
  if (reply.type === 'refused' || reply.type === 'restored') throw new Error(JSON.stringify(reply));
}
