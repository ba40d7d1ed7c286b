import { expect, test, vi } from 'vitest';
import { Searcher } from '../../../src/puzzles/logs/solver';
import type { Answer } from '../../../src/workers/remote';

/** Each worker that was started. It answers only when the test makes it. */
const workers = vi.hoisted(() => [] as { answer(answer: Answer): void; hasEnded: boolean }[]);

vi.mock('../../../src/engine/jobs/core-client', async () => {
  const { Remote } = await import('../../../src/workers/remote');
  class CoreWorker extends Remote<object> {
    constructor() {
      super((answer) => {
        const worker = { answer, hasEnded: false };
        workers.push(worker);
        return { send: () => undefined, end: () => void (worker.hasEnded = true) };
      });
    }
  }
  return { CoreWorker };
});

test('a new search ends the worker of an unfinished one, and reuses an idle one', async () => {
  const searcher = new Searcher();
  const search = () => searcher.search((worker) => worker.call('readPuzzle', ['']));
  const [first, second] = [search(), search()];
  workers[1]!.answer({ result: { answer: 'second' } });
  const results = [await first, await second];

  const stopped = search();
  searcher.cancel();
  results.push(await stopped);

  const crashed = search();
  workers[2]!.answer({ failed: 'out of memory' });
  results.push(await crashed);

  expect(results).toEqual([
    null,
    { answer: 'second' },
    null,
    { refused: { place: 'The solver failed', message: 'out of memory' } },
  ]);
  expect(workers.map(({ hasEnded }) => hasEnded)).toEqual([true, true, true]);
});
