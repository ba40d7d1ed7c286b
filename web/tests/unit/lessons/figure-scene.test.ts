/** Everything that a figure or a level draws or says can be read from its run at that moment. */
import { beforeAll, describe, expect, test, vi } from 'vitest';
import type { Instance } from '../../../src/engine/core/core';
import * as core from '../../../src/engine/pkg/raft_playground.js';
import {
  crash,
  heal,
  isolate,
  put,
  restart,
  timeOut,
  variantsOf,
  type Figure,
} from '../../../src/essay/figures/figure';
import { FIGURES } from '../../../src/essay/figures/figures';
import { takeOf, type Take } from '../../../src/essay/figures/take';
import { layoutOf, sceneAt } from '../../../src/essay/picture/film-scene';
import { entryLabel } from '../../../src/essay/picture/labels';
import { sentencesOf, type Sentence } from '../../../src/essay/picture/sentences';
import { momentAt as filmAt } from '../../../src/essay/runs/film';
import type { Box, Shape } from '../../../src/stage/draw/shapes';
import { layOutFigure, type FigureLayout } from '../../../src/stage/figure/layout';
import { besideCircles, drawScene, placeNotes, replicaBoxes } from '../../../src/stage/figure/shapes';
import { detourOf, placeWaiting } from '../../../src/stage/figure/waiting';
import { placeFlight } from '../../../src/stage/scene/flights';
import type { Comparison, Scene } from '../../../src/stage/scene/scene';
import { tileBox } from '../../../src/stage/layout/trays';
import { CHINESE_WORDS } from '../../../src/what-if/figure/chinese';
import { turnOf } from '../../../src/what-if/figure/flights';
import { longestLog, momentAt } from '../../../src/what-if/figure/moment';
import { describeLogs } from '../../../src/what-if/figure/notes';
import { sceneOfStep } from '../../../src/what-if/figure/step-scene';
import { ENGLISH } from '../../../src/what-if/figure/words';
import { randomBelow, sampleSize, seeds } from '../random';
import { realCore } from '../real-core';

/** Node cannot measure text. Half an em is about the average letter of the stage's typeface. */
class Ruler {
  font = '';
  getContext = () => this;
  measureText = (text: string) => ({ width: 0.5 * text.length * parseFloat(this.font.split(' ')[1]!) });
}

let instance: Instance;
beforeAll(async () => {
  vi.stubGlobal('OffscreenCanvas', Ruler);
  instance = (await realCore())();
  return () => vi.unstubAllGlobals();
});

const INSTANT = 0.0001;

const textsOf = (shapes: Shape[]): string[] =>
  shapes.flatMap((shape) => {
    if (shape.kind === 'group') return textsOf(shape.shapes);
    return shape.kind === 'text' ? [shape.text] : [];
  });

const overlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** The labels that cover something, or leave the picture. */
function misplaced(scene: Scene, layout: FigureLayout): string[] {
  const notes = placeNotes(scene, layout, ENGLISH.scene);
  const all = [...notes, ...replicaBoxes(layout)];
  const isOutside = (box: Box) =>
    box.x < 0 || box.y < 0 || box.x + box.width > layout.width || box.y + box.height > layout.height;
  const wrong = notes.filter(
    (note) => isOutside(note) || all.some((other) => other !== note && overlap(note, other)),
  );
  return wrong.map(({ shapes }) => `${textsOf(shapes).join(' ')} in ${layout.width} px`);
}

/** Every held message is drawn, and no message at rest covers anything. */
function expectClearWaiting(scene: Scene, layout: FigureLayout): void {
  const taken = [...placeNotes(scene, layout, ENGLISH.scene), ...replicaBoxes(layout)];
  const waiting = placeWaiting(scene, layout, ENGLISH.scene, taken);
  expect(waiting.flatMap(({ flight }) => flight.title ?? [])).toEqual(
    scene.flights.flatMap(({ title }) => title ?? []),
  );

  for (const one of waiting) {
    const { box } = placeFlight(one.flight, scene, detourOf(one, layout), ENGLISH.scene);
    expect(taken.filter((other) => overlap(box, other))).toEqual([]);
    taken.push(box);
  }
}

function expectClearPause(scene: Scene, layout: FigureLayout): void {
  const taken = [...placeNotes(scene, layout, ENGLISH.scene), ...replicaBoxes(layout)];
  const [fitted, room] = besideCircles(scene, layout, ENGLISH.scene);

  for (const flight of fitted.flights) {
    const { box } = placeFlight(flight, fitted, room, ENGLISH.scene);
    expect(taken.filter((other) => overlap(box, other))).toEqual([]);
  }
}

