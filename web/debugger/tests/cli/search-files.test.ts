/** What `search` and `grade` may overwrite, and how the shards of a search are merged. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { inEmptyFolders, write } from '../../../tests/cli/scratch';
import { cli, CONTROL, expectRefusal, lineOf } from '../../../tests/cli/outputs';

inEmptyFolders();

test.each([
  ['search --out mine.js -- mine.js', 'an input'],
  ['search --out other.py mine.js', 'source code'],
  ['search --out lab/raft.go lab', 'source code'],
  ['search --csv-file Store.java mine.js', 'source code'],
  ['search --out saved.json mine.js', 'a program with its source code'],
  ['search --out salt.txt --again salt.txt mine.js', 'an input'],
  ['search scenario.json --out scenario.json', 'an input'],
  ['grade simple-1 --record 3700kvstore -- ./3700kvstore', 'an input'],
  ['grade simple-1 --record other.py --virtual mine.js', 'source code'],
])('an output is refused in "%s"', expectRefusal);

describe('merge', () => {
  test('counts all spellings of a path as one program, and so notices a missing shard', async () => {
    write({ 1: lineOf('lab'), 2: lineOf('./lab'), 3: lineOf('lab/') + lineOf('.\\lab') });
    const { stdout, stderr, status } = await cli('merge 1 2 3 --json');
    expect(stdout.trim().split('\n')).toHaveLength(1);
    expect([stderr, status]).toEqual([expect.stringMatching(/^No result for 1 of 2 programs.*\n$/), 2]);
  });

  test('keeps the whole lines of a shard that was cut at any byte', async () => {
    const [first, last] = [Buffer.from(lineOf('ada')), Buffer.from(lineOf('张三'))];
    for (let length = 1; length < last.length - 1; length++) {
      write({ cut: Buffer.concat([first, last.subarray(0, length)]) });
      expect(await cli('merge cut'), `${length} bytes`).toEqual({
        stdout: expect.stringMatching(/\nada +nothing broke.*\n$/) as string,
        stderr: expect.stringMatching(/^cut: line 2 was cut off.*\nNo result for 1 of 2/) as string,
        status: 2,
      });
    }
    write({ again: last });
    expect((await cli('merge cut again')).status).toBe(0);
  });

  test('expands patterns, and replaces the table that it wrote before', async () => {
    write({ 'a-1.jsonl': lineOf('a'), 'a-2.jsonl': lineOf('b') });
    expect(await cli('merge a-*.jsonl')).toMatchObject({ status: 0, stderr: '' });

    const line = 'merge a-*.jsonl --csv class.txt';
    const first = await cli(line);
    expect([first.stderr, await cli(line)]).toEqual(['', first]);
  });
});

const HOSTILE = '\x1b]0;title\x07\x9b2J\rnothing broke';

test('no form of a result passes a control character on', async () => {
  write({ shard: lineOf(HOSTILE, { inAllShards: 1, result: 'broken', name: HOSTILE, text: HOSTILE }) });
  for (const line of [
    'merge shard',
    'merge shard --json',
    'merge shard --csv -',
    `merge ${HOSTILE}`,
    HOSTILE,
  ]) {
    const { stdout, stderr } = await cli(line);
    expect(stdout + stderr, line).toContain('title');
    expect(stdout + stderr, line).not.toMatch(CONTROL);
  }
  await cli('merge shard --csv class.csv');
  expect(readFileSync('class.csv', 'utf8')).toContain('?]0;title??2J?nothing broke');
});
