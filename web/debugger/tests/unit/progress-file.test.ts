/** A progress file moves all of one person's work, and never lowers a browser's. `PROGRESS_SEEDS=50` tries more seeds. */
import { readFileSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { STEPS } from '../../../src/grading/steps';
import type { SavedProgress } from '../../../src/lessons/progress-file/format';
import type { Assignment } from '../../../src/share/assignment';
import { isJudged } from '../../../src/share/submission-files';
import { programFile, UNPLAYED } from '../../../src/share/shared-program';
import {
  ROWS,
  type LearnerName,
  type LearnerRow,
  type RowsLike,
} from '../../../src/state/browser/stored-keys';
import { randomBelow, seeds } from '../../../tests/unit/random';
import { stubStorage } from '../../../tests/unit/stored';
import {
  ASSIGNMENT,
  LOSES_DATA,
  RELEASED,
  STOPPING_RUN,
  StudentBrowser,
  textsIn,
  WHAT_IF,
} from '../../../tests/unit/student-browser';
import { openWithEditor } from './editor-tab';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

const NAMES = ['Dana Fox', 'Omar Diaz'];

/** The first is from an earlier release, whose assignments inherit the first student's practice. */
const ASSIGNMENTS: Assignment[] = [ASSIGNMENT, { ...ASSIGNMENT, identity: 'week-4', title: 'Week 4' }];

const storedText = (name: string): string =>
  readFileSync(new URL(`../../../tests/stored/${name}`, import.meta.url), 'utf8');

async function openLearn(stored: Record<string, string> = {}) {
  const browser = new StudentBrowser(stored);
  const tab = await openWithEditor(browser);
  tab.leaveAssignment();

  const learn = {
    ...(await import('../../../src/lessons/answers/names')),
    ...(await import('../../../src/lessons/answers/stored-work')),
    ...(await import('../../../src/lessons/path/chapter-progress')),
    ...(await import('../../../src/lessons/path/code-steps')),
    ...(await import('../../../src/lessons/path/path-progress')),
    ...(await import('../../../src/lessons/progress-file/format')),
    ...(await import('../../../src/lessons/progress-file/on-page')),
    ...(await import('../../../src/lessons/state/progress')),
    ...(await import('../../../src/puzzles/practice/closing')),
    ...(await import('../../../src/puzzles/practice/progress')),
    ...(await import('../../../src/puzzles/logs/stored-logs')),
    ...(await import('../../../src/replica/branches')),
    ...(await import('../../../src/replica/progress')),
    ...(await import('../../../src/site/catalog')),
    ...(await import('../../../src/site/position')),
    ...(await import('../../../src/state/learner/essay')),
    ...(await import('../../../src/state/learner/student')),
  };
  const { download } = await import('../../../src/ui/download');

  return {
    browser,
    tab,
    learn,
    open: (content: BlobPart) => learn.openProgress(new File([content], 'raft-progress.json')),
    lastNotice: () => tab.notices.value.at(-1)?.text,
    async save(): Promise<string> {
      await learn.saveProgress();
      return (vi.mocked(download).mock.lastCall![2] as Blob).text();
    },
    everything: async () => ({ storage: new Map(browser.storage), code: await tab.editor.allRecords() }),
  };
}

type Page = Awaited<ReturnType<typeof openLearn>>;

function sitDown({ tab }: Page, name: string): void {
  tab.enterName(name);
  if (tab.pendingName.value === null) return;

  // Work without a name is hers.
  if (tab.studentNamed(name) === undefined && tab.studentName.value !== '') tab.addStudent(name);
  else tab.acceptName(name);
}

async function writeCode({ tab, learn }: Page, text: string, passes = false): Promise<void> {
  const { editor } = tab;
  const step = STEPS[0]!;
  await editor.whenStored(() => editor.openStep(step, 'javascript'));
  editor.change({ typed: true, files: { [editor.draft.value!.main]: text } });
  if (!passes) return;

  tab.storePassedCode(tab.codeTaskOf({ id: step.id }, editor.openWork.value!.owner), editor.draft.value!);
  learn.solveCodeStep(step.id);
}

function finishFirstChapter({ learn }: Page): void {
  const chapter = learn.CORE[0]!;
  learn.storeMark(chapter);
  for (const { id } of chapter.tasks!) learn.recordAnswer(id, true);
  learn.storeMark(chapter);
}

/** One random piece of work by the current person. */
async function work(page: Page, below: (limit: number) => number): Promise<void> {
  const { tab, learn } = page;
  const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)]!;
  const isRight = below(4) > 0;
  const chapter = pick(learn.CORE.slice(0, 5));
  const assignment = pick(ASSIGNMENTS);

  function inEssay(answer: () => void): void {
    learn.storeMark(chapter);
    answer();
    learn.setLastActivity(chapter.key);
    learn.markChapterRead(chapter.id);
    learn.storeMark(chapter);
  }

  const moves: (() => unknown)[] = [
    () => inEssay(() => chapter.tasks!.forEach(({ id }) => learn.recordAnswer(id, below(8) > 0))),
    () => inEssay(() => learn.markWon(pick(learn.ACTIVITIES.filter(({ isLevel }) => isLevel)).id, !isRight)),
    () => {
      for (const branch of learn.branchesOf(learn.ideasOf(pick([4, 5]))))
        inEssay(() => learn.recordCase(branch, below(8) > 0 ? undefined : branch));
    },
    () =>
      inEssay(() =>
        learn.recordPuzzle(
          'log',
          'possible',
          { question: 'possible', possible: true, reason: null },
          isRight,
        ),
      ),
    () =>
      learn.recordAttempt({ version: 2, question: 'winners', difficulty: 'easy', seed: below(9) }, isRight),
    () => {
      const { id, steps = 1 } = pick(learn.ACTIVITIES.filter(({ kind }) => kind === 'lesson').slice(0, 2));
      if (!isRight) learn.markMissed(id, 0);
      for (let step = below(2); step < steps; step++) learn.finish(id, step);
    },
    () => writeCode(page, `// ${below(1000)}`, isRight),
    () => tab.leaveAssignment(),
    () => {
      tab.openAssignment(assignment);
      tab.pickWinners(below(2), [below(3)]);
    },
    () => {
      tab.openAssignment(assignment);
      return tab.changeResponse(tab.task(WHAT_IF), isRight ? LOSES_DATA : { ...LOSES_DATA, moves: [] });
    },
    async () => {
      tab.openAssignment(assignment);
      await tab.enter('stop-the-cluster');
      await tab.settle();
      await tab.perform(
        isRight ? STOPPING_RUN : { ...STOPPING_RUN, actions: STOPPING_RUN.actions.slice(0, 1) },
      );
      await tab.add();
      tab.leaveExercise();
    },
  ];
  await pick(moves)();
}

