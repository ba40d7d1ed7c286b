import { describe, expect, test } from 'vitest';
import violating from '../../../../crate/scenarios/rules/vote-once-per-term.json?raw';
import { FLIGHT } from '../../../src/engine/protocol/protocol';
import type { Action, Frame } from '../../../src/engine/protocol/protocol';
import type { Request } from '../../../src/engine/protocol/requests';
import { Simulator } from '../../../src/engine/simulator';
import {
  failsAtCrashOfS3,
  type Sabotage,
  type WatchedCore,
  type WatchedInstance,
  watchedCore,
} from '../real-core';
import { busy, ELECTION, FEW_PACKETS, LOSSY, quiet } from '../small-scenarios';
import { frameOf } from '../replies';

const newInstance = await watchedCore();

interface Setup {
  simulator: Simulator;
  instances: WatchedInstance[];
  frame(request: Request): Frame;
  core(): WatchedCore;
}

function setUp(text: string, clock = () => 0, sabotage: Sabotage = failsAtCrashOfS3): Setup {
  const instances: WatchedInstance[] = [];
  const simulator = new Simulator(() => {
    const instance = newInstance(sabotage);
    instances.push(instance);
    return instance;
  }, clock);
  simulator.answer({ type: 'open', text });
  return {
    simulator,
    instances,
    core: () => instances.at(-1)!.cores.at(-1)!,
    frame: (request) => frameOf(simulator.answer(request)),
  };
}

const crash: Action = { do: 'crash', replica: 'S2' };
const later = (at: number) => quiet([{ at, action: crash }]);

/** The actions added to a busy run, whether or not they have run. */
const scriptOf = (core: WatchedCore): string[] =>
  (JSON.parse(core.export()) as { actions: Action[] }).actions.slice(1).map((action) => action.do);

describe('opening', () => {
  test('processes nothing yet', () => {
    const { simulator } = setUp(later(5));
    const reply = simulator.answer({ type: 'restart' });
    expect(reply).toMatchObject({ type: 'opened', frame: { now: 0, next: 5, counters: { processed: 0 } } });
  });

  test('a refused file says where, and leaves the run as it was', () => {
    const { simulator, frame, core } = setUp(later(5));
    const before = core();
    frame({ type: 'advance', to: 3 });
    expect(simulator.answer({ type: 'open', text: '{' })).toMatchObject({
      type: 'refused',
      why: { place: 'line 1, column 1' },
    });
    expect(before.freed).toBe(false);
    expect(frame({ type: 'advance', to: 5 })).toMatchObject({ now: 5, counters: { processed: 1 } });
  });

  test('frees the previous run', () => {
    const { simulator, core } = setUp(busy());
    const before = core();
    simulator.answer({ type: 'open', text: busy(2) });
    expect(before.freed).toBe(true);
    expect(core().freed).toBe(false);
  });

  test('a restart keeps the seed unless it is given another, and drops the actions', () => {
    const { simulator, core } = setUp(busy(31));
    simulator.answer({ type: 'act', action: crash });
    expect(simulator.answer({ type: 'restart' })).toMatchObject({ settings: { seed: 31 } });
    expect(scriptOf(core())).toEqual([]);
    expect(simulator.answer({ type: 'restart', seed: 32 })).toMatchObject({ settings: { seed: 32 } });
    expect(simulator.answer({ type: 'restart' })).toMatchObject({ settings: { seed: 32 } });
  });

  test('restores a run from actions and a time', () => {
    const { simulator, frame } = setUp(busy(8));
    frame({ type: 'advance', to: 500 });
    const acted = simulator.answer({ type: 'act', action: crash });
    const at = acted.type === 'acted' ? acted.at : NaN;
    const there = frame({ type: 'advance', to: 900 });
    const text = busy(8);
    const again = simulator.answer({ type: 'open', text, actions: [{ at, action: crash }], to: 900 });
    expect(frameOf(again)).toMatchObject({ now: 900, hash: there.hash });
  });

  test('refuses other requests until a file is open', () => {
    const simulator = new Simulator(newInstance);
    const refused = { type: 'refused', why: { place: 'scenario', message: 'none is open yet' } };
    expect(simulator.answer({ type: 'step' })).toEqual(refused);
    expect(simulator.answer({ type: 'watch', watch: {} })).toEqual(refused);
    expect(simulator.answer({ type: 'seed' })).toEqual({ type: 'seed', seed: expect.any(Number) as number });
  });
});

