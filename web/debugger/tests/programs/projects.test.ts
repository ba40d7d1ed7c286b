/** Whole projects, from an export to a gradebook. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Program } from '../../../src/files/program';
import { starter } from '../../runtimes/starters';
import { inEmptyFolders, write } from '../../../tests/cli/scratch';
import { zipOf } from '../../../tests/zips';
import { runCli } from './run-cli';
import { edited } from './wrong-solutions';

inEmptyFolders();

const cli = (line: string, folder = '.') => runCli(line.replaceAll('"', '').split(' '), folder);

const codeOf = ({ files, main }: Program): string => files[main]!;

const replayIn = (file: string): string =>
  /To repeat it:\n +raft-playground (.*)/.exec(readFileSync(file, 'utf8'))![1]!;

test('programs get grades and feedback, also from shards that resume', () => {
  const crashing = codeOf(edited('javascript', 'super();', "super(); throw new Error('unfinished');"));
  write({
    'points.csv': 'test,points\nadvanced-3,2.5\n',
    'roster.csv': 'Name\nAnn Lee\nBo Wu\nCy Ng\nDi Oz\nEd Po\n',
    'class/ann-lee.js': codeOf(starter('javascript', 'complete')),
    'class/bo-wu/raft.js': crashing,
    'class/cy-ng.zip': 'damaged',
    'class/di-oz.js': 'class {{',
  });

  const verify = 'verify class --points points.csv';
  const { stdout, stderr } = cli(
    `${verify} --regrade --roster roster.csv --column P6 --grades - --feedback out`,
  );
  expect(stdout, stderr).toBe('Name,P6\nAnn Lee,2.5\nBo Wu,0\nCy Ng,\nDi Oz,\nEd Po,\n');
  expect(stderr).toMatch(/Cy Ng: Could not grade .*not a zip file/);
  expect(cli(replayIn('out/bo-wu.feedback.txt'), 'class/bo-wu').stdout).toContain('unfinished');

  for (const part of [1, 2]) {
    const shard = cli(`${verify} --json --shard ${part}/2`);
    expect(shard.stderr).toContain('graded before');
    write({ [`${part}.jsonl`]: shard.stdout });
  }
  expect(cli('merge 1.jsonl 2.jsonl --roster roster.csv --column P6 --grades -').stdout).toBe(stdout);
  expect(cli('merge 1.jsonl --grades -').stderr).toContain('shard 2 has no results');
});

/** One replica serves all clients. It answers a get only after the next put of that key, so the two overlap. */
const SLOW_READER = `export class Replica extends Server {
  store = new Map();
  held = [];

  receive({ type, src, MID, key, value }) {
    if (type !== 'get' && type !== 'put') return;
    this.leader = '0000';
    if (this.id !== this.leader) return this.send({ dst: src, type: 'redirect', MID });

    this.send({ dst: 'FFFF', type: 'busy' });
    const reply = { dst: src, type: 'ok', MID, key, value: this.store.get(key) ?? '' };
    if (type === 'get') return this.held.length < 10 ? this.held.push(reply) : this.send(reply);

    this.store.set(key, value);
    this.send(reply);
    for (const get of this.held.filter((one) => one.key === key)) this.send(get);
  }
}`;

test('a get that overlaps a put costs no points, but a stale one does', () => {
  write({
    'points.csv': 'simple-2,5\n',
    'class/ann.js': SLOW_READER,
    'class/bo.js': SLOW_READER.replace('this.store.set', 'if (!this.store.has(key)) this.store.set'),
  });

  const { stdout, stderr } = cli('verify class --points points.csv --regrade --grades - --feedback out');
  expect(stdout, stderr).toMatch(/ann,5,5,5,.*bo,0,0,5,/s);
  expect(readFileSync('out/ann.feedback.txt', 'utf8')).toContain('every answer was linearizable');
});

test('deleting a failing Go test earns no points', () => {
  const odd =
    'package lab\nimport "testing"\nfunc TestOdd(t *testing.T) { if !IsMajority(2, 3) { t.Fail() } }\n';
  const both = `${odd}func TestEven(t *testing.T) { if IsMajority(2, 4) { t.Fatal("2 of 4") } }\n`;
  const code = 'package lab\nfunc IsMajority(votes, size int) bool { return 2*votes >= size }\n';
  const lab = (folder: string, tests: string) => ({
    [`${folder}/go.mod`]: 'module lab\n\ngo 1.22\n',
    [`${folder}/lab.go`]: code,
    [`${folder}/lab_test.go`]: tests,
  });
  write({
    ...lab('handout', both),
    ...lab('ann', odd),
    'points.csv': 'TestOdd,1\nTestEven,2\n',
    'export.zip': zipOf({
      'leeann_1_7_lab.zip': zipOf(lab('ann', odd)),
      'ngcy_2_8_lab.go': `${code}}`,
      'wubo_3_9_lab.go': code.replace('>=', '>'),
    }),
  });

  const verify = 'verify export.zip --points points.csv --tests handout --count 2 --regrade --grades -';
  expect(cli(verify)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('disposable machine') as string,
  });

  const { stdout, stderr } = cli(`${verify} --unsandboxed --feedback out`);
  expect(stdout, stderr).toMatch(
    /leeann,1,0,1,3,.*ngcy,unjudged,unjudged,,3,.*does not compile.*wubo,1,2,3,3,/s,
  );
  expect(cli(replayIn('out/leeann-1.feedback.txt'), 'handout').stdout).toContain('2 of 4');
  expect(cli('test ann handout --count 1 --unsandboxed').stdout).toContain(
    'ann and handout have different tests',
  );
});

test('an untouched Go starter gets no zero while the work lies in another folder', () => {
  const starter = 'package raft\nfunc IsMajority(votes, size int) bool { return false }\n';
  const finished = starter.replace('false', '2*votes > size');
  write({
    'handout/go.mod': 'module lab\n\ngo 1.22\n',
    'handout/raft/raft.go': starter,
    'handout/raft/raft_test.go':
      'package raft\nimport "testing"\nfunc TestOdd(t *testing.T) { if !IsMajority(2, 3) { t.Fail() } }\n',
    'points.csv': 'TestOdd,30\n',
    'class/ann.zip': zipOf({ 'lab3/src/raft/raft.go': starter, 'final/raft.go': finished }),
    'class/bo.zip': zipOf({ 'lab3/src/raft/raft.go': finished, 'old/raft.go': starter }),
    'class/cy.zip': zipOf({ 'lab3/src/raft/raft.go': starter }),
    'class/di.zip': zipOf({ 'src/raft/raft.go': starter, 'src/raft.go': finished }),
    'class/ed.zip': zipOf({ 'src/raft/raft.go': starter, 'final.tar.gz': '' }),
    'class/flo.zip': zipOf({
      'src/raft/raft.go': starter.replace('false', 'votes > size'),
      'old/raft.go': starter,
      'test.log.gz': '',
    }),
  });

  const options = '--tests handout/raft --count 1 --unsandboxed --regrade --grades -';
  const { stdout, stderr } = cli(`verify class --points points.csv ${options}`);
  expect(stdout, stderr).toMatch(
    /ann,unjudged,,30,.*lab3\/src\/raft.* meant final.*bo,30,30,30,.*cy,0,0,30,/s,
  );
  expect(stdout).toMatch(/di,unjudged,,30,.* meant src.*ed,unjudged,,30,.*final\.tar\.gz was not opened/s);
  expect(stdout).toMatch(/flo,0,0,30,.*did not test .* in old or the archive test\.log\.gz/);
});