/** What Learn shows to the current person, with each assignment's answers and each step's code. */
async function learnPageOf({ tab, learn }: Page) {
  const bundled = await tab.bundledExercises();
  const codeIn = async (assignment: Assignment | null) => {
    const { draft, passed } = await tab.codeOf(tab.codeTaskOf({ id: STEPS[0]!.id }, tab.ownerIn(assignment)));
    return { draft: draft?.files, passed: passed?.files };
  };

  const assignments = [];
  for (const assignment of tab.listedAssignments()) {
    const tasks = tab.exercisesOf(assignment, bundled, tab.studentName.value).map(({ known }) => known!.task);
    for (const task of tasks) await tab.migrate(task);

    const answers = tasks.map((task) => [tab.statusOf(task).label, tab.answerOf(task)?.text]);
    assignments.push({ title: assignment.title, answers, code: await codeIn(assignment) });
  }

  return {
    name: tab.studentName.value,
    activities: learn.ACTIVITIES.map((activity) => [activity.key, learn.progressOf(activity).label]),
    left: learn.CORE.map((chapter) => learn.requirementsOf(chapter)),
    next: learn.activityToContinue()?.address,
    code: await codeIn(null),
    assignments,
  };
}

const SEEDS = seeds(Number(process.env['PROGRESS_SEEDS'] ?? 4));

test.for(SEEDS)('two people get the same Learn page and code in an empty browser: seed %i', async (seed) => {
  const below = randomBelow(seed);
  const shared = await openLearn();
  for (const name of NAMES) shared.tab.addStudent(name);
  // The first student of a browser has keys of a different form.
  if (below(2) === 0) shared.tab.continueAs(shared.learn.FIRST_STUDENT, 'Kim Lee');
  const people = shared.learn.allStudents().map((id) => shared.learn.nameOfStudent(id));

  for (let turn = 0; turn < 40; turn++) {
    sitDown(shared, people[below(people.length)]!);
    await work(shared, below);
  }

  const saved = [];
  for (const name of people) {
    sitDown(shared, name);
    saved.push({ page: await learnPageOf(shared), file: await shared.save() });
  }

  const other = await openLearn();
  for (const { file } of saved) {
    await other.open(file);
    await other.tab.authorQuestion.value?.reply(false);
    const once = await other.everything();
    await other.open(file);
    const twice = await other.everything();
    expect(twice).toEqual(once);
  }

  for (const { page } of saved) {
    sitDown(other, page.name);
    const arrived = await learnPageOf(other);
    // An open assignment joins the list of whoever sits down next.
    const titles = page.assignments.map(({ title }) => title);
    const assignments = arrived.assignments.filter(({ title }) => titles.includes(title));
    expect({ ...arrived, assignments }).toEqual(page);
  }
});

test.for(SEEDS)('a file lowers nothing, and its second opening changes nothing: seed %i', async (seed) => {
  const below = randomBelow(seed);
  async function browserWithWork(): Promise<Page> {
    const page = await openLearn();
    sitDown(page, NAMES[0]!);
    for (let turn = 0; turn < 25; turn++) await work(page, below);
    return page;
  }

  async function achievementsOf({ tab, learn }: Page) {
    const records = await tab.editor.allRecords();
    return [
      ...learn.ACTIVITIES.filter((activity) => learn.progressOf(activity).isDone).map(({ key }) => key),
      ...learn.CORE.flatMap(learn.requirementsOf).flatMap(({ kind, id, left }) =>
        left === 0 ? `${kind} ${id}` : [],
      ),
      ...records.filter(({ isOwn }) => isOwn).map(({ file }) => /\/\/ \d+/.exec(file)?.[0]),
    ];
  }

  const laptop = await browserWithWork();
  const [inFile, file] = [await achievementsOf(laptop), await laptop.save()];

  const desktop = await browserWithWork();
  const before = await achievementsOf(desktop);
  await desktop.open(file);
  await desktop.tab.authorQuestion.value!.reply(true);
  const [after, once] = [await achievementsOf(desktop), await desktop.everything()];
  expect(after).toEqual(expect.arrayContaining([...before, ...inFile]));

  await desktop.open(file);
  const twice = await desktop.everything();
  expect(twice).toEqual(once);
});

