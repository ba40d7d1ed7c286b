/** On seeded runs with faults, the stores' lines and their table agree with each replica's own list of keys. */
import { beforeAll, expect, test } from 'vitest';
import { allKeysSummary, recentKeysSummary } from '../../../src/app/screen-reader/stores-summary';
import type { Core, Instance } from '../../../src/engine/core/core';
import { replicaName } from '../../../src/engine/protocol/packed';
import type { Action, Frame } from '../../../src/engine/protocol/protocol';
import { Simulator } from '../../../src/engine/simulator';
import type { Shape } from '../../../src/stage/draw/shapes';
import { newRun } from '../../../src/state/run/scenarios';
import { labelProblems, labelsOf } from '../labeled-stage';
import { randomBelow, sampleSize, seeds } from '../random';
import { realCore } from '../real-core';
import { frameOf } from '../replies';

const RUNS = Number(process.env['STORE_RUNS'] ?? sampleSize(4, 2));
const KEYS = ['a', 'color', 'lock', 'size'];
const FIRST_PUT = { at_ms: 400, do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'a', value: '7' };
const LAPTOP = { width: 1350, height: 540, hasToolbar: false };
const OTHER_STAGES = [
  { width: 661, height: 508 },
  { width: 1006, height: 210 },
  { width: 390, height: 470, hasToolbar: false },
  { width: 390, height: 260 },
];

let instance: Instance;
beforeAll(async () => void (instance = (await realCore())()));

function opened(scenario: object) {
  let core!: Core;
  const open: Instance['open'] = (text, seed) => (core = instance.open(text, seed));
  const simulator = new Simulator(
    () => ({ ...instance, open }),
    () => 0,
  );
  const text = JSON.stringify({ ...newRun('Stores', [12, 22]), ...scenario });
  const frame = frameOf(simulator.answer({ type: 'open', text, to: 600_000 }));
  simulator.answer({ type: 'watch', watch: { trays: { count: 4 } } });
  return { simulator, core, frame };
}

function randomAction(count: number, below: (limit: number) => number): Action {
  const replica = replicaName(below(count));
  const request = { do: 'request', client: 'C1', to: 'leader', key: KEYS[below(KEYS.length)]! } as const;
  const put = { ...request, op: 'put', value: ['red', 'blue', '7'][below(3)]! } as const;
  const actions: Action[] = [
    ...Array.from({ length: 5 }, () => put),
    { ...request, op: 'get' },
    { ...request, op: 'get' },
    { ...request, op: 'delete' },
    { ...request, op: 'compare_and_set', expect: '', value: 'me' },
    ...(['isolate', 'isolate', 'crash', 'restart', 'compact'] as const).map((kind) => ({
      do: kind,
      replica,
    })),
    { do: 'heal' },
  ];
  return actions[below(actions.length)]!;
}

const leavesOf = (shapes: Shape[]): Shape[] =>
  shapes.flatMap((shape) => (shape.kind === 'group' ? leavesOf(shape.shapes) : [shape]));

/** The words and colors of each store's line, by row. */
function linesOn(stage: ReturnType<typeof labelsOf>) {
  const cards = stage.cards.filter(({ id }) => id.startsWith('store'));
  return cards.map(({ owners, shapes }) => {
    const leaves = leavesOf(shapes);
    const text = leaves.flatMap((shape) => (shape.kind === 'text' ? shape.text : [])).join(' ');
    const look = JSON.stringify([text, leaves.map(({ fill, stroke }) => [fill, stroke])]);
    return { row: owners![0]!, text, look };
  });
}

function runningStores(core: Core, frame: Frame) {
  const all = Array.from(frame.cuts, (_, row) => ({ row, ...core.replica(replicaName(row)) }));
  return all.filter(({ up }) => up).map((view) => ({ ...view, contents: JSON.stringify(view.store) }));
}

