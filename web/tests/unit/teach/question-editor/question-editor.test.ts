/** Tasks that are written through the editor's own functions mean what the teacher saw and did. */
import { expect, test, vi } from 'vitest';
import type { Done, ExerciseQuestion } from '../../../../src/engine/protocol/exercise-protocol';
import { leaderRow } from '../../../../src/engine/protocol/packed';
import type { Puzzle } from '../../../../src/puzzles/logs/types';
import { splitAtLogs, splitAtTables } from '../../../../src/share/text-blocks';
import { assignmentFragment, withoutKeys } from '../../../../src/share/assignment-link';
import { MAX_LINK_LENGTH } from '../../../../src/share/link';
import type { Question } from '../../../../src/teach/own-task/task';
import { randomBelow, seeds } from '../../random';
import { randomAction } from '../../random-action';
import { realPage } from '../../real-page';
import { askExercise } from '../../../../src/engine/jobs/ask-exercise';
import { coreCalls } from '../../../../src/engine/jobs/core-calls';
import { read_puzzle, solve_puzzle } from '../../../../src/engine/pkg/raft_playground';
import { stubStorage } from '../../stored';

vi.mock('../../../../src/engine/jobs/core-client', () => ({
  CoreWorker: class {
    ask = (question: ExerciseQuestion) => Promise.resolve(coreCalls.exercise(question));
    call = (name: 'writePuzzle', [puzzle]: [Puzzle]) => Promise.resolve(coreCalls[name](puzzle));
  },
}));

const storage = stubStorage('localStorage');
const { run, moment, hash } = await realPage();
const { ACTIONS } = await import('../../../../src/lessons/exercise/actions');
const { FREE_PLAY } = await import('../../../../src/state/run/scenarios');
const { scenarios } = await import('../../../../src/state/run/scenario-list');
const { inspect } = await import('../../../../src/state/run/selection');
const { edit, editItem, openDraft, storageKeyOf, storedDraft, task } =
  await import('../../../../src/teach/own-task/drafts');
const { taskFromLogs } = await import('../../../../src/teach/question-editor/drawn-logs');
const { checkTask } = await import('../../../../src/teach/question-editor/ready');
const { tick, trueSentences } = await import('../../../../src/teach/question-editor/sentences');
const { captureStart, microseconds, openOrdinaryCluster, showRun } =
  await import('../../../../src/teach/own-task/stage');
const { endOf, goalOf, newItem, newTask, shownNames, toggledKey, withNoRun, withStart } =
  await import('../../../../src/teach/own-task/task');
const { taskIn } = await import('../../../../src/teach/own-task/task-file');

type Below = ReturnType<typeof randomBelow>;

const playOn = (ms: number) => moment.goTo(run.frame.value!.now + ms * 1000);

/** Returns the hash that the teacher saw. */
async function askAboutThis(): Promise<string | undefined> {
  const start = (await captureStart())!;
  const seen = hash();

  openDraft(withStart(newTask(), start));
  await showRun();
  return seen;
}

function add(kind: Parameters<typeof newItem>[0]) {
  const item = newItem(kind, task.value.start);
  edit({ items: [...task.value.items, item] });
  return item;
}

function sentencesAbout(replica: string | null, isAny = false) {
  inspect(replica === null ? null : { kind: 'replica', name: replica });
  return playOn(0).then(() => trueSentences({ replica, isAny }));
}

const offeredNow = async () => (await sentencesAbout(null)).map(({ means }) => means).join('\n');

async function ticks(replica: string | null, words: string): Promise<void> {
  const offered = await sentencesAbout(replica);
  expect(offered.map(({ means }) => means)).toContain(words);
  expect(await tick(offered.find(({ means }) => means === words)!)).toBe(true);
}

async function readyText(): Promise<string> {
  const checked = await checkTask(task.value);
  if ('problem' in checked) throw new Error(checked.problem);
  return checked.proof.text;
}

