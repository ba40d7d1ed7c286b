/** What `search` and `grade --virtual` say about a program. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { afterAll, expect, test } from 'vitest';
import type { Program } from '../../../src/files/program';
import { starter } from '../../runtimes/starters';
import { programFile } from '../../../src/share/shared-program';
import { CLI } from './open-lab';
import { runCli } from './run-cli';
import { edited } from './wrong-solutions';
import { skipWithout } from '../../../tests/system';

const cwd = mkdtempSync(join(tmpdir(), 'raft-search-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const cli = (call: string) => runCli(call.split(' '), cwd);
const write = (name: string, text: string): void => writeFileSync(join(cwd, name), text);
const sourceOf = ({ main, files }: Program): string => files[main]!;

const complete = starter('javascript', 'complete');
write('complete.js', sourceOf(complete));

function writeStory(action: object, replicas = 5): void {
  const text = JSON.stringify({ lifetime: 15, replicas, requests: 0, max_packets: 50_000 });
  const fault = JSON.stringify({ name: 'Agreement', at: 1, text: '' });
  const test = { name: 'found schedule', text, checks: '', fault };
  const actions = [{ at: 1_000_000, action: action as never }];
  write(
    'story.json',
    programFile({ ...complete, test, seed: 1, amongOurs: false, meanings: {}, actions, now: 0 }),
  );
}

test('a story keeps five replicas, so a fix that counts on five passes it', () => {
  write('broken.js', sourceOf(starter('javascript', 'elections')));
  write('five.js', sourceOf(edited('javascript', 'super();', 'super(); this.peers[3].length;')));
  expect(cli('search --first --faults crashes --out found.json -- broken.js').stdout).toMatch(
    / with 5 replicas/,
  );
  expect(readFileSync(join(cwd, 'found.json'), 'utf8')).toContain('\\"replicas\\":5');
  expect(cli('search --again found.json -- five.js')).toMatchObject({
    stdout: 'Fixed.\n',
    stderr: expect.stringMatching(/Searched five\.js .*search again/s) as string,
    status: 0,
  });
  writeStory({ do: 'heal' }, 3);
  expect(cli('search --again story.json -- five.js').stdout).toMatch(
    /^Still fails, with another bug.\n.* with 3 replicas/s,
  );
});

const LOCAL_READ =
  "if (this.role === 'leader' && type === 'get') return this.send({ dst: src, type: 'ok', MID, value: this.store.get(key) ?? '' }); //";
const readsLocally = sourceOf(edited('javascript', '// Gets go', LOCAL_READ));
write('reads.js', readsLocally);
write('two.js', readsLocally.replace(' && isUpToDate', ''));

test('two bugs are both reported, and a file that holds one tells it from the other', () => {
  const { stdout, stderr, status } = cli(
    'search --seeds 4 --ignore tick --out second.json --bug 2 -- two.js',
  );
  expect(stdout).toMatch(
    /^bug 1 of 2, Stale read: .* in onRequest\b.*\n\nbug 2 of 2, Vote for an older log: .* in onRequestVote.*ignored for "tick"/s,
  );
  expect(stdout).toMatch(
    /\n {2}1\. Stale read .*, as in the course's tests\.\n {2}2\. Vote for an older log .*\n$/,
  );
  expect(stderr).toMatch(/^Found a bug: .*\nFound another bug: .*\n$/);
  expect(status).toBe(1);
  write('votes.js', sourceOf(complete).replace(' && isUpToDate', ''));
  expect(JSON.parse(cli('search --json --again second.json -- votes.js').stdout)).toMatchObject({
    name: 'Vote for an older log',
    findings: [{ name: 'Vote for an older log', schedule: { replicas: 5 } }],
  });
  write('throws.js', sourceOf(edited('javascript', '// Gets go', "throw new Error('bye'); //")));
  expect(cli('search --again second.json -- throws.js')).toMatchObject({
    stdout: expect.stringMatching(
      /^Still fails, with another bug\..*stored bug is "Vote for an older log"/s,
    ) as string,
    status: 1,
  });
});

test('Ctrl+C prints the bugs so far', async ({ skip }) => {
  skipWithout('way to send Ctrl+C from Node', skip);
  const child = spawn(process.execPath, [CLI, 'search', '--seeds', '1000000', '--', 'reads.js'], { cwd });
  child.stderr.once('data', () => child.kill('SIGINT'));
  const [stdout, [status]] = await Promise.all([
    textOf(child.stdout),
    once(child, 'close') as Promise<[number]>,
  ]);
  expect(stdout).toMatch(/Stale read: .*The search stopped after .*Ctrl\+C/s);
  expect(status).toBe(130);
});

test('only a program that reads back what it wrote is restarted, unless restarts are asked for', () => {
  write('forgets.js', sourceOf(edited('javascript', 'this.restore();', '')));
  expect(cli('search --seeds 5 -- forgets.js').stdout).toMatch(/^Nothing broke.*\nRestarts .* were skipped/s);
  expect(cli('search --seeds 1 -- complete.js').stdout).not.toContain('were skipped');
  const forced = cli('search --first --faults restarts -- forgets.js');
  expect(forced).toMatchObject({ stdout: expect.stringContaining(' restarts.') as string, status: 1 });
});

test('a program is paused only on request, and a correct one bears it', () => {
  const searched = (options: string) =>
    JSON.parse(cli(`search --json ${options} -- complete.js`).stdout) as { faults: string[] };
  expect(searched('--seeds 1').faults).not.toContain('pauses');
  expect(searched('--seeds 4 --faults pauses')).toMatchObject({
    result: 'nothing broke',
    faults: ['pauses'],
  });
});

test.each([
  [{ do: 'explode', replica: 'S1' }, 'action.do: "explode" is not allowed'],
  [{ do: 'crash', replica: 'S6' }, 'action.replica: "S6" is not a replica'],
  [{ do: 'restart' }, 'action: the key "replica" is missing'],
  [{ do: 'cut', links: [['S1', '0001']] }, 'action.links[0][1]: "0001" is not a replica'],
  [{ do: 'request', client: 'C1', to: 'boss', op: 'get', key: 'x' }, 'action.to: "boss" is not a replica'],
  [{ do: 'tune', network: { los: 0.5 } }, 'action.network: unknown key "los"'],
])('--again refuses %j and names the place', (action, expected) => {
  writeStory(action);
  const { stderr, stdout, status } = cli('search --again story.json -- complete.js');
  expect(stderr).toContain(`story.json: program.actions[0].${expected}`);
  expect([stdout, status]).toEqual(['', 2]);
});

write(
  'slow.js',
  'class Replica extends Server { constructor() { super(); this.tick(); } tick() { for (let i = 0; i < 1e7; i++); this.setTimer(5); } }',
);

test('a schedule that reaches the limit of work is counted, and is no fault', () => {
  const { stdout, status } = cli('search --seeds 2 --faults loss -- slow.js');
  expect(stdout).toMatch(
    /^Not tried: 2 of 2 schedules reached the work limit.* uses too much CPU time.*\n.*\n$/,
  );
  expect(status).toBe(2);
});

test('ten reruns that reach the limit of work are no fix', () => {
  writeStory({ do: 'heal' });
  expect(cli('search --again story.json -- slow.js').stdout).toMatch(/^Not tried: 10 of 10 schedules/);
});

test('text, table, CSV, JSON and the exit status give the same result', () => {
  write('store.js', sourceOf(starter('javascript', 'store')));
  write('张三.js', 'class {');
  write('node.js', 'require("net");');
  const all = [
    ['complete.js', 'nothing broke', 0, /^Nothing broke in 1 schedule\./],
    ['store.js', 'broken', 1, /^bug 1 of 1, /],
    ['张三.js', 'does not compile', 2, /^Does not compile: .*SyntaxError.* \(张三\.js:1\)\n$/],
    ['node.js', 'not tried', 2, /^Not tried: .*Node modules.*\n.*JSON over UDP.*\n$/],
    ['gone.js', 'not tried', 2, /^Not tried\.\n$/],
  ] as const;
  for (const [file, , status, text] of all)
    expect(cli(`search --first --seeds 1 -- ${file}`)).toMatchObject({
      status,
      stdout: expect.stringMatching(text) as string,
    });
  const files = all.map(([file]) => file).join(' ');
  const json = cli(`search --first --seeds 1 --json --unsandboxed -- ${files}`);
  expect(
    json.stdout
      .trim()
      .split('\n')
      .map((row) => JSON.parse(row) as object),
  ).toMatchObject(
    all.map(([folder, result, status]) => ({ folder, result, found: status === 1, complete: status < 2 })),
  );
  expect(JSON.parse(cli('search --json -- gone.js').stdout)).toMatchObject({
    result: 'not tried',
    complete: false,
  });
  const table = cli(`search --first --seeds 1 --csv-file table.csv --unsandboxed -- ${files}`);
  expect(
    table.stdout
      .trim()
      .split('\n')
      .slice(1)
      .map((row) => row.split(/ {2,}/, 2)),
  ).toEqual(all.map((one) => one.slice(0, 2)));
  const csv = cli(`search --first --seeds 1 --csv --unsandboxed -- ${files}`);
  expect(csv.stdout).toMatch(/^folder,result,.*\r\n张三\.js,does not compile,/s);
  expect(readFileSync(join(cwd, 'table.csv'), 'utf8')).toBe(`\ufeff${csv.stdout}`);
  expect([json.status, table.status, csv.status]).toEqual([2, 2, 2]);

  // The table is written after each row, but only a table that a person has changed gets a backup.
  const backupsAfterRerun = (): string[] => {
    cli(`search --first --seeds 1 --csv-file table.csv --unsandboxed -- ${files}`);
    return readdirSync(cwd).filter((name) => /^table\.\d/.test(name));
  };
  expect(backupsAfterRerun()).toEqual([]);

  write('table.csv', `\ufeff${csv.stdout}her own line`);
  expect(backupsAfterRerun()).toEqual(['table.1.csv']);
  expect(readFileSync(join(cwd, 'table.1.csv'), 'utf8')).toContain('her own line');
});

test('the shards of a class merge to the table of one search, and a missing shard is noticed', () => {
  write('typo.js', 'class {');
  const files = 'complete.js gone.js reads.js typo.js';
  const options = 'search --first --seeds 4';
  for (const nth of [1, 2, 3])
    write(`${nth}.jsonl`, cli(`${options} --json --shard ${nth}/3 --unsandboxed -- ${files}`).stdout);
  const whole = cli(`${options} --csv --unsandboxed -- ${files}`);
  expect(whole.stdout).toMatch(/reads\.js,broken,.*Stale read,reads\.js:\d+ in /);
  expect(cli('merge 3.jsonl 1.jsonl 2.jsonl --csv -')).toMatchObject({ stdout: whole.stdout, status: 2 });
  expect(cli('merge 3.jsonl')).toMatchObject({
    stdout: expect.stringMatching(/^folder .*\nreads\.js +broken .*\n$/) as string,
    stderr: expect.stringContaining('No result for 3 of 4 programs') as string,
    status: 2,
  });
  expect(cli(`search --json --shard 5/5 --unsandboxed -- ${files}`)).toMatchObject({ stdout: '', status: 0 });
  expect(cli(`search --shard 0/5 --unsandboxed -- ${files}`).stderr).toContain('--shard is "0/5"');
});

test('a report has paths from the current folder, and short notes that name what is not read', () => {
  mkdirSync(join(cwd, 'own'));
  write('own/reads.js', readsLocally);
  const call = 'search --first --seeds 4 --variables votedFor=voteFor,commitIndex=none';
  const { stdout } = cli(`${call} -- own/reads.js`);
  expect(stdout).toMatch(/\n {2}--> own.reads\.js:\d+ in onRequest/);
  expect(stdout).toMatch(/not read, because .*no variable voteFor\./);
  expect(stdout).toMatch(/\nVariables read: .*\n\d+ of \d+ rules are on\. .*a commit has a majority/);
  expect(stdout).not.toContain('It guessed them');
  expect(stdout).not.toContain('\x1b');
  expect(cli(`${call} --verbose -- own/reads.js`).stdout).toContain('It guessed them');
});

test('a Node script without an extension gets the grade command', () => {
  write('on-node', '#!/usr/bin/env node\nrequire("dgram");\n');
  expect(cli('search -- ./on-node').stderr).toMatch(
    /is a Node program.*:\n(?: .*\n)*.* grade simple-1 -- .*on-node/,
  );
});

test('the search names its languages', () => {
  write('start', '#!/bin/sh\nexec ./replica "$@"\n');
  expect(cli('search -- ./start').stderr).toContain(
    'neither Python nor JavaScript: the search supports only',
  );
});

const SHORT = { lifetime: 5, replicas: 3, requests: 10, start_wait: 2 };

test('a run that max_packets ends says so, and a storm names its type of message', () => {
  write('test.json', JSON.stringify({ ...SHORT, max_packets: 500 }));
  write(
    'echo.js',
    `class Replica extends Server {
      constructor() { super(); this.setTimer(100); }
      tick() { this.send({ dst: 'FFFF', type: 'begin' }); }
      receive({ src }) { this.send({ dst: src, type: 'echo' }); }
    }`,
  );
  const { stdout } = cli('grade test.json --virtual -- echo.js');
  expect(stdout).toMatch(/ended early: .* 500 messages \(max_packets\)/);
  expect(stdout).toMatch(/message storm.* have the type "echo"/);
});

test('an exit fails the test, and the report says that the older grader lets it pass', () => {
  write('test.json', JSON.stringify(SHORT));
  const exits = "receive(msg) { if (this.id === '0002' && this.now() > 4000) throw new Error('bye');";
  write('exits.js', sourceOf(edited('javascript', 'receive(msg) {', exits)));
  expect(cli('grade test.json --virtual -- exits.js').stdout).toMatch(/passed no.*older grader/s);
  expect(cli('grade test.json --virtual -- complete.js').stdout).not.toContain('older grader');
});

test('grade gives the line of the exception that fails the test, and then that of an earlier broken rule', () => {
  write('test.json', JSON.stringify({ ...SHORT, mix: 0.2 }));
  const early =
    "if (this.role === 'leader' && type === 'put') { this.append({ op: type, key, value }); return this.send({ dst: src, type: 'ok', MID }); } //";
  const source = sourceOf(edited('javascript', '// Gets go', early)).replace(
    'receive(msg) {',
    "$& if (this.now() > 4000) throw new Error('bye');",
  );
  write('both.js', source);
  const lineOf = (text: string): number => source.slice(0, source.indexOf(text)).split('\n').length;
  expect(cli('grade test.json --virtual -- both.js').stdout).toMatch(
    new RegExp(
      `throws Error: bye\\. \\(both\\.js:${lineOf('bye')} .*\\n.*§5.* \\(both\\.js:${lineOf(early)} `,
    ),
  );
});

test('grade does not fail a program for what virtual time lacks', () => {
  write('node.js', 'require("dgram");');
  const { stdout, status } = cli('grade simple-1 --virtual -- node.js');
  expect([stdout, status]).toEqual([expect.stringMatching(/^simple-1: not tried\n.*Node modules/), 2]);
});

test('grade prints a test when it ends, and not after the last', () => {
  write('test.json', JSON.stringify(SHORT));
  write('later.json', JSON.stringify({ ...SHORT, replicas: -1 }));
  const { stdout, stderr } = cli('grade test.json later.json --virtual -- complete.js');
  expect([stdout, stderr]).toEqual([
    expect.stringMatching(/^test.*: passed/),
    expect.stringContaining('replicas'),
  ]);
});

test('"all" stands for the 17 tests, and a program that never ran earns no tier', () => {
  write('typo.js', 'class {');
  const { stdout } = cli('grade all --virtual -- typo.js');
  expect(stdout.match(/: passed no/g)).toHaveLength(17);
  expect(stdout).not.toMatch(/bonus|full|partial|older grader/);
});

test('a file that is not executable is told chmod +x', ({ skip }) => {
  skipWithout('permission to execute a file', skip);
  write('kvstore', '#!/bin/sh\n');
  expect(cli('grade simple-1 -- ./kvstore').stderr).toContain('Run:\n  chmod +x ./kvstore\n');
  expect(cli('grade simple-1 -- kvstore').stderr).toContain(
    'as ./kvstore, and first run:\n  chmod +x ./kvstore\n',
  );
});

test('a report shows commitIndex as the program counts it', () => {
  // This variable is one less than the number of committed entries.
  const shifted = sourceOf(edited('javascript', 'copies.length + 1', 'copies.length + 3'))
    .replace('commitIndex = 0', 'commitIndex = -1')
    .replace(/this\.commitIndex(?! [-+]?= )/g, '(this.commitIndex + 1)');
  write('shifted.js', shifted);

  const { stdout } = cli('search --first -- shifted.js');
  expect(stdout).toContain('commitIndex was -1, is 0');
  expect(stdout).toContain('commitIndex -1 → 0');
});
