import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EngineWorker } from '../../../src/engine/engine-worker';
import type { Frame } from '../../../src/engine/protocol/protocol';
import type { Request } from '../../../src/engine/protocol/requests';
import { Simulator } from '../../../src/engine/simulator';
import type { Answer, Call, Port } from '../../../src/workers/remote';
import { watchedCore } from '../real-core';
import { busy, ELECTION, LOSSY, quiet } from '../small-scenarios';

const newInstance = await watchedCore();

/** A fake worker: a session that answers when the test says so. */
class FakePort implements Port {
  terminated = false;
  readonly inbox: Call[] = [];
  readonly #simulator = new Simulator(newInstance, () => 0);
  /** Requests of this type are never answered. */
  deafTo: Request['type'] | null = null;
  readonly say: (answer: Answer) => void;

  constructor(hear: (answer: Answer) => void) {
    this.say = hear;
  }
  send(call: Call): void {
    this.inbox.push(call);
  }
  end(): void {
    this.terminated = true;
  }
  work(): void {
    for (let call = this.inbox[0]; call; call = this.inbox[0]) {
      const [request, now] = call.args as [Request?, number?];
      if (request?.type === this.deafTo) return;
      this.inbox.shift();
      this.say({ result: request && this.#simulator.handle(request, now) });
    }
  }
  /** Dies, and lets the client start the next worker. */
  async fail(why: string): Promise<void> {
    this.say({ failed: why });
    await vi.advanceTimersByTimeAsync(0);
  }
}

let ports: FakePort[];

beforeEach(() => {
  vi.useFakeTimers();
  ports = [];
});
afterEach(() => vi.useRealTimers());

function connect(): EngineWorker {
  return new EngineWorker((hear) => {
    const port = new FakePort(hear);
    ports.push(port);
    return port;
  });
}

async function ask(client: EngineWorker, body: Request): Promise<Frame> {
  const answer = client.request(body);
  ports.at(-1)!.work();
  const got = await answer;
  if (!('frame' in got)) throw new Error(`no frame but ${JSON.stringify(got)}`);
  return got.frame;
}

async function opened(): Promise<EngineWorker> {
  const client = connect();
  await ask(client, { type: 'open', text: busy(12) });
  return client;
}

describe('the client of the worker', () => {
  test('answers in order', async () => {
    const client = await opened();
    const answers = [10, 20, 30].map((to) => client.request({ type: 'advance', to }));
    ports[0]!.work();
    const times = (await Promise.all(answers)).map((answer) => ('frame' in answer ? answer.frame.now : NaN));
    expect(times).toEqual([10, 20, 30]);
  });

  test('advances time without the worker while nothing happens, reusing the last frame without its drops', async () => {
    const client = connect();
    const text = quiet([ELECTION, { ...ELECTION, at: 300 }], LOSSY);
    await ask(client, { type: 'open', text });
    const lossy = await ask(client, { type: 'advance', to: 100 });
    const later = await client.request({ type: 'advance', to: 200.4 });
    expect(lossy.dropped.length).toBeGreaterThan(0);
    expect(later).toEqual({
      type: 'frame',
      frame: { ...lossy, now: 200, end: 200, dropped: new Float64Array(0) },
    });
    expect(await ask(client, { type: 'advance', to: 300 })).toMatchObject({
      now: 300,
      counters: { processed: lossy.counters.processed + 1 },
    });
  });

  test('a no-op request does not run the events that are due at the current time', async () => {
    const client = connect();
    const text = quiet([5, 5, 5].map((at) => ({ ...ELECTION, at })));
    await ask(client, { type: 'open', text });
    expect(await ask(client, { type: 'step' })).toMatchObject({
      now: 5,
      next: 5,
      counters: { processed: 1 },
    });
    await client.request({ type: 'advance', to: 0 });
    expect(await ask(client, { type: 'step' })).toMatchObject({ now: 5, counters: { processed: 2 } });
  });

  test('an action after a local advance runs at the time on screen, and so does its replay', async () => {
    const client = connect();
    await ask(client, { type: 'open', text: quiet() });
    await client.request({ type: 'advance', to: 300 });
    await ask(client, { type: 'act', action: { do: 'crash', replica: 'S1' } });
    const last = await client.request({ type: 'advance', to: 600 });
    const lost = client.request({ type: 'step' });
    await ports[0]!.fail('it ran out of memory');
    ports[1]!.work();
    expect(last).toMatchObject({ frame: { now: 600 } });
    expect(await lost).toMatchObject({ type: 'restored', actions: [{ at: 300 }], frame: { now: 600 } });
  });

  test('replaces a worker that is silent for ten seconds, and replays the run', async () => {
    const client = await opened();
    await ask(client, { type: 'advance', to: 300 });
    await ask(client, { type: 'act', action: { do: 'crash', replica: 'S1' } });
    const before = await ask(client, { type: 'advance', to: 600 });
    ports[0]!.deafTo = 'step';
    const lost = client.request({ type: 'step' });
    const after = client.request({ type: 'advance', to: 700 });
    ports[0]!.work();
    await vi.advanceTimersByTimeAsync(9_999);
    expect(ports[0]!.terminated).toBe(false);
    await vi.advanceTimersByTimeAsync(1);
    expect(ports[0]!.terminated).toBe(true);
    ports[1]!.work();
    expect(await lost).toMatchObject({ type: 'restored', frame: { now: 600, hash: before.hash } });
    expect(await after).toMatchObject({ type: 'frame', frame: { now: 700 } });
  });

  test('a new worker does not replay actions of the abandoned future', async () => {
    const client = await opened();
    await ask(client, { type: 'advance', to: 600 });
    await ask(client, { type: 'act', action: { do: 'crash', replica: 'S1' } });
    await ask(client, { type: 'go', to: 300 });
    await ask(client, { type: 'act', action: { do: 'crash', replica: 'S2' } });
    const before = await ask(client, { type: 'advance', to: 700 });
    const lost = client.request({ type: 'step' });
    await ports[0]!.fail('it ran out of memory');
    ports[1]!.work();
    expect(await lost).toMatchObject({ type: 'restored', frame: { now: 700, hash: before.hash } });
  });

  test('a new worker restores the branch on screen', async () => {
    const client = await opened();
    await ask(client, { type: 'advance', to: 300 });
    await ask(client, { type: 'act', action: { do: 'crash', replica: 'S1' } });
    await ask(client, { type: 'advance', to: 600 });
    await ask(client, { type: 'undo' });
    await ask(client, { type: 'advance', to: 500 });
    await ask(client, { type: 'act', action: { do: 'crash', replica: 'S2' } });
    const undone = await ask(client, { type: 'advance', to: 700 });
    let lost = client.request({ type: 'step' });
    await ports[0]!.fail('it ran out of memory');
    ports[1]!.work();
    expect(await lost).toMatchObject({ type: 'restored', frame: { now: 700, hash: undone.hash } });
    // An action undone after that stays undone in the next worker.
    const again = await ask(client, { type: 'undo' });
    lost = client.request({ type: 'step' });
    await ports[1]!.fail('it ran out of memory');
    ports[2]!.work();
    expect(await lost).toMatchObject({ type: 'restored', frame: { now: again.now, hash: again.hash } });
  });

  test('a new worker keeps the watch', async () => {
    const client = await opened();
    await ask(client, { type: 'watch', watch: { replica: 'S2' } });
    const lost = client.request({ type: 'step' });
    await ports[0]!.fail('it ran out of memory');
    ports[1]!.work();
    expect(await lost).toMatchObject({ type: 'restored', frame: { replica: { name: 'S2' } } });
    expect(await lost).toHaveProperty('text', expect.stringContaining('it ran out of memory'));
  });

  test('a new worker keeps the hold', async () => {
    const client = await opened();
    await ask(client, { type: 'hold', hold: { seed: 12, last: 500 } });
    const lost = client.request({ type: 'step' });
    await ports[0]!.fail('it ran out of memory');
    ports[1]!.work();
    await lost;
    expect(await ask(client, { type: 'advance', to: 900 })).toMatchObject({ now: 500 });
  });

  test('loading has no time limit', async () => {
    const client = connect();
    const answer = client.request({ type: 'open', text: busy() });
    await vi.advanceTimersByTimeAsync(60_000);
    expect(ports[0]!.terminated).toBe(false);
    ports[0]!.work();
    expect(await answer).toMatchObject({ type: 'opened' });
  });

  test('a replay that hangs too is tried once more without the actions', async () => {
    const client = await opened();
    await ask(client, { type: 'watch', watch: { replica: 'S2' } });
    const { counters } = await ask(client, { type: 'advance', to: 30_000 });
    const lost = client.request({ type: 'step' });
    await vi.advanceTimersByTimeAsync(10_000);
    // Refusing the watch does not count as recovery.
    ports[1]!.deafTo = 'open';
    ports[1]!.work();
    // The longer the run, the longer its replay may take.
    const extra = counters.processed / 100;
    expect(extra).toBeGreaterThan(10);
    await vi.advanceTimersByTimeAsync(10_000 + extra - 5);
    expect(ports[1]!.terminated).toBe(false);
    await vi.advanceTimersByTimeAsync(10);
    expect(ports[1]!.terminated).toBe(true);
    ports[2]!.work();
    expect(await lost).toMatchObject({ type: 'restored', frame: { now: 0 } });
  });

  test('an unrecoverable failure rejects this and all later requests with the reason', async () => {
    const client = connect();
    const first = client.request({ type: 'open', text: '{}' });
    ports[0]!.say({ failed: 'it could not be loaded' });
    await expect(first).rejects.toThrow('it could not be loaded');
    await expect(client.request({ type: 'step' })).rejects.toThrow('Reload the page');
  });
});
