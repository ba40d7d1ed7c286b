/** The texts of the essay, the glossary and the lecture, and the pages that the build makes of them. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { partOf, readLecture } from '../../../build/essay/lecture.ts';
import { essayFiles } from '../../../build/essay/pages.ts';
import { blocksOf, questionsOf, readDocument, readGlossary, readSource } from '../../../build/essay/text.ts';
import { FIGURES } from '../../../src/essay/figures/figures';
import { LECTURE_HOMEWORK } from '../../../src/grading/ready-homework';
import { puzzleSetOf } from '../../../src/share/puzzle-set';
import { idOfExercise, idsOfTasks, pointsOf } from '../../../src/share/assignment';
import { readAssignmentLink } from '../../../src/share/assignment-link';
import { CHAPTERS } from '../../../src/state/learner/essay';

const essay = readDocument('essay');
const source = readSource('essay/text/essay.md');
const predictions = blocksOf(essay.sections, 'figure').flatMap(({ text }) => text.prediction ?? []);
const files = await essayFiles({ script: 'essay.js', style: 'essay.css' });

/** Without the keys of blocks and the anchors of headings. */
const withoutSyntax = (markdown: string): string => markdown.replace(/^```.*|^[a-z -]+: |\{#.*\}/gm, '');

test('the chapters are those that the playground lists, and each question has one right answer', () => {
  const chapters = essay.sections.slice(0, -1);
  expect(chapters.map(({ id, title }) => ({ id, title }))).toEqual(CHAPTERS);
  for (const question of [...chapters.flatMap(questionsOf), ...predictions]) {
    expect(
      question.choices.filter(({ isRight }) => isRight),
      question.ask,
    ).toHaveLength(1);
  }
});

const CHAPTERS_WITH_CASES = ['elections', 'log', 'commit', 'election-restriction', 'figure-8'];

test('a chapter ends with cases, or else all its questions and predictions count', () => {
  for (const chapter of essay.sections.slice(0, -1)) {
    const closing = blocksOf([chapter], 'question').map(({ question }) => question);
    const predicted = blocksOf([chapter], 'figure').flatMap(({ text }) => text.prediction ?? []);
    const hasCases = CHAPTERS_WITH_CASES.includes(chapter.id);

    for (const name of ['raft.html', 'raft-zh.html'])
      expect(files.get(name)!.includes(`id="cases-${chapter.id}"`), chapter.id).toBe(hasCases);
    expect(questionsOf(chapter), chapter.id).toHaveLength(hasCases ? 0 : closing.length + predicted.length);
    if (hasCases) expect(closing).toEqual([]);
    else expect(predicted.filter(({ recap }) => !recap)).toEqual([]);
  }
});

test('stored question IDs keep their meaning', () => {
  const counted = essay.sections.flatMap(questionsOf);
  const released = counted.filter(({ id }) => id.endsWith('.1'));
  expect(Object.fromEntries(released.map(({ id, ask }) => [id, ask]))).toEqual({
    'one-server.1': expect.stringContaining('Did the write happen?') as string,
    'copies.1': expect.stringContaining('must come first?') as string,
    'failover.1': expect.stringContaining('Who can confirm a write?') as string,
    'clients.1': expect.stringContaining('from its store') as string,
    'snapshots.1': expect.stringContaining('uncommitted entries?') as string,
    'membership.1': expect.stringContaining('step down?') as string,
    'assumptions.1': expect.stringContaining('lost only its vote') as string,
  });
  expect(new Set(counted.map(({ id }) => id)).size).toBe(counted.length);
});

test('the lecture keeps the questions that the cases have replaced', () => {
  for (const words of ['three continents', 'random value', 'can four handle', 'Which is more up to date'])
    expect(files.get('lecture.html')).toContain(words);
});

test('always saying yes, or always saying no, gets about half of those questions right', () => {
  const questions = [...blocksOf(essay.sections, 'question').map(({ question }) => question), ...predictions];
  const yesOrNo = questions.filter(({ choices }) => choices.some(({ html }) => /^Yes\b/.test(html)));

  for (const answer of [/^Yes\b/, /^No\b/]) {
    const right = yesOrNo.filter(({ choices }) =>
      choices.some(({ html, isRight }) => isRight && answer.test(html)),
    );
    expect(Math.abs(right.length - yesOrNo.length / 2)).toBeLessThanOrEqual(1);
  }
});

test('no position holds the right answer in more than half of the questions', () => {
  const questions = [...blocksOf(essay.sections, 'question').map(({ question }) => question), ...predictions];
  for (const position of [0, -1]) {
    const right = questions.filter(({ choices }) => choices.at(position)!.isRight);
    expect(right.length).toBeLessThanOrEqual(questions.length / 2);
  }
});

test.for(['raft.html', 'raft-zh.html'])('each chapter of %s leads on along the path', (name) => {
  const chapters = files.get(name)!.split('<section').slice(1);
  const targets = chapters.map((html) => /next-activity" href="[^#]*(#[^"]+)/.exec(html)?.[1]);
  expect(targets).toEqual([...CHAPTERS.slice(1).map(({ id }) => `#${id}`), '#next', '#rules']);
});

