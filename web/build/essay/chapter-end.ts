/** What the build adds to each section of the essay: its figures' questions, its cases and puzzle, what is left, its lines of the rules, Next, and optional practice. */
import { escaped } from '../../src/files/xml.ts';
import type { Words } from '../../src/essay/words.ts';
import { CLOSING_PUZZLES } from '../../src/puzzles/practice/closing.ts';
import { ideasOf } from '../../src/replica/branches.ts';
import { PRACTICE_PREFIX, verbOf, withPage } from '../../src/site/activity.ts';
import { practiceOf } from '../../src/site/catalog.ts';
import { DESTINATIONS } from '../../src/site/destinations.ts';
import { linesOfChapter } from '../../src/site/rule-lines.ts';
import { chapterNumber } from '../../src/state/learner/essay.ts';
import type { Language } from '../../src/state/browser/language.ts';
import { filled } from '../../src/ui/filled.ts';
import { blockHtmlIn, questionHtml, wordsIn } from './html.ts';
import { blocksOf, isOptionalLevel, tasksOf, type Section } from './text.ts';

const RULES_LINK = withPage(DESTINATIONS.rules.address);

/** The last section has no `next`, and leads to the rules. */
export function chapterEnd(section: Section, next: Section | undefined, language: Language): string {
  const chapter = section.id;
  const words = wordsIn(language);
  const nextLabel = words.next + words.colon + escaped(next?.title ?? words.course.rules);

  if (!next) {
    return `<p class="on-screen"><a class="button primary next-activity" href="${RULES_LINK}"><span>${nextLabel}</span></a></p>`;
  }

  const count = linesOfChapter(chapter).length;
  const newLines = filled(count === 1 ? words.course.newLine : words.course.newLines, { count });

  return `${predictionsHtml(section, words)}${casesHtml(chapter, words)}${puzzleHtml(chapter, words)}
<div class="chapter-end on-screen" data-tasks="${escaped(JSON.stringify(tasksOf(section)))}">
<div class="chapter-status"></div>
<a class="chapter-rules" href="${RULES_LINK}.${chapter}">${newLines}</a>
<a class="button next-activity" href="#${next.id}">${nextLabel}</a>
</div>
${practiceList(section, words)}`;
}

/** The predictions that count, without their figures. The script shows those that are still open. */
function predictionsHtml(section: Section, words: Words): string {
  const predictions = blocksOf([section], 'figure').flatMap(({ text }) => text.prediction ?? []);
  const counted = predictions.filter(({ id }) => id);
  return counted.map((prediction) => questionHtml(words, prediction, prediction.recap)).join('');
}

/** The script replaces what is on screen. On paper, and without a script, the task is only described. */
function casesHtml(chapter: string, { cases }: Words): string {
  if (ideasOf(chapterNumber(chapter)).length === 0) return '';

  const task = `<p class="figure-title">${cases.title}</p><p>${cases.task}</p>`;
  return `<figure class="cases" id="cases-${chapter}" aria-label="${cases.title}">
<div class="on-screen"><div class="figure-view">${task}<p role="status"><noscript>${cases.needsScript}</noscript></p></div></div>
<div class="on-paper">${task}<p>${cases.onPaper}</p></div>
</figure>
`;
}

function puzzleHtml(chapter: string, { puzzle }: Words): string {
  const question = CLOSING_PUZZLES[chapter]?.question;
  if (!question) return '';

  const title = `<p class="figure-title">${puzzle.titles[question]}</p>`;
  return `<figure class="closing-puzzle" id="puzzle-${chapter}" aria-label="${puzzle.titles[question]}">
<div class="on-screen"><div class="figure-view">${title}<p role="status"><noscript>${puzzle.onPaper}</noscript></p></div></div>
<div class="on-paper">${title}<p>${puzzle.onPaper}</p></div>
</figure>
`;
}

function practiceList({ id: chapter, blocks }: Section, words: Words): string {
  const practice = practiceOf(chapter);
  if (practice.length === 0) return '';

  const suggested = practice.filter(({ isSuggested }) => isSuggested);
  const items = suggested.map((activity) => {
    const link = `<a href="${withPage(activity.address)}">${escaped(activity.title)}</a>`;
    return `<li lang="en">${link} · ${verbOf(activity)}, ${activity.minutes} min</li>`;
  });

  const levels = blocks
    .filter(isOptionalLevel)
    .map((level) => `<p>${escaped(level.fields.get('optional')!)}</p>${blockHtmlIn(words, level)}`);

  return `<details class="chapter-practice on-screen">
<summary>${words.course.practice}</summary>
<ul>${items.join('')}<li><a href="index.html#learn.${PRACTICE_PREFIX}${chapter}">${words.course.morePractice}</a></li></ul>
${levels.join('')}</details>`;
}
