/** Judging submissions on the command line, in shards, and in a Gradescope autograder. */
import { execFile } from 'node:child_process';
import { chmod, glob, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { unzipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { resultInJson } from '../../cli/teach/result-json';
import type { TimedAction } from '../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../src/engine/jobs/ask-exercise';
import type { Result } from '../../src/grading/results';
import { assignmentFileOf } from '../../src/share/assignment-link';
import { CLI, type Ended, call } from '../command-line';
import { stating, zipOf } from '../zips';
import { skipWithout } from '../system';

const ran = (program: string, args: string[], env = {}): Promise<Ended> =>
  new Promise((end) =>
    execFile(
      program,
      args,
      { env: { ...process.env, ...env }, maxBuffer: 1 << 26 },
      (failure, stdout, stderr) =>
        end({ status: failure === null ? 0 : Number(failure.code), stdout, stderr }),
    ),
  );
const called = (...args: string[]) => call(args);

let folder: string;
let submissions: string;
/** A submission that solves exercise 4, as the page makes it, and one that solves exercise 2. */
let solved: string;
let solvedToo: string;

beforeAll(async () => {
  const solutionOf = async (nth: string, exercise: string): Promise<string> => {
    const file = new URL(`../../../crate/exercises/${nth}-${exercise}/solution.json`, import.meta.url);
    const done = JSON.parse(await readFile(file, 'utf8')) as {
      actions: { at_ms: number; do: string }[];
      until_ms: number;
    };
    return askExercise({ ask: 'submission', exercise, studentName: 'ada', ...done });
  };
  solved = await solutionOf('04', 'two-leaders');
  solvedToo = await solutionOf('02', 'stop-the-cluster');
  folder = await mkdtemp(join(tmpdir(), 'submissions-'));
  submissions = join(folder, 'submissions');
  const files = {
    'ada.json': solved,
    'within/boast.json': solved.replace('"until_ms": 2500', '"until_ms": 900'),
    'bob.json': solved.replace('"ada"', '"=bob, \\u001b[2J"'),
    'cut-off.json': solved.slice(0, 200),
    'deep.json': '['.repeat(100_000),
    'long.json': ' '.repeat(1_000_000),
    'no-json.json': Buffer.from([0xff, 0xfe, 0x00]).toString('latin1'),
    'numbers.json': solved.replace('"seed": 1', '"seed": 1e999'),
    'types.json': solved.replace('"actions": [', '"actions": {"a": [').replace(/\],\n/, ']},\n'),
    'note.txt': 'no submission',
  };
  await mkdir(join(submissions, 'within'), { recursive: true });
  for (const [name, text] of Object.entries(files)) await writeFile(join(submissions, name), text);
});
afterAll(() => rm(folder, { recursive: true }));

/** Exercise 4 under another id, as a teacher's own. */
async function ownExercise(id: string): Promise<string> {
  const file = new URL('../../../crate/exercises/04-two-leaders/exercise.json', import.meta.url);
  return (await readFile(file, 'utf8')).replace('"two-leaders"', `"${id}"`);
}

const results = (stdout: string) =>
  stdout
    .trim()
    .split('\n')
    .map((line) => resultInJson(JSON.parse(line)) as Result);

describe('verify', () => {
  test('judges every file of a folder, names what is wrong with each, and survives all of them', async () => {
    const { status, stdout, stderr } = await called('verify', submissions, '--json');
    expect(stderr).toBe('1 file was skipped: submissions must end in .zip or .json\n');
    const verdicts = results(stdout).map(({ file, verdict }) => [
      file.slice(submissions.length + 1),
      verdict,
    ]);
    expect(verdicts).toEqual([
      ['ada.json', 'solved'],
      ['bob.json', 'solved'],
      ['cut-off.json', 'truncated'],
      ['deep.json', 'unreadable'],
      ['long.json', 'oversized'],
      ['no-json.json', 'unreadable'],
      ['numbers.json', 'unreadable'],
      ['types.json', 'unreadable'],
      ['within/boast.json', 'tampered'],
    ]);
    expect(status).toBe(1);
    expect(stdout).toContain('"tag":"ada"');
    expect(stdout).not.toContain('studentName');

    const alone = await called('verify', join(submissions, 'ada.json'));
    expect(alone.status).toBe(0);
  });

  test('prints a line per submission and writes a table, without formulas or control characters', async () => {
    const table = join(folder, 'table.csv');
    const { stdout } = await called('verify', submissions, '--csv', table);
    expect(stdout).toContain('ada.json: solved, two-leaders of ada\n');
    expect(stdout.trim().split('\n').at(-1)).toBe(
      '9 submissions: 4 unreadable, 2 solved, 1 truncated, 1 oversized, 1 tampered',
    );
    expect(stdout).not.toContain('\u001b');
    const [head, ada, bob] = (await readFile(table, 'utf8')).split('\r\n');
    expect(head).toBe('\ufefffile,tag,exercise,verdict,score,actions,rank,alike,sequence,reason');
    expect(ada).toContain(
      // Like the one with her name in a folder of its own.
      ',ada,two-leaders,solved,1,4,,1,"partition S1 S2 | S3 S4 S5, time_out S3, request S1, heal",',
    );
    expect(bob).toContain(`"'=bob, `);
  });

  test('prints the results even if a write fails', async ({ skip }) => {
    skipWithout('device that is always full', skip);
    const ada = join(submissions, 'ada.json');
    const printed = (await called('verify', ada, '--json')).stdout;
    // /dev/full can be opened, but writes fail.
    const full = await called('verify', ada, '--json', '--csv', '/dev/full');
    expect(full).toMatchObject({ status: 2, stdout: printed });
    expect(full.stderr).toBe('cannot write /dev/full: no space left on device\n');
    await writeFile(join(folder, 'ada.ndjson'), printed);
    const merged = await called('merge', join(folder, 'ada.ndjson'), '--json', '--gradescope', '/dev/full');
    expect(merged).toEqual(full);
  });

  test('checks output files before judging', async () => {
    const ada = join(submissions, 'ada.json');
    const nowhere = join(folder, 'none', 'table.csv');
    const refused = await called('verify', ada, '--csv', nowhere);
    expect(refused).toEqual({
      status: 2,
      stdout: '',
      stderr: `cannot write ${nowhere}: no such file or directory\n`,
    });
  });

  test('finds submissions through links and with any case of extension; finding none is not success', async ({
    skip,
  }) => {
    skipWithout('symbolic links', skip);
    const odd = join(folder, 'odd');
    await mkdir(odd);
    const nothing = await called('verify', odd);
    expect(nothing).toEqual({ status: 2, stdout: '', stderr: `there are no submissions in ${odd}\n` });
    const shard = await called('verify', odd, '--shard', '1/2');
    expect(shard.status).toBe(0);
    await writeFile(join(odd, 'ADA.JSON'), solved);
    await symlink(join(submissions, 'ada.json'), join(odd, 'linked.json'));
    await symlink(odd, join(odd, 'round.json'));
    const { status, stdout, stderr } = await called('verify', odd, '--json');
    expect(results(stdout).map(({ file }) => file.slice(odd.length + 1))).toEqual([
      'ADA.JSON',
      'linked.json',
    ]);
    expect(stderr).toContain('1 file was skipped');
    expect(status).toBe(0);
  });

  test('ignores an assignment or exercise among the submissions, since it may be a student’s', async () => {
    const week = join(folder, 'week');
    await mkdir(week);
    const exercise = await ownExercise('of-ours');
    const assignment = { title: 'Week 5', lessons: [], exercises: [{ text: exercise }] };
    const { actions, until_ms } = JSON.parse(solved) as {
      actions: TimedAction[];
      until_ms: number;
    };
    const submission = askExercise({ ask: 'submission', exercise, studentName: 'ada', actions, until_ms });
    await writeFile(join(week, 'ada.json'), submission);
    for (const [name, text] of [
      ['week-5.course.json', JSON.stringify({ raft_playground_course: 1, course: assignment })],
      ['exercise.json', exercise],
    ] as const) {
      await writeFile(join(week, name), text);
      const alone = await called('verify', week);
      expect(alone.stdout).toContain('1 unknown-exercise');
      expect(alone.stderr).toContain(`${name} is not a submission; pass it with --exercise`);
      const { status, stdout, stderr } = await called('verify', week, '--exercise', join(week, name));
      expect(stderr).not.toContain('no submission');
      expect(stdout).toBe(`${join(week, 'ada.json')}: solved, of-ours of ada\n1 submission: 1 solved\n`);
      expect(status).toBe(0);
      await rm(join(week, name));
    }
  });

  test('gives the same results in merged shards', async () => {
    const whole = results((await called('verify', submissions, '--json')).stdout);
    const shards = [];
    for (const shard of ['1/2', '2/2']) {
      const { stdout } = await called('verify', submissions, '--json', '--shard', shard);
      const file = join(folder, `results-${shard[0]!}.ndjson`);
      await writeFile(file, stdout);
      shards.push(file);
    }
    const { status, stdout } = await called('merge', ...shards, shards[0]!, '--json');
    expect(results(stdout)).toEqual(whole);
    expect(status).toBe(1);
    const broken = await called('merge', join(submissions, 'ada.json'));
    expect(broken).toMatchObject({ status: 2 });
    expect(broken.stderr).toContain('ada.json: line 1: this is not a result of verify --json');
  });

  test('reports bad arguments', async () => {
    const key = askExercise({ ask: 'key', salt: 'between us' });
    const salted = join(folder, 'salted.course.json');
    const assignment = { title: 'Week 5', key, lessons: [], exercises: [{ id: 'two-leaders' }] };
    await writeFile(salted, JSON.stringify({ raft_playground_course: 1, course: assignment }));
    for (const [args, said] of [
      [['verify'], 'verify needs files or folders of submissions'],
      [['verify', join(folder, 'none')], 'there is no such file or folder'],
      [['verify', submissions, '--shard', '3/2'], '--shard is "3/2": expected i/n'],
      [
        ['verify', submissions, '--exercise', join(submissions, 'ada.json')],
        'ada.json: exercise: the key "id" is missing',
      ],
      [
        ['gradescope', join(folder, 'none.zip'), '--expect', 'two-leader'],
        '--expect is "two-leader", which is not an exercise; choose from who-wins, ',
      ],
      [
        ['verify', submissions, '--exercise', salted],
        '"Week 5" has a salt: pass it with --salt or --salt-file',
      ],
      [
        ['gradescope', join(folder, 'none.zip'), '--exercise', salted, '--salt', 'between you'],
        '"Week 5" has a different salt',
      ],
      [['gradescope', join(folder, 'none', 'x.zip')], 'x.zip: no such file or directory'],
      [['gradescope', join(submissions, 'note.txt'), '--homework', '1'], 'note.txt: file already exists'],
      [['gradescope', join(folder, 'x.zip')], 'pass --homework, --exercise or --expect'],
    ] as const) {
      // The bundle is made of the built files.
      const { status, stderr } = await (args[0] === 'gradescope'
        ? ran(process.execPath, [CLI, ...args])
        : call(args));
      expect(stderr).toContain(said);
      expect(stderr, 'no stack').not.toMatch(/^ +at /m);
      expect(status).toBe(2);
    }
  });
});

test('Canvas and Gradescope exports are judged as downloaded', async () => {
  const zips = {
    'submissions.zip': zipOf({
      'ada_1_10_a.json': solved,
      'bob_LATE_2_20_b.zip': zipOf({ 'b.json': solvedToo }),
    }),
    'export.zip': zipOf({
      'assignment_5_export/submission_metadata.yml': '---',
      'assignment_5_export/submission_7/a.json': solved,
    }),
  };
  for (const [name, bytes] of Object.entries(zips)) await writeFile(join(folder, name), bytes);
  const { status, stdout, stderr } = await called(
    'verify',
    ...Object.keys(zips).map((name) => join(folder, name)),
    '--json',
  );
  expect([status, stderr]).toEqual([0, '']);
  expect(results(stdout).map(({ file }) => file.slice(folder.length + 1))).toEqual([
    'submissions.zip/ada_1_10_a.json',
    'submissions.zip/bob_LATE_2_20_b.zip/b.json',
    'export.zip/assignment_5_export/submission_7/a.json',
  ]);
});

test('why reads a zip of logs like their folder, up to the limit', async () => {
  const logs = fileURLToPath(new URL('../logs/zap-killed', import.meta.url));
  const files: Record<string, Uint8Array> = {};
  for await (const name of glob('*', { cwd: logs })) files[name] = await readFile(join(logs, name));
  const zip = join(folder, 'logs.zip');
  await writeFile(zip, zipOf(files));
  const [packed, loose] = [await called('why', zip), await called('why', logs)];
  expect(packed.status).toBe(1);
  expect(packed.stdout.replaceAll(zip, logs)).toBe(loose.stdout);
  await writeFile(zip, stating(500_000_001, zipOf({ 'm1.log': '' })));
  expect(await called('why', zip)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('more than the 500 MB limit') as string,
  });
});

