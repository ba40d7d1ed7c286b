/** Grades a made-up week with the code that the page and `verify` share, and answers its questions truthfully. */
import Papa from 'papaparse';
import { feedbackText } from '../../cli/teach/feedback-text';
import { fillGradebook } from '../../src/grading/class/gradebook/gradebook';
import { asOneStudent, handMatches, type Chosen } from '../../src/grading/class/students/hand-matches';
import { hasText, withItems, type Item } from '../../src/grading/class/marks/items';
import { answerId, latestMarks, taskId, type Mark } from '../../src/grading/class/marks/marks';
import { withOwner } from '../../src/grading/class/marks/owners';
import { withClues, type ClassList } from '../../src/grading/class/class-list/class-list';
import { classListsInFile } from '../../src/grading/class/class-list/list-file';
import {
  missingResult,
  rowsOf,
  classTableOf,
  type Student,
} from '../../src/grading/class/class-table/class-table';
import { cluesOf } from '../../src/grading/class/students/students';
import { matchedWorkIn, singleSuggestions } from '../../src/grading/class/class-table/suggestions';
import { feedbackWriter, getsFeedback } from '../../src/grading/feedback/feedback';
import { BLANK, type Result } from '../../src/grading/results';
import { workbookOf } from '../workbooks';
import { zipsOfLastWeek, type Decision, type Person, type Week, type Zip } from './people';

const NAME = { identity: 'week-5', title: 'Week 5', tasks: ['quiz', 'run'] };
const POINTS = { quiz: 6, run: 10 };

function resultsIn({ path, typed, profile, quiz, run }: Zip): Result[] {
  const resultOf = (exercise: string, digest: string): Result => ({
    ...BLANK,
    file: `${path}/${exercise}.json`,
    verdict: 'unsolved',
    reason: '',
    studentName: typed,
    exercise,
    digest,
    made_for: NAME,
    assignment: { title: NAME.title, points: POINTS, names: [NAME] },
    ...(profile && { profile }),
  });

  const results = run ? [{ ...resultOf('run', run.digest), score: run.points / 10 }] : [];
  if (!quiz) return results;

  const { isRight, text } = quiz;
  const [answer, share] = [isRight ? '7' : '8', Number(isRight)];
  const items: Item[] = [
    {
      id: 'number',
      kind: 'number',
      says: 'When?',
      points: 2,
      answer,
      answer_digest: answer,
      share,
      automatic_share: share,
    },
    { id: 'text', kind: 'written', says: 'Why?', points: 4, answer: text, answer_digest: text, digest: text },
  ];
  return [withItems(resultOf('quiz', `${answer} ${text}`), items), ...results];
}

export const resultsOf = ({ zips }: Week): Result[] => zips.flatMap(resultsIn);

/** Last week had the same tasks. In a download, one student has put a file for this week there. */
export function resultsOfLastWeek(week: Week): Result[] {
  const made_for = { ...NAME, identity: 'week-4', title: 'Week 4' };
  return zipsOfLastWeek(week).flatMap((zip, nth) =>
    resultsIn(zip).map((result) => (week.isOnMoodle && nth === 0 ? result : { ...result, made_for })),
  );
}

/** The column "Week 4" has earlier grades. */
export function listFileOf({ people, list }: Week): Uint8Array<ArrayBuffer> {
  const rowsFor = (some: readonly Person[]): string[][] => [
    ['ID', 'Name', 'Team', 'Week 4', 'Week 5'],
    ...some.map(({ id, name, team, number }) => [id, name, team, String(number), '']),
  ];
  const listed = rowsFor(people.filter(({ isListed }) => isListed));
  if (list === 'table') return new TextEncoder().encode(Papa.unparse(listed));
  return new Uint8Array(workbookOf({ A: listed, B: rowsFor(people.filter(({ isListed }) => !isListed)) }));
}

/** One row of the class table, as the model can check it. */
export interface Seen {
  /** The row's person or, without a row, those who sent its work. */
  people: number[];
  /** Everybody who sent some of its work. */
  senders: number[];
  label: string;
  total: number | null;
  hasCause: boolean;
  /** Empty if there is none. */
  feedback: string;
}

export class Teacher {
  marks: Mark[] = [];
  readonly #week: Week;
  readonly #results: Result[];
  readonly #list: ClassList | null;

  private constructor(week: Week, list: ClassList | undefined) {
    this.#week = week;
    this.#results = resultsOf(week);
    this.#list = list ? withClues(list, cluesOf(rowsOf(this.#results), NAME.title)) : null;
  }