function pointsFor(exercise: string, work: Done): number {
  const submission = askExercise({ ask: 'submission', exercise, studentName: 'ada', ...work });
  const { items = [] } = askExercise({ ask: 'judge', submission, own: [exercise] });
  return items.reduce((sum, { points, share = 0 }) => sum + points * share, 0);
}

async function hashOfStudent(exercise: string): Promise<string | undefined> {
  const { scenario, startMs } = askExercise({ ask: 'open', exercise, studentName: 'ada' });
  await run.open(scenario, { to: microseconds(startMs ?? 0) });
  return hash();
}

/** Returns the right answer, as a student would give it. */
function addRandomQuestion(below: Below): { question: string; answer: string } {
  const item = add((['choice', 'number', 'written'] as const)[below(3)]!) as Question;
  editItem(item, { says: `“选举” <b>\n${below(100)}?`, points: 1 + below(4) });
  if (task.value.items.length % 2 === 0) editItem(item, { reason: 'By §5.4.1.' });

  let answer = 'Because.';
  if (item.kind === 'choice') {
    answer = item.options[below(item.options.length)]!.id;
    editItem(item, { right: toggledKey(item, answer) });
  } else if (item.kind === 'number') {
    answer = String(below(3) * 582.5);
    editItem(item, { value: Number(answer), tolerance: below(3) });
  }
  return { question: item.id, answer };
}

async function addRandomGoal(below: Below): Promise<void> {
  add('goal');

  for (let step = below(3); step >= 0; step--) {
    const action = randomAction(run.frame.value!, below);
    if (action.do in ACTIONS) await run.act(action);
    await playOn(below(300));

    for (const replica of [null, `S${1 + below(5)}`]) {
      const offered = await sentencesAbout(replica, below(2) === 0);
      expect(await tick(offered[below(offered.length)]!)).toBe(true);
    }
  }

  // Waiting never crashes or restarts a replica, so with this step the goal has to be ready.
  const isUp = (await sentencesAbout('S2')).some(({ means }) => means === 'S2 is up');
  if (!isUp) await run.act({ do: 'restart', replica: 'S2' });
  await ticks('S2', 'S2 is up');
  await run.act({ do: 'crash', replica: 'S2' });
  await ticks('S2', 'S2 is down');

  editItem(goalOf(task.value)!, { limits: { seconds: 1 }, reason: 'Waiting crashes nobody.' });
}

test.each(seeds(12))('a random task is ready, and opens again as it was (seed %i)', async (seed) => {
  const below = randomBelow(seed);
  await run.open(FREE_PLAY, { seed, to: below(1_500_000) });
  for (let left = below(6); left > 0; left--) {
    const action = randomAction(run.frame.value!, below);
    if (action.do !== 'wipe') await run.act(action);
    await playOn(below(3) * below(150));
  }
  if (below(3) === 0) await moment.goTo(below(run.frame.value!.now));
  if (below(3) === 0) await run.step();

  const seen = await askAboutThis();
  const answers = Array.from({ length: below(3) }, () => addRandomQuestion(below));
  if (below(4) > 0) await addRandomGoal(below);
  answers.push(addRandomQuestion(below));

  const exercise = await readyText();
  expect(await hashOfStudent(exercise)).toBe(seen);

  const { items, start } = task.value;
  const goal = goalOf(task.value);
  const automatic = items.reduce((sum, { kind, points }) => sum + (kind === 'written' ? 0 : points), 0);
  const solution = goal && { actions: goal.solution, until_ms: endOf(goal) };
  expect(pointsFor(exercise, { answers, ...solution })).toBe(automatic);
  expect(pointsFor(exercise, { answers: [], ...(solution && { ...solution, actions: [] }) })).toBe(0);

  const keys = askExercise({ ask: 'unseal', exercise, salts: [] })!;
  expect(taskIn(exercise, keys)).toMatchObject({ items, start });
  expect(taskIn(JSON.stringify({ ...JSON.parse(exercise), hints: ['By hand'] }), keys)).toBeNull();
});