describe('advancing', () => {
  test('a frame says until when nothing happens', () => {
    const { frame } = setUp(later(50));
    expect(frame({ type: 'advance', to: 20.7 })).toMatchObject({ now: 20, next: 50 });
    expect(frame({ type: 'advance', to: 50 })).toMatchObject({ now: 50, next: 1e6 });
  });

  test('a held run stops at its limit', () => {
    const { simulator, frame } = setUp(quiet([], { seed: 3 }));
    simulator.answer({ type: 'hold', hold: { seed: 3, last: 400 } });
    expect(frame({ type: 'restart' })).toMatchObject({ next: 1e6 });
    expect(frame({ type: 'restart', seed: 3 })).toMatchObject({ next: 400 });
  });

  test('an action after a local advance runs at the time that the page shows', () => {
    const { simulator, core } = setUp(later(50));
    const body = simulator.handle({ type: 'act', action: crash }, 30);
    expect(body).toMatchObject({ type: 'acted', at: 30 });
    expect(core().calls).toEqual(['30 act']);
  });

  test('stops early when it is slow, without changing the run', () => {
    let looks = 0;
    const slow = setUp(busy(4), () => 20 * looks++);
    const first = slow.frame({ type: 'advance', to: 20_000 });
    expect(first.now).toBeLessThan(20_000);
    while (slow.frame({ type: 'advance', to: 20_000 }).now < 20_000);
    const quick = setUp(busy(4));
    quick.frame({ type: 'advance', to: 20_000 });
    expect(slow.core().hash()).toBe(quick.core().hash());
  });

  test('stops at a violation, and goes on when asked again', () => {
    const { frame } = setUp(violating);
    const stopped = frame({ type: 'advance', to: 5e6 });
    expect(stopped.violation).toMatchObject({ invariant: 'VoteOnce' });
    expect(stopped.now).toBe(stopped.violation?.at);
    expect(frame({ type: 'advance', to: 5e6 }).now).toBe(5e6);
  });

  test('a step is one event', () => {
    const { frame } = setUp(busy(4));
    expect(frame({ type: 'step' }).counters.processed).toBe(2);
    expect(frame({ type: 'step' }).counters.processed).toBe(3);
  });

  test('each dropped message is reported in exactly one frame', () => {
    const { frame } = setUp(quiet([ELECTION], LOSSY));
    expect(frame({ type: 'advance', to: 100 }).dropped.length).toBeGreaterThan(0);
    expect(frame({ type: 'watch', watch: {} }).dropped.length).toBe(0);
  });
});

describe('acting', () => {
  test('an action shows at once, and two of them never share a time', () => {
    const { simulator, core } = setUp(quiet());
    expect(simulator.answer({ type: 'act', action: crash })).toMatchObject({ type: 'acted', at: 0 });
    expect(simulator.answer({ type: 'act', action: crash })).toMatchObject({ type: 'acted', at: 1 });
    expect(core().calls.length).toBe(2);
  });

  test('a message is delivered by hand while the run is paused', () => {
    const { simulator, frame } = setUp(quiet([ELECTION]));
    frame({ type: 'advance', to: 10 });
    const reply = simulator.answer({ type: 'act', action: { do: 'deliver', message: 2 } });
    const { flights, now } = frameOf(reply);
    // Message 3 is the answer.
    expect(flights.filter((_, nth) => nth % FLIGHT.STRIDE === FLIGHT.ID)).toEqual(Float64Array.of(1, 3));
    expect(now).toBe(10);
  });

  test('a refused action is not recorded', () => {
    const { simulator, core } = setUp(busy());
    const reply = simulator.answer({ type: 'act', action: { do: 'crash', replica: 'X' } });
    expect(reply).toMatchObject({ type: 'refused', why: { place: 'action.replica' } });
    expect(scriptOf(core())).toEqual([]);
  });

  test('a run that is over refuses actions, and its time stands still', () => {
    const { simulator, frame } = setUp(quiet([ELECTION], FEW_PACKETS));
    const last = frame({ type: 'advance', to: 200 });
    expect(last).toMatchObject({ now: 100, over: true, next: 100 });
    expect(simulator.answer({ type: 'act', action: crash })).toMatchObject({
      type: 'refused',
      why: { place: 'run' },
    });
    expect(frame({ type: 'step' })).toMatchObject({ now: 100, events: last.events });
  });

  test('a delivered message can no longer be acted on', () => {
    const { simulator, frame } = setUp(quiet([ELECTION]));
    frame({ type: 'advance', to: 100 });
    const reply = simulator.answer({ type: 'act', action: { do: 'drop', message: 1 } });
    expect(reply).toEqual({
      type: 'refused',
      why: { place: 'message', message: 'it is no longer in flight' },
    });
  });

  test('settings come with a frame in which an action of the script ran', () => {
    const { simulator } = setUp(quiet([{ ...ELECTION, at: 5 }]));
    expect(simulator.answer({ type: 'advance', to: 5 })).toHaveProperty('settings');
    expect(simulator.answer({ type: 'advance', to: 105 })).not.toHaveProperty('settings');
  });
});