function expectTrueComparison({ left, right, sign }: Comparison, ownLog: { term: number }[]): void {
  const [named, own] = [left.stub, right.stub];
  expect(own.term).toBe(ownLog[own.index - 1]?.term ?? 0);
  expect(own.index).toBe(sign === '≠' ? named.index : ownLog.length);
  if (sign === '<') expect(named.term - own.term || named.index - own.index).toBeLessThan(0);
  else if (sign === '>') expect(named.term).toBeGreaterThan(own.term);
  else expect(named.term).not.toBe(own.term);
}

/** Each entry that a follower gains was, an instant earlier, a flying tile right above its slot. */
function countLandings(before: Scene, after: Scene, layout: FigureLayout): number {
  let landings = 0;
  for (const [row, { log, role }] of after.replicas.entries()) {
    if (role === 'leader' || role === 'deposed') continue;

    for (const [column, tile] of log!.tiles.entries()) {
      const old = before.replicas[row]!.log!.tiles[column];
      if (!tile?.term || (old?.term === tile.term && old.command === tile.command)) continue;

      const hasLanded = before.flights.some((flight) => {
        const { content, to } = flight;
        if (to !== row || content.kind !== 'entries') return false;

        const carried = content.tiles[column + after.first - content.first!];
        const slot = tileBox(layout.replicas[row]!, layout.trays!, content.first! - after.first);
        const { x, y } = placeFlight(flight, before, layout);
        const distance = Math.hypot(x - slot.x - slot.width / 2, y - slot.y - slot.height / 2);
        return distance < 1 && carried?.term === tile.term && carried?.command === tile.command;
      });
      expect(hasLanded, `entry ${column + 1} of S${row + 1}`).toBe(true);
      landings += 1;
    }
  }
  return landings;
}

const timesOf = ({ film, stops }: Take): number[] =>
  [...new Set([...film.moments.map(({ at }) => at), ...stops])].filter((time) => time >= stops[0]!);

/** Returns how many tiles landed. */
function expectTrueLogs(figure: Figure, take: Take): number {
  let landings = 0;
  for (const time of timesOf(take)) {
    const scene = sceneAt(figure, take, time);
    const { replicas } = filmAt(take.film, time);
    landings += countLandings(sceneAt(figure, take, time - INSTANT), scene, layoutOf(figure, take, false));

    for (const [row, { log, commit, durable, snapshot }] of replicas.entries()) {
      const expected = log.map((entry) => {
        const state = entry.index <= commit ? 'committed' : 'pending';
        return {
          term: entry.term,
          command: entryLabel(entry),
          state: entry.index > durable ? 'unsynced' : state,
        };
      });
      expect(scene.replicas[row]!.log!.tiles.slice(snapshot), `at ${time} ms`).toEqual(
        expected.slice(scene.first - 1),
      );
    }

    if (scene.comparison) expectTrueComparison(scene.comparison, replicas[scene.comparison.replica]!.log);
  }
  return landings;
}

function expectTrueChange(figure: Figure, take: Take, { start, text }: Sentence): void {
  const { replicas, removed } = sceneAt(figure, take, start);
  const commands = text.match(/x=\w/g) ?? [];

  for (const [row, { name, role, term, store }] of replicas.entries()) {
    if (!text.includes(name)) continue;

    const { log, commit } = filmAt(take.film, start).replicas[row]!;
    const committed = log.filter(({ index }) => index <= commit).map(entryLabel);
    const falling = removed!.filter(({ replica }) => replica === row).map(({ tile }) => tile.command);
    if (/crashed|restarted/.test(text)) expect(role === 'down', text).toBe(text.includes('crashed'));
    if (/leads|steps down/.test(text)) {
      if (figure.layers.includes('terms')) expect(text).toContain(`term ${term}`);
      expect(role === 'leader' || role === 'deposed', text).toBe(text.includes('leads'));
    }
    if (text.includes('commits')) expect(committed, text).toEqual(expect.arrayContaining(commands));
    if (/deleted|before saving/.test(text)) expect(falling, text).toEqual(commands);
    if (text.includes('x is now')) expect(text.replace(' now', '')).toContain(store!.text);
  }
}

function expectTrueSentences(figure: Figure, take: Take): void {
  for (const sentence of sentencesOf(figure, take)) {
    if ('changes' in sentence) {
      expectTrueChange(figure, take, sentence);
      continue;
    }

    const { start, end, text, message } = sentence;
    for (const time of [start, end - INSTANT]) {
      const { replicas, clients, flights } = sceneAt(figure, take, time);
      const names = [...replicas, ...clients].map(({ name }) => name);
      const drawn = flights.filter(
        ({ from, to }) => text.startsWith(names[from]!) && names[to] === message.to,
      );
      expect(drawn, text).not.toEqual([]);
      for (const [command] of text.matchAll(/x=\w/g)) expect(JSON.stringify(drawn), text).toContain(command);
    }
  }
}

