/** The course in pieces that are short enough to show whole, and long enough to answer a question. */
import { lessonOf, type Checks } from '../../src/lessons/lesson/lesson.ts';
import { addressOf, withPage, type Activity } from '../../src/site/activity.ts';
import { DESTINATIONS } from '../../src/site/destinations.ts';
import type { Entry } from '../../src/site/search.ts';
import type { Language } from '../../src/state/browser/language.ts';
import { linkIn } from '../../translations/pages.ts';
import { answerOf, wordsIn } from '../essay/html.ts';
import { paragraphId } from '../essay/paragraphs.ts';
import {
  blocksOf,
  inline,
  questionsOf,
  readDocument,
  readGlossary,
  readSource,
  type Block,
  type Section,
} from '../essay/text.ts';
import { runsOfAnswer } from './glossary-runs.ts';
import { RULE_COLUMNS } from './rule-card.ts';

/** A lead-in only poses a problem, and a lesson's explanation speaks of a run that the reader does not see. */
const WEIGHTS = { leadIn: 0.5, lesson: 0.6, rules: 0.85 };

/** A shorter paragraph says little by itself. In bytes, because a Chinese character says more than a letter. */
const SHORT_PARAGRAPH = 170;

/** A passage is about its rule, or else about the question with which it starts. */
const OPENING_QUESTION = /^[^.。?？]+[?？](?=.)/;

const OPEN_WITH_FLAWED_DESIGN = new Set(['copies', 'failover']);

const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': '’' };

const textOf = (html: string): string =>
  html
    .replace(/<[^>]*>/g, '')
    .replace(/&(#?\w+);/g, (entity, name: string) => ENTITIES[name] ?? entity)
    .replace(/\s+/g, ' ')
    .trim();

const isShort = (text: string): boolean => Buffer.byteLength(text) < SHORT_PARAGRAPH;

const isText = (block: Block | undefined) => block?.kind === 'prose' || block?.kind === 'rule';

/** A rule stays with the paragraph that explains it, and a short paragraph with the next one. */
function paragraphsOf({ id, blocks }: Section): { anchor: string; text: string }[] {
  const paragraphs: { anchor: string; text: string }[] = [];
  let isAfterRule = false;

  for (const [nth, block] of blocks.entries()) {
    if (!isText(block)) continue;

    const before = blocks[nth - 1];
    const last = paragraphs.at(-1);
    const continues = last && isText(before) && (before.kind === 'rule' || isShort(last.text));
    const opensSubject = block.html.startsWith('<p><strong>');

    // The rule's own paragraph may only ask why, and leave the answer until after a figure.
    const answersLast = last && isAfterRule && /[?？]$/.test(last.text);
    isAfterRule = before?.kind === 'rule';

    if ((continues && !opensSubject) || answersLast) last.text += ` ${textOf(block.html)}`;
    else paragraphs.push({ anchor: id ? paragraphId(id, nth) : 'text', text: textOf(block.html) });
  }
  return paragraphs;
}

export function essayPassages(language: Language): Entry[] {
  const { head, sections } = readDocument('essay', language);
  const rules = blocksOf(sections, 'rule').map(({ html }) => textOf(html));
  const { period, beforeRaft } = wordsIn(language);

  return [head, ...sections].flatMap((section) => {
    const questions = questionsOf(section).map((question) => {
      // A question that a figure asks has no paragraph.
      const nth = section.blocks.findIndex(
        (block) => block.kind === 'question' && block.question.id === question.id,
      );
      const figure = blocksOf([section], 'figure').find(({ text }) => text.prediction?.id === question.id);
      return {
        anchor: figure ? `figure-${figure.text.id}` : paragraphId(section.id, nth),
        text: textOf(`${question.ask} ${answerOf(question)}${period}${question.why}`),
      };
    });

    // Out of context, a design that the chapter goes on to break would pass for Raft.
    const paragraphs = paragraphsOf(section);
    const flawed = OPEN_WITH_FLAWED_DESIGN.has(section.id) ? paragraphs[0] : undefined;

    return [...paragraphs, ...questions].map(({ anchor, text }) => ({
      id: linkIn(language, addressOf('read', anchor)),
      title: anchor === flawed?.anchor ? beforeRaft : head.title,
      heading: section.title,
      text,
      keywords: rules.find((rule) => text.includes(rule)) ?? OPENING_QUESTION.exec(text)?.[0] ?? '',
      isPassage: true,
      ...(isShort(text) && /[?？]$/.test(text) && { weight: WEIGHTS.leadIn }),
    }));
  });
}

export function glossaryPassages(language: Language): Entry[] {
  return [...readGlossary(language).values()].flatMap(({ id, term, questions }) =>
    questions.map(({ question, answer }, nth) => ({
      id: linkIn(language, `glossary.html#${paragraphId(id, nth)}`),
      title: wordsIn(language).glossary,
      heading: term,
      text: `${question} ${answer}`,
      keywords: question,
      runs: runsOfAnswer(id, nth),
      isPassage: true,
    })),
  );
}

export function lessonPassages({ id, title, address }: Activity): Entry[] {
  const checks = JSON.parse(readSource(`lessons/${id}/checks.json`)) as Checks;
  const { steps } = lessonOf(id, readSource(`lessons/${id}/text.md`), '', checks);

  return steps.flatMap(({ title: heading, reveal, extra }, nth) => {
    const step = {
      id: withPage(`${address}.${nth + 1}`),
      title: `Lesson: ${title}`,
      heading,
      isPassage: true,
    };

    // A bare "Yes" answers the lesson's question, which may be the opposite of the typed one.
    const explanation = textOf(inline(reveal)).replace(/^(Yes|No)\. /, '');
    const passages: Entry[] = explanation ? [{ ...step, text: explanation, weight: WEIGHTS.lesson }] : [];
    if (extra)
      passages.push({
        ...step,
        text: textOf(inline(`${extra.question} ${extra.answer}`)),
        keywords: extra.question,
      });
    return passages;
  });
}

export function rulePassages(): Entry[] {
  return RULE_COLUMNS.flat().flatMap((box) =>
    box.groups.map(({ title, lines }) => {
      const sentences = lines.map(({ field, sentence }) => (field ? `${field}: ${sentence}` : sentence));
      return {
        id: withPage(`${DESTINATIONS.rules.address}.${lines[0]!.name}`),
        title: DESTINATIONS.rules.title,
        heading: box.title,
        text: `${title}: ${sentences.join(' ').replaceAll('`', '')}`,
        weight: WEIGHTS.rules,
        isPassage: true,
      };
    }),
  );
}
