import { expect, test } from 'vitest';
import whatIf from '../../../../crate/what-if/src/gallery.json';
import { blocksOf, questionsOf, readDocument } from '../../../build/essay/text.ts';
import { SUGGESTED } from '../../../build/site/path';
import { what_if_card, what_if_check } from '../../../src/engine/pkg/raft_playground.js';
import { STEPS } from '../../../src/grading/steps';
import { bundledExercises } from '../../../src/lessons/exercise/bundled-exercises';
import { LESSONS, loadLesson } from '../../../src/lessons/lesson/lesson';
import type { Activity } from '../../../src/site/activity';
import { activityAfter, ACTIVITIES, CORE, practiceOf } from '../../../src/site/catalog';
import { HARMLESS, linesOfChapter, RULE_COLUMNS, RULE_LINES, WITHOUT } from '../../../src/site/rule-lines';
import { termOf, wordsOf } from '../../../src/site/search-terms';
import { CHAPTERS } from '../../../src/state/learner/essay';
import type { Language } from '../../../src/state/browser/language';
import { realCore } from '../real-core';

const idsOf = (all: readonly { id: string }[]): string[] => all.map(({ id }) => id);

test('the main path is the essay with all but two optional levels, in two to three hours', () => {
  expect(idsOf(CORE)).toEqual(idsOf(CHAPTERS));
  const optional = idsOf(ACTIVITIES.filter(({ isLevel, track }) => isLevel && track === 'optional'));
  const required = idsOf(CORE.flatMap(({ tasks = [] }) => tasks.filter(({ kind }) => kind === 'level')));
  expect(optional).toEqual(['two-leaders', 'commit-alone']);
  expect([...required, ...optional].sort()).toEqual(idsOf(whatIf.challenges).sort());

  const minutes = CORE.reduce((sum, chapter) => sum + chapter.minutes, 0);
  expect(minutes).toBeGreaterThan(120);
  expect(minutes).toBeLessThanOrEqual(180);
});

test('every lesson is optional, in its order', () => {
  const lessons = ACTIVITIES.filter(({ kind, track }) => kind === 'lesson' && track === 'optional');
  expect(idsOf(lessons)).toEqual(idsOf(LESSONS));
});

test.for(LESSONS)('$id has feedback for each wrong answer', async ({ id }) => {
  for (const { title, task } of (await loadLesson(id)).steps) {
    if ('predict' in task) expect(task.predict.why_not, title).toHaveLength(task.predict.options.length - 1);
  }
});

test('the catalog has every exercise once', async () => {
  const listed = ACTIVITIES.filter(({ kind }) => kind === 'exercise');
  expect(idsOf(listed).sort()).toEqual(idsOf(await bundledExercises()).sort());
});