describe('watching', () => {
  test('each frame includes the watched details', () => {
    const { frame } = setUp(quiet([ELECTION]));
    const watch = { replica: 'S2', message: 1, trays: { first: 3, count: 10 }, events: { count: 5 } };
    const seen = frame({ type: 'watch', watch });
    expect(seen).toMatchObject({ replica: { name: 'S2' }, message: { id: 1, due: 100 } });
    expect(seen.eventList).not.toEqual([]);
    expect([seen.trays?.first, seen.trays?.logs[0]?.entries.length]).toEqual([3, 10]);
    expect(frame({ type: 'advance', to: 100 }).message).toBeNull();
  });

  test('a huge window is cut to what one frame carries', () => {
    const { frame } = setUp(quiet());
    const { trays } = frame({ type: 'watch', watch: { trays: { first: 1, count: 1e9 } } });
    expect(trays?.logs[0]?.entries).toHaveLength(4096);
  });
});

describe('going to a moment', () => {
  const isolate: Action = { do: 'isolate', replica: 'S3' };

  /** A run in which S2 crashed at 300 and S3 was isolated at 600, paused at 900. */
  function acted(): Setup {
    const run = setUp(busy(9));
    run.frame({ type: 'advance', to: 300 });
    run.frame({ type: 'act', action: crash });
    run.frame({ type: 'advance', to: 600 });
    run.frame({ type: 'act', action: isolate });
    return run;
  }

  test('forwards is an advance', () => {
    const { frame } = acted();
    expect(frame({ type: 'go', to: 900 }).now).toBe(900);
  });

  test('back restores the earlier state, and playing on repeats the run', () => {
    const { frame } = acted();
    const later = frame({ type: 'advance', to: 900 }).hash;
    const { frame: other } = setUp(busy(9));
    expect(frame({ type: 'go', to: 250 })).toMatchObject({
      now: 250,
      hash: other({ type: 'advance', to: 250 }).hash,
    });
    expect(frame({ type: 'advance', to: 900 }).hash).toBe(later);
  });

  test('back reports no dropped messages', () => {
    const { frame } = setUp(quiet([ELECTION], LOSSY));
    frame({ type: 'advance', to: 200 });
    expect(frame({ type: 'go', to: 100 }).dropped.length).toBe(0);
  });

  test('the recording keeps later actions', () => {
    const { simulator, frame, core } = acted();
    frame({ type: 'go', to: 100 });
    expect(scriptOf(core())).toEqual(['crash', 'isolate']);
    expect(simulator.answer({ type: 'export' })).toHaveProperty('text', expect.stringContaining('isolate'));
  });

  test('a new action moves later actions to another branch, and both branches share the earlier ones', () => {
    const { simulator, frame, core } = acted();
    frame({ type: 'go', to: 400 });
    expect(simulator.answer({ type: 'act', action: { do: 'restart', replica: 'S2' } })).toMatchObject({
      type: 'acted',
    });
    frame({ type: 'go', to: 0 });
    expect(scriptOf(core())).toEqual(['crash', 'restart']);
  });

  test('a refused action leaves the future as it was', () => {
    const { simulator, frame, core } = acted();
    frame({ type: 'go', to: 100 });
    expect(simulator.answer({ type: 'act', action: { do: 'drop', message: 999 } })).toMatchObject({
      type: 'refused',
    });
    expect(scriptOf(core())).toEqual(['crash', 'isolate']);
  });

  test('forwards stops early like an advance, and an advance continues from there', () => {
    let looks = 0;
    const { frame } = setUp(busy(9), () => (looks += 4));
    const onTheWay = frame({ type: 'go', to: 80_000 }).now;
    expect(onTheWay).toBeGreaterThan(0);
    expect(onTheWay).toBeLessThan(80_000);
    while (frame({ type: 'advance', to: 80_000 }).now < 80_000);
    expect(frame({ type: 'step' }).now).toBeGreaterThan(80_000);
  });

  test('a failure after seeking restores the run with its future', () => {
    const { simulator, frame, core } = setUp(busy(6));
    frame({ type: 'advance', to: 300 });
    simulator.answer({ type: 'act', action: isolate });
    frame({ type: 'go', to: 200 });
    const reply = simulator.answer({ type: 'act', action: { do: 'crash', replica: 'S3' } });
    expect(reply).toMatchObject({ type: 'restored', frame: { now: 200 } });
    expect(scriptOf(core())).toEqual(['isolate']);
  });
});

