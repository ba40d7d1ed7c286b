/** The teacher edits her questions, and a student opens, answers and saves, in any order. `ANSWER_SEEDS=50` tries more. */
import { expect, test, vi } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { counted } from '../../../src/grading/class/class-table/counting';
import { assignmentFile, KEYS, SALT, sealed, SOLUTION, STRAGGLER } from '../../straggler';
import { randomBelow, seeds } from '../random';
import { StudentBrowser, textsIn } from '../student-browser';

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

const STEPS = 40;

/** The right answer comes first. */
const ANSWERS: Record<string, string[]> = {
  who: ['s2 s3', 's1'],
  when: ['1165', '7'],
  why: ['Voters compare logs.', 'No idea.'],
};

async function newBrowser() {
  const tab = await new StudentBrowser().open();
  const { answerQuestion } = await import('../../../src/lessons/answers/edited');
  const { questionIdsOf, storeRunIfBetter } = await import('../../../src/lessons/answers/questions');
  const { judgeAnswer, scored } = await import('../../../src/lessons/answers/score');
  const { isFileOutdated } = await import('../../../src/lessons/answers/saved-files');
  const { carryOver } = await import('../../../src/lessons/questions/work');
  const task = () => tab.task(STRAGGLER.id);

  async function openTask(): Promise<void> {
    await tab.migrate(task());
    await carryOver(task());
  }

  return {
    tab,
    openTask,
    isReminded: () => isFileOutdated(task().owner),
    questions: () => questionIdsOf(task()),
    async answer(id: string, text: string): Promise<void> {
      await openTask();
      const blankFile = askExercise({ ask: 'submission', ...task(), answers: [] });
      answerQuestion(task(), { id, text, maxLength: 100, blankFile });
    },
    async reachGoal(): Promise<void> {
      await openTask();
      const text = askExercise({ ask: 'submission', ...task(), answers: [], ...SOLUTION });
      storeRunIfBetter(task(), scored(task(), text, await judgeAnswer(task(), text))!);
    },
  };
}

/** What counts for each question and the goal, by a private file whose last version is the present one. */
function graded(zip: Uint8Array | null, versions: readonly string[]) {
  const [own, earlier] = [versions.slice(-1), versions.slice(0, -1)];
  const results = (zip ? textsIn(zip) : []).map((submission, nth) => ({
    ...askExercise({ ask: 'judge', submission, salt: SALT, own, earlier }),
    file: `${nth}.json`,
  }));

  const items = results.length > 0 ? counted(results).result.items! : [];
  const done = items.filter(({ answer, share }) => answer !== '' || share === 1);
  return Object.fromEntries(done.map(({ id, answer, share }) => [id, { answer, share }]));
}

test.each(seeds(Number(process.env['ANSWER_SEEDS'] ?? 6)))(
  'saving again changes the points of no question that she has not touched, seed %i',
  async (seed) => {
    const below = randomBelow(seed);
    const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)]!;

    let asks: { id: string; version?: string }[] = STRAGGLER.asks;
    const versions = [sealed()];
    function edit(step: number): void {
      if (below(6) === 0) {
        // She returns to an earlier version.
        versions.push(pick(versions));
        return;
      }

      asks = asks.map((ask) => (below(2) === 0 ? { ...ask, version: `v${step}` } : ask));
      const removed = below(4) === 0 ? pick(asks).id : '';
      const keys = { ...KEYS, asks: KEYS.asks.filter(({ id }) => id !== removed) };
      versions.push(sealed({ asks: asks.filter(({ id }) => id !== removed) }, SALT, keys));
    }

    let now = 0;
    vi.spyOn(Date, 'now').mockImplementation(() => ++now);

    let browser = await newBrowser();
    let link = versions[0]!;
    const openLink = (version: string) => browser.tab.openAssignmentFile(assignmentFile((link = version)));
    openLink(link);

    const saved: { step: string; zip: Uint8Array | null; touched: string; text: string | undefined }[] = [];
    for (let step = 0; step < STEPS; step++) {
      let touched = '';
      let text: string | undefined;
      async function answer(): Promise<void> {
        touched = pick(browser.questions());
        text = pick([...ANSWERS[touched]!, ...ANSWERS[touched]!, '']);
        await browser.answer(touched, text);
      }

      const moves = {
        edit: () => edit(step),
        newLink: () => openLink(versions.at(-1)!),
        editAndNewLink() {
          edit(step);
          openLink(versions.at(-1)!);
        },
        oldLink: () => openLink(pick(versions)),
        open: () => browser.openTask(),
        answer,
        answerMore: answer,
        goal() {
          touched = 'goal';
          return browser.reachGoal();
        },
        async anotherComputer() {
          const zip = saved.at(-1)?.zip;
          browser = await newBrowser();
          openLink(link);
          if (zip) await browser.tab.drop(zip);
        },
      };
      const [name, move] = pick(Object.entries(moves));
      await move();
      saved.push({ step: `step ${step}: ${name}`, zip: await browser.tab.save(), touched, text });
    }

    let before: ReturnType<typeof graded> = {};
    const privateFile = [...versions, sealed({ asks })];
    for (const { step, zip, touched, text } of saved) {
      const after = graded(zip, privateFile);
      expect({ ...after, [touched]: null }, step).toEqual({ ...before, [touched]: null });

      // Her new answer counts, and not the worse of two.
      if (text && touched !== 'why')
        expect(after[touched]?.share, step).toBe(text === ANSWERS[touched]![0] ? 1 : 0);
      if (text && touched === 'why') expect(after[touched]?.answer, step).toBe(text);
      before = after;
    }
  },
);

test('she is reminded to save again after she answers an edited task, and not after she only opens it', async () => {
  let now = 0;
  vi.spyOn(Date, 'now').mockImplementation(() => ++now);

  const browser = await newBrowser();
  browser.tab.openAssignmentFile(assignmentFile(sealed()));
  await browser.reachGoal();
  await browser.answer('who', 's2 s3');
  await browser.answer('when', '7');
  await browser.tab.save();

  const asks = STRAGGLER.asks.map((ask) => (ask.id === 'when' ? { ...ask, version: 'v2' } : ask));
  browser.tab.openAssignmentFile(assignmentFile(sealed({ asks })));
  await browser.openTask();
  expect(browser.isReminded()).toBe(false);

  await browser.answer('when', '1165');
  expect(browser.isReminded()).toBe(true);
});
