/**
 * After seeded random actions in every bundled scenario, each count and note agrees with the replicas' state.
 * `STAGE_SEED=2 cargo xtask test web stage-truth --dev` tries other actions.
 */
import { beforeAll, expect, test } from 'vitest';
import type { Instance } from '../../../src/engine/core/core';
import { fieldOf, replicaName } from '../../../src/engine/protocol/packed';
import { NOTE, REPLICA, type Frame, type Settings } from '../../../src/engine/protocol/protocol';
import { Simulator } from '../../../src/engine/simulator';
import { cardContents } from '../../../src/stage/labels/card-contents';
import { logNotes } from '../../../src/stage/labels/log-notes';
import { scenarios } from '../../../src/state/run/scenario-list';
import { randomBelow, sampleSize } from '../random';
import { randomAction } from '../random-action';
import { realCore } from '../real-core';
import { frameOf } from '../replies';
import { falseClaims, type Truth } from '../stage-claims';

const SEED = Number(process.env['STAGE_SEED'] ?? 1);
const MOMENTS = sampleSize(60, 20);
const MAX_MOMENTS = 600;

let instance: Instance;
beforeAll(async () => void (instance = (await realCore())()));

function truthOf(core: ReturnType<Instance['open']>, frame: Frame, rulesOff: string[]): Truth {
  const names = Array.from(frame.cuts, (_, row) => replicaName(row));
  const views = names.map((name) => core.replica(name));
  return {
    names,
    isOff: (rule) => rulesOff.includes(rule),
    of: (name) => views[names.indexOf(name)]!,
    entry: (name, index) => core.entry(name, index) ?? null,
    compacted: (name) => fieldOf(frame, names.indexOf(name), REPLICA.FIRST) - 1,
    durable: (name) => fieldOf(frame, names.indexOf(name), REPLICA.DURABLE),
    isCut: (from, to) => ((frame.cuts[names.indexOf(from)]! >> names.indexOf(to)) & 1) === 1,
    isFrozen: (name) => fieldOf(frame, names.indexOf(name), REPLICA.NOTE) === NOTE.PAUSED,
  };
}

/** Checks everything that the stage and the logs say about replicas, and returns how much that was. */
function checkMoment(frame: Frame, truth: Truth, rulesOff: string[]): number {
  const notes = logNotes(frame, { rulesOff }).rows.flatMap(({ note }, owner) =>
    note ? { owner, sentence: note.text } : [],
  );
  let values = 0;
  for (const card of cardContents(frame, 'roomy', { rulesOff })) {
    if (card.kind === 'note' || card.kind === 'side') notes.push(card);
    const { store, storeSize } = truth.of(replicaName(card.kind === 'store' ? card.owner : 0));
    if (card.kind !== 'store' || store.length < storeSize) continue;
    values += 1;
    expect(card.look).toMatchObject({ value: new Map(store).get(card.look.key) ?? '', size: storeSize });
  }
  for (const { owner, sentence } of notes) {
    expect(falseClaims(sentence, replicaName(owner), truth), `at ${frame.now} µs: ${sentence}`).toEqual([]);
  }
  return notes.length + values;
}

test.each(scenarios.map((scenario, nth) => ({ ...scenario, nth })))(
  `$id with STAGE_SEED=${SEED}`,
  async ({ load, nth }) => {
    let core!: ReturnType<Instance['open']>;
    const open: Instance['open'] = (text, seed) => (core = instance.open(text, seed));
    const simulator = new Simulator(
      () => ({ ...instance, open }),
      () => 0,
    );
    let frame = frameOf(simulator.answer({ type: 'open', text: await load() }));
    const settings: Settings = core.settings();
    const rulesOff = settings.rules.filter(({ on }) => !on).map(({ name }) => name);
    const below = randomBelow(7919 * (1000 * SEED + nth));
    let checked = 0;
    for (let moment = 0; moment < MOMENTS || (checked === 0 && moment < MAX_MOMENTS); moment++) {
      if (below(3) === 0) simulator.answer({ type: 'act', action: randomAction(frame, below) });
      // Single events find the states in between, which last less than a millisecond.
      const to = frame.now + below(40_000);
      frame = frameOf(simulator.answer(below(4) === 0 ? { type: 'step' } : { type: 'advance', to }));
      checked += checkMoment(frame, truthOf(core, frame, rulesOff), rulesOff);
    }
    expect(checked).toBeGreaterThan(0);
  },
);
