/** No answer is lost: not to an experiment, another tab, a browser that refuses, or an update of the page. */
import { describe, expect, test, vi } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import type { Program } from '../../../src/files/program';
import { idOfExercise } from '../../../src/share/assignment';
import { programFile, readCodeSubmission, UNPLAYED } from '../../../src/share/shared-program';
import {
  ASSIGNMENT,
  HUNT,
  LOSES_DATA,
  PUZZLES,
  RELEASED,
  STOPPING_RUN,
  StudentBrowser,
  textsIn,
  WHAT_IF,
  type Tab,
} from '../student-browser';
import { identityOf } from '../../../src/share/assignment-id';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

const STOP = 'stop-the-cluster';
const STEP = { kind: 'code', id: 'write-vote', owner: `first/${identityOf(ASSIGNMENT)}` } as const;

const code = (text: string): Program => ({ main: 'a.js', files: { 'a.js': text } });

async function solveStop(tab: Tab): Promise<void> {
  await tab.enter(STOP);
  await tab.perform(STOPPING_RUN);
  await tab.pressCheck();
}

/** Gives a tab the assignment's coding step, and an editor that holds one program. */
function withEditor(tab: Tab, draft: Program | null) {
  const editor = {
    code: draft,
    codeOfStep: () => Promise.resolve(editor.code),
    storeCodeOfStep(_: unknown, dropped: Program) {
      editor.code = dropped;
      return Promise.resolve();
    },
  };
  tab.setDebuggerLoader(() => Promise.resolve({ parts: { programs: () => editor } as never }));
  tab.switchAssignment(ASSIGNMENT);
  return editor;
}

const fillStorage = () =>
  vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });

test('replacing a solved run asks first, and can be undone after a reload', async () => {
  const browser = new StudentBrowser();
  const tab = await browser.open();
  await solveStop(tab);
  await tab.startOver();
  await tab.pressCheck();
  expect([await tab.add(false), tab.label(STOP)]).toEqual([true, 'Solved']);
  expect([await tab.add(true), tab.label(STOP)]).toEqual([true, 'Not solved']);

  await tab.page.run.act({ do: 'crash', replica: 'S2' });
  expect(await tab.add()).toBe(false);
  const later = await browser.reload(tab);
  later.restorePrevious(later.task(STOP));
  expect(later.label(STOP)).toBe('Solved');
  expect(later.page.run.actions.value).toHaveLength(1);
});

test('a run continues in a new tab, and the first tab follows it', async () => {
  const browser = new StudentBrowser();
  const first = await browser.open();
  await first.enter(STOP);
  await first.perform({ actions: [{ at_ms: 200, do: 'crash', replica: 'S2' }], until_ms: 900 });
  expect(first.label(STOP)).toBe('Not in submission');

  const second = await browser.open();
  await second.enter(STOP);
  expect(second.page.hash()).toBe(first.page.hash());

  // While a run plays, only its edits are stored.
  second.page.run.play();
  await second.page.run.act({ do: 'crash', replica: 'S3' });
  await second.page.run.act({ do: 'restart', replica: 'S3' });
  await browser.deliverEvents();
  expect(first.page.hash()).toBe(second.page.hash());
  expect(first.page.run.actions.value).toEqual(second.page.run.actions.value);

  await second.page.run.act({ do: 'crash', replica: 'S4' });
  expect((await browser.reload(first)).page.run.actions.value).toHaveLength(4);
});

test('a run that loses data survives other sizes, verdicts and starting over', async () => {
  const tab = await new StudentBrowser().open();
  const task = tab.task(WHAT_IF);
  await tab.changeResponse(task, LOSES_DATA);
  await tab.changeResponse(task, { ...LOSES_DATA, replicas: 5, moves: [] });
  await tab.changeResponse(task, { ...LOSES_DATA, moves: [] });
  expect(tab.whatIfDraftOf(task).response, 'each size has its run').toEqual(LOSES_DATA);

  await tab.changeResponse(task, { ...LOSES_DATA, moves: [] });
  await tab.changeResponse(task, { verdict: 'stalls' });
  expect(tab.submittedResponse(task)).toEqual(LOSES_DATA);
});

