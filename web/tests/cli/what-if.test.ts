import { expect, test } from 'vitest';
import {
  what_if_check,
  what_if_play,
  what_if_playback,
  type WhatIfGame,
} from '../../src/engine/pkg/raft_playground.js';
import { readPlayback } from '../../src/engine/playback/format';
import { mechanismsAt } from '../../src/engine/playback/mechanisms/mechanisms';
import { PlaybackIndex } from '../../src/engine/playback/playback-index';
import { call } from '../command-line';
import { realCore } from '../unit/real-core';

const CHANGE = 'vote.upToDate = true';

const whatIf = (change: string, ...options: string[]) => call(['what-if', '-', ...options], change);

function playbackIndexOf(text: string): PlaybackIndex {
  const playback = readPlayback(text);
  if ('message' in playback) throw new Error(`${playback.place}: ${playback.message}`);
  const playbackIndex = new PlaybackIndex(playback.header);
  playbackIndex.append(playback.events);
  return playbackIndex;
}

test('what-if --json has the verdict and the run', async () => {
  const { status, stdout, stderr } = await whatIf(CHANGE, '--json');
  expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
  expect(JSON.parse(stdout)).toMatchObject({
    verdict: 'unsafe',
    change: CHANGE,
    replicas: 3,
    loss: { index: 1 },
  });
});

test('what-if marks the step that differs, and writes a playback that ends in the loss', async () => {
  const { stdout, stderr } = await whatIf(CHANGE, '--out', '-');
  expect(stderr).toContain(`+ ${CHANGE}\n\nLoses data.`);
  expect(stderr).toMatch(/! vote.upToDate: In Raft, S\d would have denied the vote/);
  expect(playbackIndexOf(stdout).violations).toMatchObject([{ invariant: 'StateMachineSafety' }]);
});

test('what-if has a verdict for each size, and --replicas chooses one', async () => {
  const all = await whatIf(CHANGE);
  expect(all.stdout).toMatch(/3 replicas: Loses data\n.*4 replicas: Loses data\n.*5 replicas: Loses data/);
  expect(all.stdout).toContain('explore --rule CandidateLogUpToDate');

  const four = await whatIf(CHANGE, '--replicas', '4', '--json');
  expect(JSON.parse(four.stdout)).toMatchObject({ replicas: 4, sizes: [{ replicas: 4, verdict: 'unsafe' }] });
  expect(await whatIf(CHANGE, '--replicas', '6')).toMatchObject({ status: 2, stdout: '' });
});

test('what-if warns of a comparison that never varied', async () => {
  const { stdout } = await whatIf('vote.upToDate = term <= currentTerm', '--replicas', '3');
  expect(stdout).toMatch(/Warning: .* was always true\..* Did you mean "term <= termBefore"\?/);
});

test('what-if points at a mistake', async () => {
  const { status, stdout, stderr } = await whatIf('# Mine\r\ntally.wins = vots > 1', '--json');
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  expect(stderr).toContain('line 2, column 14: Unknown name "vots". Did you mean votes?');
  expect(stderr).toContain(`  tally.wins = vots > 1\n  ${' '.repeat(13)}^^^^`);
});

test('what-if --rules prints a file that changes nothing', async () => {
  const { stdout } = await call(['what-if', '--rules']);
  expect(stdout.match(/^\w+\.\w+ = /gm)).toHaveLength(29);
  expect(what_if_check(stdout)).toEqual({ change: '', lines: [], errors: [] });
});

test("the stage shows the model's states, counts and captions after any moves", async () => {
  (await realCore())();
  for (const seed of [1, 2, 3]) {
    const change = 'tally.wins = votes >= 2; leader.commits = copies == n; vote.upToDate = from != 3';
    const game: WhatIfGame = { change, replicas: 2 + seed, moves: [] };
    for (let random = seed; game.moves.length < 40;) {
      const { options } = what_if_play(game);
      if (options.length === 0) break;
      random = (random * 48_271) % 2_147_483_647;
      game.moves.push(options[random % options.length]!.move);
    }
    const playbackIndex = playbackIndexOf(what_if_playback(game));
    const { steps } = what_if_play(game);
    steps.slice(0, -1).forEach(({ state, caption }, nth) => {
      const [end, where] = [steps[nth + 1]!.at - 1, `seed ${seed}, step ${nth}`];
      const replicas = state.replicas.map(({ role, term, commitIndex, log }) => ({
        role,
        term,
        commitIndex,
        log,
      }));
      const shown = playbackIndex
        .replicaStatesAt(end)
        .map((one) => ({ ...one, log: one.log.slice(0, one.length) }));
      expect(shown, where).toMatchObject(replicas);
      expect(mechanismsAt(playbackIndex, end), where).toMatchObject(state.mechanisms);
      expect(playbackIndex.captions[nth]!.text, where).toContain(caption);
    });
  }
});