  static async of(week: Week, marks: readonly Mark[] = []): Promise<Teacher> {
    const lists = week.list === 'none' ? [] : ((await classListsInFile(listFileOf(week))) as ClassList[]);
    return Object.assign(new Teacher(week, lists[0]), { marks: [...marks] });
  }

  get table() {
    const tasks = { assignedTasks: NAME.tasks, titles: new Map(), points: POINTS, assignments: [NAME] };
    return classTableOf(rowsOf(this.#results), {
      ...tasks,
      classList: this.#list,
      marks: latestMarks(this.marks),
    });
  }

  #sendersOf(files: readonly Result[]): number[] {
    const zips = this.#week.zips.filter(({ path }) => files.some(({ file }) => file.startsWith(`${path}/`)));
    return [...new Set(zips.flatMap(({ owners }) => owners))];
  }

  #peopleIn({ entry, files }: Pick<Student, 'entry'> & { files: readonly Result[] }): number[] {
    return entry
      ? [this.#week.people.find(({ id }) => entry.ids.includes(id))!.number]
      : this.#sendersOf(files);
  }

  async sees(): Promise<Seen[]> {
    const { table } = this;
    const feedbackFor = await feedbackWriter(table, NAME.title);

    return Promise.all(
      table.students.map(async (student) => ({
        people: this.#peopleIn(student),
        senders: this.#sendersOf(student.files),
        label: student.label,
        total: student.total,
        hasCause: student.remarks.length > 0,
        feedback: getsFeedback(student) ? feedbackText(await feedbackFor(student)) : '',
      })),
    );
  }

  #work() {
    return matchedWorkIn(this.table, this.#list !== null);
  }

  countQuestions(): number {
    return this.#work().filter(({ waits }) => waits).length + this.table.unclearMarks.length;
  }

  #add(decisions: readonly Omit<Mark, 'at'>[]): void {
    const at = 10 * (this.marks.length + 1);
    this.marks.push(...decisions.map((decision) => ({ ...decision, at }) as Mark));
  }

  #rowsOf(people: readonly number[]): Chosen[1] {
    const entries = this.#list!.entries.filter((entry) =>
      people.includes(this.#peopleIn({ entry, files: [] })[0]!),
    );
    if (entries.length === 0) return 'nobody';
    return entries.length > 1 ? { entries, team: entries[0]!.team! } : { entries };
  }

  /** Presses "Confirm all with a single candidate" without looking. */
  confirmsAll(): void {
    this.#add(handMatches(singleSuggestions(this.#work()), this.#list));
  }

  answersMatches(): void {
    // Confirming a row can make its former work wait.
    for (let round = 0; round < 2; round++) {
      const waiting = this.#work().filter(({ waits }) => waits);
      const choices = waiting.flatMap(({ submitter, classmateName }): Chosen[] => {
        const senders = this.#sendersOf(submitter.files);
        if (this.#list) return [[submitter, this.#rowsOf(senders)]];
        if (classmateName !== undefined) return [[submitter, 'uploader']];
        return asOneStudent(
          submitter.namesakes.filter(({ files }) => this.#sendersOf(files)[0] === senders[0]),
        );
      });
      this.#add(handMatches(choices, this.#list));
    }
  }

  answersWhose(decisions: readonly Decision[]): void {
    for (const unclear of this.table.unclearMarks) {
      const { owners } = decisions.find(({ comment }) => comment === unclear.mark.comment)!;
      const owner = unclear.students.find((student) => owners.includes(this.#peopleIn(student)[0]!));
      this.marks.push(withOwner(unclear, owner ?? null));
    }
  }

  /** By mistake. */
  moves(sender: number, toRowOf: number): void {
    const work = this.#work().filter(({ submitter }) => this.#sendersOf(submitter.files).includes(sender));
    this.#add(handMatches([[work[0]!.submitter, this.#rowsOf([toRowOf])]], this.#list));
  }

  /** As the page does: every answer in the student's cell gets the mark. */
  decides({ owners, what, share, comment }: Decision): void {
    const student = this.table.students.find(
      (one) => one.files.length > 0 && this.#peopleIn(one).includes(owners[0]!),
    )!;
    const [quiz, run] = student.cells;

    const isMeant = (item: Item): boolean => hasText(item) === (what === 'text');
    const ids =
      what === 'run'
        ? (run?.files ?? [missingResult(student, 'run')!]).map(taskId)
        : quiz!.files.map((file) => answerId(file, file.items!.find(isMeant)!));
    this.#add(ids.map((id) => ({ ...id, share, comment })));
  }

  gradebook(outOf: number): string[][] {
    const { text } = fillGradebook(this.#list!, this.table, { index: 4, heading: 'Week 5' }, { outOf });
    return Papa.parse<string[]>(text!.replace('\ufeff', '').trim()).data;
  }
}