test('"Why?" is answered by the core', () => {
  const { simulator, frame } = setUp(quiet([ELECTION]));
  frame({ type: 'advance', to: 200 });
  expect(simulator.answer({ type: 'explain', question: { about: 'leader' } })).toMatchObject({
    answer: { verdict: expect.stringContaining('S1') as string },
  });
});

describe('the past', () => {
  test('has the client history and the faults so far', () => {
    const { simulator, frame } = setUp(quiet());
    frame({ type: 'advance', to: 7 });
    simulator.answer({ type: 'act', action: crash });
    expect(simulator.answer({ type: 'past' })).toMatchObject({
      type: 'past',
      past: { at: 7, faults: [{ replica: 'S2' }], report: { verdict: 'linearizable' } },
    });
  });
});

describe('a failure of the core', () => {
  test('restores the run to before the request, in a new instance', () => {
    const { simulator, frame, instances } = setUp(busy(6));
    frame({ type: 'advance', to: 400 });
    simulator.answer({ type: 'act', action: crash });
    const before = frame({ type: 'advance', to: 800 });
    const reply = simulator.answer({ type: 'act', action: { do: 'crash', replica: 'S3' } });
    expect(reply).toMatchObject({ type: 'restored', frame: { now: 800, hash: before.hash } });
    expect(reply).toHaveProperty('text', expect.stringContaining('unreachable'));
    expect(instances.length).toBe(2);
    expect(frame({ type: 'advance', to: 900 }).now).toBe(900);
  });

  test('restores the run between two simultaneous events', () => {
    const { simulator, frame } = setUp(quiet([ELECTION]));
    frame({ type: 'step' });
    const reply = simulator.answer({ type: 'act', action: { do: 'crash', replica: 'S3' } });
    expect(reply).toMatchObject({
      type: 'restored',
      frame: { now: 100, next: 100, counters: { processed: 2 } },
    });
  });

  test('the replay stops before an event that always fails', () => {
    const { simulator, frame } = setUp(later(500), undefined, (method) => {
      if (method === 'act') throw new Error('unreachable');
    });
    const shown = frame({ type: 'advance', to: 450 });
    const reply = simulator.answer({ type: 'advance', to: 600 });
    expect(reply).toMatchObject({ type: 'restored', frame: { now: shown.now, hash: shown.hash } });
  });

  test('caused by a watch leaves the run in place, with the previous watch', () => {
    const { simulator, frame } = setUp(busy(6), undefined, (method) => {
      if (method === 'replica') throw new Error('unreachable');
    });
    const { hash } = frame({ type: 'advance', to: 450 });
    const reply = simulator.answer({ type: 'watch', watch: { replica: 'S1' } });
    expect(reply).toMatchObject({ type: 'restored', frame: { now: 450, hash } });
    expect(frame({ type: 'advance', to: 100 })).not.toHaveProperty('replica');
  });

  test('while opening a file leaves no half-open run', () => {
    let broken = true;
    const simulator = new Simulator(() => {
      const instance = newInstance();
      if (broken) {
        instance.open = () => {
          throw new Error('unreachable');
        };
      }
      return instance;
    });
    broken = false;
    const text = busy();
    expect(simulator.answer({ type: 'open', text })).toMatchObject({ type: 'refused' });
    expect(simulator.answer({ type: 'open', text })).toMatchObject({ type: 'opened' });
  });
});