test.each(seeds(RUNS))('equal stores look equal, and a cut-off one differs, with seed %i', (seed) => {
  const below = randomBelow(seed);
  const count = seed % 3 === 0 ? 3 : 5;
  const { simulator, core, frame: first } = opened({ replicas: count, seed, actions: [FIRST_PUT] });
  let frame = first;
  const restarted: string[] = [];
  const onLaptop: { view: string; hasLines: boolean }[] = [];

  for (let moment = 0; moment < 30; moment++) {
    const action = randomAction(count, below);
    if (action.do === 'restart') restarted.push(action.replica);
    simulator.answer({ type: 'act', action });
    frame = frameOf(simulator.answer({ type: 'advance', to: frame.now + below(160_000) }));

    const stores = runningStores(core, frame);
    const newest = stores.toSorted((a, b) => b.lastApplied - a.lastApplied)[0];
    if (!newest || frame.mechanisms?.keys?.length === 0) continue;

    for (const size of [LAPTOP, OTHER_STAGES[moment % OTHER_STAGES.length]!]) {
      const view = moment % 5 === 0 ? 'table' : 'ring';
      const stage = labelsOf(frame, size, { view });
      const lines = linesOn(stage);
      const where = `${size.width}×${size.height} at ${frame.now} µs`;
      expect(
        labelProblems(stage).filter((problem) => problem.startsWith('store')),
        where,
      ).toEqual([]);

      if (size === LAPTOP) onLaptop.push({ view, hasLines: lines.length > 0 });
      if (lines.length === 0) continue;

      // A store is rebuilt only from entries that its replica has, and has not applied.
      const rebuilding = stores.filter(({ row }) =>
        lines.find((line) => line.row === row)?.text.startsWith('rebuilding'),
      );
      for (const { name, lastApplied, lastIndex } of rebuilding) {
        expect(restarted, where).toContain(name);
        expect(lastApplied, where).toBeLessThan(lastIndex);
      }

      const others = stores.filter((store) => !rebuilding.includes(store));
      const sample = lines.find(({ row }) => row === others[0]?.row)?.text ?? '';
      const key = sample.split(' ')[0]!;
      const hasSize = sample.includes('·');
      const lookOf = (row: number) => lines.find((line) => line.row === row)?.look;

      for (const { row, store, contents } of others) {
        const value = new Map(store).get(key) ?? 'not set';
        const keys = hasSize ? ` · ${store.length} ${store.length === 1 ? 'key' : 'keys'}` : '';
        expect(lines.find((line) => line.row === row)?.text, where).toBe(`${key} is ${value}${keys}`);
        expect(lookOf(row), where).toBe(lookOf(others.find((other) => other.contents === contents)!.row));

        const isCutOff = ((frame.cuts[newest.row]! >> row) & 1) === 1;
        if (isCutOff && contents !== newest.contents) expect(lookOf(row), where).not.toBe(lookOf(newest.row));
      }
    }

    const valuesOf = (key: string) => stores.map(({ store }) => new Map(store).get(key) ?? '');
    const rows = KEYS.map((key) => ({ key, values: valuesOf(key) })).filter(({ values }) =>
      values.some(Boolean),
    );
    const differing = rows.filter(({ values }) => new Set(values).size > 1);
    const bits = stores.reduce((all, { row }) => all | (1 << row), 0);
    expect(core.stores(bits, 0, 20)).toEqual({
      rows: [...new Set([...differing, ...rows])],
      total: rows.length,
      differing: differing.length,
    });
  }

  // Leaving out every line would satisfy the laws too. In a table's row, a note may need the line's place.
  const shareWithLines = (all: typeof onLaptop) => all.filter(({ hasLines }) => hasLines).length / all.length;
  expect(shareWithLines(onLaptop.filter(({ view }) => view === 'ring'))).toBeGreaterThan(0.95);
  expect(shareWithLines(onLaptop)).toBeGreaterThan(0.9);
});

test('stores are called equal only if all their keys were compared', () => {
  expect(allKeysSummary(3, 0)).toBe('The stores are equal, with 3 keys.');
  expect(recentKeysSummary(3, 0)).toBe(
    'No difference shows in 3 recently used keys. Other keys are not compared.',
  );
});