describe('the essay', () => {
  const runs = Object.entries(FIGURES).flatMap(([id, figure]) =>
    variantsOf(figure).map((variant) => ({ id, figure, variant })),
  );

  test.each(runs)(
    '$id with the rule $variant is true to its run, and no label is covered',
    ({ figure, variant }) => {
      const take = takeOf(figure, variant, () => instance);
      if (figure.layers.includes('logs')) expect(expectTrueLogs(figure, take)).toBeGreaterThan(0);
      expectTrueSentences(figure, take);

      for (const isNarrow of [false, true]) {
        const layout = layoutOf(figure, take, isNarrow);
        const wrong = timesOf(take).flatMap((time) => misplaced(sceneAt(figure, take, time), layout));
        expect([...new Set(wrong)]).toEqual([]);
        expect(layoutOf(figure, undefined, isNarrow).height).toBe(layout.height);
        if (take.pause !== undefined && layout.trays)
          expectClearPause(sceneAt(figure, take, take.pause), layout);
      }
    },
  );

  test.each(seeds(sampleSize(12, 4)))(
    'a random run is drawn truly, with a rule off and on (seed %i)',
    (seed) => {
      const below = randomBelow(seed);
      const anyReplica = () => `S${below(3) + 1}`;
      const actions = [timeOut(1, 'S1'), put(90, 'C1', 'S1', 'A')];
      for (const [round, value] of ['B', 'C', 'D'].entries()) {
        const [start, candidate, victim] = [200 + 400 * round, anyReplica(), anyReplica()];
        actions.push(timeOut(start + below(40), candidate), put(start + 90, 'C1', candidate, value));
        if (below(3) === 0) actions.push(crash(start + 60, victim), restart(start + 300, victim));
        else actions.push(isolate(start + below(120), victim), heal(start + 300 + below(99)));
      }

      const rule = [
        'VoteOncePerTerm',
        'CandidateLogUpToDate',
        'CommitOnlyCurrentTerm',
        'StepDownOnHigherTerm',
      ][below(4)]!;
      const figure: Figure = {
        source: { replicas: 3, rules: [rule] },
        clients: 1,
        layers: ['terms', 'logs'],
        columns: 4,
        steps: [{ id: 'all', actions, ms: 1700 }],
      };
      for (const variant of ['off', 'on'] as const) {
        const take = takeOf(figure, variant, () => instance);
        expect(expectTrueLogs(figure, take)).toBeGreaterThan(0);
        expectTrueSentences(figure, take);
      }
    },
  );

  test.for([
    ['split-brain', 'off', 'S3 has heard no heartbeat for too long, and takes over.'],
    ['split-brain', 'on', 'S3 has enough votes, and now leads.'],
    ['retry', 'on', 'S1 has already applied request 2, so it skips this entry. x stays C.'],
    ['figure-8e', 'on', 'S1 counts enough copies of x=C. Committing it also commits x=A.'],
  ] as const)('%s with the rule %s names the true cause', ([id, variant, sentence]) => {
    const take = takeOf(FIGURES[id]!, variant, () => instance);
    expect(sentencesOf(FIGURES[id]!, take).map(({ text }) => text)).toContain(sentence);
  });

  test('Figure 8 shows that the wall stops the first write', () => {
    const figure = FIGURES['figure-8']!;
    const take = takeOf(figure, 'off', () => instance);
    const { arrives } = take.film.messages.find(({ kind, lost }) => kind === 'copy' && lost)!;
    const lost = sceneAt(figure, take, arrives - 1).flights.filter(({ loss }) => loss !== undefined);
    expect(lost).toMatchObject([{ from: 0, content: { tiles: [{ command: 'x=A' }] } }]);
  });
});

