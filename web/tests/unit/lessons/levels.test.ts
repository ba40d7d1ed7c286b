/** Laws of the essay's levels, over random play. The core's own tests check that each reason is true. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import gallery from '../../../../crate/what-if/src/gallery.json';
import * as core from '../../../src/engine/pkg/raft_playground.js';
import { nearMissText, translatedStep } from '../../../src/what-if/figure/captions';
import { CHINESE_WORDS } from '../../../src/what-if/figure/chinese';
import { momentAt } from '../../../src/what-if/figure/moment';
import { spansAt } from '../../../src/what-if/figure/requests';
import { ENGLISH } from '../../../src/what-if/figure/words';
import { randomBelow, seeds } from '../random';
import { realCore } from '../real-core';

const ESSAY = readFileSync('src/essay/text/essay.md', 'utf8');
const LEVELS = gallery.challenges as core.WhatIfChallenge[];

/** The run after each random move. */
function randomPlay({ id, setup }: core.WhatIfChallenge, seed: number): core.WhatIfRun[] {
  const below = randomBelow(seed);
  const attempt = { level: id, moves: [...setup], isRuleOn: false };
  const runs: core.WhatIfRun[] = [];

  let run = core.what_if_play_level(attempt);
  while (runs.length < 16 && run.options.length > 0) {
    // Frequent timeouts would leave no leader time to commit anything.
    const useful = run.options.filter(({ move }) => move.type !== 'timeout');
    const options = useful.length > 0 && below(2) === 0 ? useful : run.options;
    attempt.moves.push(options[below(options.length)]!.move);
    run = core.what_if_play_level(attempt);
    runs.push(run);
  }
  return runs;
}

/** Checks a near miss against what the picture has shown. */
function isTrue(miss: core.WhatIfNearMiss, run: core.WhatIfRun): boolean {
  const { before, state, step } = momentAt(run, run.steps.length, 0);
  const spans = spansAt(run, run.steps.length);
  const writeOf = (value: number) =>
    spans.find(({ request }) => !('replica' in request) && request.value === value);
  const readsOf = (value: number) =>
    spans.filter(({ request }) => request.kind === 'answered-read' && request.value === value);
  const firstEntry = ({ replicas }: core.WhatIfState, replica: number) => replicas[replica]!.log[0]?.text;
  const committed = run.steps.flatMap((one) => one.state.replicas).find(({ applied }) => applied > 0)
    ?.log[0]!.text;

  switch (miss.kind) {
    case 'different-terms': {
      const terms = state.replicas.filter(({ role }) => role === 'leader').map(({ term }) => term);
      return terms.length > 1 && new Set(terms).size === terms.length;
    }
    case 'lost-copy':
    case 'lost-uncommitted': {
      const isLost =
        firstEntry(before, miss.replica) === miss.command && firstEntry(state, miss.replica) !== miss.command;
      return isLost && (miss.command === committed) === (miss.kind === 'lost-copy');
    }
    case 'uncommitted-rival':
      return miss.first === committed && firstEntry(state, miss.replica) === miss.second && !run.loss;
    case 'early-retry':
    case 'uncommitted-retry': {
      if (step!.move.type !== 'retry') return false;
      const { log, commitIndex } = state.replicas[step!.move.replica]!;
      return (
        commitIndex < log.length && log.every(({ text }) => text === 'x=1') === (miss.kind === 'early-retry')
      );
    }
    case 'fresh-read':
      return readsOf(miss.value).length > 0 && !writeOf(miss.value + 1);
    case 'early-read':
      return readsOf(miss.older).some(({ from }) => from < writeOf(miss.newer)!.from);
    case 'overlapping-read': {
      const [read, write] = [spans[miss.read]!, spans[miss.write]!];
      const areNamed = readsOf(miss.older).includes(read) && write === writeOf(miss.newer);
      return areNamed && read.from < write.to && write.from < read.to;
    }
  }
}

describe.each(LEVELS)('$id', (level) => {
  let played: { run: core.WhatIfRun; label: string }[];

  beforeAll(async () => {
    await realCore();
    played = seeds(12).flatMap((seed) =>
      randomPlay(level, seed).map((run) => ({ run, label: `seed ${seed}` })),
    );
  });

  test('no rule decides before its chapter', () => {
    const earlierText = ESSAY.slice(0, ESSAY.indexOf(`\`\`\`challenge ${level.id}`));
    const untaught = ['election-restriction', 'figure-8'].filter((id) => !earlierText.includes(`{#${id}}`));
    expect(level.untaught).toEqual(untaught);

    for (const { run, label } of played) {
      const { message, caption, differences, state } = run.steps.at(-1)!;
      const said = [caption, ...differences.map(({ text }) => text)].join(' ');

      if (untaught.includes('election-restriction')) {
        if (message?.name === 'RequestVote') expect(said, label).not.toMatch(/log|last entry/);
        expect(run.deadEnd?.kind, label).not.toBe('protected-by-voters');
      }
      if (untaught.includes('figure-8')) {
        expect(said, label).not.toContain('from another term');
        for (const { role, log, commitIndex } of state.replicas) {
          // A leader with uncommitted entries waits for nothing but copies.
          if (role !== 'leader' || commitIndex >= log.length) continue;
          expect(state.mechanisms.commits, label).toContainEqual(
            expect.objectContaining({ index: commitIndex + 1, state: 'counting' }),
          );
        }
      }
    }
  });

  test('a Chinese caption gives a reason whenever the English one does', () => {
    for (const { run, label } of played) {
      const { step, before } = momentAt(run, run.steps.length, 0);
      const chinese = translatedStep(step!, before, CHINESE_WORDS.captions!);
      expect(/因为[^。]/.test(chinese), label).toBe(step!.caption.includes('because'));
    }
  });

  test('near misses are true, and every read that does not win has one', () => {
    // Where a rival entry commits as soon as it spreads, a miss is always a dead end.
    expect(played.some(({ run }) => run.nearMiss ?? run.deadEnd)).toBe(true);

    for (const { run, label } of played) {
      const hasRead = run.steps.at(-1)!.clients?.events.some(({ kind }) => kind === 'read-answered');
      if (hasRead) expect(run.win ?? run.nearMiss, label).toBeDefined();
      if (run.nearMiss)
        expect(isTrue(run.nearMiss, run), `${label}: ${nearMissText(run.nearMiss, ENGLISH)}`).toBe(true);
    }
  });

  test('the first hint is a question that names no replica', () => {
    for (const { ideas } of [ENGLISH, CHINESE_WORDS]) {
      expect(ideas).toHaveProperty(level.id, expect.stringMatching(/^(?!.*S\d).+[?？]$/));
    }
  });
});
