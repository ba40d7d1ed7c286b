/** What the essay says about each figure must be true of its runs, with the rule off and with it on. */
import { beforeAll, describe, expect, test } from 'vitest';
import { blocksOf, readDocument } from '../../../build/essay/text.ts';
import type { Instance } from '../../../src/engine/core/core';
import { Simulator } from '../../../src/engine/simulator';
import { isRaft, variantsOf, type Claim } from '../../../src/essay/figures/figure';
import { FIGURES } from '../../../src/essay/figures/figures';
import { takeOf, verdictOf, type Take } from '../../../src/essay/figures/take';
import { comparedAt, signBetween } from '../../../src/essay/picture/compared';
import { layoutOf, sceneAt } from '../../../src/essay/picture/film-scene';
import { sentencesOf } from '../../../src/essay/picture/sentences';
import { Player, READING_TIME } from '../../../src/essay/player';
import { playgroundLink } from '../../../src/essay/playground-link';
import { isCut, lastRequestOf, momentAt, type Entry } from '../../../src/essay/runs/film';
import { WORDS } from '../../../src/essay/words';
import { readLink } from '../../../src/share/link';
import type { SharedRun } from '../../../src/share/shared-run';
import type { Shape } from '../../../src/stage/draw/shapes';
import { textWidth } from '../../../src/stage/draw/text';
import { MIN_SLIDE_FONT } from '../../../src/stage/figure/layout';
import { drawScene } from '../../../src/stage/figure/shapes';
import { realCore } from '../real-core';

const TEXTS = new Map(blocksOf(readDocument('essay').sections, 'figure').map(({ text }) => [text.id, text]));

let instance: Instance;
beforeAll(async () => {
  instance = (await realCore())();
});

/** "A1" is a put of A from term 1. */
const entryName = ({ command, term }: Entry): string => `${command.value ?? command.kind}${term}`;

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
    ...(replica.progress ?? []).map((follower) => `next ${follower.replica} ${follower.nextIndex}`),
    ...(replica.progress ?? []).map((follower) => `match ${follower.replica} ${follower.matchIndex}`),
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

function playerOf(id: string): Player {
  const player = new Player(FIGURES[id]!, TEXTS.get(id)!);
  player.record(() => instance);
  return player;
}

function skipAhead(player: Player): void {
  if (player.target.value !== null) player.forward();
}

/** What each prediction's text says is compared. */
const COMPARED = {
  copies: 'x=A ≠ x=B',
  'split-brain': '1 of 3 < 2 of 3',
  votes: 'term 1 = term 1',
  'split-vote': '60 ms = 60 ms',
  'old-leader': 'term 1 < term 2',
  log: 'index 3, term 1 > index 1, term 1',
  'consistency-check': 'index 2, term 2 ≠ index 2, term 1',
  'next-index': 'index 2, term 1 ≠ index 2, term 2',
  commit: '2 of 4 = 2 of 4',
  'election-restriction': 'leader > follower',
  'figure-8': 'index 1, term 2 > index 1, term 1',
  'figure-8e': 'index 1, term 2 < index 2, term 3',
  retry: 'x=B ≠ x=C',
  'stale-read': 'x=A ≠ x=B',
  snapshot: 'index 4 > none',
  membership: '1 of 3 < 3 of 5',
  disk: 'index 2, term 1 > index 1, term 1',
};

test('a figure pauses exactly if its text has a prediction', () => {
  const ids = Object.keys(FIGURES);
  expect(ids.filter((id) => FIGURES[id]!.pause)).toEqual(Object.keys(COMPARED));
  expect(ids.filter((id) => TEXTS.get(id)!.prediction)).toEqual(Object.keys(COMPARED));
});