test('both Unicode spellings of a salt are one salt, and an assignment file decides the spelling', async () => {
  const spellings = ['caf\u00e9', 'cafe\u0301'];
  const settings = { election_timeout_ms: [200, 600] as [number, number], heartbeat_ms: 70 };
  const answers = [{ question: 'leader', answer: 'S3' }];
  const [file, assignment] = [join(folder, 'accents.json'), join(folder, 'accents.course.json')];
  for (const made of spellings) {
    const key = askExercise({ ask: 'key', salt: made });
    await writeFile(
      assignment,
      assignmentFileOf({ title: 'Accents', key, lessons: [], exercises: [{ id: 'who-wins' }] }),
    );
    const other = spellings.find((one) => one !== made)!;
    for (const [submitted, more] of [
      [
        askExercise({ ask: 'submission', exercise: 'who-wins', studentName: 'ada', key, draw: '1', answers }),
        [],
      ],
      [
        askExercise({ ask: 'submission', exercise: 'tune-timeouts', studentName: 'ada', key, settings }),
        ['--exercise', assignment],
      ],
    ] as const) {
      await writeFile(file, submitted);
      const { stdout } = await called('verify', file, '--salt', other, '--json', ...more);
      expect(results(stdout)).toMatchObject([
        { file, ...askExercise({ ask: 'judge', submission: submitted, salt: made }) },
      ]);
    }
  }
});