/** For each row that is a learner's: a text that holds one piece of work, and how to tell that it is still there. */
type Sample = (piece: string) => { name?: string; text: string; isIn?(stored: string): boolean };

const plain: Sample = (piece) => ({ text: piece });
const ownName: Sample = (piece) => ({ name: piece, text: 'yes', isIn: () => true });
const json =
  (value: (piece: string) => object, name?: (piece: string) => string): Sample =>
  (piece) => ({ text: JSON.stringify(value(piece)), ...(name && { name: name(piece) }) });

/** Such a row has one value, and either browser's will do. */
const anyValue: Sample = (piece) => ({ text: piece, isIn: () => true });

const answer = (piece: string) => ({ answer: { text: JSON.stringify({ hand_in: 1, piece }), score: 1 } });

const SAMPLES: Record<RowsLike<{ of: 'learner' }>, Sample | null> = {
  'earlier-names': (piece) => ({ text: `corrected=${piece}` }),
  'namesake-number': plain,
  essay: json((piece) => ({ right: [piece] })),
  'chapter-marks': json((piece) => ({ [piece]: true })),
  'earlier-marks': json((piece) => ({ chapters: [piece] })),
  'last-activity': anyValue,
  'closing-puzzles': json((piece) => ({ [piece]: { kinds: [], needed: 0 } })),
  replica: json((piece) => ({ [`taught ${piece}`]: true })),
  practice: json((piece) => ({ right: [`2 safe easy ${piece}`] })),
  'repaired-logs': anyValue,
  'drawn-logs': plain,
  'what-if-answered ': ownName,
  predictions: plain,
  lessons: json((piece) => ({ [piece]: [0] })),
  'task-answer ': json(answer, (piece) => `${piece} `),
  'task-draft ': json(
    (piece) => ({ piece }),
    (piece) => `${piece} `,
  ),
  'saved-file ': ownName,
  'has-programs': plain,
  'steps-solved': plain,
  'copied-code ': ownName,
  'saved-tests': plain,
  'answer ': json(
    (piece) => answer(piece).answer,
    (piece) => `${piece} `,
  ),
  'step-passed ': ownName,

  // The law writes these through the page: a name, a file, an assignment, a program and its checks.
  tag: null,
  'profile-id': null,
  'joined-profiles': null,
  'listed ': null,
  programs: null,
  'program-results': null,
  'known-bugs': null,

  // The editor moves these into `programs` when it loads, which `stored-code.test.ts` checks.
  'unsaved.': null,
  program: null,
  'earlier-programs': null,
  'step.': null,
};

/** The page itself changes these when a person sits down or opens a file. */
const IN_USE = ['version', 'current-student', 'progress-heir', 'course', 'language', 'open-program'];

/** A text in every other row. None of them may travel, or go with a learner's work. */
const NOT_LEARNERS = Object.fromEntries(
  Object.entries(ROWS)
    .filter(([name, { of }]) => of !== 'learner' && !IN_USE.includes(name))
    .map(([name]) => [`raft-playground.${name}`, 'STAYS']),
);

