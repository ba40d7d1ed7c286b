import { beforeAll, expect, test } from 'vitest';
import * as core from '../../../src/engine/pkg/raft_playground.js';
import { packed } from '../../../src/share/packing';
import {
  readWhatIfLink,
  WHAT_IF_VERSION,
  whatIfFragment,
  type WhatIfPlace,
} from '../../../src/share/what-if-link';
import { differingPart } from '../../../src/what-if/diff';
import { mistakeIn, typedFor, withExpression } from '../../../src/what-if/draft';
import { CHINESE_WORDS } from '../../../src/what-if/figure/chinese';
import { momentAt } from '../../../src/what-if/figure/moment';
import { noteOf } from '../../../src/what-if/figure/notes';
import { ENGLISH } from '../../../src/what-if/figure/words';
import { realCore } from '../real-core';

beforeAll(async () => {
  await realCore();
});

const send = (from: number, to: number): core.WhatIfMove => ({ type: 'send', from, to, fate: 'deliver' });

test('every view has a link of its own that opens it', async () => {
  const { questions, switches, challenges } = core.what_if_gallery();
  const places: WhatIfPlace[] = [
    { view: 'rules', change: '' },
    { view: 'rules', change: 'vote.free = 未完成 <' },
    { view: 'answer', change: '' },
    ...[...questions, ...switches, ...challenges].map(({ id }) => ({ view: 'entry', id }) as const),
  ];
  const links = await Promise.all(places.map(whatIfFragment));
  const opened = await Promise.all(links.map(readWhatIfLink));
  expect(opened).toEqual(places);
  expect(new Set(links).size).toBe(links.length);
  expect(core.what_if_card().version).toBe(WHAT_IF_VERSION);
});

test('a link of version 1 keeps opening, and a damaged or newer one is refused', async () => {
  const link = '#what-if.1.eJyrVirLTC1XslJKzCsuTy1S0lFKzkjMS09VslIqyy9J1UsrSk1VsFUoKSpNVaoFAFv5DyU';
  await expect(readWhatIfLink(link)).resolves.toEqual({ view: 'answer', change: 'vote.free = true' });
  const wrong = [link.slice(0, -6), link.replace('.1.', '.2.'), `#what-if.1.${await packed('{"change":1}')}`];
  const refusals = await Promise.all(wrong.map(readWhatIfLink));
  expect(refusals).toMatchObject([
    { message: expect.stringContaining('is damaged or truncated') as string },
    { message: expect.stringContaining('version') as string },
    { place: 'link.change' },
  ]);
});

test('a mistake is shown at its own rule, and the typed text stays as it is', () => {
  const [first, ...rules] = core.what_if_card().sections.flatMap(({ lines }) => lines);
  for (const rule of rules) {
    for (const typed of ['', ' ', '  nonsense ', '1 +', '😀']) {
      const change = withExpression(withExpression('', rule, typed), first!, `(${first!.expression})`);
      const { errors } = core.what_if_check(change);
      const mistake = mistakeIn(change, rule.name, errors);
      expect(typedFor(change, rule.name)?.expression).toBe(typed);
      expect(mistake, change).toBeDefined();
      expect(mistakeIn(change, first!.name, errors), change).toBeUndefined();
      if (typed.includes('nonsense')) expect(typed.slice(mistake!.from, mistake!.to)).toBe('nonsense');
    }
  }
});

test('a diff marks whole words and operators', () => {
  expect(differingPart('2 * votes >= n', '2 * votes > n')).toEqual(['2 * votes ', '>=', ' n']);
  expect(differingPart('a and a', 'a')).toEqual(['a', ' and a', '']);
  expect(differingPart('a', 'a and a')).toEqual(['a', '', '']);
});

test('counts and reasons follow the changed rules', () => {
  const moves: core.WhatIfMove[] = [{ type: 'timeout', replica: 0 }, send(0, 1)];
  const note = (change: string, replica: number) =>
    noteOf(core.what_if_play({ change, replicas: 5, moves }).steps[1]!.state, replica, ENGLISH)?.text;
  expect(note('', 0)).toBe('2 of 5 votes, needs 3');
  expect(note('tally.wins = votes == n', 0)).toBe('2 of 5 votes, needs 5');
  expect(note('vote.upToDate = false', 1)).toMatch(/^denied S1: .*changed rule/);
});

test('a store keeps what it applied when its log is overwritten', () => {
  const { change, replicas, setup, solution } = core
    .what_if_gallery()
    .challenges.find(({ id }) => id === 'stale-leader')!;
  const run = core.what_if_play({ change, replicas, moves: [...setup, ...solution] });
  const { state, stores } = momentAt(run, run.steps.length, setup.length);
  expect(state.replicas.map(({ log }) => log[0]?.text)).toEqual(['x=1', 'x=2', 'x=2']);
  expect(stores).toEqual(['x=1', 'x=1', 'x=2']);
});

test('the Chinese words have the same keys and placeholders, and explain every challenge', () => {
  const { captions, ...shared } = CHINESE_WORDS;
  const skeleton = (words: object) => JSON.stringify(words).match(/"[\w-]+":|\{\w+\}/g);
  expect(skeleton(shared)).toEqual(skeleton(ENGLISH));

  const steps = core.what_if_gallery().challenges.flatMap(({ id, setup, solution }) => {
    return core.what_if_play_level({ level: id, moves: [...setup, ...solution], isRuleOn: false }).steps;
  });
  const changed = steps.flatMap(({ differences }) => differences.map(({ line }) => line));
  expect(new Set(Object.keys(captions!.differences))).toEqual(new Set(changed));
});
