/** The files of the essay and its companions, by name. */
import { escaped } from '../../src/files/xml.ts';
import { ESSAY_LINK } from '../../src/state/learner/essay.ts';
import { THEME_KEY } from '../../src/state/browser/storage.ts';
import { CHINESE, type Language } from '../../src/state/browser/language.ts';
import { linkIn, translationNote } from '../../translations/pages.ts';
import { runsOfAnswer } from '../site/glossary-runs.ts';
import { chapterEnd } from './chapter-end.ts';
import {
  blockHtml,
  blockHtmlIn,
  documentOf,
  emblem,
  siteHeader,
  THEME_SCRIPT,
  wordsIn,
  type Assets,
  type Page,
} from './html.ts';
import { lectureFiles } from './lecture.ts';
import { withParagraphId } from './paragraphs.ts';
import { curled, isOptionalLevel, readDocument, readGlossary, type Block } from './text.ts';

const GLOSSARY_LINK = 'glossary.html';

/** A classic script runs before the first paint, so a page never shows in the wrong theme. */
const APPLY_THEME = `try {
  const theme = localStorage.getItem('${THEME_KEY}');
  if (theme !== null) document.documentElement.dataset.theme = theme;
} catch {}
`;

export async function essayFiles(assets: Assets): Promise<Map<string, string>> {
  const pagesIn = (language: Language): [string, string][] => [
    [linkIn(language, ESSAY_LINK), documentOf(essayPage(language), assets)],
    [linkIn(language, GLOSSARY_LINK), documentOf(glossaryPage(language), assets)],
  ];
  return new Map([
    [THEME_SCRIPT, APPLY_THEME],
    ...pagesIn('en'),
    ...pagesIn(CHINESE),
    ...(await lectureFiles(readDocument('essay'), assets)),
  ]);
}

function essayPage(language: Language): Page {
  const { head, sections } = readDocument('essay', language);
  const words = wordsIn(language);
  const htmlOf = (block: Block) => blockHtmlIn(words, block);
  const [subtitle = '', ...introduction] = head.blocks.map(htmlOf);
  const items = sections.map(({ id, title }) => `<li><a href="#${id}">${escaped(title)}</a></li>`);
  const chapters = sections.map((section, nth) => {
    const { id, title, blocks } = section;
    const text = blocks.map((block, at) =>
      isOptionalLevel(block) ? '' : withParagraphId(htmlOf(block), id, at),
    );
    return `<section id="${id}">
<h2><a href="#${id}">${escaped(title)}</a></h2>
${text.join('\n')}
${chapterEnd(section, sections[nth + 1], language)}
</section>`;
  });
  const body = `${siteHeader(ESSAY_LINK, language)}
<main id="text">
<header class="title">${emblem()}<h1>${escaped(head.title)}</h1>${subtitle}<p class="label">${words.readingTime}</p></header>
${translationNote(ESSAY_LINK, language)}
${introduction.join('\n')}
<nav class="contents" aria-label="${words.contents}"><ol>${items.join('')}</ol></nav>
${chapters.join('\n')}
</main>`;
  return { file: ESSAY_LINK, language, name: 'essay', title: head.title, description: subtitle, body };
}

function glossaryPage(language: Language): Page {
  const { sections } = readDocument('essay', language);
  const words = wordsIn(language);
  const english = readGlossary();
  const entries = [...readGlossary(language).values()].map(({ id, term, definition, questions }) => {
    const chapter = sections.find(({ blocks }) =>
      blocks
        .map(blockHtml)
        .join('')
        .includes(`${linkIn(language, GLOSSARY_LINK)}#${id}"`),
    );
    const link = chapter ? ` <a href="${ESSAY_LINK}#${chapter.id}">${escaped(chapter.title)}</a>` : '';
    const original = language === 'en' ? '' : ` <span lang="en">${escaped(english.get(id)!.term)}</span>`;
    const answers = questions.map(({ question, answer }, nth) => {
      const runs = runsOfAnswer(id, nth).map(
        ({ address, label }) =>
          ` <a class="answer-run" href="${address}" lang="en">${escaped(curled(label))}</a>`,
      );
      const html = `<p><b>${escaped(curled(question))}</b> ${escaped(curled(answer))}${runs.join('')}</p>`;
      return withParagraphId(html, id, nth);
    });
    return `<div id="${id}"><dt>${escaped(term)}${original}</dt><dd>${escaped(curled(definition))}${link}${answers.join('')}</dd></div>`;
  });
  const body = `${siteHeader(GLOSSARY_LINK, language)}
<main id="text">
<header class="title"><h1>${words.glossary}</h1><p>${words.aboutGlossary}</p></header>
${translationNote(GLOSSARY_LINK, language)}
<dl class="glossary">${entries.join('\n')}</dl>
</main>`;
  return {
    file: GLOSSARY_LINK,
    language,
    name: 'glossary',
    title: words.glossary,
    description: words.aboutGlossary,
    body,
  };
}