test.for(SEEDS)('two people keep all their work in every row, and only theirs: seed %i', async (seed) => {
  const below = randomBelow(seed);
  const browsers = [await openLearn(NOT_LEARNERS), await openLearn()];
  const sessions = browsers.map(() => new Map<string, string>());
  let session = sessions[0]!;
  const { joinedText } = await import('../../../src/lessons/progress-file/joins');

  /** Each piece names its author, so a leak is a text with the other's mark. */
  const markOf = (name: string): string => name.split(' ')[0]!.toLowerCase();
  const done: {
    person: string;
    piece: string;
    row: LearnerRow;
    name: LearnerName;
    sample: ReturnType<Sample>;
  }[] = [];
  const programs: { person: string; piece: string }[] = [];
  const files: string[] = [];

  function at(nth: number, person: string): Page {
    const page = browsers[nth]!;
    page.browser.use();
    session = stubStorage('sessionStorage', sessions[nth]);
    sitDown(page, person);
    return page;
  }

  async function open(page: Page, file: string): Promise<void> {
    await page.open(file);
    const { name } = page.learn.readProgressFile(file) as SavedProgress;
    for (let asked; (asked = page.tab.authorQuestion.value);) await asked.reply(asked.here === name);

    const once = await page.everything();
    await page.open(file);
    expect(page.tab.authorQuestion.value).toBeNull();
    expect(await page.everything()).toEqual(once);
  }

  function workIn(rowName: keyof typeof SAMPLES, { tab, learn }: Page, person: string): void {
    const piece = `${markOf(person)}${done.length}x`;
    const sample = SAMPLES[rowName]?.(piece);
    if (!sample) return;

    const row: LearnerRow = ROWS[rowName];
    const name = (rowName + (sample.name ?? '')) as LearnerName;
    const key = learn.learnerKey(name);
    done.push({ person, piece, row, name, sample });

    // As the page does, this adds to what the row has.
    const join = row.travels === 'field' ? undefined : row.travels;
    if (row.isOfTab) session.set(key, sample.text);
    else tab.writeWork(key, join ? joinedText(join, tab.readWork(key), sample.text) : sample.text);
  }

  const rows = Object.keys(SAMPLES) as (keyof typeof SAMPLES)[];
  for (const [turn, row] of [...rows, ...rows, ...rows].entries()) {
    const person = NAMES[below(2)]!;
    const page = at(below(2), person);
    workIn(row, page, person);

    const move = below(12);
    if (move === 0) files.push(await page.save());
    if (move === 1 && files.length > 0) await open(page, files[below(files.length)]!);
    if (move === 2) {
      const piece = `${markOf(person)}-code${turn}x`;
      page.tab.editor.add({ ...UNPLAYED, typed: true, main: 'a.js', files: { 'a.js': `// ${piece}` } }, true);
      await page.tab.editor.flush();
      page.tab.addToList({ ...ASSIGNMENT, identity: piece, title: piece, steps: [] });
      page.tab.writeWork('raft-playground.known-bugs', piece);
      page.tab.writeWork('raft-playground.program-results', piece);
      programs.push({ person, piece });
    }
  }

  for (const person of NAMES) {
    for (const from of [0, 1]) {
      const file = await at(from, person).save();
      await open(at(1 - from, NAMES[below(2)]!), file);
    }
  }

  for (const nth of [0, 1]) {
    for (const [person, other] of [NAMES, NAMES.toReversed()] as [string, string][]) {
      const page = at(nth, person);
      const read = ({ name, row }: (typeof done)[number]) => {
        const key = page.learn.learnerKey(name);
        return row.isOfTab ? (session.get(key) ?? null) : page.tab.readWork(key);
      };

      for (const one of done.filter((work) => work.person === person && work.row.travels)) {
        const stored = read(one);
        expect(stored !== null && (one.sample.isIn?.(stored) ?? stored.includes(one.piece)), one.name).toBe(
          true,
        );
      }
      for (const one of done) expect(read(one) ?? '', one.name).not.toContain(markOf(other));

      const file = await page.save();
      const { programs: code, assignments } = page.learn.readProgressFile(file) as SavedProgress;
      const pieces = programs.filter((one) => one.person === person).map(({ piece }) => piece);
      expect(code.map((one) => /\w+-code\d+x/.exec(one.file)![0]).sort()).toEqual(pieces.sort());
      expect(assignments.map(({ title }) => title).sort()).toEqual(pieces);
      expect(file.toLowerCase()).not.toContain(markOf(other));
      expect(file).not.toContain('STAYS');
    }
  }

  const [leaving, staying] = NAMES as [string, string];
  const before = await at(0, staying).save();
  const page = at(0, leaving);
  const tabKey = page.learn.learnerKey('predictions');
  expect(await page.tab.removeStudent()).toBe(true);

  // An assignment's text is the teacher's, and not her work.
  const { storage, code } = await page.everything();
  const left = [...storage].filter(([key]) => !/^raft-playground\.(assignment |course$)/.test(key));
  expect(JSON.stringify([left, code]).toLowerCase()).not.toContain(markOf(leaving));
  expect(session.has(tabKey)).toBe(false);
  expect(Object.fromEntries(storage)).toMatchObject(NOT_LEARNERS);
  expect(await at(0, staying).save()).toBe(before);
});

/** What each person may type. Two are namesakes, one has a short name and a typo, and one types no name at first. */
const SPELLINGS = [['Mira Voss', 'Mira', 'Mria Voss'], ['Mira Voss'], ['', 'Omar Diaz']];

test.for(SEEDS)(
  'no name gives work to another person, or hides it from its author: seed %i',
  async (seed) => {
    const below = randomBelow(seed);
    const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)]!;

    // The model knows whose each profile is, and which pieces of work it has.
    type Profile = { person: number; pieces: Set<string> };
    const places = [];
    for (let nth = 0; nth < 2; nth++)
      places.push({ page: await openLearn(), profiles: new Map<string, Profile>() });
    const files: (Profile & { text: string })[] = [];

    for (let turn = 0; turn < 40; turn++) {
      const { page, profiles } = pick(places);
      const { tab, learn } = page;
      page.browser.use();

      const person = below(SPELLINGS.length);
      const own = [...profiles].filter(([, profile]) => profile.person === person).map(([id]) => id);
      const name = pick(SPELLINGS[person]!);
      const current = learn.student.value;

      // She continues her work, or else types her name, and answers truthfully whether the open work is hers.
      if (own.length > 0 && below(4) > 0) {
        tab.continueAs(pick(own));
      } else if (name === '' || learn.studentName.value === name) {
        tab.addStudent(name);
      } else {
        tab.enterName(name);
        if (tab.pendingName.value !== null && own.includes(current)) tab.acceptName(name, current);
        else if (tab.pendingName.value !== null) tab.addStudent(name);
      }

      function profileOf(author: number): Profile {
        const profile = profiles.get(learn.student.value) ?? { person: author, pieces: new Set() };
        profiles.set(learn.student.value, profile);
        expect(profile.person, `turn ${turn}`).toBe(author);
        return profile;
      }

      const piece = `piece-${turn}-of-${person}`;
      learn.recordAnswer(piece, true);
      const { pieces } = profileOf(person);
      pieces.add(piece);

      const move = below(4);
      const other = own.find((id) => id !== learn.student.value);
      if (move === 0) files.push({ person, pieces: new Set(pieces), text: await page.save() });
      if (move === 1 && other !== undefined) {
        await learn.combineStudents(other, learn.student.value);
        for (const moved of profiles.get(other)!.pieces) pieces.add(moved);
        profiles.delete(other);
      }
      if (move === 2 && files.length > 0) {
        const file = pick(files);
        await page.open(file.text);
        for (let asked; (asked = tab.authorQuestion.value);) {
          const { here } = asked;
          const id = [learn.student.value, ...profiles.keys()].find(
            (one) => learn.shownNameOf(one) === here,
          )!;
          await asked.reply(profiles.get(id)!.person === file.person);
        }

        // Her own file never becomes a second person beside the work that she has open.
        if (file.person === person) expect(profiles.has(learn.student.value), `turn ${turn}`).toBe(true);
        for (const arrived of file.pieces) profileOf(file.person).pieces.add(arrived);
      }

      const piecesOf = (id: string) =>
        new Set(tab.readWork(learn.learnerKey('essay', id))?.match(/piece-[\w-]+/g));
      expect(new Map(learn.allStudents().map((id) => [id, piecesOf(id)])), `turn ${turn}`).toEqual(
        new Map(Array.from(profiles, ([id, profile]) => [id, profile.pieces])),
      );
    }
  },
);

