import { afterEach, describe, expect, test, vi } from 'vitest';
import { Pool } from '../../../src/workers/pool';
import { Remote, type Answer } from '../../../src/workers/remote';
import { serve } from '../../../src/workers/serve';

afterEach(() => vi.useRealTimers());

/** A worker in this thread. A call of `held` ends when the test releases it. */
function start() {
  const held: (() => void)[] = [];
  const functions = {
    double: (n: number) => 2 * n,
    held: (n: number) => new Promise<number>((resolve) => held.push(() => resolve(n))),
    fail(why: string): never {
      throw new Error(why);
    },
  };
  const port = { say: (() => undefined) as (answer: Answer) => void, ended: 0 };
  const remote = new Remote<typeof functions, string>((hear) => {
    port.say = hear;
    return { send: serve(functions, hear), end: () => (port.ended += 1) };
  });
  const release = async (): Promise<void> => {
    await settled();
    held.shift()!();
    await settled();
  };
  return Object.assign(remote, { port, release });
}

const settled = () => new Promise(setImmediate);
const limit = { ms: 1000, why: 'too slow' };

describe('a call', () => {
  test('waits for the calls before it', async () => {
    const worker = start();
    const results: number[] = [];
    for (const call of [worker.call('held', [1]), worker.call('double', [1])])
      void call.then((n) => results.push(n));
    await settled();
    expect(results).toEqual([]);
    await worker.release();
    expect(results).toEqual([1, 2]);
  });

  test('that throws closes the worker, and fails all later calls with its reason', async () => {
    const worker = start();
    const calls = [worker.call('fail', ['a panic']), worker.call('double', [1])];
    await Promise.all(calls.map((call) => expect(call).rejects.toThrow('a panic')));
    worker.close();
    await expect(worker.call('double', [1])).rejects.toThrow('a panic');
    expect([worker.isOpen, worker.port.ended]).toEqual([false, 1]);
  });

  test('fails if the worker could not load', async () => {
    const worker = new Remote<{ any(): void }>((hear) => ({
      send: serve(Promise.reject(new Error('offline')), hear),
      end: () => undefined,
    }));
    await expect(worker.call('any', [])).rejects.toThrow('it could not be loaded (offline)');
  });

  test('starts its time limit when its turn comes, and resets it on each progress', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const [worker, onProgress] = [start(), vi.fn()];
    void worker.call('held', [1]);
    const slow = worker.call('held', [2], { limit, onProgress });
    vi.advanceTimersByTime(5000);
    await worker.release();
    vi.advanceTimersByTime(999);
    worker.port.say({ progress: 'half' });
    vi.advanceTimersByTime(999);
    expect([worker.isOpen, onProgress.mock.calls]).toEqual([true, [['half']]]);
    vi.advanceTimersByTime(1);
    await expect(slow).rejects.toThrow('too slow');
  });

  test('outlasts a sleep of the computer, after which every pending timer is due', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const worker = start();
    const call = worker.call('held', [1], { limit });
    vi.runOnlyPendingTimers();
    await worker.release();
    expect(await call).toBe(1);
  });

  test('gains no time from unrequested progress', async () => {
    vi.useFakeTimers();
    const worker = start();
    const slow = worker.call('held', [1], { limit });
    vi.advanceTimersByTime(999);
    worker.port.say({ progress: 'forged' });
    vi.advanceTimersByTime(1);
    await expect(slow).rejects.toThrow('too slow');
  });
});

describe('a pool', () => {
  function poolOf(size: number) {
    const started: ReturnType<typeof start>[] = [];
    return { started, pool: new Pool(() => started[started.push(start()) - 1]!, size, 64) };
  }

  test('takes an item only when a worker is free, and lets a single job go first', async () => {
    const { pool, started } = poolOf(2);
    const [taken, done]: [number[], number[]] = [[], []];
    function* items() {
      for (const item of [1, 2, 3]) yield taken[taken.push(item) - 1]!;
    }
    const work = async (worker: (typeof started)[0], item: number) =>
      void done.push(await worker.call('held', [item]));
    const all = pool.each(items(), work);
    void pool.run((worker) => work(worker, 9));
    await settled();
    expect(taken).toEqual([1, 2]);
    for (const nth of [1, 1, 1, 0]) await started[nth]!.release();
    await all;
    expect(done).toEqual([2, 9, 3, 1]);
  });

  test('replaces a worker that dies, but gives up after three in a row', async () => {
    const { pool, started } = poolOf(1);
    const results: unknown[] = [];
    await pool.each(['a', 1, 'b', 'c', 'd', 2, 3], async (worker, item) => {
      const call = typeof item === 'string' ? worker.call('fail', [item]) : worker.call('double', [item]);
      results.push(await call.catch((why: unknown) => (why as Error).message));
    });
    expect(results).toEqual(['a', 2, 'b', 'c', 'd', 'd', 'd']);
    expect(started).toHaveLength(4);
    expect(await pool.run((worker) => worker.call('double', [4]))).toBe(8);
  });

  test('starts no more jobs once one has thrown', async () => {
    const { pool, started } = poolOf(2);
    const begun: number[] = [];
    const all = pool.each([1, 2, 3, 4], async (worker, item) => {
      begun.push(item);
      await (item === 1 ? worker.call('fail', ['a panic']) : worker.call('held', [item]));
    });
    await expect(all).rejects.toThrow('a panic');
    await started[1]!.release();
    expect(begun).toEqual([1, 2]);
  });

  test('that is closed fails the running jobs, and starts no worker again', async () => {
    const { pool, started } = poolOf(2);
    const results: string[] = [];
    const all = pool.each([1, 2, 3], async (worker, item) => {
      await worker.call('held', [item]).catch((why: unknown) => results.push((why as Error).message));
    });
    pool.close();
    await all;
    expect(results).toEqual(['it was stopped', 'it was stopped']);
    await expect(pool.run((worker) => worker.call('double', [1]))).rejects.toThrow('it was stopped');
    expect(started).toHaveLength(2);
  });

  test('finds the first attempt with a result, also if a later one is faster', async () => {
    const { pool, started } = poolOf(2);
    const tried: number[] = [];
    const first = pool.firstOf(100, async (worker, nth) => {
      tried.push(nth);
      await worker.call(nth === 0 ? 'held' : 'double', [nth]);
      return nth % 3 === 0 ? `found ${nth}` : null;
    });
    await started[0]!.release();
    expect([await first, tried]).toEqual([{ nth: 0, result: 'found 0' }, [0, 1, 2, 3]]);
    expect(await pool.firstOf(5, () => Promise.resolve(null))).toBeNull();
  });

  test('yields in the order of the items, holds few of them, and closes when the reader leaves', async () => {
    const { pool, started } = poolOf(2);
    let taken = 0;
    function* endless() {
      for (;;) yield taken++;
    }
    const results = pool.inOrder(endless(), (worker, item) =>
      worker.call(item === 0 ? 'held' : 'double', [item]),
    );
    const first = results.next();
    await settled();
    expect(taken).toBe(64);
    await started[0]!.release();
    expect([(await first).value, (await results.next()).value]).toEqual([0, 2]);
    await results.return(undefined);
    expect(started.map(({ isOpen }) => isOpen)).toEqual([false, false]);
  });
});