test('an autograder that is out of time still writes results, and says so of each submission', async () => {
  const [source, out] = [join(folder, 'late'), join(folder, 'late.results')];
  await mkdir(join(source, 'submission'), { recursive: true });
  await writeFile(join(source, 'submission', 'a.json'), solved);
  const settings = { salts: [''], expected: ['two-leaders'], points: 10, own: [], minutes: 1 };
  await writeFile(join(source, 'course.json'), JSON.stringify(settings));
  await called('gradescope', source, '--grade', join(source, 'submission'), '--out', out);
  expect(JSON.parse(await readFile(out, 'utf8'))).toMatchObject({
    tests: [{ name: 'two-leaders', max_score: 10, output: expect.stringContaining('out of time') as string }],
  });
});

test.for([
  ['Ann Lee 4711', 10, 'Tasks were generated for "Ann Le"'],
  ['Bo Marlin', 0, 'too different'],
] as const)('an autograder checks a name that is corrected to “%s”', async ([name, score, says]) => {
  const [source, out] = [join(folder, name), join(folder, `${name}.results`)];
  const task = { exercise: 'puzzles-v2-winners-easy-2', studentName: 'Ann Le' };
  const answers = askExercise({ ask: 'puzzles', ...task }).map(({ answer }) => answer);
  const file = JSON.parse(askExercise({ ask: 'submission', ...task, answers })) as object;

  await mkdir(join(source, 'submission'), { recursive: true });
  await writeFile(join(source, 'submission', 'a.json'), JSON.stringify({ ...file, corrected_name: name }));
  const settings = { salts: [''], expected: [task.exercise], points: 10, own: [], minutes: 40 };
  await writeFile(join(source, 'course.json'), JSON.stringify(settings));

  await called('gradescope', source, '--grade', join(source, 'submission'), '--out', out);
  expect(JSON.parse(await readFile(out, 'utf8'))).toMatchObject({
    score,
    output: expect.stringContaining(says) as string,
  });
});