describe('people', () => {
  const chaptersDone = ({ learn }: Page): number => learn.CORE.filter(learn.hasMark).length;

  test('another person starts empty, and resets only their own progress', async () => {
    const page = await openLearn();
    finishFirstChapter(page);
    sitDown(page, 'Dana Fox');
    expect(chaptersDone(page)).toBe(1);

    sitDown(page, 'Omar Diaz');
    expect(chaptersDone(page)).toBe(0);
    page.learn.resetPath();

    sitDown(page, 'Dana Fox');
    expect(chaptersDone(page)).toBe(1);
  });

  test('an answer from before a corrected name travels, and is removed with the rest', async () => {
    const page = await openLearn();
    sitDown(page, 'Dnaa Fox');
    const text = JSON.stringify({ hand_in: 1, tag: 'Dnaa Fox', piece: 'first-answer' });
    const key = page.learn.learnerKey('task-answer stop-the-cluster ');
    page.tab.writeWork(key, JSON.stringify({ answer: { text, score: 1 } }));

    page.tab.acceptName('Dana Fox');
    expect(await page.save()).toContain('first-answer');

    await page.tab.removeStudent();
    expect(page.tab.readWork(key)).toBeNull();
  });

  test('a corrected name reaches her other browser, and an older file does not undo it', async () => {
    const laptop = await openLearn();
    sitDown(laptop, 'Dnaa Fox');
    finishFirstChapter(laptop);
    const older = await laptop.save();
    laptop.tab.acceptName('Dana Fox');
    const newer = await laptop.save();

    const page = await openLearn();
    for (const file of [older, newer, older]) await page.open(file);
    expect(page.learn.studentName.value).toBe('Dana Fox');
  });

  test('a name that she has only in her other browser does not replace this one', async () => {
    const laptop = await openLearn();
    finishFirstChapter(laptop);
    const nameless = await laptop.save();
    sitDown(laptop, 'Ann');
    const ofLaptop = await laptop.save();

    const library = await openLearn();
    await library.open(nameless);
    sitDown(library, 'Annie');
    await library.open(ofLaptop);
    const ofLibrary = await library.save();

    laptop.browser.use();
    await laptop.open(ofLibrary);
    expect(laptop.learn.studentName.value).toBe('Ann');
  });

  test('going back to a name that a namesake has raises a question', async () => {
    const page = await openLearn();
    sitDown(page, 'Dana');
    page.tab.addStudent('Dana');
    page.tab.acceptName('Dana Fox');

    page.tab.enterName('Dana');
    expect([page.tab.pendingName.value, page.learn.studentName.value]).toEqual(['Dana', 'Dana Fox']);
  });

  test('namesakes keep their numbers when one of them leaves', async () => {
    const page = await openLearn();
    sitDown(page, 'Dana');
    page.tab.addStudent('Dana');
    page.tab.addStudent('Dana');

    page.tab.continueAs(page.learn.FIRST_STUDENT);
    await page.tab.removeStudent();
    expect(page.learn.allStudents().map(page.learn.shownNameOf).sort()).toEqual(['Dana (2)', 'Dana (3)']);
  });

  test('a file is offered to each of two namesakes, by her number', async () => {
    const laptop = await openLearn();
    sitDown(laptop, 'Dana Fox');
    laptop.learn.recordAnswer('on-the-laptop', true);
    const file = await laptop.save();

    const page = await openLearn();
    sitDown(page, 'Dana Fox');
    finishFirstChapter(page);
    page.tab.addStudent('Dana Fox');
    finishFirstChapter(page);

    await page.open(file);
    expect(page.tab.authorQuestion.value!.here).toBe('Dana Fox (2)');
    await page.tab.authorQuestion.value!.reply(false);
    expect(page.tab.authorQuestion.value!.here).toBe('Dana Fox (1)');
    await page.tab.authorQuestion.value!.reply(true);

    expect(page.learn.student.value).toBe(page.learn.FIRST_STUDENT);
    expect(await page.save()).toContain('on-the-laptop');
  });

  test('what everyone shared in release 1.11 goes to the current person', async () => {
    const page = await openLearn({
      'raft-playground.tag': 'Dana Fox',
      'raft-playground.student 0123456789abcdef tag': 'Omar Diaz',
      'raft-playground.current-student': '0123456789abcdef',
      'raft-playground.chapter-marks': '{"one-server":true}',
      'raft-playground.essay': '{"read":["one-server"]}',
    });
    expect(chaptersDone(page)).toBe(1);

    sitDown(page, 'Dana Fox');
    expect(chaptersDone(page)).toBe(0);
    await page.tab.removeStudent();

    sitDown(page, 'Omar Diaz');
    expect(chaptersDone(page)).toBe(1);
  });

  test('the page asks whether work without a name is by the file’s author', async () => {
    const laptop = await openLearn();
    sitDown(laptop, 'Dana Fox');
    const file = await laptop.save();

    const library = await openLearn();
    finishFirstChapter(library);
    await library.open(file);
    await library.tab.authorQuestion.value!.reply(false);
    expect([library.tab.studentName.value, chaptersDone(library)]).toEqual(['Dana Fox', 0]);

    library.tab.continueAs(library.learn.allStudents().find((id) => id !== library.learn.student.value)!);
    expect(chaptersDone(library)).toBe(1);
  });

  test('a new name raises a question if the last person has only code', async () => {
    const page = await openLearn();
    await writeCode(page, '// Ann’s code');
    sitDown(page, 'Ann');
    sitDown(page, 'Bob');
    expect((await learnPageOf(page)).code.draft).toBeUndefined();

    sitDown(page, 'Ann');
    expect(JSON.stringify((await learnPageOf(page)).code.draft)).toContain('Ann’s code');
  });

  test.for([
    ['', true],
    ['', false],
    ['Ann', true],
    ['Ann', false],
  ] as const)('another profile’s file named “%s” asks once, with the answer %s', async ([name, isSame]) => {
    const laptop = await openLearn();
    sitDown(laptop, name);
    laptop.learn.recordRepair();
    const file = await laptop.save();

    const library = await openLearn();
    sitDown(library, name);
    finishFirstChapter(library);
    await library.open(file);
    await library.tab.authorQuestion.value!.reply(isSame);

    library.tab.continueAs(library.learn.FIRST_STUDENT);
    await library.open(file);
    expect(library.tab.authorQuestion.value).toBeNull();
    expect(library.learn.allStudents()).toHaveLength(isSame ? 1 : 2);
    expect([library.learn.hasRepairedLogs(), chaptersDone(library)]).toEqual([true, isSame ? 1 : 0]);
  });

  test('two files of one person that open at the same moment make one person', async () => {
    const laptop = await openLearn();
    sitDown(laptop, 'Ann');
    const files = [await laptop.save()];
    finishFirstChapter(laptop);
    files.push(await laptop.save());

    const library = await openLearn();
    const { authorOf } = await import('../../../src/lessons/progress-file/author');
    const authors = files.map((file) =>
      authorOf(library.learn.readProgressFile(file) as SavedProgress, () => false),
    );
    expect(authors[0]).toEqual(authors[1]);

    await Promise.all(files.map(library.open));
    expect([library.learn.allStudents().length, chaptersDone(library)]).toEqual([1, 1]);
  });

  test('counts without their puzzles never get lower, and grow by the puzzles that are known', async () => {
    const { learn } = await openLearn();
    const seen = (...seeds: number[]) => seeds.map((seed) => `2 winners easy ${seed}`);
    const solved = (ours: object, theirs: object) =>
      learn.joinPractice({ ...ours }, { ...theirs })['winners easy'];

    const allRight = { 'winners easy': { tried: 2, solved: 2 }, seen: seen(1, 2) };
    const someRight = { 'winners easy': { tried: 5, solved: 3 }, seen: seen(3, 4, 5, 6, 7) };
    expect(solved(allRight, { ...allRight, seen: seen(3, 4) })).toEqual({ tried: 4, solved: 4 });
    expect(solved(allRight, someRight)).toEqual({ tried: 7, solved: 5 });
    expect(solved(someRight, { 'winners easy': { tried: 9, solved: 8 } })).toMatchObject({ solved: 8 });
  });

  test('a kind of closing puzzle that is solved in either browser is solved', async () => {
    const { learn } = await openLearn();
    const left = (...kinds: string[]) => ({ kinds, needed: kinds.length });

    const joined = learn.joinClosingPuzzles(
      'log',
      left('possible', 'log-matching'),
      left('possible', 'terms-decrease'),
    );
    expect(joined).toEqual(left('possible'));
  });

  test('looking at the drawing from a file keeps this browser’s', async () => {
    const laptop = await openLearn();
    laptop.learn.storeDrawing('S1: [1]');
    const file = await laptop.save();

    const desktop = await openLearn();
    desktop.learn.storeDrawing('S1: [2]');
    await desktop.open(file);
    await desktop.tab.authorQuestion.value!.reply(true);

    desktop.learn.storeDrawing('S1: [1]');
    expect(desktop.learn.storedDrawings()).toEqual(['S1: [1]', 'S1: [2]']);
  });

  test('an earned prediction stays earned', async () => {
    const { learn } = await openLearn();
    for (const isRight of [true, false]) learn.recordAnswer('copies.1', isRight);
    expect(learn.isAnsweredRight('copies.1')).toBe(true);
  });
});

