/** Reads what the catalog says about each activity from the activity's own files. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import scenarioIndex from '../../../crate/scenarios/index.json';
import whatIf from '../../../crate/what-if/src/gallery.json';
import { blocksOf, readDocument, tasksOf } from '../essay/text.ts';
import { pageOf } from '../manual/markdown.ts';
import type { ExerciseKind } from '../../src/engine/protocol/exercise-protocol.ts';
import { STEPS } from '../../src/grading/steps.ts';
import type { Checks } from '../../src/lessons/lesson/lesson.ts';
import { CLOSING_PUZZLES } from '../../src/puzzles/practice/closing.ts';
import { branchesOf, ideasOf } from '../../src/replica/branches.ts';
import { QUESTION_SUMMARIES, QUESTIONS } from '../../src/share/puzzle-questions.ts';
import type { Activity } from '../../src/site/activity.ts';
import { chapterNumber, CHAPTERS, type ChapterId } from '../../src/state/learner/essay.ts';
import type { Language } from '../../src/state/browser/language.ts';
import { factsOfExercise, factsOfStep } from '../../src/teach/assignment/task-facts.ts';
import { readText } from '../../translations/pages.ts';
import { CHAPTER_OF_TOPIC, TEACHES } from './path.ts';

export type Content = Omit<Activity, 'key' | 'topic' | 'address' | 'track'> & {
  /** Its chapter, unless the path puts it in another. */
  topic?: ChapterId | undefined;
};

const WEB = new URL('../../', import.meta.url);

/** Estimates for the kinds whose files give no duration. */
const MINUTES = { figure: 1.5, replica: 5, puzzle: 6, repair: 10, question: 4, game: 4, scenario: 3 };

/** For a reader of English as a second language. */
const WORDS_PER_MINUTE = 100;

/** In "You are the replica", a branch takes one case unless it is missed. */
const MINUTES_PER_BRANCH = 0.75;

/** A summary takes whole sentences until it has this many characters. */
const MIN_SUMMARY_LENGTH = 70;

const read = (path: string): string => readFileSync(new URL(path, WEB), 'utf8');

const foldersWith = (file: string, parent: string): string[] =>
  readdirSync(new URL(parent, WEB))
    .filter((folder) => existsSync(new URL(`${parent}/${folder}/${file}`, WEB)))
    .sort();

function summaryOf(markdown: string): string {
  const text = pageOf('summary', markdown).sections[0]?.text ?? '';
  let summary = '';
  for (const sentence of text.split(/(?<=[.?!]”? )/)) {
    if (summary.length >= MIN_SUMMARY_LENGTH) break;
    summary += sentence;
  }
  return summary.trim();
}

/** The essay's sections as plain text, without their figures and questions. */
export const essaySections = (language: Language = 'en') =>
  pageOf('raft.md', readText('src/essay/text/essay.md', language).replace(/^```[^]*?^```/gm, '')).sections;

function chapters(): Content[] {
  const texts = essaySections();
  const { sections } = readDocument('essay');

  return CHAPTERS.map(({ id, title }) => {
    const { text } = texts.find((section) => section.id === id)!;
    const chapter = sections.filter((section) => section.id === id);

    const tasks = chapter.flatMap(tasksOf);
    const levels = tasks.filter(({ kind }) => kind === 'level');

    const reading = text.split(' ').length / WORDS_PER_MINUTE;
    const playing = blocksOf(chapter, 'figure').length * MINUTES.figure + levels.length * MINUTES.game;
    const applying = branchesOf(ideasOf(chapterNumber(id))).length * MINUTES_PER_BRANCH;
    const solving = id in CLOSING_PUZZLES ? MINUTES.puzzle : 0;
    const minutes = Math.ceil(reading + playing + applying + solving);

    return { kind: 'read', id, title, summary: TEACHES[id], minutes, keywords: '', tasks };
  });
}

function lesson(id: string): Content {
  const { title, section, minutes, steps } = JSON.parse(read(`src/lessons/${id}/checks.json`)) as Checks;
  const summary = summaryOf(read(`src/lessons/${id}/text.md`));
  return {
    kind: 'lesson',
    id,
    title,
    summary,
    minutes,
    keywords: section,
    section,
    steps: steps.length,
    isAssignable: true,
  };
}

interface ExerciseFile {
  id: string;
  kind: ExerciseKind;
  title: string;
  section: string;
  text: string[];
}

function exercise(folder: string): Content {
  const file = read(`../crate/exercises/${folder}/exercise.json`);
  const { id, kind, title, section, text } = JSON.parse(file) as ExerciseFile;
  const summary = summaryOf(text.join('\n'));
  return {
    kind: 'exercise',
    id,
    title,
    summary,
    minutes: factsOfExercise(id, kind, false).minutes,
    keywords: section,
    section,
    exerciseKind: kind,
    isAssignable: true,
  };
}

function puzzles(): Content[] {
  return QUESTIONS.map(([id, title]) => ({
    kind: 'puzzle',
    id,
    title,
    summary: QUESTION_SUMMARIES[id],
    minutes: MINUTES.puzzle,
    keywords: 'practice quiz',
    isAssignable: true,
  }));
}

