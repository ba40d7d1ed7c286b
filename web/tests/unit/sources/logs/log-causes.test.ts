import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { linesOf, readPlayback } from '../../../../src/engine/playback/format';
import { showsFailure } from '../../../../src/sources/logs/answer/why';
import { open, sample, SAMPLES } from '../../log-samples';

test('every sample has its truth', () => {
  const folders = readdirSync(new URL('../../../logs', import.meta.url), { withFileTypes: true });
  expect(folders.flatMap((entry) => (entry.isDirectory() ? entry.name : [])).sort()).toEqual(
    Object.keys(SAMPLES).sort(),
  );
});

describe.each(Object.entries(SAMPLES))('%s', (name, { leader, losses, down = '', problems = [] }) => {
  const logs = sample(name);

  test('has its known cause, quotes its lines, and makes a valid playback', async () => {
    const { report, playback, ...found } = await open(logs, 'm');
    const { end } = report;
    // There the leadership goes round dozens of times.
    expect(name === 'consul-bad-entry' ? [...new Set(found.causes)].sort() : found.causes).toEqual(losses);
    expect(found.problems).toEqual(problems);
    expect(end.leader ?? (end.state === 'unknown' ? 'unknown' : 'nobody')).toBe(leader);
    expect(end.down.map(({ member }) => member).join(' ')).toBe(down);
    const isHarmless = problems.every((problem) => /^(?:quota|clock-drift|peer-unreachable)/.test(problem));
    expect(showsFailure(report)).toBe(losses.length > 0 || !isHarmless);
    for (const { file, line, text } of [...report.losses, ...report.problems].flatMap(
      (one) => one.evidence,
    )) {
      expect(logs[Number(file[1]) - 1]!.split('\n')[line - 1]!.trim()).toBe(text);
    }
    expect(playback.header.members).toEqual(
      ['m1', 'm2', 'm3', 'm4'].slice(0, Math.max(logs.length, name.includes('two-of') ? 2 : 3)),
    );
    expect(readPlayback([...linesOf(playback)].join(''))).toEqual(playback);
  });

  test('from one log alone, gives no other verdict without saying what is missing', async () => {
    const reports = (await Promise.all(logs.map((log) => open([log])))).map(({ report }) => report);
    const known = [...losses, ...problems].join();
    const found = reports.flatMap(({ losses: lost, problems: all, excerpt }) =>
      excerpt ? [] : [...lost, ...all.filter(({ severity }) => severity === 'error')],
    );
    expect(found.filter(({ cause, missing }) => !missing && !known.includes(cause))).toEqual([]);
  });
});