test('the lines name the latest write that a cut-off store lacks, also after other keys were read', () => {
  const request = { do: 'request', client: 'C1', to: 'S1' };
  const actions = [
    { at_ms: 1, do: 'time_out', replica: 'S1' },
    ...KEYS.map((key) => ({ at_ms: 100, ...request, op: 'put', key, value: 'red' })),
    { at_ms: 250, do: 'isolate', replica: 'S5' },
    { at_ms: 260, ...request, op: 'put', key: 'color', value: 'blue' },
    ...['a', 'lock', 'size'].map((key) => ({ at_ms: 350, ...request, op: 'get', key })),
  ];
  // Without a canvas, texts are estimated too wide for a laptop to have the sizes.
  const lines = linesOn(labelsOf(opened({ actions }).frame, { ...LAPTOP, width: 1900, height: 800 })).map(
    ({ text }) => text,
  );

  expect(lines).toEqual([...Array<string>(4).fill('color is blue · 4 keys'), 'color is red · 4 keys']);
});

test('the table finds the one differing key among 10,000, and lists only what is asked for', () => {
  const { simulator, core } = opened({ replicas: 3, actions: [{ at_ms: 1, do: 'time_out', replica: 'S1' }] });
  const put = (key: string, value: string) =>
    ({ do: 'request', client: 'C1', to: 'S1', op: 'put', key, value }) as const;

  for (let nth = 0; nth < 10_000; nth++) core.enqueue(put(`k${nth}`, 'old'), 700_000 + 1000 * nth);
  core.enqueue({ do: 'isolate', replica: 'S3' }, 12_000_000);
  core.enqueue(put('k9000', 'new'), 12_001_000);
  simulator.answer({ type: 'act', action: { do: 'heal' } });
  simulator.answer({ type: 'advance', to: 12_200_000 });

  expect(core.stores(0b111, 0, 2)).toEqual({
    rows: [
      { key: 'k9000', values: ['new', 'new', 'old'] },
      { key: 'k0', values: ['old', 'old', 'old'] },
    ],
    total: 10_000,
    differing: 1,
  });
});

/** S1's line on a laptop, right after these actions. All replicas have applied a=7 before them. */
function lineAfter(actions: object[]) {
  const { frame } = opened({
    defences_off: ['RefuseEmptyDisk'],
    actions: [FIRST_PUT, ...actions.map((action) => ({ at_ms: 599, ...action }))],
  });
  return linesOn(labelsOf(frame, LAPTOP)).find(({ row }) => row === 0)?.text;
}

test.each([
  [['crash', 'restart'], 'rebuilding from its log'],
  [['crash', 'restart', 'crash', 'restart'], 'rebuilding from its log'],
  [['wipe'], 'a is not set'],
  [['crash', 'restart', 'wipe'], 'a is not set'],
])('after %j, a store says “%s”', (faults, text) => {
  expect(lineAfter(faults.map((fault) => ({ do: fault, replica: 'S1' })))).toBe(text);
});

test('a released lock is not set, and does not count', () => {
  const release = { ...FIRST_PUT, at_ms: 450, op: 'compare_and_set', expect: '7', value: '' };
  const { core, frame } = opened({ actions: [FIRST_PUT, release] });

  expect(linesOn(labelsOf(frame, LAPTOP))[0]?.text).toBe('a is not set');
  expect(frame.mechanisms?.stores?.[0]?.size).toBe(0);
  expect(core.replica('S1')).toMatchObject({ store: [], storeSize: 0 });
});

test.each([470, 380])('on a phone’s stage of height %i, each line is right below its replica', (height) => {
  const { frame } = opened({ actions: [{ ...FIRST_PUT, key: 'city', value: 'Lisbon' }] });
  const stage = labelsOf(frame, { width: 390, height, hasToolbar: false });

  expect(linesOn(stage).map(({ text }) => text)).toEqual(Array.from({ length: 5 }, () => 'city is Lisbon'));
  expect(labelProblems(stage)).toEqual([]);
  for (const { y, owners } of stage.cards.filter(({ id }) => id.startsWith('store')))
    expect(y).toBeGreaterThan(stage.layout.replicas[owners![0]!]!.y);
});
