/** What the stage and the logs say about runs of the real core. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import type { Instance } from '../../../src/engine/core/core';
import type { Frame } from '../../../src/engine/protocol/protocol';
import { Simulator } from '../../../src/engine/simulator';
import { flightShapes } from '../../../src/stage/scene/flights';
import { cardContents } from '../../../src/stage/labels/card-contents';
import { drawNote } from '../../../src/stage/labels/cards';
import { logNotes } from '../../../src/stage/labels/log-notes';
import { sceneOf } from '../../../src/stage/replicas/frame-scene';
import { markScene } from '../../../src/stage/labels/scene-marks';
import { tileShapes } from '../../../src/stage/scene/tile';
import { svgFile } from '../../../src/stage/draw/svg';
import { PRINT_THEME } from '../../../src/stage/draw/theme';
import { laneBetween } from '../../../src/stage/layout/geometry';
import { labelProblems, labelsOf } from '../labeled-stage';
import { realCore } from '../real-core';
import { frameOf } from '../replies';
import { stageOf } from '../stage-of';

let load: () => Instance;
beforeAll(async () => void (load = await realCore()));

/** Opens a bundled scenario, and returns a function that goes to a time in ms. */
function opened(id: string, changes: object = {}): (ms: number) => Frame {
  const file = readFileSync(new URL(`../../../../crate/scenarios/${id}.json`, import.meta.url), 'utf8');
  const simulator = new Simulator(load, () => 0);
  frameOf(
    simulator.answer({ type: 'open', text: JSON.stringify({ ...(JSON.parse(file) as object), ...changes }) }),
  );
  simulator.answer({ type: 'watch', watch: { trays: { first: 1, count: 16 } } });
  return (ms) => {
    const to = ms * 1000;
    // A violation stops the run once.
    simulator.answer({ type: 'go', to });
    return frameOf(simulator.answer({ type: 'advance', to }));
  };
}

const said = (frame: Frame): string[] => cardContents(frame, 'roomy', {}).map(({ sentence }) => sentence);

describe('stores and answers', () => {
  test('a request and its answer carry their content, and a value changes when it is applied', () => {
    const at = opened('rules/read-after-confirmation');
    expect(at(205).names).toContain('put x=old');
    expect(at(225).mechanisms?.stores).toEqual([]);
    expect(at(235).names).toContain('ok: put x=old');
    expect(said(at(235))).toContain("S1's store: x is old; 1 key.");
    expect(said(at(600))).toContain("S1's store: x is old; 1 key; behind S2.");
  });

  test('a stale read is marked at the replica, on its way and at the client', () => {
    const at = opened('rules/read-after-confirmation');
    expect(said(at(715))).toContain("S1's store: x is old; 1 key; stale: should be x=new.");
    expect(at(715).names).toContain('stale: x is old');
    expect(said(at(725))).toContain('C1: get x: old, which is stale, because x=new was already committed.');
  });

  test('an old value is not stale if the newer put was still under way when the get began', () => {
    const put = { do: 'request', op: 'put', key: 'x' };
    const get = { do: 'request', op: 'get', key: 'x', to: 'S1' };
    const at = opened('rules/read-after-confirmation', {
      clients: 3,
      actions: [
        { at_ms: 60, do: 'time_out', replica: 'S1' },
        { at_ms: 200, ...put, client: 'C1', to: 'S1', value: 'old' },
        { at_ms: 300, do: 'isolate', replica: 'S1' },
        { at_ms: 350, do: 'time_out', replica: 'S3' },
        { at_ms: 500, ...put, client: 'C2', to: 'S3', value: 'new' },
        { at_ms: 535, ...get, client: 'C1' },
        { at_ms: 545, ...get, client: 'C3' },
      ],
    });
    expect(at(600).mechanisms?.clients?.map(({ current }) => [current.result, current.stale?.value])).toEqual(
      [
        ['old', undefined],
        ['ok', undefined],
        ['old', 'new'],
      ],
    );
  });

  test('a lost write is marked only once it is lost', () => {
    const at = opened('real/nats-lazy-fsync');
    expect(at(260).violation).not.toBeNull();
    expect(said(at(260)).join()).not.toContain('lost');
    expect(said(at(800))).toContain("S2's store: x is old; 1 key; lost the committed x=new.");
  });

  test('a lease counts down in the time of the run', () => {
    const at = opened('real/etcd-slow-clock');
    const left = (ms: number) => Number(/S1: Lease: (\d+) ms left/.exec(said(at(ms)).join())?.[1]);
    expect(left(300) - left(350)).toBe(50);
  });
});

