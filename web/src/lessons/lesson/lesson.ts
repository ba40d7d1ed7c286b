/**
 * A lesson as read from its folder: Markdown text, a scenario and the student's tasks.
 *
 * To add a lesson:
 *
 * 1. Add a folder to `web/src/lessons`. Its name is the lesson's ID. Never rename an existing folder or change a
 *    lesson's number of steps, because assignment links and stored progress refer to them.
 * 2. Write `text.md`: first an introduction, then a `##` heading for each step. Quoted lines (`>`) appear when the
 *    step is done. A `###` section appears under "Go deeper". Link terms as `[term](glossary.html#term)`.
 *    Citations such as §5.2 become links by themselves.
 * 3. Write `scenario.json` and `checks.json` (`Checks` below). `shows` chooses what the stage shows. Each step has
 *    one of three tasks: `predict` asks a question (`why_not` answers each wrong option), `do` gives a predicate
 *    that the student must make true, and `read` only shows text. A step's `button` carries out the actions in
 *    `by`.
 * 4. Add the lesson to a chapter in `web/build/site/path.ts`, which lists each chapter's optional practice.
 *
 * Tests: `cargo test --test lessons` plays every lesson with four different delays between its steps, and checks
 * that it cannot be finished if any action is left out.
 */
import { withStoredRevision } from '../../engine/run/revision';
import type { Layer, StageChoice } from '../../stage/labels/layers';

export interface Lesson {
  id: string;
  title: string;
  section: string;
  minutes: number;
  /** The introduction, in Markdown. */
  caption: string;
  /** The text of its scenario. */
  scenario: string;
  /** When its run is ready for the first step, in µs. */
  start: number;
  /** The speed at which its tasks play. */
  speed: number;
  shows: Shows;
  steps: LessonStep[];
}

/** What a lesson shows besides the replicas. Leaving the rest out keeps the stage calm. */
interface Shows extends StageChoice {
  logs: boolean;
}

export interface LessonStep {
  title: string;
  /** What to look at and what to do, in Markdown. */
  text: string;
  /** The explanation shown once the task is done, in Markdown. */
  reveal: string;
  /** A harder question with its answer in Markdown, for those who want more. */
  extra?: { question: string; answer: string };
  task: Task & Solution;
}

export type Task =
  /** Make a predicate true. It can look back over the run. */
  | { do: string }
  /** Predict what happens next. */
  | { predict: Question }
  | { read: true };

export interface Question {
  options: string[];
  right: number;
  /** For each wrong option, in order: why it is wrong. */
  why_not: string[];
  /** A part of the picture that would give the answer away. It stays hidden until the question is answered. */
  reveals?: Layer | 'nextIndex';
}

/** `checks.json` of a lesson's folder. */
export interface Checks {
  title: string;
  section: string;
  minutes: number;
  /** The lesson opens paused at this time. */
  start_ms?: number;
  speed?: number;
  shows: Shows;
  steps: (Task & Solution)[];
}

/** The actions that do a step's task. Its button, a presenter's clicker and the tests carry them out. */
interface Solution {
  /** The label of the button. */
  button?: string;
  /** Each action runs `after_ms` after the previous one, or at once without it. */
  by?: { do: string; after_ms?: number; to?: string }[];
  /** How long the run plays on once the task is done, so that the result is on the stage. */
  watch_ms?: number;
  /** The follower whose repair the student steps through after the last action. */
  repair?: string;
  /** Whether the next task works only if the run stays paused until then. */
  pauses?: true;
}

/** At this speed, a message of 20 ms takes most of a second. */
const USUAL_SPEED = 1 / 40;

export function lessonOf(id: string, text: string, scenario: string, checks: Checks): Lesson {
  const [caption = '', ...sections] = text.split(/^## /m);
  if (sections.length !== checks.steps.length) {
    throw new Error(`${id}: text.md has ${sections.length} steps, checks.json has ${checks.steps.length}`);
  }
  const { title, section, minutes, start_ms = 0, speed = USUAL_SPEED, shows } = checks;
  const steps = sections.map((part, nth) => stepOf(part, checks.steps[nth]!));
  return {
    id,
    title,
    section,
    minutes,
    caption: caption.trim(),
    // Its tasks and their stored answers depend on the exact run.
    scenario: withStoredRevision(scenario),
    start: start_ms * 1000,
    speed,
    shows,
    steps,
  };
}

function stepOf(part: string, task: Task & Solution): LessonStep {
  const [main = '', extra] = part.split(/^### /m);
  const [title = '', ...lines] = main.split('\n');
  const quoted = (line: string): boolean => line.startsWith('>');
  const text = lines.filter((line) => !quoted(line)).join('\n');
  const reveal = lines.filter(quoted).map((line) => line.replace(/^> ?/, ''));
  const step = { title: title.trim(), text: text.trim(), reveal: reveal.join('\n').trim(), task };
  if (extra === undefined) return step;
  const [question = '', ...answer] = extra.split('\n');
  return { ...step, extra: { question: question.trim(), answer: answer.join('\n').trim() } };
}

// Each lesson has a folder. Folder names set the order.

const texts = import.meta.glob<string>('../*/text.md', { query: '?raw', import: 'default' });
const scenarios = import.meta.glob<string>('../*/scenario.json', { query: '?raw', import: 'default' });
const checks = import.meta.glob<Checks>('../*/checks.json', { import: 'default', eager: true });

const idOf = (path: string): string => path.split('/')[1]!;

export const LESSONS = Object.entries(checks)
  .map(([path, { title, section, minutes, steps }]) => ({
    id: idOf(path),
    title,
    section,
    minutes,
    steps: steps.length,
  }))
  .sort((one, other) => (one.id < other.id ? -1 : 1));

export async function loadLesson(id: string): Promise<Lesson> {
  const folder = `../${id}/`;
  const [text, scenario] = await Promise.all([
    texts[`${folder}text.md`]!(),
    scenarios[`${folder}scenario.json`]!(),
  ]);
  return lessonOf(id, text, scenario, checks[`${folder}checks.json`]!);
}