describe('the levels', () => {
  function sceneOf(run: core.WhatIfRun, position: number, clock: number, words = ENGLISH) {
    const [previous, moment] = [momentAt(run, position - 1, 0), momentAt(run, position, 0)];
    return sceneOfStep({ previous, moment, clock, hasLogs: true }, words);
  }

  function randomGame(seed: number): core.WhatIfRun {
    const below = randomBelow(seed);
    const change = ['', 'vote.free = true', 'vote.upToDate = true', 'tally.wins = votes >= 2'][below(4)]!;
    const game: core.WhatIfGame = { change, replicas: 3 + below(3), moves: [] };

    let run = core.what_if_play(game);
    while (game.moves.length < 40 && run.options.length > 0) {
      // Without a bias toward progress, few games would get a leader.
      const useful = run.options.filter(
        ({ move, plain }) => plain && ['send', 'write', 'deliver'].includes(move.type),
      );
      const options = useful.length > 0 && below(5) > 1 ? useful : run.options;
      game.moves.push(options[below(options.length)]!.move);
      run = core.what_if_play(game);
    }
    return run;
  }

  test.each(seeds(sampleSize(16, 4)))(
    'a random game is drawn truly, and no label is covered (seed %i)',
    (seed) => {
      const run = randomGame(seed);
      const input = { replicas: run.start.replicas.length, columns: Math.max(3, longestLog(run)) };
      const [wide, narrow] = [layOutFigure(input, false), layOutFigure(input, true)];

      for (const [nth, { state, message }] of run.steps.entries()) {
        const scene = sceneOf(run, nth + 1, 1);
        for (const [row, { log, commitIndex }] of state.replicas.entries()) {
          const drawn = scene.replicas[row]!.log!.tiles.map((tile) => [
            tile!.term,
            tile!.command,
            tile!.state === 'pending',
          ]);
          expect(drawn).toEqual(log.map(({ term, text }, offset) => [term, text, offset >= commitIndex]));
        }
        expect(scene.flights.filter(({ loss }) => loss === undefined)).toHaveLength(state.held.length);
        if (scene.comparison) expectTrueComparison(scene.comparison, state.replicas[message!.to]!.log);

        const turn = turnOf(momentAt(run, nth + 1, 0));
        if (message && turn > 0) {
          const [justBefore, arrived] = [sceneOf(run, nth + 1, turn - INSTANT), sceneOf(run, nth + 1, turn)];
          countLandings(justBefore, arrived, wide);
          const [old, kept] = [justBefore, arrived].map(({ replicas }) => replicas[message.to]!.log!.tiles);
          const deleted = old!.filter((tile, offset) => tile!.term !== kept![offset]?.term);
          if (turn < 1) expect(arrived.removed!.map(({ tile }) => tile)).toEqual(deleted);
          expect(justBefore.replicas).toEqual(sceneOf(run, nth + 1, 0).replicas);
          expect(arrived.replicas[message.to]!.log!.tiles).toEqual(scene.replicas[message.to]!.log!.tiles);
        }

        for (const layout of [wide, narrow]) {
          expect(misplaced(scene, layout)).toEqual([]);
          expectClearWaiting(scene, layout);

          // A comparison may displace a note, but never a role or a store.
          const texts = textsOf(drawScene(scene, layout, ENGLISH.scene).shapes);
          const stores = scene.replicas.flatMap(({ store }) => store?.text ?? []);
          expect(texts.filter((text) => stores.includes(text))).toEqual(stores);
        }
        for (const clock of [0.3, 0.8]) {
          const { shapes } = drawScene(
            sceneOf(run, nth + 1, clock, CHINESE_WORDS),
            wide,
            CHINESE_WORDS.scene,
          );
          expect(textsOf(shapes).join(' ')).not.toMatch(/[a-z]{2}/);
        }
      }
    },
  );

  test.each([0, 1, 2])('three held messages of %i entries fit on one link', (entries) => {
    const moves: core.WhatIfMove[] = [
      { type: 'timeout', replica: 0 },
      { type: 'send', from: 0, to: 1, fate: 'deliver' },
    ];
    for (let nth = 0; nth < entries; nth++) moves.push({ type: 'write', replica: 0 });
    for (let slot = 0; slot < 3; slot++)
      moves.push({ type: 'send', from: 0, to: 1, fate: 'hold-request', slot });

    const run = core.what_if_play({ change: '', replicas: 3, moves });
    for (const words of [ENGLISH, CHINESE_WORDS]) {
      const scene = sceneOf(run, moves.length, 1, words);
      expect(scene.flights).toHaveLength(3);
      for (const isNarrow of [false, true])
        expectClearWaiting(scene, layOutFigure({ replicas: 3, columns: 3 }, isNarrow));
    }
  });

  test('a follower that has not heard of a commit says so, and does not deny the commit', () => {
    const { id, setup } = core.what_if_gallery().challenges.find((level) => level.id === 'read-the-past')!;
    const moves: core.WhatIfMove[] = [
      ...setup,
      { type: 'write', replica: 0 },
      { type: 'read', replica: 0 },
      { type: 'send', from: 0, to: 1, fate: 'deliver' },
    ];
    const run = core.what_if_play_level({ level: id, moves, isRuleOn: false });
    const { replicas } = sceneOf(run, moves.length, 1);

    expect(replicas.map(({ log }) => log!.tiles[1]?.state)).toEqual(['committed', 'pending', undefined]);
    expect(replicas[1]!.note?.text).toBe('doesn’t know x=2 is committed');
    expect(describeLogs(run.steps.at(-1)!.state, ENGLISH)).toContain('x=2 term 1 not known to be committed');
  });
});
