/**
 * The lecture's slides, its notes and its homework.
 *
 * Each section of `lecture.md` is one part of the lecture. Its `slide` block gives the minutes, and names a figure
 * and a chapter's question from the essay. What precedes that block is a slide, and what follows it are the notes.
 * A part may instead have a `question` block of its own.
 *
 * `begins: 2` marks where the second of the course's three parts begins, and `homework: 2` adds a slide with its
 * homework. A `break` belongs to none of the three.
 *
 * Teachers link to slides by number. So a diagram, a homework, and the slides of a `lettered` part up to its question,
 * are numbered like 14a and leave the others' numbers alone.
 */
import { escaped } from '../../src/files/xml.ts';
import { FIGURES } from '../../src/essay/figures/figures.ts';
import { captionOf, filled, WORDS, type FigureText } from '../../src/essay/words.ts';
import { assignmentFragment } from '../../src/share/assignment-link.ts';
import { LECTURE_HOMEWORK, PART_HOMEWORKS } from '../../src/grading/ready-homework.ts';
import type { Assignment } from '../../src/share/assignment.ts';
import { tasksOf } from '../../src/teach/ready/homework-tasks.ts';
import { LECTURE_LINK, LECTURE_NOTES_LINK } from '../../src/state/learner/essay.ts';
import { answerOf, blockHtml, documentOf, emblem, siteHeader, type Assets } from './html.ts';
import { blocksOf, readDocument, type Block, type Document, type Section } from './text.ts';

export interface LecturePart {
  title: string;
  minutes: number;
  isLettered: boolean;
  isBreak: boolean;
  /** The number of the course's part that begins here. */
  begins: number | undefined;
  /** The number of the homework that follows. */
  homework: number | undefined;
  /** HTML; empty if the part begins with its figure. */
  opening: string;
  figure: (Block & { kind: 'figure' }) | undefined;
  diagram: (Block & { kind: 'diagram' }) | undefined;
  rule: (Block & { kind: 'rule' }) | undefined;
  question: (Block & { kind: 'question' }) | undefined;
  notes: string;
}

export function partOf({ title, blocks }: Section, essay: Document): LecturePart {
  const at = blocks.findIndex(({ kind }) => kind === 'slide');
  const block = blocks[at];
  if (block?.kind !== 'slide') throw new Error(`the lecture's part "${title}" has no slide block`);
  const { fields } = block;
  const figure = blocksOf(essay.sections, 'figure').find(({ text }) => text.id === fields.get('figure'));
  const chapter = essay.sections.filter(({ id }) => id === fields.get('question'));
  const [question] = blocksOf(chapter, 'question');
  if (fields.has('figure') !== Boolean(figure) || fields.has('question') !== Boolean(question)) {
    throw new Error(`the lecture's part "${title}" names a figure or question that the essay lacks`);
  }

  const numberIn = (field: string) => (fields.has(field) ? Number(fields.get(field)) : undefined);
  return {
    title,
    minutes: Number(fields.get('minutes')),
    isLettered: fields.has('lettered'),
    isBreak: fields.has('break'),
    begins: numberIn('begins'),
    homework: numberIn('homework'),
    opening: blocks.slice(0, at).map(blockHtml).join(''),
    figure,
    diagram: blocksOf(essay.sections, 'diagram').find(({ id }) => id === fields.get('diagram')),
    rule: blocksOf(essay.sections, 'rule').find((rule) => rule.figure === figure?.text.id),
    question: question ?? blocks.find((one) => one.kind === 'question'),
    notes: blocks
      .slice(at + 1)
      .filter(({ kind }) => kind !== 'question')
      .map(blockHtml)
      .join(''),
  };
}

interface Slide {
  part: LecturePart;
  title: string;
  kind: string;
  html: string;
}

type NumberedSlide = Slide & { number: string };

function numbered(slides: Slide[]): NumberedSlide[] {
  // The first slide is the title.
  let number = 1;
  let letters = 0;
  return slides.map((slide) => {
    const isAlwaysLettered = slide.kind === 'with-diagram' || slide.kind === 'with-homework';
    if (isAlwaysLettered || (slide.part.isLettered && slide.kind !== 'with-question'))
      return { ...slide, number: `${number}${'abcdefgh'.charAt(letters++)}` };
    letters = 0;
    return { ...slide, number: String(++number) };
  });
}

const slideHtml = ({ title, kind, html, number }: NumberedSlide): string =>
  `<section class="slide ${kind}" data-number="${number}" hidden><h1>${escaped(title)}</h1>${html}</section>`;

function slidesOf(part: LecturePart): Slide[] {
  const { opening, figure, rule, diagram, question } = part;
  const slide = (kind: string, html: string): Slide => ({ part, title: part.title, kind, html });
  const slides: Slide[] = [];
  if (opening) slides.push(slide('with-text', opening));
  if (figure) slides.push(slide('with-figure', blockHtml(figure)));
  if (rule) slides.push(slide('with-rule', blockHtml(rule)));
  if (diagram) slides.push(slide('with-diagram', blockHtml(diagram)));
  if (question) slides.push(slide('with-question', blockHtml(question)));
  if (part.homework) slides.push(homeworkSlide(part, part.homework));
  return slides;
}

