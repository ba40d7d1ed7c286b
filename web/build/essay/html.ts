/** The HTML that the essay, the glossary and the lecture share. */
import { escaped } from '../../src/files/xml.ts';
import { POLICY } from '../config/content-security-policy.ts';
import { previewTags } from '../site/about.ts';
import { headerHtml } from '../site/header.ts';
import { WORDS, type Words } from '../../src/essay/words.ts';
import { ESSAY_LINK, LECTURE_LINK, LECTURE_NOTES_LINK } from '../../src/state/learner/essay.ts';
import { CHINESE, type Language } from '../../src/state/browser/language.ts';
import { withNamesUntranslated } from '../../translations/names.ts';
import { alternateLinks, languageSwitch, withLinksIn } from '../../translations/pages.ts';
import chineseScene from '../../translations/zh/scene.json';
import chineseWords from '../../translations/zh/words.json';
import { diagramHtml } from './diagrams.ts';
import type { Block, Question } from './text.ts';

/** The addresses of the script and its styles. The development server has no file of styles. */
export interface Assets {
  script: string;
  style?: string;
}

export const THEME_SCRIPT = 'theme.js';

export const wordsIn = (language: Language): Words =>
  language === CHINESE ? { ...chineseWords, scene: { ...WORDS.scene, ...chineseScene } } : WORDS;

const jsonInHtml = (value: unknown): string => JSON.stringify(value).replaceAll('<', '\\u003c');

export interface Page {
  /** For a page that has a translation: the name of its English file, and the language of this version. */
  file?: string;
  language?: Language;
  name: 'essay' | 'glossary' | 'lecture' | 'notes';
  title: string;
  description: string;
  body: string;
}

export function documentOf(page: Page, { script, style }: Assets): string {
  const { file = '', language = 'en', name, title, description, body } = page;
  const words = wordsIn(language);
  const built = `<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<link rel="stylesheet" href="${style ?? ''}">`;
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
${style === undefined ? '' : built}
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
${previewTags(`${title} · ${words.site}`, description.replace(/<[^>]*>/g, '').trim())}
<title>${escaped(title)} · ${words.site}</title>
<link rel="icon" href="favicon.svg" type="image/svg+xml">
${alternateLinks(file)}
${language === 'en' ? '' : `<script type="application/json" id="words">${jsonInHtml(words)}</script>`}
<script src="${THEME_SCRIPT}"></script>
<script type="module" src="./${script}"></script>
</head>
<body data-page="${name}">
${withLinksIn(language, body.replace(/<main\b.*<\/main>/s, withNamesUntranslated))}
</body>
</html>
`;
}

export function siteHeader(file: string, language: Language = 'en'): string {
  const words = wordsIn(language);
  const pages = `<a href="${ESSAY_LINK}">${words.essay}</a><a href="glossary.html">${words.glossary}</a><a href="${LECTURE_NOTES_LINK}">${words.lecture}</a>`;
  return headerHtml({
    root: '',
    language,
    current: file === LECTURE_LINK || file === LECTURE_NOTES_LINK ? 'teach' : 'learn',
    skipLink: `<a class="skip" href="#text">${words.skip}</a>`,
    links: pages + languageSwitch(file, language),
  });
}

export const blockHtml = (block: Block): string => blockHtmlIn(WORDS, block);

export function blockHtmlIn(words: Words, block: Block): string {
  switch (block.kind) {
    case 'prose':
      return block.html;
    case 'rule':
      return `<p class="rule"><strong class="label">${words.rule} ${block.number}</strong> ${block.html}</p>`;
    case 'question':
      return questionHtml(words, block.question);
    case 'figure': {
      const json = jsonInHtml(block.text);
      const title = escaped(block.text.title);
      return `<figure class="simulation" id="figure-${block.text.id}" aria-label="${title}"><script type="application/json">${json}</script><noscript><p>${title}${words.period}${words.needsScript}</p></noscript></figure>`;
    }
    case 'diagram':
      return diagramHtml(block.id, block.fields);
    case 'challenge':
      return challengeHtml(words, block);
    case 'slide':
      return '';
  }
}

function challengeHtml(words: Words, { id, fields }: Block & { kind: 'challenge' }): string {
  const title = escaped(fields.get('title')!);
  const task = `<p class="figure-title">${title}</p><p>${escaped(fields.get('goal')!)}</p>`;
  return `<figure class="challenge" id="challenge-${id}" aria-label="${title}">
<script type="application/json">${jsonInHtml({ id, ...Object.fromEntries(fields) })}</script>
<div class="on-screen"><div class="figure-view">${task}<p role="status"><noscript>${words.needsScript}</noscript></p></div></div>
<div class="on-paper">${task}</div>
</figure>`;
}

export const answerOf = ({ choices }: Question): string => choices.find(({ isRight }) => isRight)!.html;

/** `recap` replaces the picture of a figure's prediction. */
export function questionHtml(words: Words, question: Question, recap = ''): string {
  const anchor = question.id ? ` id="question-${question.id}"` : '';
  const [classes, label] = recap
    ? ['question from-figure', words.course.fromFigure]
    : ['question', words.question];
  const buttons = question.choices.map(
    ({ html, isRight }) => `<button aria-pressed="false"${isRight ? ' data-right' : ''}>${html}</button>`,
  );
  return `<div class="${classes}" role="group" aria-label="${words.question}">
<p class="ask"${anchor}><strong class="label">${label}</strong> ${recap} <span>${question.ask}</span></p>
<div class="choices">${buttons.join('')}</div>
<div aria-live="polite"><p class="why"><strong class="verdict"></strong><strong class="answer">${words.answer}${words.colon}${answerOf(question)}${words.period}</strong>${question.why}</p></div>
</div>`;
}

/** Five logs that agree at the start and trail off: the picture above the essay's title, and on the first slide. */
export function emblem(): string {
  const terms = [1, 1, 1, 2, 2, 3, 3, 3, 3, 4, 5, 5, 5, 6, 6, 6, 6, 6];
  const lengths = [18, 15, 17, 11, 14];
  const committed = 15;
  const cells = lengths.flatMap((length, row) =>
    terms.slice(0, length).map((term, column) => {
      const paint =
        column < committed
          ? `fill="var(--term-${term})"`
          : `fill="none" stroke="var(--term-${term}-line)" stroke-dasharray="3.5 2.5"`;
      return `<rect x="${column * 36 + 1}" y="${row * 22 + 1}" width="31" height="17" rx="4" ${paint}/>`;
    }),
  );
  return `<svg class="emblem" viewBox="0 0 646 108" aria-hidden="true">${cells.join('')}</svg>`;
}