const firstOfEachGroup = scenarios.filter(
  (one) => one === scenarios.find(({ group }) => group === one.group),
);

// Its script has a disk fault and a partition at one moment, whose order has to stay.
const withDiskFault = scenarios.find(({ id }) => id === 'kafka-replaced-disk')!;

test.each([...firstOfEachGroup, withDiskFault])('students start in the run of $id', async ({ load }) => {
  await run.open(await load(), { to: 3_300_000 });
  const seen = await askAboutThis();
  addRandomQuestion(randomBelow(1));

  expect(await hashOfStudent(await readyText())).toBe(seen);
});

async function beginGoal(atMs: number): Promise<void> {
  await run.open(FREE_PLAY, { to: atMs * 1000 });
  await askAboutThis();
  add('goal');
}

test.each([
  ['crash', 'leader', 'No replica leads'],
  ['isolate', 'leader', 'Some link is cut'],
  ['cut', 'follower', 'Some link is cut'],
] as const)(
  'a %s from the Faults menu becomes a move that students may make',
  async (kind, target, words) => {
    await beginGoal(1000);
    await run.act({ do: 'fault', kind, target });
    await ticks(null, words);

    expect(JSON.parse(await readyText())).toMatchObject({ allowed: [{ do: kind }], budget: { actions: 2 } });
  },
);

test('a goal that needs no action, or holds by itself, is not ready', async () => {
  await beginGoal(0);
  await ticks('S1', 'S1 is up');
  await expect(readyText()).rejects.toThrow('This goal needs no action');

  await run.act({ do: 'time_out', replica: 'S1' });
  await playOn(100);
  await ticks(null, 'Exactly one replica leads');
  await expect(readyText()).rejects.toThrow(/by itself|without any action/);
});

test('“nobody has led” lasts until the later ticks, and is not offered once somebody has', async () => {
  await beginGoal(0);
  await ticks(null, 'Nobody has led since the start');
  for (let term = 1; term <= 4; term++) await run.act({ do: 'time_out', replica: 'S1' });
  await ticks(null, 'Some replica’s term is at least 4');
  expect(askExercise({ ask: 'open', exercise: await readyText() }).goalSteps ?? []).toEqual([]);

  await playOn(1000);
  await run.act({ do: 'fault', kind: 'crash', target: 'leader' });
  expect(await offeredNow()).toContain('No replica leads');
  expect(await offeredNow()).not.toContain('Nobody has led');
});

test('ticks at several moments have to be met in their order, within limits that she can narrow', async () => {
  await beginGoal(1000);
  const leader = `S${leaderRow(run.frame.value!) + 1}`;
  await run.act({ do: 'request', client: 'C1', to: leader, op: 'put', key: 'y', value: '1' });
  await run.act({ do: 'isolate', replica: leader });
  await playOn(40);
  await run.act({ do: 'crash', replica: leader });
  await ticks(null, 'A crashed replica has an entry that no other replica has');

  await playOn(600);
  await run.act({ do: 'heal' });
  await run.act({ do: 'restart', replica: leader });
  await playOn(600);
  await ticks(null, 'All replicas are up');
  await ticks(null, 'All logs are the same');

  addRandomQuestion(randomBelow(1));
  const goal = goalOf(task.value)!;
  const exercise = await readyText();
  expect(pointsFor(exercise, { actions: goal.solution, until_ms: endOf(goal) })).toBe(1);
  expect(pointsFor(exercise, { actions: goal.solution.slice(1), until_ms: endOf(goal) })).toBe(0);

  editItem(goal, { limits: { actions: 5, seconds: 2 } });
  expect(JSON.parse(await readyText())).toMatchObject({ budget: { actions: 5, time_ms: 3000 } });
  editItem(goal, { limits: { actions: 4 } });
  await expect(readyText()).rejects.toThrow('at most 4 actions');
  editItem(goal, { limits: { allowed: ['restart'] } });
  await expect(readyText()).rejects.toThrow('Your solution needs “Crash a replica”');
});