test.each(Object.entries(COMPARED))(
  '%s pauses once, shows what its question assumes, and can go on without a guess',
  (id, expected) => {
    const player = playerOf(id);
    const { assumes, compares } = player.figure.pause!;

    const shown: string[] = [];
    while (player.forward()) {
      skipAhead(player);
      if (!player.isAsking.value) continue;

      const [take, time] = [player.take.value!, player.time.value];
      const [left, right] = compares.map((fact) => comparedAt(fact, take.film, time));
      expect(falseClaims(take, assumes, time)).toEqual([]);

      // Nothing shows the decision yet.
      const scene = sceneAt(player.figure, take, time);
      expect([player.sentence.value, scene.comparison]).toEqual([undefined, undefined]);
      expect(JSON.stringify(scene.majorities ?? '')).not.toMatch(/needs|"isMajority":true/);
      shown.push(`${left!.text} ${signBetween(left!, right!)} ${right!.text}`);
    }
    expect(shown).toEqual([expected]);
    expect(player.guess.value).toBeNull();
  },
);

test('stepping reaches a prediction, dragging does not, and each visit asks anew', () => {
  const player = playerOf('figure-8');
  player.seek(player.take.value!.pause!);
  expect(player.isAsking.value).toBe(false);

  for (const choice of [1, 0]) {
    player.step('back');
    player.step('forward');
    expect([player.isAsking.value, player.guess.value]).toEqual([true, null]);
    player.predict(choice);
    expect(player.guess.value).toBe(choice);
  }
});

function scenesAtStops(id: string) {
  const take = takeOf(FIGURES[id]!, 'on', () => instance);
  return take.stops.map((time) => sceneAt(FIGURES[id]!, take, time));
}

test('nextIndex is drawn on the follower’s log, moving back, and then at the end again', () => {
  const tags = scenesAtStops('next-index').map(({ replicas }) =>
    replicas[1]!.log!.marks!.find(({ word }) => word),
  );
  expect(tags.map((tag) => tag?.index)).toEqual([4, 4, 3, 4]);
});

test('matchIndex, commitIndex and leaderCommit are drawn with the values that the captions give', () => {
  const scenes = scenesAtStops('commit-index');
  const matched = scenes.map(({ replicas }) =>
    replicas.flatMap(({ log }) => log!.marks!.map(({ index }) => index)).join(' '),
  );
  expect(matched).toEqual(['1 1', '1 1', '2 1', '2 1', '3 1', '3 1', '3 2']);

  const titles = scenes.flatMap(({ flights }) => flights.flatMap(({ title }) => title ?? []));
  expect(titles).toEqual(['leaderCommit 2', 'leaderCommit 3']);
  expect(scenes.at(-1)!.replicas[2]!.note?.text).toBe('commitIndex 2');
});

test('on a slide, a tag is wider than its enlarged word', () => {
  const figure = FIGURES['retry']!;
  const take = takeOf(figure, 'on', () => instance);
  const layout = { ...layoutOf(figure, take, false), minFont: MIN_SLIDE_FONT };
  const { shapes } = drawScene(sceneAt(figure, take, take.stops.at(-1)!), layout, WORDS.scene);

  function tagsIn(shape: Shape): { fits: boolean; size: number }[] {
    if (shape.kind !== 'group') return [];

    const [ground, word] = shape.shapes;
    if (ground?.kind !== 'rect' || word?.kind !== 'text' || !/^(request|skipped)/.test(word.text))
      return shape.shapes.flatMap(tagsIn);
    return [{ fits: textWidth(word.text, word) < ground.width, size: word.size * (shape.scale ?? 1) }];
  }

  const tags = shapes.flatMap(tagsIn);
  expect(tags.map(({ fits }) => fits)).toEqual([true, true, true, true]);
  for (const { size } of tags) expect(size).toBeCloseTo(MIN_SLIDE_FONT);
});

