import { describe, expect, it, vi } from 'vitest';
import type { Action, Frame } from '../../../../src/engine/protocol/protocol';
import type { Reply, Request } from '../../../../src/engine/protocol/requests';
import { Queue } from '../../../../src/engine/run/queue';
import { Simulator } from '../../../../src/engine/simulator';
import { BEGINNING, Branches } from '../../../../src/engine/run/branches';
import { startingAt, Timeline } from '../../../../src/engine/run/timeline';
import { realCore } from '../../real-core';
import { busy } from '../../small-scenarios';
import { frameOf } from '../../replies';

const instance = (await realCore())();

const SCENARIO = busy(7);
const CRASH: Action = { do: 'crash', replica: 'S1' };
const RESTART: Action = { do: 'restart', replica: 'S1' };

/** A session with a run of `SCENARIO` in it. */
function opened(text = SCENARIO) {
  const simulator = new Simulator(
    () => instance,
    () => 0,
  );
  frameOf(simulator.answer({ type: 'open', text }));
  const ask = (...[body]: Parameters<Simulator['answer']>): Frame => frameOf(simulator.answer(body));
  // A full frame, even if nothing happened since the last one.
  const look = (): Frame => ask({ type: 'watch', watch: {} });
  const runTo = (to: number): Frame => {
    do simulator.answer({ type: 'advance', to });
    while (look().now < to);
    return look();
  };
  return { ask, runTo, look, reply: (body: Request) => simulator.answer(body) };
}

describe('a recorded run', () => {
  it('is the same at every earlier moment, and back at its end', () => {
    const { ask, runTo } = opened();
    const moments = [0, 1, 500, 7_000, 40_000, 90_000].map((at) => runTo(at));
    for (const { now, hash, counters } of [...moments, ...moments.toReversed(), moments[2]!]) {
      const frame = ask({ type: 'go', to: now });
      expect(frame).toMatchObject({ now, hash, counters, end: 90_000, branch: 0 });
    }
  });

  it('replays as before, with all its actions', () => {
    const { ask, runTo, look } = opened();
    runTo(20_000);
    ask({ type: 'act', action: CRASH });
    runTo(60_000);
    ask({ type: 'act', action: RESTART });
    const { hash } = runTo(90_000);
    for (const to of [0, 19_999, 30_000, 70_000]) {
      ask({ type: 'go', to });
      expect(runTo(90_000).hash, `from ${to}`).toBe(hash);
    }
    expect(look().branch).toBe(0);
  });

  it('goes back event by event', () => {
    const { ask, runTo } = opened();
    runTo(30_000);
    const { counters } = ask({ type: 'step' });
    const before = ask({ type: 'go', processed: counters.processed - 1 });
    expect(before.counters.processed).toBe(counters.processed - 1);
    expect(ask({ type: 'step' }).counters).toEqual(counters);
  });

  it('replays from a checkpoint shortly before a visited moment', () => {
    const core = instance.open(SCENARIO, undefined);
    const queue = new Queue(core, instance.memory);
    const timeline = new Timeline(core, queue, new Branches([], startingAt(BEGINNING)));
    while (queue.processed < 13_000) {
      queue.runUntil(Infinity, 512);
      timeline.follow();
    }
    const events = [vi.spyOn(core, 'wake'), vi.spyOn(core, 'deliver')];
    const ranTo = (processed: number): number => {
      for (const spy of events) spy.mockClear();
      timeline.seek({ now: Infinity, processed });
      return events.reduce((sum, spy) => sum + spy.mock.calls.length, 0);
    };
    // The last checkpoint before it is that of event 8,192.
    expect(ranTo(11_900)).toBeGreaterThan(3_000);
    expect(ranTo(11_899)).toBeLessThanOrEqual(2_048);
  });

  it('runs on when seeking beyond its end', () => {
    const { ask, runTo } = opened();
    runTo(5_000);
    expect(ask({ type: 'go', to: 6_000 })).toMatchObject({ now: 6_000, end: 6_000 });
    expect(ask({ type: 'go', to: 4_000 })).toMatchObject({ now: 4_000, end: 6_000 });
  });

  it('can be peeked at without seeking', () => {
    const { ask, runTo, look, reply } = opened();
    const early = runTo(19_000);
    runTo(20_000);
    ask({ type: 'act', action: CRASH });
    const late = runTo(60_000);
    expect(reply({ type: 'peek', to: 19_000 })).toMatchObject({ glance: { now: 19_000, hash: early.hash } });
    expect(look()).toMatchObject({ now: 60_000, hash: late.hash, end: 60_000, branch: 0 });
    ask({ type: 'go', to: 10_000 });
    expect(reply({ type: 'peek', to: 60_000 })).toMatchObject({ glance: { now: 60_000, hash: late.hash } });
    expect(runTo(60_000).hash).toBe(late.hash);
  });

  it('lists its marks, even beyond the current moment', () => {
    const { ask, runTo, reply } = opened();
    runTo(20_000);
    const crashed = ask({ type: 'act', action: CRASH });
    runTo(30_000);
    const marks = () => {
      const answer = reply({ type: 'timeline' });
      return answer.type === 'timeline' ? [...answer.timeline.branches[0]!.marks] : [];
    };
    const seen = marks();
    expect(seen).toContain(crashed.now);
    ask({ type: 'go', to: 10_000 });
    expect(marks()).toEqual(seen);
  });
});

