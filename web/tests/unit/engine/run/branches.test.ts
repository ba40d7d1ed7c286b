/** Both engines have the same branches, undo and redo. */
import { describe, expect, test } from 'vitest';
import { Player, type Source } from '../../../../src/engine/playback/player';
import type { Action, Settings } from '../../../../src/engine/protocol/protocol';
import type { Reply, Request } from '../../../../src/engine/protocol/requests';
import { Simulator } from '../../../../src/engine/simulator';
import { realCore } from '../../real-core';

const load = await realCore();

type Engine = (request: Request) => Promise<Reply>;

function session(): Engine {
  const engine = new Simulator(load, () => 0);
  engine.answer({ type: 'open', text: '{ "replicas": 3 }' });
  return (request) => Promise.resolve(engine.answer(request));
}

function player(): Engine {
  const source: Source = {
    can: ['crash'],
    rewind: () => Promise.resolve(),
    run: (to) => Promise.resolve({ now: to, next: to, over: false, events: [] }),
    act: () => Promise.resolve(null),
    replaying: () => undefined,
  };
  const engine = new Player(
    { header: { title: '', members: ['a', 'b', 'c'] }, events: [] },
    { settings: {} as Settings, check: () => Promise.reject(new Error('unused')), source },
  );
  return (request) => engine.request(request);
}

const crash = (replica: string): Action => ({ do: 'crash', replica });

describe.each([session, player])('$name', (start) => {
  /** A run in which S1 crashed at 20 ms and S2 at 40 ms, paused at 90 ms. */
  async function acted() {
    const ask = start();
    await ask({ type: 'advance', to: 20_000 });
    await ask({ type: 'act', action: crash('S1') });
    await ask({ type: 'advance', to: 40_000 });
    await ask({ type: 'act', action: crash('S2') });
    await ask({ type: 'advance', to: 90_000 });
    /** The number, parent and count of actions of each branch. */
    const tree = async () => {
      const reply = await ask({ type: 'timeline' });
      if (reply.type !== 'timeline') throw new Error(reply.type);
      return reply.timeline.branches.map(({ number, parent, actions }) => [number, parent, actions.length]);
    };
    return { ask, tree };
  }

  test('redo brings back the actions after starting over', async () => {
    const { ask, tree } = await acted();
    expect(await ask({ type: 'restart' })).toMatchObject({ actions: [], frame: { now: 0, branch: 1 } });
    expect(await ask({ type: 'redo' })).toMatchObject({ reached: true, frame: { now: 20_000, branch: 0 } });
    expect(await ask({ type: 'redo' })).toMatchObject({ reached: true, frame: { now: 40_000, branch: 0 } });
    expect(await ask({ type: 'redo' })).toMatchObject({ reached: false, frame: { now: 40_000 } });
    expect(await tree()).toEqual([[0, null, 2]]);
  });

  test('repeated undos share one branch, which redo removes', async () => {
    const { ask, tree } = await acted();
    await ask({ type: 'undo' });
    await ask({ type: 'undo' });
    expect(await ask({ type: 'undo' })).toMatchObject({ reached: false });
    expect(await tree()).toEqual([
      [0, null, 2],
      [2, 0, 0],
    ]);
    await ask({ type: 'redo' });
    expect(await tree()).toEqual([[0, null, 2]]);
  });

  test('a new action ends redo, and both branches stay', async () => {
    const { ask, tree } = await acted();
    await ask({ type: 'undo' });
    await ask({ type: 'act', action: crash('S3') });
    expect(await ask({ type: 'redo' })).toMatchObject({ reached: false, frame: { branch: 1 } });
    expect(await tree()).toEqual([
      [0, null, 2],
      [1, 0, 2],
    ]);
  });

  test('the children of a deleted branch move to its parent; the first and the current branch stay', async () => {
    const { ask, tree } = await acted();
    for (const to of [10_000, 15_000]) {
      await ask({ type: 'go', to });
      await ask({ type: 'act', action: crash('S3') });
      await ask({ type: 'advance', to: 30_000 });
    }
    for (const branch of [0, 2, 9]) await ask({ type: 'delete', branch });
    expect(await tree()).toEqual([
      [0, null, 2],
      [1, 0, 1],
      [2, 1, 2],
    ]);
    await ask({ type: 'delete', branch: 1 });
    expect(await tree()).toEqual([
      [0, null, 2],
      [2, 0, 2],
    ]);
  });
});
