/**
 * Random work in two tabs, with reloads, late storage events and dropped submissions. The submission is saved after
 * every step, and `verify` must agree with the list. `ANSWER_SEEDS=50` tries more seeds.
 */
import { expect, test, vi } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion, Judgement } from '../../../src/engine/protocol/exercise-protocol';
import { rowsOf, classTableOf } from '../../../src/grading/class/class-table/class-table';
import type { Assignment } from '../../../src/share/assignment';
import { randomBelow, seeds } from '../random';
import {
  ASSIGNMENT,
  HUNT,
  LOSES_DATA,
  PUZZLES,
  SALT,
  STOPPING_RUN,
  StudentBrowser,
  textsIn,
  WHAT_IF,
  type Run,
  type Tab,
} from '../student-browser';
import { verify } from '../verified';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

const STEPS = 50;

/** Code takes seconds to grade. `answers.test.ts` has it. */
const TASKS = [
  'who-wins',
  'stop-the-cluster',
  'find-the-bug',
  'shrink-it',
  'tune-timeouts',
  PUZZLES,
  WHAT_IF,
];

class Student {
  readonly browser = new StudentBrowser();
  readonly zips: Uint8Array[] = [];
  /** The latest choice in each puzzle. */
  readonly winners: (number[] | undefined)[] = [undefined, undefined];
  /** The task whose answer the last step changed on purpose. */
  changed: string | null = null;
  readonly #below: (limit: number) => number;

  constructor(seed: number) {
    this.#below = randomBelow(seed);
  }

  pick = <Item>(items: readonly Item[]): Item => items[this.#below(items.length)]!;
  maybe = (): boolean => this.#below(2) === 0;

  async step(): Promise<string> {
    const tab = this.pick([...this.browser.tabs]);
    const moves = {
      schedule: () => this.#act(tab, 'stop-the-cluster', STOPPING_RUN),
      hunt: () => this.#act(tab, 'find-the-bug', HUNT),
      shrink: () => this.#shrink(tab),
      tune: () => this.#tune(tab),
      predict: () => this.#predict(tab),
      puzzle: () => this.#puzzle(tab),
      whatIf: () => this.#whatIf(tab),
      restore: () => this.#restore(tab),
      drop: () => this.zips.length > 0 && tab.drop(this.pick(this.zips), 'browser'),
      reopen: () => this.#reopen(tab),
    };
    const [name, move] = this.pick(Object.entries(moves));

    this.changed = null;
    await move();
    await tab.settle();
    if (this.maybe()) await this.browser.deliverEvents();
    return name;
  }

  async #act(tab: Tab, id: string, solution: Run): Promise<void> {
    await tab.enter(id);
    await tab.startOver();
    const length = this.maybe() ? Infinity : this.#below(solution.actions.length);
    await tab.perform({ ...solution, actions: solution.actions.slice(0, length) });
    if (solution === HUNT) tab.nameRule(this.pick(['', HUNT.rule, 'ConsistencyCheck']));
    await this.#finish(tab, id);
  }

  async #shrink(tab: Tab): Promise<void> {
    await tab.enter('shrink-it');
    await tab.toggleAction(this.#below(tab.remainingActions.value.length));
    await this.#finish(tab, 'shrink-it');
  }

