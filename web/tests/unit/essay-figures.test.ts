/** What the essay says about each figure must be true of its runs, with the rule off and with it on. */
import { beforeAll, describe, expect, test } from 'vitest';
import { blocksOf, readDocument } from '../../build/essay/text.ts';
import type { Instance } from '../../src/engine/core';
import { Session } from '../../src/engine/session';
import { isRaft, variantsOf, type Claim } from '../../src/essay/figures/figure';
import { FIGURES } from '../../src/essay/figures/figures';
import { takeOf, verdictOf, type Take } from '../../src/essay/figures/take';
import { Player } from '../../src/essay/player';
import { playgroundLink } from '../../src/essay/playground-link';
import { entryKind, isCut, lastRequestOf, momentAt, valuesIn, type Entry } from '../../src/essay/runs/film';
import { readLink } from '../../src/share/link';
import type { SharedRun } from '../../src/share/shared-run';
import { realCore } from './real-core';

const TEXTS = new Map(blocksOf(readDocument('essay').sections, 'figure').map(({ text }) => [text.id, text]));

let instance: Instance;
beforeAll(async () => {
  instance = (await realCore())();
});

/** "A1" is a put of A from term 1. */
const entryName = (entry: Entry): string => `${valuesIn(entry.text)[0] ?? entryKind(entry)}${entry.term}`;

/** Everything that a claim may say of a replica or client. */
function factsOf({ film }: Take, name: string, time: number): string[] {
  const moment = momentAt(film, time);
  const replica = moment.replicas.find((one) => one.name === name);
  if (!replica) {
    const { op, status, value } = lastRequestOf(moment, name)!;
    return [op === 'get' && status === 'ok' ? `read ${value}` : status];
  }
  const rejections = film.messages.filter(
    ({ from, sent, arrives }) => from === name && sent <= time && time < arrives,
  );
  return [
    replica.up ? (replica.role ?? 'up') : 'down',
    replica.member,
    `x=${replica.x}`,
    ['log', ...replica.log.map(entryName)].join(' '),
    ...(['term', 'votes', 'commit', 'durable', 'snapshot'] as const).map((key) => `${key} ${replica[key]}`),
    ...moment.replicas.flatMap((other) => (isCut(moment, name, other.name) ? [] : `reaches ${other.name}`)),
    ...rejections.flatMap(({ kind, compared }) =>
      kind === 'rejected' && compared ? `rejects ${compared.own.index}` : [],
    ),
  ];
}

function falseClaims(take: Take, claim: Claim | undefined, time: number): string[] {
  return Object.entries(claim ?? {}).flatMap(([name, said]) => {
    const facts = factsOf(take, name, time);
    return said.split(', ').every((fact) => facts.includes(fact))
      ? []
      : `${name} is not "${said}" but "${facts.join(', ')}"`;
  });
}

test('the text and the data have the same figures, in the same order', () => {
  expect([...TEXTS.keys()]).toEqual(Object.keys(FIGURES));
});

const PREDICTIONS = blocksOf(readDocument('lecture').sections, 'slide')
  .map(({ fields }) => Object.fromEntries(fields))
  .filter(({ predict }) => predict);

test.each(PREDICTIONS)('the lecture shows what its question on $figure assumes', (slide) => {
  const figure = FIGURES[slide['figure']!]!;
  const take = takeOf(figure, variantsOf(figure)[0]!, () => instance);
  const step = take.steps.findIndex(({ id }) => id === slide['before']);
  const time = take.stops[step]! + Number(slide['into'] ?? 0);
  const facts = slide['assumes']!.split('; ').map((said) => [said.slice(0, 2), said.slice(3)] as const);
  expect(falseClaims(take, Object.fromEntries(facts), time)).toEqual([]);
});

const RUNS = Object.entries(FIGURES).flatMap(([id, figure]) =>
  variantsOf(figure).map((variant) => ({ id, figure, variant })),
);

describe.each(RUNS)('$id with the rule $variant', ({ id, figure, variant }) => {
  const text = TEXTS.get(id)!;

  test('each step ends as its caption says, and only the run without the rule does harm', () => {
    const take = takeOf(figure, variant, () => instance);
    const wrong = take.steps.flatMap((step, nth) => {
      expect(step.shows ?? step[variant], `a claim for ${step.id}`).toBeDefined();
      const claims = [step.shows, step[variant]].flatMap((claim) =>
        falseClaims(take, claim, take.stops[nth + 1]!),
      );
      return claims.map((claim) => `after "${step.id}", ${claim}`);
    });
    expect(wrong).toEqual([]);
    expect(take.harmed.length > 0).toBe(variant === 'off');
    const end = take.film.moments.at(-1)!;
    const isWaiting = take.film.clients.some((name) => lastRequestOf(end, name)?.status === 'waiting');
    if (isWaiting) expect(verdictOf(figure, take)).not.toBe('fixed');
    // No entry is hidden.
    const longest = Math.max(
      ...take.film.moments.flatMap(({ replicas }) => replicas.map(({ log }) => log.length)),
    );
    if (figure.layers.includes('logs')) expect(longest).toBeLessThanOrEqual(figure.columns ?? 2);
  });

  const { source } = figure;
  if (!isRaft(source)) return;

  test('its link opens the same run in the playground', async () => {
    const link = await playgroundLink(instance, { ...figure, source }, text, variant);
    const { scenario, seed, moment } = (await readLink(link.replace('index.html', ''))) as SharedRun;
    const session = new Session(() => instance);
    const opened = session.answer({
      type: 'open',
      text: (scenario as { text: string }).text,
      seed,
      to: moment.now,
    });
    expect(opened).toMatchObject({ type: 'opened', frame: { hash: moment.hash } });
  });
});

test.each(Object.keys(FIGURES))(
  'one button leads through %s, with a label and a caption at every stop',
  (id) => {
    const player = new Player(FIGURES[id]!, TEXTS.get(id)!);
    player.record(() => instance);
    expect(player.text.rule !== undefined).toBe(player.figure.harm !== undefined);
    const seen = new Set([player.caption]);
    while (player.forward()) {
      player.advance(Infinity);
      seen.add(player.caption);
    }
    expect([player.variant.value, player.isAtEnd.value]).toEqual(['on', true]);
    expect([...seen].sort()).toEqual([...new Set(Object.values(player.text.captions))].sort());
    expect(Object.keys(player.text.buttons)).toEqual([
      ...new Set(player.figure.steps.map((step) => step.id)),
    ]);
  },
);