describe('jumping', () => {
  it('goes to the next or previous user action, and stays if there is none', () => {
    const { ask, runTo, reply } = opened();
    runTo(20_000);
    ask({ type: 'act', action: CRASH });
    runTo(40_000);
    ask({ type: 'act', action: RESTART });
    runTo(90_000);
    const jump = (back: boolean) => reply({ type: 'jump', to: 'action', back });
    const times = [true, true, true, false, false].map((back) => {
      const answer = jump(back);
      return answer.type === 'frame' ? [answer.frame.now, answer.reached] : null;
    });
    const [first, second] = [times[1]![0], times[0]![0]];
    expect(first).toBeGreaterThanOrEqual(20_000);
    expect(second).toBeGreaterThanOrEqual(40_000);
    expect(times).toEqual([
      [second, true],
      [first, true],
      [first, false],
      [second, true],
      [second, false],
    ]);
  });
});

describe('undo', () => {
  /** A run with two actions, paused at 90 ms. */
  function acted() {
    const page = opened();
    page.runTo(20_000);
    page.ask({ type: 'act', action: CRASH });
    page.runTo(40_000);
    page.ask({ type: 'act', action: RESTART });
    return { ...page, last: page.runTo(90_000) };
  }
  const branches = (answer: Reply) => (answer.type === 'timeline' ? answer.timeline.branches : []);

  it('goes to before the last action, and the run goes on without it', () => {
    const { ask, runTo } = acted();
    expect(ask({ type: 'undo' }).branch).toBe(1);
    const without = runTo(90_000).hash;
    const fresh = opened();
    fresh.runTo(20_000);
    fresh.ask({ type: 'act', action: CRASH });
    expect(fresh.runTo(90_000).hash).toBe(without);
  });

  it('followed by redo restores everything', () => {
    const { ask, runTo, reply, last } = acted();
    ask({ type: 'undo' });
    ask({ type: 'undo' });
    expect(branches(reply({ type: 'timeline' })).map(({ actions }) => actions.length)).toEqual([2, 0]);
    expect(ask({ type: 'redo' }).branch).toBe(0);
    ask({ type: 'redo' });
    expect(branches(reply({ type: 'timeline' }))).toHaveLength(1);
    expect(runTo(90_000).hash).toBe(last.hash);
  });

  it('keeps each branch on which another action replaced the undone one', () => {
    const { ask, reply } = acted();
    for (const replica of ['S2', 'S3']) {
      ask({ type: 'undo' });
      ask({ type: 'act', action: { do: 'crash', replica } });
    }
    const done = branches(reply({ type: 'timeline' })).map(({ actions }) =>
      actions.map(({ action }) => action),
    );
    expect(done).toEqual([
      [CRASH, RESTART],
      [CRASH, { do: 'crash', replica: 'S2' }],
      [CRASH, { do: 'crash', replica: 'S3' }],
    ]);
  });

  it('brings back the actions after a restart', () => {
    const { ask, runTo, last } = acted();
    ask({ type: 'restart' });
    ask({ type: 'redo' });
    expect(runTo(90_000).hash).toBe(last.hash);
  });

  it('does nothing if there are no actions', () => {
    const { ask, runTo } = opened();
    runTo(5_000);
    expect(ask({ type: 'undo' })).toMatchObject({ now: 5_000, branch: 0 });
    expect(ask({ type: 'redo' })).toMatchObject({ now: 5_000, branch: 0 });
  });
});