  /** Both settings get the same verdict on the practice seeds as on the secret ones. */
  async #tune(tab: Tab): Promise<void> {
    await tab.enter('tune-timeouts');
    tab.showWork({ chosen: { election_timeout_ms: [200, 600], heartbeat_ms: this.pick([50, 70]) } });
    await this.#finish(tab, 'tune-timeouts');
  }

  async #predict(tab: Tab): Promise<void> {
    // The run of a prediction must follow from the seed too.
    vi.spyOn(crypto, 'getRandomValues').mockReturnValue(Uint8Array.of(0, 0, 0, this.#below(256)));
    await tab.enter('who-wins');
    await tab.startOver();
    tab.showWork({
      answers: {
        leader: `S${1 + this.#below(5)}`,
        term: this.pick(['2', '3']),
        entries: this.pick(['2', '3']),
      },
    });
    await tab.reveal(tab.exercise.value!);
    await this.#finish(tab, 'who-wins');
  }

  async #finish(tab: Tab, id: string): Promise<void> {
    if (tab.canJudgeLocally(tab.exercise.value!) && this.maybe()) return tab.pressCheck();
    const replaces = this.maybe();
    const wasAsked = await tab.add(replaces);
    if (wasAsked && replaces) this.changed = id;
  }

  #puzzle(tab: Tab): void {
    const index = this.#below(2);
    const { answer } = askExercise({ ask: 'puzzles', ...tab.task(PUZZLES) })[index]!;
    const winners = 'winners' in answer && this.maybe() ? answer.winners : [this.#below(3)];
    tab.pickWinners(index, winners);
    this.winners[index] = winners;
    this.changed = PUZZLES;
  }

  async #whatIf(tab: Tab): Promise<void> {
    const task = tab.task(WHAT_IF);
    const change = this.pick<Partial<typeof LOSES_DATA>>([
      {},
      {},
      { moves: [] },
      { replicas: 5, moves: [] },
      { verdict: 'stalls' },
    ]);
    if ('verdict' in change && tab.label(WHAT_IF) !== 'Solved') this.changed = WHAT_IF;
    await tab.changeResponse(task, { ...LOSES_DATA, ...change });
    if (this.maybe()) return;

    const answer = (await tab.answerFor(task, tab.whatIfDraftOf(task).response))!;
    const replaces = this.maybe();
    const wasAsked = await tab.replying(replaces, () => tab.chooseAnswer(task, answer));
    if (wasAsked && replaces) this.changed = WHAT_IF;
  }

  #restore(tab: Tab): void {
    const id = TASKS.find((one) => tab.canRestore(tab.task(one)));
    if (id === undefined) return;
    tab.restorePrevious(tab.task(id));
    // The earlier rule may be the wrong one.
    if (id === 'find-the-bug') this.changed = id;
  }

  #reopen(tab: Tab): Promise<Tab> {
    if (this.maybe()) return this.browser.reload(tab);
    this.browser.close(tab);
    return this.browser.open();
  }
}

/** What the list must say about a file, given the teacher's verdict. */
function labelFor(text: string, { kind, verdict, score, parts }: Judgement): string {
  const { rule, answers = [] } = JSON.parse(text) as { rule?: string; answers?: unknown[] };
  if (kind === 'puzzles') return `${answers.filter(Boolean).length} of ${parts.length} answered`;
  if (kind === 'what-if') {
    if (parts.length === 1) return 'Answered';
    return verdict === 'solved' ? 'Solved' : 'Needs a run';
  }
  if (kind === 'bug') {
    if (!parts[0]!.met || !parts[1]!.met) return 'Needs a run';
    return rule ? 'Answered' : 'Needs the rule';
  }
  if (verdict === 'solved') return kind === 'tune' ? 'Solved on practice seeds' : 'Solved';
  return score > 0 ? 'Partly solved' : 'Not solved';
}

function listIn(tab: Tab): Record<string, string> {
  const rows = TASKS.map((id) => [id, tab.label(id)] as const);
  return Object.fromEntries(rows.filter(([, label]) => label !== '' && label !== 'Not in submission'));
}

test.each(seeds(Number(process.env['ANSWER_SEEDS'] ?? 2)))(
  'the list is true and no score falls, seed %i',
  async (seed) => {
    const student = new Student(seed);
    await student.browser.open();
    await student.browser.open();

    const history = [];
    for (let step = 0; step < STEPS; step++) {
      const name = `step ${step}: ${await student.step()}`;
      const tab = student.pick([...student.browser.tabs]);
      const list = listIn(tab);
      const zip = await tab.save();
      if (zip) student.zips.push(zip);
      history.push({ name, list, texts: zip ? textsIn(zip) : [], changed: student.changed });

      const stored = tab.puzzleAnswersIn(tab.answerOf(tab.task(PUZZLES))?.text);
      for (const [index, winners] of student.winners.entries())
        expect(stored[index] ?? undefined, name).toEqual(winners && { question: 'winners', winners });
    }

    const elsewhere = await new StudentBrowser({}).open();
    await elsewhere.drop(student.zips.at(-1)!);
    const moved = textsIn((await elsewhere.save())!);
    history.push({ name: 'another computer', list: listIn(elsewhere), texts: moved, changed: null });

    const verdicts = verify(history.flatMap(({ texts }) => texts));
    let before = new Map<string, number>();
    for (const { name, list, texts, changed } of history) {
      const labels: Record<string, string> = {};
      const scores = new Map<string, number>();
      for (const text of texts) {
        const judged = verdicts.get(text)!;
        expect(['solved', 'unsolved'], name).toContain(judged.verdict);
        labels[judged.exercise] = labelFor(text, judged);
        scores.set(judged.exercise, judged.score);
      }
      expect(list, name).toEqual(labels);

      for (const [id, score] of before)
        expect(scores.get(id), `${name}, ${id}`).toBeGreaterThanOrEqual(id === changed ? 0 : score);
      before = scores;
    }
  },
);