test('the majorities of a commit and of a winner are drawn with the replica that they share', () => {
  const [, , lost, won] = scenesAtStops('overlap').map(({ majorities }) => majorities);
  expect(lost).toMatchObject({ groups: [{ counted: [0, 1, 2] }, { counted: [3, 4], isMajority: false }] });
  expect(won).toMatchObject({ groups: [{ counted: [0, 1, 2] }, { counted: [2, 3, 4] }], shared: [2] });
});

test('a membership change draws both lists with their counts', () => {
  const [, , joint, end] = scenesAtStops('membership').map(({ majorities }) => majorities!.groups);
  expect(joint).toMatchObject([
    { members: [0, 1, 2], counted: [2], tally: '1, needs 2' },
    { members: [0, 1, 2, 3, 4], counted: [2, 3, 4], tally: '3 of 5' },
  ]);
  expect(end!.map((group) => group?.tally)).toEqual(['not needed', '5 of 5']);
});

test('the caption about dashed entries stands beside dashed entries', () => {
  const [, written, committed] = scenesAtStops('log').map(({ replicas }) =>
    replicas.map(({ log }) => log!.tiles[0]?.state),
  );
  expect(TEXTS.get('log')!.captions['put']).toContain('dashed');
  expect(written).toEqual(['pending', 'pending', 'pending']);
  expect(committed).toEqual(['committed', 'committed', 'committed']);
});

test('a retry is drawn with its number and its session, but only with the rule on', () => {
  const { log, note } = scenesAtStops('retry').at(-1)!.replicas[1]!;
  expect(log!.tiles.map((tile) => tile?.command)).toEqual(['x=B', 'get', 'x=C', 'x=B']);
  expect(log!.marks!.slice(-2)).toMatchObject([
    { index: 5, word: 'request 2' },
    { index: 8, word: 'skipped' },
  ]);
  expect(note?.text).toBe('applied C1’s request 2');

  const off = takeOf(FIGURES['retry']!, 'off', () => instance);
  expect(JSON.stringify(sceneAt(FIGURES['retry']!, off, off.stops.at(-1)!))).not.toMatch(
    /request \d|skipped/,
  );
});

const FRAME = 1 / 10;

/** In both runs of one figure together. */
const MAX_SENTENCES = 20;

interface Telling {
  variant: string;
  step: number;
  text: string;
  seconds: number;
}

/** Plays a figure with its main button, and notes each time that a sentence appears. */
function watch(id: string, advance: 'advance' | 'advanceInStills'): Telling[] {
  const player = playerOf(id);
  const told: Telling[] = [];

  while (player.forward()) {
    let current: Telling | undefined;
    while (player.target.value !== null) {
      const text = player.sentence.value?.text;
      if (text !== current?.text) {
        current = text
          ? { variant: player.variant.value, step: player.done.value, text, seconds: 0 }
          : undefined;
        if (current) told.push(current);
      }
      if (current) current.seconds += FRAME;
      player[advance](FRAME);
    }
  }
  return told;
}

test.each(Object.keys(FIGURES))(
  '%s says each thing once, for long enough, and the same in still frames',
  (id) => {
    const [moving, still] = [watch(id, 'advance'), watch(id, 'advanceInStills')];
    expect(still.map(({ text }) => text)).toEqual(moving.map(({ text }) => text));
    expect([...moving, ...still].filter(({ seconds }) => seconds < READING_TIME - FRAME)).toEqual([]);

    expect(moving.length).toBeLessThanOrEqual(MAX_SENTENCES);

    // Both runs tell what becomes of an entry.
    const said = moving.map(
      ({ variant, step, text }) => `${text.includes('deleted') ? variant : ''} ${step} ${text}`,
    );
    expect(said).toEqual([...new Set(said)]);
  },
);