test('code that passed stays in the submission, also on another computer', async () => {
  const home = await new StudentBrowser().open();
  const editor = withEditor(home, code('early'));
  const early = (await home.save())!;
  home.storePassedCode(STEP, code('right'));
  editor.code = code('experiment');
  const zip = (await home.save())!;

  const school = await new StudentBrowser().open();
  withEditor(school, null);
  await school.drop(zip);
  await school.drop(early, 'file');
  expect(textsIn((await school.save())!)[0]).toContain('right');

  await school.replying(true, () => school.chooseAnswer(STEP, school.codeAnswer(STEP, code('early'), false)));
  expect(textsIn((await school.save())!)[0]).toContain('early');
  expect(await school.statusOfStep(STEP)).toEqual({ label: 'Needs a check', isDone: false });
  school.restorePrevious(STEP);
  expect(await school.statusOfStep(STEP)).toEqual({ label: 'Solved', isDone: true });
});

test('code that passed an earlier version of a step stays, but is not listed as solved', async () => {
  function ownStep(schedules: number, text: string) {
    const step = { id: 'own', title: 'Own', text, checks: [], faults: [], schedules };
    return { text: programFile({ ...UNPLAYED, ...code(''), step }) };
  }
  const first = ownStep(1, 'Vote.');
  const harder = ownStep(50, 'Vote.');

  async function openHarder(): Promise<Tab> {
    const tab = await new StudentBrowser().open();
    withEditor(tab, null);
    tab.switchAssignment({ ...ASSIGNMENT, steps: [harder] });
    return tab;
  }

  const home = await openHarder();
  home.storePassedCode(home.codeTaskOf(first), code('early'));
  expect((await home.statusOfStep(ownStep(1, 'Reworded.'))).label).toBe('Solved');
  expect((await home.statusOfStep(harder)).label).toBe('Step changed: check again');

  const early = (await home.save())!;
  const { version } = home.codeTaskOf(first);
  expect(readCodeSubmission(textsIn(early)[0]!)).toMatchObject({ ...code('early'), version });

  home.storePassedCode(home.codeTaskOf(harder), code('late'));
  const late = (await home.save())!;

  const school = await openHarder();
  const labels: string[] = [];
  for (const zip of [early, late, early]) {
    await school.drop(zip);
    labels.push((await school.statusOfStep(harder)).label);
  }
  expect(labels).toEqual(['Step changed: check again', 'Solved', 'Solved']);
});

test('a retitled step keeps its code, and another step with the same ID gets none', async () => {
  const browser = new StudentBrowser();
  async function join(title: string, starter: string) {
    const step = { id: 'my-step', title, text: 'Write it.', checks: [], faults: [], schedules: 1 };
    const file = { text: programFile({ ...UNPLAYED, ...code(starter), step }) };
    const tab = await browser.open();
    withEditor(tab, null);
    tab.switchAssignment({ ...ASSIGNMENT, steps: [file] });
    return { tab, file };
  }

  const first = await join('Votes', 'vote() {}');
  first.tab.storePassedCode(first.tab.codeTaskOf(first.file), code('right'));

  const other = await join('Logs', 'append() {}');
  expect(await other.tab.save()).toBeNull();

  const { tab, file } = await join('Voting', 'vote() {}');
  expect((await tab.statusOfStep(file)).label).toBe('Solved');
  expect(textsIn((await tab.save())!)[0]).toContain('right');
});

test('a dropped submission replaces unchecked code only on request', async () => {
  const tab = await new StudentBrowser().open();
  const editor = withEditor(tab, code('older'));
  const older = (await tab.save())!;
  editor.code = code('newer');

  expect(await tab.drop(older, 'browser')).toEqual(['Answer a vote (code in the editor)']);
  expect(textsIn((await tab.save())!)[0]).toContain('newer');

  await tab.drop(older, 'file');
  expect(textsIn((await tab.save())!)[0]).toContain('older');
});

describe('a solution that was never checked', () => {
  test('survives more shrinking and starting over', async () => {
    const tab = await new StudentBrowser().open();
    await tab.enter('shrink-it');
    const stop = tab.watchExercise(tab.exercise.value!);
    tab.showWork({ left: tab.remainingActions.value.map((_, nth) => [0, 5, 6, 10, 11].includes(nth)) });
    await tab.toggleAction(11);
    await tab.startOver();
    stop();

    const [text] = textsIn((await tab.save())!);
    expect(askExercise({ ask: 'judge', submission: text! }).verdict).toBe('solved');
    expect(tab.label('shrink-it')).toBe('Solved');
  });

  test('survives more tuning, and gives way to one that is checked', async () => {
    const tab = await new StudentBrowser().open();
    const tune = (heartbeat_ms: number) =>
      tab.showWork({ chosen: { election_timeout_ms: [200, 600], heartbeat_ms } });
    const submitted = async (): Promise<unknown> => JSON.parse(textsIn((await tab.save())!)[0]!);

    await tab.enter('tune-timeouts');
    const stop = tab.watchExercise(tab.exercise.value!);
    tune(71);
    tune(30);
    await tab.startOver();
    stop();
    expect(await submitted()).toMatchObject({ settings: { heartbeat_ms: 71 } });

    tune(70);
    await tab.pressCheck();
    expect(await submitted()).toMatchObject({ settings: { heartbeat_ms: 70 } });
  });
});