describe('the file', () => {
  async function fileWithWork(): Promise<string> {
    const page = await openLearn();
    sitDown(page, 'Dana Fox');
    finishFirstChapter(page);
    await writeCode(page, '// Dana’s code');
    return page.save();
  }

  test('carries the profile’s ID to a browser that has none for her', async () => {
    const file = await fileWithWork();
    const other = await openLearn();
    await other.open(file);

    const [first, again] = [file, await other.save()].map(other.learn.readProgressFile);
    expect(first).toMatchObject({ profile: expect.stringMatching(/^[0-9a-f]{16}$/) as string });
    expect(again).toMatchObject({ profile: (first as { profile: string }).profile });
  });

  test('with a profile’s ID opens, and keeps that ID', async () => {
    const file = storedText('raft-progress-profile.json');
    const page = await openLearn();
    await page.open(file);
    expect(await page.save()).toContain(/"profile":"\w{16}"/.exec(file)![0]);
  });

  test('of release 2.0 opens', async () => {
    const page = await openLearn();
    await page.open(storedText('raft-progress-2.0.json'));
    expect(page.lastNotice()).toBe('Opened the progress of Dana Fox: 1 finished chapter and 1 program.');
  });

  test('carries the answers that release 1.0 stored', async () => {
    const old = await openLearn(RELEASED.storage);
    old.tab.openAssignment(ASSIGNMENT);
    const [before, file] = [await learnPageOf(old), await old.save()];

    const other = await openLearn();
    await other.open(file);
    const after = await learnPageOf(other);
    expect(after.assignments).toEqual(before.assignments);

    const answers = before.assignments[0]!.answers.filter(([, text]) => text !== undefined).length;
    const passedCode = before.assignments[0]!.code.passed ? 1 : 0;
    expect(other.lastNotice()).toContain(` ${answers + passedCode} answers`);
  });

  test('is refused if one of its texts is nested too deeply', async () => {
    const page = await openLearn();
    const saved = page.learn.readProgressFile(await fileWithWork()) as SavedProgress;
    const essay = `{"read":${'['.repeat(100_000)}${']'.repeat(100_000)}}`;

    await page.open(page.learn.progressFileOf({ ...saved, work: { essay } }));
    expect(page.lastNotice()).toContain('nested too deeply');
  });

  test('has nothing of a teacher’s, and is no submission', async () => {
    const sealed = JSON.stringify({ id: 'own', title: 'Own', kind: 'schedule', sealed: 'SECRET keys' });
    const page = await openLearn({
      'raft-playground.salt abc': 'SECRET salt',
      'raft-playground.marks abc': 'SECRET marks',
      'raft-playground.draft': 'SECRET draft',
    });
    page.tab.openAssignment({ ...ASSIGNMENT, exercises: [{ text: sealed }], steps: [] });

    const file = await page.save();
    expect(file).not.toContain('SECRET');
    expect([isJudged(file), isJudged(file.slice(0, 200))]).toEqual([false, false]);
  });

  test('cannot write what is not a learner’s work', async () => {
    const page = await openLearn();
    const saved = page.learn.readProgressFile(await fileWithWork());
    if ('place' in saved) throw new Error(saved.message);

    const target = await openLearn();
    const foreign = { 'salt abc': 'FORGED', 'current-student': 'FORGED', tag: 'FORGED', version: 'FORGED' };
    await target.open(page.learn.progressFileOf({ ...saved, work: foreign }));
    expect([...target.browser.storage.values()]).not.toContain('FORGED');
  });

  test('opens with a byte order mark, in UTF-16, and with other line ends', async () => {
    const file = await fileWithWork();
    const pretty = JSON.stringify(JSON.parse(file), null, 2).replaceAll('\n', '\r\n');

    for (const content of [
      `\ufeff${file}`,
      pretty,
      new Uint8Array(Buffer.from(`\ufeff${pretty}`, 'utf16le')),
    ]) {
      const page = await openLearn();
      await page.open(content);
      expect(page.lastNotice()).toMatch(/^Opened the progress of Dana Fox: 1 finished chapter/);
    }
  });

  test('is refused if it is too new or too large', async () => {
    const file = await fileWithWork();
    const page = await openLearn();

    await page.open(file.replace('"raft_playground_progress":1', '"raft_playground_progress":2'));
    expect(page.lastNotice()).toContain('was made by a newer version');
    await page.open(file + ' '.repeat(30_000_000));
    expect(page.lastNotice()).toContain('is larger than the 30 MB limit');
  });

  test.for(SEEDS)('changes nothing if it is damaged: seed %i', async (seed) => {
    const below = randomBelow(seed);
    const file = (await fileWithWork()).trimEnd();
    const page = await openLearn();
    const before = await page.everything();

    for (let round = 0; round < 100; round++) {
      const at = below(file.length);
      const rest = below(2) === 0 ? '' : (file[at] === '7' ? '8' : '7') + file.slice(at + 1);
      await page.open(file.slice(0, at) + rest);
      expect(page.lastNotice(), `at ${at}`).toMatch(/Your progress has not changed\.$/);
    }
    const after = await page.everything();
    expect(after).toEqual(before);
  });

  test.for(SEEDS)('leaves Learn working whatever its entries hold: seed %i', async (seed) => {
    const below = randomBelow(seed);
    const page = await openLearn();
    sitDown(page, 'Dana Fox');
    finishFirstChapter(page);
    const saved = page.learn.readProgressFile(await page.save());
    if ('place' in saved) throw new Error(saved.message);

    const names = [
      'essay',
      'chapter-marks',
      'closing-puzzles',
      'replica',
      'practice',
      'lessons',
      'task-answer x ',
    ];
    const fields = [
      'read',
      'right',
      'missed',
      'log',
      'branch conflict',
      'idea 4',
      'seen',
      'answer',
      '__proto__',
    ];
    const values = ['null', '-1', '"text"', '[]', '[null]', '{}', '{"needed":"x","kinds":7}', 'false'];
    const junk = (): string => `{"${fields[below(fields.length)]}":${values[below(values.length)]}}`;

    for (let round = 0; round < 30; round++) {
      const entries = names.map((name): [string, string] => [
        name,
        below(5) === 0 ? values[below(values.length)]! : junk(),
      ]);
      await page.open(page.learn.progressFileOf({ ...saved, work: Object.fromEntries(entries) }));
      const { activities } = await learnPageOf(page);
      expect(activities).toContainEqual([page.learn.CORE[0]!.key, 'Got it right']);
    }
  });
});