describe('elections', () => {
  test('a split vote shows each tally and each denial', () => {
    expect(said(opened('split-vote')(110))).toEqual([
      'S1: 2 of 4 votes, needs 3; cannot reach a majority in this term; voted for itself, so denied S2, S3.',
      'S2: 1 of 4 votes, needs 3; cannot reach a majority in this term; voted for itself, so denied S1, S3.',
      'S3: 1 of 4 votes, needs 3; cannot reach a majority in this term; voted for itself, so denied S1, S2.',
      'S4: Voted for S1; so it denied S2, S3.',
    ]);
  });

  test('a vote denied because of the log marks both last entries', () => {
    const frame = opened('figure-7')(1015);
    const { rows } = logNotes(frame);
    expect(rows[0]?.marks).toEqual([{ index: 10, kind: 'bad' }]);
    expect(rows[4]?.marks).toEqual([{ index: 12, kind: 'accent' }]);
    expect(said(frame)).toContain("S4: Denied its vote to S1; S1's log is shorter.");
    expect(said(frame)).toContain("S5: Denied its vote to S1; S1's log ends in an older term.");
  });
});

describe('the repair of Figure 7', () => {
  test('takes follower (f) through every step', () => {
    const at = opened('figure-7');
    const repairAt = (ms: number) => at(ms).mechanisms?.repairs?.find(({ follower }) => follower === 6);
    expect([1025, 1035, 1045, 1055].map(repairAt)).toMatchObject([
      { step: 'check', index: 10, leaderTerm: 6, followerTerm: 3 },
      { step: 'rejected', index: 10, leaderTerm: 6, followerTerm: 3 },
      { step: 'retry', index: 3, leaderTerm: 1, followerTerm: 1, nextWas: 11 },
      { step: 'accepted', index: 3, removed: [4, 11], appended: [4, 10] },
    ]);

    const tilesAt = (part: 'removed' | 'appended') => {
      const frame = at(1055);
      const scene = sceneOf(frame, String);
      markScene(scene, frame, { focus: { follower: 6, part } });
      return scene.replicas[6]!.log!.tiles;
    };
    const removed = tilesAt('removed').map((tile) => (tile?.state === 'removed' ? tile.term : undefined));
    expect(removed.slice(2, 10)).toEqual([undefined, 2, 2, 2, 3, 3, 3, 3]);
    expect(tilesAt('appended')[10]).toBeNull();
  });

  test('removes the extra entries of (d) without a rejection, and their trace goes after a while', () => {
    const at = opened('figure-7');
    expect(logNotes(at(1125)).rows[4]?.note?.text).toBe(
      "Entry 10 matches, so S5 removed its conflicting entries 11–12 and appended S1's entry 11.",
    );
    expect(logNotes(at(1900)).rows.filter(({ note }) => note)).toEqual([]);
  });

  test('looks the same when time goes backward', () => {
    const at = opened('figure-7');
    const times = [215, 615, 915, 1015, 1025, 1035, 1045, 1055, 1115, 1125, 1500];
    const forward = times.map((ms) => at(ms).mechanisms);
    expect(times.toReversed().map((ms) => at(ms).mechanisms)).toEqual(forward.toReversed());
  });
});

test('in Figure 8, the entry of an earlier term waits, unless that rule is off', () => {
  expect(said(opened('figure-8')(735))).toContain(
    'S1: Entry 1 is from term 1; Copies alone cannot commit it.',
  );
  const broken = opened('figure-8', { rules_off: ['CommitOnlyCurrentTerm'] })(735);
  expect(broken.mechanisms?.commits).toMatchObject([{ index: 1, state: 'committed' }]);
});

test('at the end of Figure 8, the copies that exist differ from those that the leader knows of', () => {
  expect(logNotes(opened('figure-8')(930)).rows[4]?.note?.text).toBe(
    'Entry 1 is on 4 of 5 replicas; S5 knows of 1 copy. It is from term 2, so S5 may commit it only with an entry of term 4.',
  );
});

test('a jump of nextIndex has its reason', () => {
  const { rows } = logNotes(opened('figure-7')(1045));
  expect(rows[2]?.note?.text).toContain(
    "jumps back to 5: S3's rejection shows that its log ends at entry 4.",
  );
  expect(rows[6]?.note?.text).toContain(
    "jumps back to 4: S7's rejection shows that entries 4–10 cannot match.",
  );
});