test('an entry is a replica’s own only until it has spread', async () => {
  await beginGoal(0);
  await run.act({ do: 'time_out', replica: 'S1' });
  await moment.jump('election');
  await ticks('S1', 'S1 has an entry that no other replica has');

  await playOn(30);
  expect(JSON.stringify(await sentencesAbout('S1'))).not.toContain('no other replica');
});

async function drawLogs(logs: string, isGoal: boolean): Promise<void> {
  const puzzle = read_puzzle(logs);
  openDraft((await taskFromLogs({ puzzle, run: solve_puzzle(puzzle).occurrence.run, isGoal }))!);
}

const logsShownIn = (text: string): Puzzle => read_puzzle(splitAtLogs(text)[1]!);

test('drawn logs become a goal that the solver’s moves reach', async () => {
  await drawLogs('A: 1 1\nB: 1 2 2 2\nC: 1 2 3', true);

  const { goal, text } = askExercise({ ask: 'open', exercise: await readyText() });
  expect(logsShownIn(text)).toEqual(read_puzzle('S1: 1 1\nS2: 1 2 2 2\nS3: 1 2 3'));
  expect(goal).toEqual([
    'S1’s log has exactly the terms 1, 1.',
    'S2’s log has exactly the terms 1, 2, 2, 2.',
    'S3’s log has exactly the terms 1, 2, 3.',
  ]);
});

const FIVE_LOGS = '1 1 2 2\n1 1 2 2\n1 1 2 2\n1 1\n1';

test.each([
  FIVE_LOGS,
  'A: 1 1 1\nB: 1 1 2 2 2\nC: 1 1 3',
  'A: 1 2 (leader of term 2)\nB: - (down)\nC: ?\nno later term',
])('students see the logs %j as they were drawn, and no run', async (logs) => {
  await drawLogs(logs, false);
  addRandomQuestion(randomBelow(1));

  const opened = askExercise({ ask: 'open', exercise: await readyText() });
  expect(opened.noRun).toBe(true);
  expect(logsShownIn(opened.text)).toEqual(read_puzzle(logs));
  expect(shownNames(task.value)).toEqual(read_puzzle(logs).replicas.map(({ name }) => name));
});

test('drawn logs get their run when the teacher asks for it', async () => {
  await drawLogs('A: 1 1 1\nB: 1 2 2 2\nC: 1 1 1 3', false);
  addRandomQuestion(randomBelow(1));
  const drawn = task.value;
  edit(withNoRun(drawn, false));

  const opened = askExercise({ ask: 'open', exercise: await readyText() });
  expect(opened.noRun).toBeUndefined();
  expect(opened.text).toContain('On the stage, A is S1, B is S2, C is S3.');
  expect(withNoRun(task.value, true)).toEqual(drawn);
});

test('after a task from drawn logs, an ordinary cluster elects a leader by itself', async () => {
  await drawLogs(FIVE_LOGS, false);
  await openOrdinaryCluster();
  await playOn(1000);

  expect(run.settings.value!.raft.election_timeout_ms).toEqual([150, 300]);
  expect(leaderRow(run.frame.value!)).not.toBe(-1);
});