describe('a step that has passed', () => {
  test('is solved when she returns to it', async () => {
    const page = await openLearn();
    const { hasPassed } = await import('../../workbench/steps/stepping');
    sitDown(page, 'Ann');
    await writeCode(page, '// passes', true);

    sitDown(page, 'Bob');
    expect(hasPassed.value).toBe(false);
    sitDown(page, 'Ann');
    await page.tab.editor.whenStored(() => page.tab.editor.openStep(STEPS[0]!, 'javascript'));
    expect(hasPassed.value).toBe(true);
  });

  test('gives the last step its code, and not a later draft', async () => {
    const page = await openLearn();
    const { editor } = page.tab;
    // The tab has its own copy of the steps.
    const { STEPS: steps } = await import('../../../src/grading/steps');
    await editor.whenStored(() => editor.openStep(steps[0]!, 'javascript'));
    const starter = editor.draft.value!.files[editor.draft.value!.main]!;

    await writeCode(page, starter.replaceAll('TODO', 'PASSED'), true);
    await writeCode(page, starter.replaceAll('TODO', 'UNFINISHED'));
    await editor.whenStored(() =>
      editor.openStep(
        steps.find(({ courseTests }) => courseTests)!,
        'javascript',
      ),
    );

    const code = JSON.stringify(editor.draft.value!.files);
    expect([code.includes('PASSED'), code.includes('UNFINISHED')]).toEqual([true, false]);
  });
});