describe('hidden answers', () => {
  test('a bug hunt looks and is stored the same with the right rule and a wrong one', async () => {
    vi.spyOn(Date, 'now').mockReturnValue(1);

    async function hunt(rule: string, other: string) {
      const browser = new StudentBrowser();
      const tab = await browser.open();
      const labels: string[] = [];
      await tab.enter('find-the-bug');
      const steps: (() => unknown)[] = [() => null, () => tab.perform(HUNT), () => tab.nameRule(rule)];
      for (const work of steps) {
        await work();
        await tab.add();
        labels.push(tab.label('find-the-bug'));
      }
      expect(labels).toEqual(['Needs a run', 'Needs the rule', 'Answered']);

      const seen = JSON.stringify([...browser.storage, tab.page.noticeText()]).replaceAll(rule, 'RULE');
      tab.nameRule(other);
      expect(await tab.add(), 'another rule asks first').toBe(true);
      return seen;
    }
    expect(await hunt(HUNT.rule, 'ConsistencyCheck')).toBe(await hunt('ConsistencyCheck', HUNT.rule));
  });

  test.each(['works', 'is full'])(
    'a seen prediction cannot be answered in another tab if storage %s',
    async (state) => {
      const browser = new StudentBrowser();
      const first = await browser.open();
      const second = await browser.open();
      await first.enter('who-wins');
      first.showWork({ answers: { leader: 'S1', term: '77', entries: '77' } });
      await second.enter('who-wins');
      const { seed } = first.exercise.value!;
      expect(second.exercise.value!.seed).toBe(seed);

      if (state === 'is full') fillStorage();
      await first.reveal(first.exercise.value!);
      second.showWork({ answers: { leader: 'S2', term: '2', entries: '2' } });
      await second.reveal(second.exercise.value!);

      if (state === 'is full') expect(second.exercise.value!.seed).not.toBe(seed);
      else expect([second.revealed.value, second.answers.value]).toEqual([true, first.answers.value]);
    },
  );
});

describe('a browser that refuses', () => {
  test.each([
    ['full', fillStorage],
    ['blocked', () => vi.stubGlobal('localStorage', undefined)],
  ])('asks before closing until the file is saved: %s', async (_, refuse) => {
    const tab = await new StudentBrowser().open();
    refuse();
    await tab.enter(STOP);
    expect([tab.isStorageRefusing.value, tab.fire('beforeunload')]).toEqual([true, true]);
    await solveStop(tab);
    expect(tab.fire('beforeunload')).toBe(false);
    expect(textsIn((await tab.save())!)).toHaveLength(1);
    expect(tab.fire('beforeunload')).toBe(true);
  });

  test('stores the work once there is room', async () => {
    const browser = new StudentBrowser();
    const tab = await browser.open();
    const full = fillStorage();
    tab.pickWinners(0, [1]);
    full.mockRestore();
    expect(tab.fire('beforeunload')).toBe(true);
    expect((await browser.open()).label(PUZZLES)).toBe('1 of 2 answered');
  });
});

