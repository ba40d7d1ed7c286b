/** Random work of two students who share computers, code included. `ANSWER_SEEDS=50` tries more seeds. */
import { expect, test, vi } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion, Judgement } from '../../../src/engine/protocol/exercise-protocol';
import { rowsOf, classTableOf } from '../../../src/grading/class/class-table/class-table';
import { BLANK, type Result } from '../../../src/grading/results';
import { STEPS as CODING_STEPS } from '../../../src/grading/steps';
import { assignmentNamedIn, nameOfAssignment } from '../../../src/share/assignment-id';
import { idsOfTasks, type Assignment } from '../../../src/share/assignment';
import { isCode } from '../../../src/share/submission-files';
import { readCodeSubmission, type CodeSubmission } from '../../../src/share/shared-program';
import { randomBelow, seeds } from '../../../tests/unit/random';
import {
  ASSIGNMENT,
  LOSES_DATA,
  STOPPING_RUN,
  StudentBrowser,
  textsIn,
  WHAT_IF,
} from '../../../tests/unit/student-browser';
import { verify } from '../../../tests/unit/verified';
import { openWithEditor } from './editor-tab';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

const STEPS = 50;

const NAMES = ['Dana Fox', 'Omar Diaz'];

/** The same tasks and the same salt, so that only the record keeps them apart. The first is from an earlier release. */
const ASSIGNMENTS: Assignment[] = [ASSIGNMENT, { ...ASSIGNMENT, identity: 'week-4', title: 'Week 4' }];

type EditorTab = Awaited<ReturnType<typeof openWithEditor>>;

async function sitDown(tab: EditorTab, name: string, assignment: Assignment): Promise<void> {
  tab.openAssignment(assignment);
  tab.enterName(name);
  if (tab.studentNamed(name) === undefined) tab.addStudent(name);
  else tab.acceptName(name);
  await tab.settle();
}

async function writeCode(tab: EditorTab, text: string, passes: boolean): Promise<void> {
  const { editor } = tab;
  const step = CODING_STEPS[0]!;
  await editor.whenStored(() => editor.openStep(step, 'javascript'));

  const { main } = editor.draft.value!;
  editor.change({ typed: true, files: { [main]: text } });
  if (passes)
    tab.storePassedCode(tab.codeTaskOf({ id: step.id }, editor.openWork.value!.owner), editor.draft.value!);
}

/** Continuing a submission gives its profile's ID to all of that student's files. */
const withoutProfile = (text: string): string => text.replace(/,"profile":"\w+"/, '');

/** One student's work on one assignment, as saved on one computer. */
interface Saved {
  name: string;
  assignment: Assignment;
  files: string[];
}

/** Code takes seconds to grade, so it counts as solved if it passed Check. */
function resultOf(text: string, verdicts: ReadonlyMap<string, Judgement>): Omit<Result, 'file'> {
  const made_for = assignmentNamedIn(text)!;
  if (!isCode(text)) return { ...verdicts.get(text)!, made_for };

  const { step, studentName, ofFile } = readCodeSubmission(text) as CodeSubmission;
  const checked = ofFile?.['checked'] !== undefined;
  const verdict = checked ? 'solved' : 'unsolved';
  return { ...BLANK, exercise: step, studentName, verdict, reason: '', score: checked ? 1 : 0, made_for };
}

/** The total in the teacher's class table, where the classmate's files are graded too. */
function totalOf(
  { name, assignment }: Saved,
  all: readonly Saved[],
  verdicts: ReadonlyMap<string, Judgement>,
): number | null {
  const texts = all.filter((one) => one.assignment === assignment).flatMap(({ files }) => files);
  const results = texts.map((text, nth) => ({ ...resultOf(text, verdicts), file: `${nth}.json` }));

  const gradingOptions = {
    assignedTasks: idsOfTasks(assignment),
    titles: new Map(),
    assignments: [nameOfAssignment(assignment)],
  };
  const row = classTableOf(rowsOf(results), gradingOptions).students.find((student) => student.name === name);
  return row ? row.total : 0;
}