describe('a step’s saved code', () => {
  const step = STEPS[0]!.id;
  const saved = (text: string): string =>
    programFile({ ...UNPLAYED, typed: true, step, main: `${step}.js`, files: { [`${step}.js`]: text } });
  const codeOf = async ({ tab }: Page) =>
    (await tab.editor.codeOfStep(step, tab.ownerIn(null)))?.files[`${step}.js`];

  test('becomes the code of that step in another browser', async () => {
    const page = await openLearn();
    await page.tab.editor.openProgramFile(saved('// from the laptop'));

    const code = await codeOf(page);
    expect([code, page.tab.editor.rivalVersions.value]).toEqual(['// from the laptop', null]);
  });

  test('raises a question if the step has other code, and both stay', async () => {
    const page = await openLearn();
    await writeCode(page, '// from here');
    await page.tab.editor.openProgramFile(saved('// from the laptop'));

    const code = await codeOf(page);
    expect(code).toBe('// from here');
    expect(page.tab.editor.rivalVersions.value).not.toBeNull();
    expect(page.tab.editor.worksOnStep(step)).toHaveLength(2);
  });
});

/** Dana has dropped `classes/corrections/class/dana.zip` on a browser that never had the earlier questions. */
describe('stored answers to replaced questions, and a corrected name, go into the next submission', () => {
  async function expectSameSubmission({ tab }: Page): Promise<void> {
    tab.switchAssignment(tab.storedAssignments().find(({ title }) => title === 'Week 8')!);

    const files = textsIn((await tab.save())!).map((text) => JSON.parse(text) as unknown);
    const withAnswer = (question: string, answer: string) => ({
      answers: expect.arrayContaining([{ question, answer }]) as unknown,
    });
    expect(files).toMatchObject([
      { tag: 'Dana Fxo', corrected_name: 'Dana Fox' },
      withAnswer('who', 's2 s3'),
      withAnswer('terms', '2'),
      withAnswer('majority', '3'),
    ]);
  }

  test('from the browser’s storage', async () => {
    const storage = JSON.parse(storedText('browser-of-student-earlier-answers.json')) as Record<
      string,
      string
    >;
    await expectSameSubmission(await openLearn(storage));
  });

  test('from a progress file', async () => {
    const page = await openLearn();
    await page.open(storedText('raft-progress-earlier-answers.json'));
    await expectSameSubmission(page);
  });
});