test('a goal can ask for a split vote, and for a term that ended without a leader', async () => {
  await beginGoal(0);
  await run.act({ do: 'partition', groups: [['S1', 'S2'], ['S3', 'S4'], ['S5']] });
  await run.act({ do: 'crash', replica: 'S5' });
  for (const replica of ['S1', 'S3']) await run.act({ do: 'time_out', replica });
  expect(await offeredNow()).toContain('Two candidates compete');
  expect(await offeredNow()).not.toMatch(/votes each|is split|has ended/);

  await playOn(60);
  await ticks(null, 'Two candidates in one term have at least 2 votes each, including their own');
  await ticks(
    null,
    'The vote is split: every voter that is up has voted in this term, and no candidate has a majority',
  );
  await ticks('S2', 'S2 has voted for S1 in its current term');
  await ticks('S3', 'S3 is a candidate with exactly 2 votes, including its own');

  await run.act({ do: 'time_out', replica: 'S1' });
  expect(await offeredNow(), 'S3 could still win term 1').not.toContain('has ended');
  await run.act({ do: 'time_out', replica: 'S3' });
  await playOn(60);
  await ticks(null, 'Term 1 has ended without a leader');

  addRandomQuestion(randomBelow(1));
  const goal = goalOf(task.value)!;
  const exercise = await readyText();
  const onlyTimeouts = goal.solution.filter((action) => action.do === 'time_out').slice(0, 2);
  expect(pointsFor(exercise, { actions: goal.solution, until_ms: endOf(goal) })).toBe(1);
  expect(pointsFor(exercise, { actions: onlyTimeouts, until_ms: endOf(goal) })).toBe(0);
});

test('a term whose leader crashed before the students’ start did not end without one', async () => {
  await run.open(FREE_PLAY, { to: 1_000_000 });
  await run.act({ do: 'fault', kind: 'crash', target: 'leader' });
  await askAboutThis();
  add('goal');
  await playOn(1000);

  expect(await offeredNow()).toContain('A replica leads term');
  expect(await offeredNow()).not.toContain('Term 1 has ended');
});

test('an assignment with five own tasks fits one link', async () => {
  const texts: string[] = [];
  async function finish(): Promise<void> {
    for (const says of [
      'Which replicas can win the next election, and why?',
      'Which entries are safe now?',
    ]) {
      const reason = 'A voter refuses a candidate whose log is less up to date than its own (§5.4.1).';
      editItem(add('written') as Question, { says, reason });
    }
    const exercise = await readyText();
    const keys = askExercise({ ask: 'unseal', exercise, salts: [] })!;
    texts.push(askExercise({ ask: 'seal', exercise, keys, salt: 'secret' }));
  }

  await drawLogs(FIVE_LOGS, false);
  edit(withNoRun(task.value, false));
  await finish();
  await drawLogs('1 1 2 2\n1 1 2 2 4\n1 1 3\n1 1\n1', true);
  await finish();
  for (const replica of ['S1', 'S2']) {
    await beginGoal(1000);
    await run.act({ do: 'crash', replica });
    await ticks(replica, `${replica} is down`);
    await finish();
  }
  openDraft({ ...newTask(), noRun: true });
  await finish();

  const key = askExercise({ ask: 'key', salt: 'secret' });
  const assignment = { title: 'Homework 3', key, lessons: [], exercises: texts.map((text) => ({ text })) };
  expect((await assignmentFragment(assignment)).length).toBeGreaterThan(MAX_LINK_LENGTH);
  expect((await assignmentFragment(withoutKeys(assignment))).length).toBeLessThan(MAX_LINK_LENGTH / 2);
});

test.each(seeds(3))('splitting a question at its tables loses no line (seed %i)', (seed) => {
  const table = '| a | b |\n| - | :-: |\n| 1 | 2 |';
  expect(splitAtTables(`Is |x| < 2 * y?\n${table}\nWhy?`)).toEqual(['Is |x| < 2 * y?', table, 'Why?']);

  const below = randomBelow(seed);
  const pieces = ['| a | b |', '|-|-|', '-|-', '---', '', 'text', '|', '```logs', '```'];
  for (let round = 0; round < 300; round++) {
    const text = ['Look:', ...Array.from({ length: below(8) }, () => pieces[below(pieces.length)])].join(
      '\n',
    );
    expect(splitAtTables(text).join('\n')).toBe(text);
  }
});

test.each([
  '{',
  'null',
  JSON.stringify({ ...newTask(), items: [null] }),
  JSON.stringify({ ...newTask(), items: [{ kind: 'goal' }] }),
])('damaged draft %# is left out', (text) => {
  storage.set(storageKeyOf('damaged'), text);
  expect(storedDraft('damaged')).toBeNull();
});
