import { readFile } from 'node:fs/promises';
import { initSync } from '../../src/engine/pkg/raft_playground.js';
import type { Action } from '../../src/engine/protocol/protocol';
import type { Request } from '../../src/engine/protocol/requests';
import { Simulator } from '../../src/engine/simulator';
import { loadWasm } from '../../src/engine/core/wasm';
import { FIRST_SCENARIO, FREE_PLAY } from '../../src/state/run/scenarios';
import { printCounters } from './counters';

// Uses an instrumented core as a first visitor would, and prints the counts. `cargo xtask build` uses them to
// choose the functions of the first load, and to hint which way branches usually go.

/** The virtual time between two frames, in µs. */
const FRAME = process.argv.includes('--few-frames') ? 500_000 : 5000;

const file = process.argv.at(-1)!;
const whole = { first: await readFile(file), rest: () => new Uint8Array() };
const simulator = new Simulator(await loadWasm(whole), () => 0);

let now = 0;
openPage();
play(3000);
sendRequests();
injectFaults();
interruptScript();
retryRequest();
openEmbed();
printCounters((initSync as () => object)());

/** Opens free play with the logs visible. */
function openPage(): void {
  request({ type: 'open', text: FREE_PLAY });
  request({ type: 'watch', watch: { trays: { count: 4 } } });
}

/** Runs for `ms` of virtual time. */
function play(ms: number): void {
  for (const until = now + ms * 1000; now < until;) {
    now = Math.min(until, now + FRAME);
    request({ type: 'advance', to: now });
  }
  // The time line below the stage.
  request({ type: 'timeline' });
}

/** Sends client requests. */
function sendRequests(): void {
  act({ do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' });
  play(300);
  act({ do: 'request', client: 'C1', to: 'leader', op: 'get', key: 'x' });
  play(300);
  // A second key is compared with the first.
  act({ do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'color', value: 'red' });
  play(300);
  request({ type: 'step' });
  // The tooltip of an entry.
  for (const index of [1, 2, 3]) request({ type: 'entry', replica: 'S1', index });
}

/** Crashes a replica and cuts links. */
function injectFaults(): void {
  act({ do: 'crash', replica: 'S1' });
  play(1000);
  act({ do: 'restart', replica: 'S1' });
  act({ do: 'isolate', replica: 'S2' });
  play(1000);
  act({ do: 'heal' });
  play(1000);
}

/** Acts while free play still has scripted requests, which cancels them. */
function interruptScript(): void {
  openPage();
  now = 0;
  play(300);

  const action: Action = { do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' };
  request({ type: 'act', action, endsScript: true });
  play(1000);
}

/** Isolates each replica in turn. One of them leads, so the client has to retry. */
function retryRequest(): void {
  for (const replica of ['S1', 'S2', 'S3', 'S4', 'S5']) {
    act({ do: 'isolate', replica });
    act({ do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: replica });
    play(500);
    act({ do: 'heal' });
    play(500);
  }
}

/** An embed opens a run without sessions. */
function openEmbed(): void {
  request({ type: 'open', text: FIRST_SCENARIO });
  now = 0;
  play(1000);
}

function act(action: Action): void {
  request({ type: 'act', action });
}

function request(body: Request): void {
  const reply = simulator.answer(body);
  if (reply.type === 'refused' || reply.type === 'restored') throw new Error(JSON.stringify(reply));
}