interface Editable {
  goal: { says: string; holds: string }[];
  budget: { actions: number; time_ms: number };
  scenario: { seed: number };
}

test.each(seeds(Number(process.env['ANSWER_SEEDS'] ?? 4)))(
  'after any edits, a solution earns its points, or else both sides are told, seed %i',
  async (seed) => {
    const below = randomBelow(seed);
    const id = 'stop-the-cluster';
    let browser = new StudentBrowser();
    let tab = await browser.open();
    const original = (await tab.bundledExercises()).find((one) => one.id === id)!.text;

    let assignment: Assignment = { ...ASSIGNMENT, identity: 'edited', steps: [], exercises: [{ id }] };
    tab.openAssignment(assignment);
    await tab.enter(id);
    await tab.perform(STOPPING_RUN);
    await tab.add();
    tab.leaveExercise();
    const first = (await tab.save())!;
    let latest = first;

    for (let step = 0; step < 12; step++) {
      const exercise = JSON.parse(original) as Editable;
      exercise.goal[0]!.says = `Wording ${below(3)}`;
      exercise.budget = { actions: 5 + below(3), time_ms: 4000 + 1000 * below(3) };
      const voidingEdit = [
        () => (exercise.budget.actions = 4),
        () => (exercise.budget.time_ms = 3000),
        () => (exercise.scenario.seed = 2),
        () => exercise.goal.push({ says: 'All crash.', holds: 'ever(up = 0)' }),
      ][below(8)];
      voidingEdit?.();

      const text = JSON.stringify(exercise);
      const points = { [id]: 1 + below(9) };
      assignment = { ...assignment, exercises: [{ text }], points };

      const changesComputer = below(4) === 0;
      if (changesComputer) {
        browser.close(tab);
        browser = new StudentBrowser();
        tab = await browser.open();
      }
      tab.openAssignment(assignment);
      if (changesComputer) await tab.drop(latest);

      // An empty attempt must not turn a blank into a zero.
      if (below(4) === 0) {
        await tab.goToExercise({ exercise: text, key: ASSIGNMENT.key! });
        await tab.startOver();
        await tab.add();
        tab.leaveExercise();
      }

      const when = `step ${step}`;
      const { text: message } = await tab.saveSubmission(assignment);
      expect(message.includes('has changed “Stop the cluster”'), when).toBe(voidingEdit !== undefined);
      expect(tab.label(id), when).toMatch(voidingEdit ? /^(Changed: answer again|Not solved)$/ : /^Solved$/);

      latest = (await tab.save())!;
      for (const zip of [first, latest]) {
        const results = textsIn(zip).map((submission, nth) => ({
          ...askExercise({ ask: 'judge', submission, salt: SALT, own: [text] }),
          file: `${nth}.json`,
        }));
        const [row] = classTableOf(rowsOf(results), {
          assignedTasks: [id],
          titles: new Map(),
          points,
        }).students;
        expect(row!.total, when).toBe(voidingEdit ? null : points[id]);
        expect(
          row!.remarks.map(({ kind }) => kind),
          when,
        ).toContain(voidingEdit ? 'other version' : 'edited');
      }
    }
  },
);

test('a smaller puzzle set names the task, and keeps the earlier answers until there are new ones', async () => {
  const tab = await new StudentBrowser().open();
  tab.pickWinners(0, [1]);

  const id = 'puzzles-v2-winners-easy-1';
  tab.openAssignment({ ...ASSIGNMENT, steps: [], exercises: [{ id }], points: { [id]: 1 } });
  expect(textsIn((await tab.save())!)).toEqual([expect.stringContaining(PUZZLES)]);
  expect(tab.label(id)).toBe('Changed: answer again');

  const blank = askExercise({ ask: 'submission', ...tab.task(id), answers: [null] });
  tab.answerPuzzle(tab.task(id), blank, 0, { question: 'winners', winners: [1] });
  expect(textsIn((await tab.save())!)).toEqual([expect.stringContaining(id)]);
});