test('an autograder for Gradescope runs in a bare folder and writes results.json', async ({ skip }) => {
  skip(process.platform === 'win32', 'Gradescope starts an autograder with bash');
  const source = join(folder, 'autograder', 'source');
  const file = join(folder, 'autograder.zip');
  const made = await ran(process.execPath, [
    CLI,
    'gradescope',
    file,
    '--expect',
    'two-leaders',
    '--expect',
    'figure-8',
  ]);
  expect(made).toMatchObject({ status: 0, stderr: '' });
  for (const [name, bytes] of Object.entries(unzipSync(await readFile(file)))) {
    await mkdir(join(source, name, '..'), { recursive: true });
    await writeFile(join(source, name), bytes);
  }
  await chmod(join(source, 'run_autograder'), 0o755);
  const submission = join(folder, 'autograder', 'submission');
  await mkdir(submission, { recursive: true });
  await writeFile(join(submission, 'TWO-LEADERS.JSON'), solved);
  await writeFile(join(submission, 'two-leaders.pdf'), 'no submission');
  // The reader of zip files is loaded on demand.
  await writeFile(join(submission, 'more.zip'), zipOf({ 'unasked.json': solvedToo }));
  await writeFile(join(submission, 'zeal.json'), await ownExercise('two-leaders'));
  const path = `${join(process.execPath, '..')}:/usr/bin:/bin`;
  const bare = { AUTOGRADER: join(folder, 'autograder'), PATH: path, NODE_PATH: '' };
  const parsed = await ran('bash', ['-n', join(source, 'setup.sh')]);
  expect(parsed).toMatchObject({ status: 0 });
  const setup = await readFile(join(source, 'setup.sh'), 'utf8');
  expect(setup).toMatch(/apt-get install .*libatomic1/);
  const run = await ran(join(source, 'run_autograder'), [], bare);
  expect(run).toMatchObject({ status: 0, stderr: '' });
  const graded = JSON.parse(
    await readFile(join(folder, 'autograder', 'results', 'results.json'), 'utf8'),
  ) as {
    score: number;
    output: string;
    tests: { name: string; score: number; status: string }[];
  };
  expect(graded.score, 'what was not asked for is worth nothing').toBe(10);
  expect(graded.output).toMatch(/^3 submissions\n1 file was skipped: /);
  expect(graded.tests).toMatchObject([
    { name: 'two-leaders', score: 10, max_score: 10, status: 'passed' },
    { name: 'stop-the-cluster', score: 0, max_score: 0 },
    // An exercise that a student submits does not count.
    { score: 0, max_score: 0, output: expect.stringContaining('unreadable') as string },
    { name: 'figure-8', score: 0, max_score: 10, status: 'failed', output: 'nothing was submitted' },
    { name: 'Your upload', visibility: 'visible' },
  ]);
  expect(graded).toMatchObject({ visibility: 'after_due_date' });
});