describe('branches', () => {
  it('can be named, and deleted except for the first and the current one', () => {
    const { ask, runTo, reply } = opened();
    runTo(20_000);
    ask({ type: 'go', to: 10_000 });
    ask({ type: 'act', action: CRASH });
    runTo(30_000);
    ask({ type: 'go', to: 15_000 });
    ask({ type: 'act', action: RESTART });
    const { hash } = runTo(50_000);
    const numbers = (answer: Reply) =>
      answer.type === 'timeline'
        ? answer.timeline.branches.map(({ number, parent }) => [number, parent])
        : [];
    const named = reply({ type: 'name', branch: 1, name: 'S1 down' });
    expect(named).toMatchObject({ timeline: { current: 2, branches: [{}, { name: 'S1 down' }, {}] } });
    expect(numbers(named)).toEqual([
      [0, null],
      [1, 0],
      [2, 1],
    ]);
    for (const branch of [0, 2, 9]) expect(numbers(reply({ type: 'delete', branch }))).toHaveLength(3);
    expect(numbers(reply({ type: 'delete', branch: 1 }))).toEqual([
      [0, null],
      [2, 0],
    ]);
    ask({ type: 'go', to: 0 });
    expect(runTo(50_000).hash).toBe(hash);
  });
});

describe('an action in the past', () => {
  it('starts a branch, and leaves the old one unchanged', () => {
    const { ask, runTo } = opened();
    runTo(20_000);
    ask({ type: 'act', action: CRASH });
    const { hash: first } = runTo(90_000);
    ask({ type: 'go', to: 10_000 });
    expect(ask({ type: 'act', action: { ...CRASH, replica: 'S2' } })).toMatchObject({ branch: 1 });
    const second = runTo(90_000);
    expect(second.hash).not.toBe(first);
    expect(ask({ type: 'go', to: 90_000, branch: 0 })).toMatchObject({ hash: first, branch: 0 });
    expect(ask({ type: 'go', to: 90_000, branch: 1 })).toMatchObject({ hash: second.hash, branch: 1 });
  });

  it('does not inherit the other branch’s later actions', () => {
    const { ask, runTo } = opened();
    runTo(20_000);
    ask({ type: 'act', action: CRASH });
    runTo(90_000);
    ask({ type: 'go', to: 10_000 });
    ask({ type: 'act', action: RESTART });
    const branched = runTo(90_000).hash;
    const fresh = opened();
    fresh.runTo(10_000);
    fresh.ask({ type: 'act', action: RESTART });
    expect(fresh.runTo(90_000).hash).toBe(branched);
  });

  it('also starts a branch if a link brought later actions that never ran', () => {
    const { ask, runTo, reply } = opened();
    const [early, late] = [30_000, 60_000].map((at) => ({ at, action: CRASH }));
    const alone = frameOf(reply({ type: 'open', text: SCENARIO, actions: [early!, late!], to: 40_000 }));
    expect(alone).toMatchObject({ now: 40_000, branch: 0 });
    const { hash, branch } = ask({ type: 'act', action: RESTART });
    expect(branch).toBe(1);
    reply({ type: 'peek', to: 20_000 });
    expect(runTo(40_001)).toMatchObject({ branch: 1 });
    expect(ask({ type: 'go', to: 40_000 }).hash).toBe(hash);
    expect(ask({ type: 'undo' })).toMatchObject({ now: 39_999, hash: alone.hash });
    expect(reply({ type: 'go', to: 40_000, branch: 0 })).toMatchObject({ actions: [early, late] });
  });

  it('starts no branch if it is refused', () => {
    const { ask, runTo, look, reply } = opened();
    runTo(20_000);
    ask({ type: 'go', to: 10_000 });
    expect(reply({ type: 'act', action: { ...CRASH, replica: 'nobody' } }).type).toBe('refused');
    expect(look()).toMatchObject({ branch: 0, end: 20_000 });
  });
});

it('an unknown branch is refused', () => {
  const { reply } = opened();
  expect(reply({ type: 'go', branch: 3 })).toEqual({
    type: 'refused',
    why: { place: 'branch', message: '3 is not a branch of this run' },
  });
});