/** These are everyday words too. */
const EVERYDAY = ['get', 'put', 'crash'];

test('no term is used before the link that defines it', () => {
  // Headings, titles and the labels of switches announce what follows.
  const text = withoutSyntax(source.replace(/^(#+|title:|rule:) .*/gm, ''));
  const early = [...readGlossary().values()].filter(({ id, term }) => {
    const link = new RegExp(String.raw`\[[^\]]*\]\(glossary.html#${id}\)`).exec(text);
    if (!link || EVERYDAY.includes(id)) return false;
    return new RegExp(String.raw`\b${term}(s|ted|ed)?\b`, 'i').test(text.slice(0, link.index));
  });
  expect(early.map(({ id }) => id)).toEqual([]);
});

test('every link between the pages has a target', () => {
  const broken = [...files].flatMap(([name, html]) =>
    [...html.matchAll(/<a [^>]*href="([^"#:?]*)(?:\?lang=en)?(?:#([a-z][^"]*))?"/g)].flatMap(
      ([link, file, anchor]) => {
        if (file === 'index.html' || file!.startsWith('manual/')) return [];
        const target = files.get(file || name);
        return target !== undefined && (!anchor || target.includes(`id="${anchor}"`))
          ? []
          : `${name}: ${link}`;
      },
    ),
  );
  expect(broken).toEqual([]);
});

test('the lecture takes 90 minutes, shows every figure, and has every prediction in its notes', () => {
  const parts = readDocument('lecture').sections.map((section) => partOf(section, essay));
  expect(parts.reduce((sum, { minutes }) => sum + minutes, 0)).toBe(90);
  expect(parts.flatMap(({ figure }) => figure?.text.id ?? [])).toEqual(Object.keys(FIGURES));
  expect(parts.flatMap(({ diagram }) => diagram ?? [])).toEqual(blocksOf(essay.sections, 'diagram'));
  const notes = files.get('lecture-notes.html')!.replace(/<[^>]*>/g, '');
  for (const { ask } of predictions) expect(notes).toContain(ask);
});

test('slides keep their released numbers', () => {
  const released = readFileSync(new URL('../../stored/slide-addresses.txt', import.meta.url), 'utf8');
  const now = readLecture(essay).deck.map(({ number, kind, title }) => `${number} ${kind} ${title}`);
  expect(now).toEqual(expect.arrayContaining(released.trim().split('\n')));

  const slides = files.get('lecture.html')!.split('<section');
  expect(slides.find((html) => html.includes('figure-consistency-check'))).toContain('data-number="27"');
  expect(slides.at(-1)).toContain('data-number="55"');
});

test.for([
  ['elections', /same candidate asks again/],
  ['elections', /late, or twice/],
  ['elections', /any request or reply has a higher term/],
  ['log', /A heartbeat deletes nothing/],
  ['log', /even if the check then fails/],
  ['commit', /late (reply|message) never lowers/],
  ['commit', /reply to a request from an earlier term/],
  ['commit', /matchIndex.*commitIndex.*leaderCommit/s],
  ['election-restriction', /ends in the same term and is shorter/],
  ['membership', /leader that isn’t on the new list/],
] as const)('the chapter "%s" and a slide teach %s outside any answer', ([chapter, phrase]) => {
  const { blocks } = essay.sections.find(({ id }) => id === chapter)!;
  const paragraphs = blocks.filter((block) => block.kind === 'prose' || block.kind === 'rule');
  const slides = readLecture(essay).deck.filter(({ kind }) => kind === 'with-text' || kind === 'with-rule');

  for (const pieces of [paragraphs, slides])
    expect(pieces.map(({ html }) => html.replace(/<[^>]*>/g, '')).join(' ')).toMatch(phrase);
});

test('the homework is an assignment of existing tasks, as a link', async () => {
  const homework = LECTURE_HOMEWORK;
  const [, fragment] = /href="index.html(#course[^"]*)" target/.exec(files.get('lecture.html')!)!;
  expect(await readAssignmentLink(fragment!)).toEqual(homework);
  expect(idsOfTasks(homework).flatMap((id) => puzzleSetOf(id)?.generator ?? [])).toEqual([2, 2, 2]);
  for (const id of homework.lessons)
    expect(existsSync(new URL(`../../../src/lessons/${id}`, import.meta.url)), id).toBe(true);
  const bundled = globSync('*', { cwd: new URL('../../../../crate/exercises', import.meta.url) }).map(
    (name) => ({
      id: name.slice(3),
    }),
  );
  const exercises = homework.exercises.filter((task) => puzzleSetOf(idOfExercise(task)) === null);
  expect(bundled).toEqual(expect.arrayContaining(exercises));
  expect(idsOfTasks(homework).reduce((sum, id) => sum + pointsOf(homework.points, id), 0)).toBe(100);
});