const REPAIR_GAME: Content = {
  kind: 'repair',
  id: 'figure-7',
  title: 'Repair these logs',
  summary: 'Answer or send each AppendEntries by hand, until the logs of Figure 7 agree with the leader’s.',
  minutes: MINUTES.repair,
  keywords: '',
};

const REPLICA_TOPICS: [ChapterId, string, string][] = [
  ['elections', 'Cast and count votes', 'Handle requests for votes, their replies, and newer terms.'],
  ['log', 'Accept or reject entries', 'An AppendEntries arrives. Decide what happens to your log.'],
  ['commit', 'Move commitIndex', 'As a follower or a leader, decide how far you may commit.'],
  [
    'election-restriction',
    'Compare logs, then vote',
    'A candidate tells you where its log ends. Decide on your vote.',
  ],
  ['figure-8', 'Commit as a new leader', 'A follower replies to you, the leader. Commit all that you can.'],
];

function replicaPractice(): Content[] {
  return REPLICA_TOPICS.map(([id, title, summary]) => ({
    kind: 'replica',
    id,
    title,
    summary,
    topic: id,
    minutes: MINUTES.replica,
    keywords: '',
  }));
}

interface Question {
  id: string;
  title: string;
  question: string;
  topic: string;
  rule?: string;
}

function whatIfQuestion({ id, title, question, topic, rule = '' }: Question): Content {
  return {
    kind: 'what-if',
    id,
    title,
    summary: question,
    minutes: MINUTES.question,
    topic: CHAPTER_OF_TOPIC[topic],
    keywords: `${topic} ${rule}`,
  };
}

function whatIfEntries(): Content[] {
  const questions = whatIf.questions.map((question) => ({
    ...whatIfQuestion(question),
    isAssignable: !question.disputed,
  }));
  const switches = whatIf.switches.map(whatIfQuestion);

  const games = whatIf.challenges.map(({ id, title, goal }): Content => ({
    kind: 'what-if',
    id,
    title,
    summary: goal,
    minutes: MINUTES.game,
    keywords: 'game',
    isLevel: true,
  }));
  return [...questions, ...switches, ...games];
}

function codingSteps(): Content[] {
  return STEPS.map(({ id, title, text }, index) => ({
    kind: 'code',
    id,
    title,
    summary: summaryOf(text),
    minutes: factsOfStep(id).minutes,
    keywords: 'implement',
    stepNumber: index + 1,
    isAssignable: true,
  }));
}

interface ScenarioFile {
  about: string;
  section?: string;
  rules_off?: string[];
  defences_off?: string[];
  captions?: { text: string }[];
}

function scenarioFile(id: string): ScenarioFile {
  const { file } = scenarioIndex.find((listed) => listed.id === id)!;
  return JSON.parse(read(`../crate/scenarios/${file}`)) as ScenarioFile;
}

export const rulesOffIn = (scenarioId: string): string[] => scenarioFile(scenarioId).rules_off ?? [];

function scenarios(): Content[] {
  // The story of a real bug leads to its fixed run, and the CS 3700 tests are not for learning.
  const tours = scenarioIndex.filter(
    ({ id, group, unlisted }) => !unlisted && group !== 'Course tests' && !id.endsWith('-fixed'),
  );

  return tours.map(({ id, title, group, chapter }, nth) => {
    const { about, section = '', rules_off = [], defences_off = [] } = scenarioFile(id);
    const isExperiment = group === 'Experiments';

    // The scenarios without a heading of their own come last.
    const heading = isExperiment ? group : chapter;
    const gallery = heading
      ? { heading, position: nth }
      : { heading: 'More scenarios', position: tours.length + nth };

    return {
      kind: 'scenario',
      id,
      title,
      summary: summaryOf(about),
      minutes: MINUTES.scenario,
      keywords: [group === 'Scenarios' ? '' : group, section, ...rules_off, ...defences_off].join(' '),
      section,
      gallery,
      ...(isExperiment && { isExperiment }),
    };
  });
}

function plainText(markdown: string): string {
  const { sections } = pageOf('', markdown);
  return sections.map(({ heading, text }) => `${heading} ${text}`).join(' ');
}

/** What a learner reads in an activity beyond its summary. Only the search uses it. */
export function fullTextOf({ kind, id }: Activity): string {
  if (kind === 'lesson') return plainText(read(`src/lessons/${id}/text.md`));
  if (kind === 'code') return plainText(STEPS.find((step) => step.id === id)!.text);
  if (kind === 'what-if') return whatIf.questions.find((question) => question.id === id)?.change ?? '';
  if (kind !== 'scenario') return '';

  const { about, captions = [] } = scenarioFile(id);
  return [about, ...captions.map(({ text }) => text)].join(' ');
}

export const readContent = (): Content[] => [
  ...chapters(),
  ...foldersWith('checks.json', 'src/lessons').map(lesson),
  ...foldersWith('exercise.json', '../crate/exercises').map(exercise),
  ...replicaPractice(),
  REPAIR_GAME,
  ...puzzles(),
  ...whatIfEntries(),
  ...codingSteps(),
  ...scenarios(),
];