test('a configuration entry names its change', () => {
  const simulator = new Simulator(load, () => 0);
  const actions = [
    { at_ms: 1, do: 'time_out', replica: 'S1' },
    { at_ms: 200, do: 'add', replica: 'S4' },
    { at_ms: 700, do: 'remove', replica: 'S2' },
    { at_ms: 780, do: 'configure', voters: ['S1'] },
  ];
  simulator.answer({
    type: 'open',
    text: JSON.stringify({ replicas: 4, voters: 3, seed: 1, actions }),
    to: 2e6,
  });
  const labels = ['add learner S4', 'promote S4', 'remove S2', 'joint −S3,S4', 'only S1'];
  for (const [nth, short] of labels.entries()) {
    expect(simulator.answer({ type: 'entry', replica: 'S1', index: nth + 2 })).toMatchObject({
      entry: { short },
    });
  }
});

test('a choice of layers hides the others', () => {
  const frame = opened('figure-7')(1055);
  const choice = { layers: ['answers'] } as const;
  expect(cardContents(frame, 'roomy', { choice }).map(({ kind }) => kind)).toEqual(['client']);
  expect(logNotes(frame, { choice }).rows.filter(({ note }) => note)).toEqual([]);
});

test.each([
  [1366, 380],
  [800, 420],
  [390, 300],
])('on a stage of %i by %i, cards stay inside and do not cover each other', (width, height) => {
  for (const [id, ms] of [
    ['split-vote', 110],
    ['rules/read-after-confirmation', 725],
    ['figure-8', 735],
  ] as const) {
    const stage = labelsOf(opened(id)(ms), { width, height });
    expect(stage.cards.length).toBeGreaterThan(1);
    expect(labelProblems(stage)).toEqual([]);
  }
});

test.each([
  [660, 580],
  [390, 260],
])('on a stage of %i by %i, each side has a label and no card is on a wall', (width, height) => {
  const stage = labelsOf(opened('figure-8')(430), { width, height });
  expect(stage.cards.filter(({ id }) => id.startsWith('side'))).toHaveLength(3);
  expect(labelProblems(stage)).toEqual([]);
});

test('on a low stage, the card of a side covers no label of a replica', () => {
  const frame = opened('figure-8')(430);
  for (let height = 200; height <= 300; height += 10) {
    const stage = labelsOf(frame, { width: 830, height });
    expect(stage.cards.some(({ id }) => id.startsWith('side'))).toBe(true);
    expect(labelProblems(stage)).toEqual([]);
  }
});

test('a side that goes by an outdated configuration says whose it is', () => {
  const frame = opened('joint-consensus')(379);
  frame.cuts.set([0b10000, 0b10000, 0b10000, 0b10000, 0b01111]);
  const sides = cardContents(frame, 'roomy', {}).filter(({ kind }) => kind === 'side');
  expect(sides.map(({ sentence }) => sentence)).toEqual([
    'The side of S1, S2, S3, S4: Majority; 2 of 3 new and 3 of 3 old voters.',
    "The side of S5: No majority; 0 of 3 voters in S5's configuration.",
  ]);
});

test('the arrow ahead of a message ends at its receiver', () => {
  const layout = stageOf(900, 500, 3, 0);
  const flights = [{ from: 2, to: 0, progress: 0.5, content: { kind: 'snapshot' } } as const];
  const head = flightShapes({ replicas: [], clients: [], first: 1, flights }, layout).find(
    (shape) => shape.kind === 'group',
  )!;
  const { b } = laneBetween(layout, 2, 0);
  expect(Math.hypot(head.x - b.x, head.y - b.y)).toBeLessThan(0.1);
});

test('in a file, a command stays text', () => {
  const box = { x: 0, y: 0, width: 100, height: 22 };
  const drawing = { ...box, shapes: tileShapes({ term: 2, command: '<b>&', state: 'committed' }, box) };
  expect(svgFile(drawing, PRINT_THEME, 'Logs')).toContain('>term 2: &lt;b&gt;&amp;</text>');
});

test('a card counts as a tray does: a seat for each needed vote, and a check mark for each received one', () => {
  const drawn = JSON.stringify(drawNote({ lines: ['votes'], counts: [{ has: 2, needs: 3, of: 5 }] }));
  expect(drawn.match(/"circle"/g)).toHaveLength(3);
  expect(drawn.match(/"path"/g)).toHaveLength(2);
});
