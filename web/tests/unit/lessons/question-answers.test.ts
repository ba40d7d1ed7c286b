/** A student's answers to a teacher's own questions, across computers and across her edits. */
import { expect, test, vi } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { inDoubt, withVersions } from '../../../src/teach/own-task/changed-questions';
import { rewordingWarning, withEarlierOptionIds } from '../../../src/teach/question-editor/option-edits';
import { newTask, type Choice, type Task } from '../../../src/teach/own-task/task';
import { fileOf } from '../../../src/teach/own-task/task-file';
import { assignmentFile, sealed, SOLUTION, STRAGGLER, submission } from '../../straggler';
import { StudentBrowser } from '../student-browser';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(question).then(askExercise);
  const inquire = (question: ExerciseQuestion) =>
    examine(question).then(
      (answer) => ({ answer }),
      (refused: unknown) => ({ refused }),
    );
  return { examine, inquire };
});
vi.mock('../../../src/panels/presenter/guide', () => ({}));

async function newStudent() {
  const tab = await new StudentBrowser().open();
  const { givenIn } = await import('../../../src/lessons/answers/questions');
  const { carryOver } = await import('../../../src/lessons/questions/work');
  const task = () => tab.task(STRAGGLER.id);

  async function opens(exercise: string): Promise<void> {
    tab.openAssignmentFile(assignmentFile(exercise));
    await tab.migrate(task());
    await carryOver(task());
  }

  function answers(given: Record<string, string>, { score, at }: { score: number; at: number }): void {
    const text = submission(given, { exercise: task().exercise, run: score === 1 ? SOLUTION : {} });
    tab.updateRecord(task(), { answer: { text, score, at } });
  }

  function stored() {
    const answer = tab.answerOf(task());
    return { ...givenIn(answer?.text), score: answer?.score };
  }

  await opens(sealed());
  return { tab, task, opens, answers, stored };
}

test('a dropped submission with a better run keeps the text in this browser', async () => {
  const laptop = await newStudent();
  laptop.answers({ who: 's2', why: 'To do' }, { score: 1, at: 1 });
  const zip = await laptop.tab.save();

  const phone = await newStudent();
  phone.answers({ when: '1165', why: 'Voters compare logs.' }, { score: 0, at: 2 });

  const differences = await phone.tab.drop(zip!);
  expect(phone.stored()).toEqual({ who: 's2', when: '1165', why: 'Voters compare logs.', score: 1 });
  expect(differences).toEqual(['The straggler, question 4']);

  await phone.tab.drop(zip!, 'file');
  expect(phone.stored()).toEqual({ who: 's2', when: '1165', why: 'To do', score: 1 });
});

const ADDED = { id: 'how', says: 'How?', points: 1, written: true };

test.each([
  ['is undone', {}],
  ['gives way to other limits', { budget: { actions: 5, time_ms: 3000 } }],
  ['gives way to a new question', { asks: [...STRAGGLER.asks, ADDED] }],
])('the latest text stays if an edit that voided the run %s', async (_, edit) => {
  const student = await newStudent();
  student.answers({ why: 'First try' }, { score: 1, at: 1 });

  await student.opens(sealed({ allowed: [{ do: 'crash' }] }));
  student.answers({ why: 'Second try' }, { score: 0, at: 2 });

  await student.opens(sealed(edit));
  expect(student.stored()).toMatchObject({ why: 'Second try', score: 1 });
});

test('only the question with a new version is asked again', async () => {
  const student = await newStudent();
  student.answers({ who: 's2', when: '7' }, { score: 1, at: 1 });

  await student.opens(
    sealed({ asks: STRAGGLER.asks.map((ask) => (ask.number ? { ...ask, version: 'b' } : ask)) }),
  );
  expect(student.stored()).toEqual({ who: 's2', when: '', why: '', score: 1 });
});

test('an answer to a question’s present version survives a further edit', async () => {
  const student = await newStudent();
  const asks = STRAGGLER.asks.map((ask) => ({ ...ask, version: 'b' }));
  await student.opens(sealed({ asks }));
  student.answers({ when: '7' }, { score: 1, at: 1 });

  await student.opens(sealed({ asks: [...asks, ADDED] }));
  expect(student.stored()).toMatchObject({ when: '7', how: '' });
});

test('new keys keep the student’s record, and with it an unfinished run', async () => {
  const student = await newStudent();
  const { draftKey } = await import('../../../src/lessons/answers/task');
  const before = draftKey(student.task());

  await student.opens(sealed({}, 'another salt'));
  expect(draftKey(student.task())).toBe(before);
});

function taskWith(...texts: string[]): Task {
  const options = texts.map((says, nth) => ({ id: `row-${nth}`, says }));
  const choice: Choice = {
    kind: 'choice',
    id: 'can',
    says: 'Can it?',
    points: 1,
    options,
    several: false,
    right: ['row-0'],
  };
  return { ...newTask(), noRun: true, items: [choice] };
}

const textOf = (task: Task): string => JSON.stringify(fileOf(task));
const SHARED = textOf(taskWith('Yes', 'No'));

test('a tick keeps its meaning when the teacher retypes the options in another order', () => {
  const swapped = withEarlierOptionIds(taskWith('No', 'Yes'), SHARED);
  expect(swapped.items[0]).toMatchObject({ options: [{ id: 'row-1' }, { id: 'row-0' }], right: ['row-1'] });
  expect(rewordingWarning(SHARED, textOf(swapped))).toBeNull();

  const [shifted] = withEarlierOptionIds(taskWith('Maybe', 'Yes'), SHARED).items as Choice[];
  expect(shifted!.options.map(({ id }) => id)).toEqual([expect.not.stringMatching(/^row/), 'row-0']);
});

test('the teacher is told what a reworded option does to earlier ticks', () => {
  const reworded = withEarlierOptionIds(taskWith('Yes', 'Later'), SHARED);
  expect(rewordingWarning(SHARED, textOf(reworded))).toContain('“No” now counts as “Later”');
});

const optionsOf = (...texts: string[]) => (taskWith(...texts).items[0] as Choice).options;

test.each<[string, Partial<Choice>, { asks: boolean; isNew: boolean }]>([
  ['the key', { right: ['row-1'] }, { asks: false, isNew: false }],
  ['the words and the reason', { says: 'Must it?', reason: 'See §5.' }, { asks: true, isNew: true }],
  ['the words and the key', { says: 'Must it?', right: ['row-1'] }, { asks: true, isNew: true }],
  [
    'an option and the key',
    { options: optionsOf('Yes', 'Later'), right: ['row-1'] },
    { asks: true, isNew: true },
  ],
  [
    'the order and the key',
    { options: optionsOf('Yes', 'No').toReversed(), right: ['row-1'] },
    { asks: false, isNew: false },
  ],
  [
    'everything',
    { says: 'When?', options: optionsOf('A', 'B', 'C'), right: ['row-2'] },
    { asks: false, isNew: true },
  ],
])('after a change to %s, the editor knows whether to ask about earlier answers', (_, change, expected) => {
  const before = taskWith('Yes', 'No');
  const edited = { ...before, items: [{ ...(before.items[0] as Choice), ...change }] };
  const edit = { after: fileOf(edited), before: fileOf(before), shared: fileOf(before), earlier: [] };

  const { asks } = withVersions(edit, new Set());
  expect({ asks: inDoubt(edit).length > 0, isNew: asks![0]!.version !== undefined }).toEqual(expected);
});