test('every activity has its own address, and a summary without Markdown', () => {
  expect(new Set(ACTIVITIES.map(({ address }) => address)).size).toBe(ACTIVITIES.length);
  for (const { key, summary } of ACTIVITIES) expect(summary, key).toMatch(/^[^`*]{20,400}$/);
});

test('an optional branch stays in its chapter, and then rejoins the main path', () => {
  expect(activityAfter('exercise two-leaders')?.key).toBe('exercise surviving-entry');
  expect(activityAfter('what-if install-keeps-matching-tail')?.key).toBe('read membership');
});

test('the coding steps lead to each other in order', () => {
  const following = STEPS.map(({ id }) => activityAfter(`code ${id}`)?.id);
  expect(following).toEqual([...idsOf(STEPS).slice(1), undefined]);
});

test('each chapter adds lines to the rules, and each line that can be changed leads to Raft without it', async () => {
  (await realCore())();
  const linesOfCore = what_if_card().sections.flatMap(({ lines }) => lines.map(({ name }) => name));
  const names = RULE_LINES.map(({ name }) => name);
  expect(Object.keys(WITHOUT)).toEqual(expect.arrayContaining(linesOfCore));
  expect(names).toEqual(expect.arrayContaining(Object.keys(WITHOUT)));
  expect(new Set(names).size).toBe(names.length);

  for (const { id } of CHAPTERS) expect(linesOfChapter(id), id).not.toEqual([]);

  const figures = blocksOf(readDocument('essay').sections, 'figure');
  const addresses = [
    ...ACTIVITIES.map(({ address }) => address),
    ...figures.map(({ text }) => `raft.html#figure-${text.id}`),
  ];
  for (const [name, without] of Object.entries(WITHOUT)) {
    if (typeof without === 'string') expect(addresses, name).toContain(without);
    else expect(what_if_check(`${name} = ${without.expression}`).errors, name).toEqual([]);
  }
});

test('a link into the gallery changes its own line, and promises harm only if there is some', async () => {
  (await realCore())();
  for (const { name } of what_if_card().sections.flatMap(({ lines }) => lines)) {
    const linked = [...whatIf.questions, ...whatIf.challenges].find(
      ({ id }) => WITHOUT[name] === `#what-if.${id}`,
    );
    if (!linked) continue;

    expect(linked.change, name).toContain(`${name} =`);
    expect('verdict' in linked && linked.verdict === 'nothing found', name).toBe(HARMLESS.includes(name));
  }
});

test('the rules have every variable and field of Figure 2, and all its roles', () => {
  const [state, vote, append, servers] = RULE_COLUMNS.flat();
  const fields = [state!, vote!, append!].map(({ groups }) =>
    groups.map(({ lines }) => lines.flatMap(({ field }) => field || []).join(' ')),
  );

  expect(fields).toEqual([
    ['currentTerm votedFor log[]', 'commitIndex lastApplied', 'nextIndex[] matchIndex[]'],
    ['term candidateId lastLogIndex lastLogTerm', 'term voteGranted', ''],
    ['term leaderId prevLogIndex prevLogTerm entries[] leaderCommit', 'term success', ''],
  ]);
  expect(servers!.groups.map(({ title }) => title)).toEqual([
    'All servers',
    'Followers',
    'Candidates',
    'Leaders',
  ]);
  expect(servers!.groups[3]!.lines.map(({ sentence }) => sentence).join(' ')).toMatch(
    /heartbeat.*command.*nextIndex.*commitIndex/,
  );
});

test('each chapter offers at most three pieces of practice', () => {
  const offered = CORE.map(({ id }) => practiceOf(id).filter(({ isSuggested }) => isSuggested));
  expect(offered.filter(({ length }) => length > 3)).toEqual([]);
  expect(offered.flat()).toHaveLength(SUGGESTED.length);
});

test.for(CORE)(
  'the list of $id starts with its suggestions, shortest first, and so does the rest',
  ({ id }) => {
    const practice = practiceOf(id).filter(({ kind }) => kind !== 'code');
    const suggested = practice.filter(({ isSuggested }) => isSuggested);
    expect(suggested.length > 0).toBe(practice.length > 0);
    expect(practice.slice(0, suggested.length)).toEqual(suggested);

    for (const part of [suggested, practice.slice(suggested.length)]) {
      const minutes = part.map((activity) => activity.minutes);
      expect(minutes).toEqual([...minutes].sort((a, b) => a - b));
    }
  },
);

/** A title without its small words, its endings and its order. */
function gistOf({ title }: Activity): string {
  const terms = wordsOf(title).flatMap((word) => termOf(word) ?? []);
  return terms.sort().join(' ');
}

const ALIKE = ACTIVITIES.flatMap((one, nth) =>
  ACTIVITIES.slice(nth + 1)
    .filter((other) => gistOf(one) === gistOf(other))
    .map((other) => [one, other] as const),
);

test('no two titles in Learn are alike, apart from two that name columns in teachers’ gradebooks', () => {
  const listed = ALIKE.filter((pair) => pair.every(({ track }) => track !== 'unlisted'));
  expect(listed.map((pair) => pair.map(({ title }) => title))).toEqual([['Who wins?', 'Who can win?']]);
});

test('a scenario that is named like another activity belongs to the same chapter', () => {
  for (const [one, other] of ALIKE) expect(one.topic, one.title).toBe(other.topic);
});

test('the essay gives each level the catalog’s title and chapter', () => {
  const inEssay = readDocument('essay').sections.flatMap((section) =>
    blocksOf([section], 'challenge').map(({ fields }) => [section.id, fields.get('title')]),
  );
  const levels = ACTIVITIES.filter(({ isLevel }) => isLevel);
  expect(inEssay).toEqual(levels.map(({ topic, title }) => [topic, `Level: ${title}`]));
});

test.for(LESSONS)('$id has one title, and names no lesson by a number', async ({ id, title }) => {
  const lesson = await loadLesson(id);
  expect(JSON.parse(lesson.scenario)).toMatchObject({ title: `Lesson: ${title}` });
  expect(JSON.stringify(lesson)).not.toMatch(/lesson \d/i);
});

test('both languages ask the same questions', () => {
  const idsIn = (language: Language) => idsOf(readDocument('essay', language).sections.flatMap(questionsOf));
  expect(idsIn('zh-Hans')).toEqual(idsIn('en'));
});

test('no step of code comes before the lesson on a section that it cites', () => {
  const taught: string[] = [];
  for (const { kind, id } of ACTIVITIES) {
    if (kind === 'lesson') taught.push(...LESSONS.find((one) => one.id === id)!.section.split(/[,;] /));
    if (kind !== 'code') continue;

    const { text } = STEPS.find((step) => step.id === id)!;
    expect(taught, id).toEqual(expect.arrayContaining(text.match(/§[\d.]*\d/g) ?? []));
  }
});