test.each(seeds(Number(process.env['ANSWER_SEEDS'] ?? 2)))(
  'two students, browsers and assignments: no action changes another record or score, seed %i',
  async (seed) => {
    const below = randomBelow(seed);
    const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)]!;

    const seats = [];
    for (const place of ['lab', 'library']) {
      const browser = new StudentBrowser({});
      const computer = { browser, tab: await openWithEditor(browser) };
      for (const name of NAMES) {
        for (const assignment of ASSIGNMENTS) {
          const label = `${name}, ${assignment.title}`;
          seats.push({ computer, name, assignment, label, place, files: [] as string[] });
        }
      }
    }

    const untouched: { when: string; seat: Saved; before: Saved[]; after: Saved[] }[] = [];
    const zips: { zip: Uint8Array; label: string }[] = [];
    for (let step = 0; step < STEPS; step++) {
      const seat = pick(seats);
      const { computer } = seat;
      const { browser, tab } = computer;
      const here = seats.filter((other) => other.computer === computer);
      browser.use();
      await sitDown(tab, seat.name, seat.assignment);

      let changed: string | null = seat.label;
      const moves = {
        puzzle: () => tab.pickWinners(below(2), [below(3)]),
        whatIf: () => tab.changeResponse(tab.task(WHAT_IF), pick([LOSES_DATA, { verdict: 'stalls' }])),
        code: () => writeCode(tab, `// ${seat.label} ${step}`, false),
        check: () => writeCode(tab, `// ${seat.label} ${step}`, true),
        async schedule() {
          await tab.enter('stop-the-cluster');
          await tab.startOver();
          await tab.perform({ ...STOPPING_RUN, actions: STOPPING_RUN.actions.slice(below(2)) });
          await tab.add(true);
        },
        async drop() {
          if (zips.length === 0) return;
          const { zip, label } = pick(zips);
          for (const assignment of ASSIGNMENTS) tab.openAssignment(assignment);
          await tab.drop(zip, pick(['browser', 'file']));
          changed = label;
        },
        async leave() {
          changed = null;
          tab.leaveExercise();
          if (below(3) > 0) {
            browser.close(tab);
            computer.tab = await openWithEditor(browser);
            return;
          }

          await tab.removeStudent();
          expect(JSON.stringify([...browser.storage]).toLowerCase()).not.toContain(seat.name.toLowerCase());
          for (const own of here.filter(({ name }) => name === seat.name)) own.files = [];
        },
      };
      const [move, act] = pick(Object.entries(moves));
      await act();
      await tab.settle();

      const before = here.map((one) => ({ ...one }));
      const after: Saved[] = [];
      for (const other of here) {
        await sitDown(computer.tab, other.name, other.assignment);
        const zip = await computer.tab.save();
        const files = zip ? textsIn(zip).map(withoutProfile) : [];
        const when = `step ${step}: ${move} by ${seat.label} in the ${seat.place}, for ${other.label}`;

        if (other.label !== changed) expect(files, when).toEqual(other.files);
        else if (zip) zips.push({ zip, label: other.label });
        for (const code of files.filter((text) => text.includes('raft_playground_code')))
          expect(code, when).toContain(`// ${other.label}`);

        other.files = files;
        after.push({ ...other });
        if (other.label !== changed) untouched.push({ when, seat: other, before, after });
      }
    }
    expect(new Set(zips.map(({ label }) => label)).size).toBe(4);

    const texts = untouched.flatMap(({ after }) => after).flatMap(({ files }) => files);
    const verdicts = verify(texts.filter((text) => !isCode(text)));
    const totals = new Set<number | null>();
    for (const { when, seat, before, after } of untouched) {
      const total = totalOf(seat, after, verdicts);
      expect(total, when).toBe(totalOf(seat, before, verdicts));
      totals.add(total);
    }
    expect(totals).not.toContain(null);
    expect(totals.size).toBeGreaterThan(2);
  },
);