test('with two versions of an assignment, verify refuses to guess which is newer', async () => {
  const text = await readFile('../crate/exercises/04-two-leaders/exercise.json', 'utf8');
  const [first, last] = [join(folder, 'first.course.json'), join(folder, 'last.course.json')];
  const assignment = { title: 'Week 2', lessons: [], exercises: [{ text }], points: { 'two-leaders': 3 } };
  await writeFile(first, assignmentFileOf(assignment));

  async function verifyWith(change: object): Promise<Ended> {
    await writeFile(last, assignmentFileOf({ ...assignment, ...change }));
    return called('verify', join(submissions, 'ada.json'), '--exercise', first, '--exercise', last, '--json');
  }

  const tooHard = JSON.stringify({ ...(JSON.parse(text) as object), budget: { actions: 1, time_ms: 10 } });
  const changes = [
    { exercises: [{ text: tooHard }] },
    { points: { 'two-leaders': 7 } },
    { exercises: [{ text }, { id: 'who-wins' }] },
    { counts: 'latest' },
  ];
  for (const change of changes) {
    const { status, stdout, stderr } = await verifyWith(change);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toContain(`${first} and ${last} grade one assignment differently`);
  }
  expect((await verifyWith({ due: 'Friday' })).stderr).not.toContain(last);
});