function homeworkSlide(part: LecturePart, number: number): Slide {
  const homework = PART_HOMEWORKS[number - 1]!;
  const tasks = tasksOf(homework).map(({ title }) => `<li>${escaped(title)}</li>`);
  const link = `<a href="homework-${number}">${filled(WORDS.slides.partHomework, { part: number })}</a>`;
  return {
    part,
    title: homework.title,
    kind: 'with-homework',
    html: `<ul>${tasks.join('')}</ul><p>${link}</p>`,
  };
}

/** What each click shows, for the teacher. */
function clicksHtml(text: FigureText): string {
  const { pause, harm } = FIGURES[text.id]!;
  const items = Object.entries(text.buttons).map(([id, button]) => {
    const [off, on] = [captionOf(text, id, 'off'), captionOf(text, id, 'on')];
    const result = off === on ? on : `${off} <em>${WORDS.figure.ruleOn}:</em> ${on}`;
    const click = `<strong>${escaped(button)}.</strong> ${result}`;
    if (pause?.step !== id) return `<li>${click}</li>`;

    const { given, ask, why } = text.prediction!;
    const cue = harm && pause.variant === 'on' ? WORDS.slides.predictWithRule : WORDS.figure.predict;
    return `<li>${click} <span class="cue">${cue}: ${given} ${ask}</span> ${why}</li>`;
  });
  return `<ol class="clicks">${items.join('')}</ol>`;
}

const clock = (minutes: number): string =>
  `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;

function notesHtml(parts: LecturePart[], deck: NumberedSlide[]): string {
  let start = 0;
  return parts
    .map((part) => {
      const { title, minutes, figure, rule, question, notes } = part;
      const slide = deck.find((one) => one.part === part)!.number;
      const asked = question?.question;
      const html = `<section class="part"${part.begins ? ` id="part-${part.begins}"` : ''}>
<p class="timing"><strong>${clock(start)}</strong> <span>${filled(WORDS.slides.minutes, { minutes })}</span> <a href="${LECTURE_LINK}#${slide}">${filled(WORDS.slides.slide, { slide })}</a></p>
<div><h2>${escaped(title)}</h2>${notes}${figure ? clicksHtml(figure.text) : ''}${rule ? blockHtml(rule) : ''}
${asked ? `<p><span class="cue">${asked.ask}</span> <strong>${answerOf(asked)}.</strong> ${asked.why}</p>` : ''}</div>
</section>`;
      start += minutes;
      return html;
    })
    .join('\n');
}

/** `deck` has every slide but the title. */
export function readLecture(essay: Document) {
  const { head, sections } = readDocument('lecture');
  const parts = sections.map((section) => partOf(section, essay));
  return { head, parts, deck: numbered(parts.flatMap(slidesOf)) };
}

const linkTo = async (homework: Assignment): Promise<string> =>
  `index.html${await assignmentFragment(homework)}`;

export async function lectureFiles(essay: Document, assets: Assets): Promise<[string, string][]> {
  const { head, parts, deck } = readLecture(essay);
  const [description = '', ...introduction] = head.blocks.map(blockHtml);
  const homeworkLink = await linkTo(LECTURE_HOMEWORK);
  const partLinks = await Promise.all(PART_HOMEWORKS.map(linkTo));
  const { slides: words } = WORDS;

  const slides = `${siteHeader(LECTURE_LINK)}
<main id="text" tabindex="-1">
<section class="slide with-title" data-number="1">${emblem()}<h1>${escaped(head.title)}</h1><p>${words.keys}</p></section>
${deck.map(slideHtml).join('\n')}
</main>
<footer class="slide-bar">
<a href="${LECTURE_NOTES_LINK}" target="_blank">${WORDS.notes}</a>
<a href="${homeworkLink}" target="_blank">${words.homework}</a>
<span class="slide-number"></span>
<button id="previous">${words.previous}</button><button id="next">${words.next}</button><button id="full-screen">${words.fullScreen}</button>
</footer>`;

  const notes = `${siteHeader(LECTURE_NOTES_LINK)}
<main id="text">
<header class="title"><h1>${WORDS.notes}</h1>${description}</header>
<p class="actions"><a class="button primary" href="${LECTURE_LINK}">${words.start}</a><a class="button" href="${homeworkLink}">${words.homework}</a><button id="print">${words.print}</button></p>
${introduction.join('\n')}
${notesHtml(parts, deck)}
</main>`;

  // The text links to the homeworks by these names.
  const linked = (html: string) =>
    html
      .replaceAll('href="homework"', `href="${homeworkLink}"`)
      .replace(/href="homework-(\d)"/g, (_, part: string) => `href="${partLinks[Number(part) - 1]!}"`);
  return [
    [
      LECTURE_LINK,
      documentOf({ name: 'lecture', title: head.title, description, body: linked(slides) }, assets),
    ],
    [
      LECTURE_NOTES_LINK,
      documentOf({ name: 'notes', title: WORDS.notes, description, body: linked(notes) }, assets),
    ],
  ];
}