test('the second run of Figure 8 tells only where it differs, unless the reader has not seen the first', () => {
  const told = watch('figure-8', 'advance').map(({ variant, text }) => `${variant}: ${text}`);
  expect(told).toMatchInlineSnapshot(`
    [
      "off: A partition separates S1 and S2 from S3, S4 and S5.",
      "off: S1 sends x=A to S3, S4 and S5. The message doesn’t get through.",
      "off: S5 has enough votes, and now leads term 2.",
      "off: Now the network cuts off S5.",
      "off: The network changes, and now cuts off only S5.",
      "off: S1 learns of term 2, and steps down.",
      "off: S1 has enough votes, and now leads term 3.",
      "off: Now the network cuts off S4 and S5.",
      "off: S1 sends x=A to S3.",
      "off: S1 counts enough copies, and commits x=A.",
      "off: On S1, x is now A.",
      "off: The network changes, and now cuts off only S1.",
      "off: S5 learns of term 3, and steps down.",
      "off: S3 votes for S5. Its own log ends in an earlier term.",
      "off: S5 has enough votes, and now leads term 4.",
      "off: S2 and S3 just deleted x=A, which conflicted with the leader’s log.",
      "off: On S5, x is now B.",
      "on: S1 counts a majority for x=A. But that entry is from an earlier term, so it stays uncommitted.",
      "on: S2 and S3 just deleted x=A, which conflicted with the leader’s log.",
    ]
  `);

  const player = playerOf('figure-8');
  player.choose('on');
  player.forward();
  while (!player.sentence.value && player.target.value !== null) player.advance(FRAME);
  expect(player.sentence.value?.text).toContain('A partition separates');
});

/** What only a replica that follows the rule would do, or give as its reason. */
const CLAIMS: Record<string, RegExp> = {
  VoteOncePerTerm: /already voted/,
  RefuseStaleTerm: /already seen/,
  StepDownOnHigherTerm: /steps down/,
  ConsistencyCheck: /no entry|another term/,
  CandidateLogUpToDate: /own log/,
  CommitOnlyCurrentTerm: /stays uncommitted/,
  MajorityOfVoters: /majority/,
  ApplyOnce: /request \d/,
};

test.each(Object.entries(CLAIMS))('no sentence claims %s while it is off', (rule, claim) => {
  const figure = Object.values(FIGURES).find(({ source }) => isRaft(source) && source.rules?.includes(rule))!;
  const sentences = sentencesOf(
    figure,
    takeOf(figure, 'off', () => instance),
  );
  expect(sentences.filter(({ text }) => claim.test(text))).toEqual([]);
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
    const statuses = take.film.clients.map((name) => lastRequestOf(end, name)?.status ?? 'ok');
    const verdict = verdictOf(figure, take);
    if (verdict === 'fixed') expect(new Set(statuses)).toEqual(new Set(['ok']));
    if (verdict === 'waiting' || verdict === 'refused') expect(statuses).toContain(verdict);
    // No entry is hidden.
    const longest = Math.max(
      ...take.film.moments.flatMap(({ replicas }) => replicas.map(({ log }) => log.length)),
    );
    const { layers, firstIndex = 1, columns = 2 } = figure;
    if (layers.includes('logs')) expect(longest).toBeLessThan(firstIndex + columns);
  });

  const { source } = figure;
  if (!isRaft(source)) return;

  test('its link opens the same run in the playground', async () => {
    const link = await playgroundLink(instance, { ...figure, source }, text, variant);
    const { scenario, seed, moment } = (await readLink(link.replace('index.html', ''))) as SharedRun;
    const simulator = new Simulator(() => instance);
    const opened = simulator.answer({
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
    const player = playerOf(id);
    expect(player.text.rule !== undefined).toBe(player.figure.harm !== undefined);
    const seen = new Set([player.caption]);
    while (player.forward()) {
      skipAhead(player);
      seen.add(player.caption);
    }
    expect([player.variant.value, player.isAtEnd.value]).toEqual(['on', true]);
    expect([...seen].sort()).toEqual([...new Set(Object.values(player.text.captions))].sort());
    expect(Object.keys(player.text.buttons)).toEqual([
      ...new Set(player.figure.steps.map((step) => step.id)),
    ]);
  },
);