describe('what release 9a5151be stored', () => {
  test('gives the same submission, and stays in place', async () => {
    const browser = new StudentBrowser(RELEASED.storage);
    const tab = await browser.open();
    withEditor(tab, readCodeSubmission(RELEASED.submission['write-vote.json']!) as Program);
    const parsed = (texts: string[]) => texts.map((text) => JSON.parse(text) as object);
    expect(parsed(textsIn((await tab.save())!))).toMatchObject(parsed(Object.values(RELEASED.submission)));
    expect(Object.fromEntries(browser.storage)).toMatchObject(RELEASED.storage);

    expect(
      Object.fromEntries(ASSIGNMENT.exercises.map(idOfExercise).map((id) => [id, tab.label(id)])),
    ).toEqual({
      'who-wins': 'Not solved',
      [STOP]: 'Solved',
      // That release replaced the solved run with an empty one, and still listed it as solved.
      'two-leaders': 'Not solved',
      'tune-timeouts': 'Solved on practice seeds',
      'find-the-bug': 'Answered',
      'shrink-it': 'Solved',
      [PUZZLES]: '1 of 2 answered',
      [WHAT_IF]: 'Solved',
    });
    expect((await tab.statusOfStep(STEP)).label).toBe('Solved');

    const { isSolved } = await import('../../../src/lessons/state/progress');
    expect(isSolved(tab.task('two-leaders')), 'on the learning path').toBe(true);
    const { formNow } = await import('../../../src/teach/assignment/form');
    expect(formNow()).toEqual(JSON.parse(RELEASED.storage['raft-playground.set-up']!));
  });

  test('opens each exercise with its answer', async () => {
    const tab = await new StudentBrowser(RELEASED.storage).open();
    for (const id of ['who-wins', STOP, 'tune-timeouts', 'find-the-bug', 'shrink-it']) {
      await tab.enter(id);
      const shown = JSON.parse((await tab.submissionOf(tab.exercise.value!))!) as { engine: string };
      expect(shown).toEqual({ ...JSON.parse(RELEASED.submission[`${id}.json`]!), engine: shown.engine });
      expect(tab.revealed.value).toBe(id === 'who-wins');
    }
  });

  test('may still change in an old tab, which undoes nothing', async () => {
    const browser = new StudentBrowser(RELEASED.storage);
    const tab = await browser.open();
    const { legacyKey } = await import('../../../src/lessons/answers/task');
    await tab.save();
    tab.pickWinners(0, [2]);

    const [first = null] = tab.puzzleAnswersIn(RELEASED.submission[`${PUZZLES}.json`]);
    const second = { question: 'winners' as const, winners: [1] };
    const puzzles = askExercise({ ask: 'submission', ...tab.task(PUZZLES), answers: [first, second] });
    const empty = askExercise({ ask: 'submission', ...tab.task(STOP), actions: [], until_ms: 0 });
    browser.storage.set(legacyKey(tab.task(PUZZLES)), JSON.stringify({ text: puzzles, score: null }));
    browser.storage.set(legacyKey(tab.task(STOP)), JSON.stringify({ text: empty, score: 0 }));
    await tab.save();

    expect(tab.puzzleAnswersIn(tab.answerOf(tab.task(PUZZLES))?.text)).toMatchObject([
      { winners: [2] },
      second,
    ]);
    expect(tab.label(STOP)).toBe('Solved');
  });
});

test('a damaged draft opens its exercise, and costs no answer', async () => {
  const browser = new StudentBrowser(RELEASED.storage);
  const tab = await browser.open();
  const { draftKey } = await import('../../../src/lessons/answers/task');
  const values = [null, -1, 'x', [null], [{ at_ms: 1, do: 'fly' }], {}];
  const fields = ['actions', 'rule', 'answers', 'settings', 'until_ms', 'hints'];
  const drafts = fields.flatMap((field) => values.map((value) => JSON.stringify({ [field]: value })));

  for (const draft of ['', '{', 'null', '[1]', ...drafts]) {
    tab.leaveExercise();
    browser.storage.set(draftKey(tab.task(STOP)), draft);
    await tab.enter(STOP);
    expect([tab.isOnStage.value, tab.label(STOP)], draft).toEqual([true, 'Solved']);
  }
});

test('two tabs share the teacher’s form and salt', async () => {
  const browser = new StudentBrowser();
  async function openForm() {
    await browser.open();
    return {
      ...(await import('../../../src/teach/assignment/form')),
      ...(await import('../../../src/teach/salts/salts')),
    };
  }
  const first = await openForm();
  const second = await openForm();

  first.editForm({ title: 'Week 5' });
  second.editForm({ due: 'Friday' });
  first.editForm({ exercises: [STOP] });
  first.changeFormSalt('between us');
  await browser.deliverEvents();
  second.editForm({ exercises: [...second.exercises.value, 'who-wins'] });
  await browser.deliverEvents();

  for (const { formNow, formSalt } of [first, second]) {
    expect(formNow()).toMatchObject({ title: 'Week 5', due: 'Friday', exercises: [STOP, 'who-wins'] });
    expect(formSalt.value).toBe('between us');
  }
});
