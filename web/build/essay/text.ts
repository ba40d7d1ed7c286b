/**
 * Reads the texts in `src/essay/text`. They are Markdown with a few additions:
 *
 * - A `##` heading starts a section, and may end in its anchor: `{#log}`.
 * - A quotation is one of the essay's rules.
 * - A fenced block `figure ID`, `diagram ID`, `challenge ID`, `question` or `slide` has lines of the form `key: text`.
 * - A figure with a prediction has the lines of a question too, with `given` and perhaps `recap`.
 * - A question with an `id` counts for its chapter's mark. Never reuse an ID: `elections.1`, `log.1`, `commit.1`,
 *   `election-restriction.1` and `figure-8.1` are in stored progress, although no question has them now.
 * - A challenge with the line `optional` moves to its chapter's optional practice, and that line introduces it.
 */
import { readFileSync } from 'node:fs';
import { Marked, type MarkedToken } from 'marked';
import { escaped } from '../../src/files/xml.ts';
import type { FigureText, Question } from '../../src/essay/words.ts';
import type { ChapterTask } from '../../src/site/activity.ts';
import type { Language } from '../../src/state/browser/language.ts';
import { glossaryOf } from '../../src/ui/glossary-entries.ts';
import { linkIn, readText, withTermsMarked } from '../../translations/pages.ts';

export type { Question };

/** All texts in blocks are HTML. */
export type Block =
  | { kind: 'prose'; html: string }
  | { kind: 'rule'; html: string; number: number; figure: string }
  | { kind: 'figure'; text: FigureText }
  | { kind: 'diagram'; id: string; fields: Map<string, string> }
  | { kind: 'challenge'; id: string; fields: Map<string, string> }
  | { kind: 'question'; question: Question }
  | { kind: 'slide'; fields: Map<string, string> };

export interface Section {
  id: string;
  title: string;
  blocks: Block[];
}

export interface Document {
  /** The `#` heading and what follows it. */
  head: Section;
  sections: Section[];
}

export const readSource = (path: string): string =>
  readFileSync(new URL(`../../src/${path}`, import.meta.url), 'utf8');

export const readGlossary = (language: Language = 'en') =>
  glossaryOf(readText('src/ui/glossary.md', language));

/** Typewriter quotes become typographic ones, so that the texts are easy to type. "term 2" stays on one line. */
export const curled = (text: string): string =>
  text
    .replace(/(^|[\s(])"(?=\S)/g, '$1“')
    .replace(/\b(term|index|entry) (?=\d)/gi, '$1\u00a0')
    .replace(/(任期|索引|条目) (?=\d)/g, '$1\u00a0')
    .replaceAll('"', '”')
    .replaceAll("'", '’');

const marked = new Marked({
  walkTokens(any) {
    const token = any as MarkedToken;
    if (token.type === 'text') token.text = curled(token.text);
  },
  hooks: { postprocess: withTermsMarked },
  renderer: {
    html: ({ text }) => escaped(text),
    link({ href, tokens }) {
      const label = this.parser.parseInline(tokens);
      if (!href.startsWith('glossary')) return `<a href="${escaped(href)}">${label}</a>`;
      return `<a class="term" href="${escaped(href)}">${label}</a>`;
    },
  },
});

export const inline = (markdown: string): string => marked.parseInline(markdown, { async: false });

export function readDocument(name: string, language: Language = 'en'): Document {
  // Captions end up in JSON, where the page's links are not rewritten.
  const markdown = readText(`src/essay/text/${name}.md`, language).replace(/(?<=\]\()[^)]+/g, (link) =>
    linkIn(language, link),
  );
  const sections: Section[] = [];
  let rules = 0;
  let figure = '';
  for (const token of marked.lexer(markdown) as MarkedToken[]) {
    if (token.type === 'space') continue;
    if (token.type === 'heading' && token.depth <= 2) {
      const [, title, id = ''] = /^(.*?)(?: \{#([\w-]+)\})?$/.exec(token.text)!;
      sections.push({ id, title: curled(title!), blocks: [] });
      continue;
    }
    const { blocks } = sections.at(-1)!;
    if (token.type === 'code') {
      const block = fencedBlock(token.lang ?? '', token.text);
      if (block.kind === 'figure') figure = block.text.id;
      blocks.push(block);
    } else if (token.type === 'blockquote') {
      blocks.push({ kind: 'rule', html: inline(token.text), number: ++rules, figure });
    } else {
      blocks.push({ kind: 'prose', html: marked.parse(token.raw, { async: false }) });
    }
  }
  return { head: sections[0]!, sections: sections.slice(1) };
}

function fencedBlock(info: string, body: string): Block {
  const lines = body.split('\n').map((line): [string, string] => {
    const found = /^([a-z -]+): (.+)$/.exec(line);
    if (!found) throw new Error(`in the block "${info}", this line is not "key: text": ${line}`);
    return [found[1]!, found[2]!];
  });
  const [kind, id = ''] = info.split(' ');
  if (kind === 'figure') return { kind, text: figureText(id, lines) };
  if (kind === 'diagram' || kind === 'challenge')
    return { kind, id, fields: new Map(lines.map(([key, text]) => [key, curled(text)])) };
  if (kind === 'slide') return { kind, fields: new Map(lines) };
  if (kind !== 'question') throw new Error(`"${info}" is not a kind of block`);
  return { kind, question: questionOf(lines) };
}

function questionOf(lines: [string, string][]): Question {
  const fields = new Map(lines);
  const choices = lines
    .filter(([key]) => key === 'yes' || key === 'no')
    .map(([key, text]) => ({ html: inline(text), isRight: key === 'yes' }));

  const question: Question = { ask: inline(fields.get('ask')!), choices, why: inline(fields.get('why')!) };
  if (fields.has('id')) question.id = fields.get('id')!;
  return question;
}

const PREDICTION_KEYS = ['id', 'given', 'recap', 'ask', 'yes', 'no', 'why'];

function figureText(id: string, lines: [string, string][]): FigureText {
  const text: FigureText = { id, title: '', buttons: {}, captions: {} };
  for (const [key, value] of lines) {
    if (key === 'title' || key === 'rule') text[key] = curled(value);
    else if (key.endsWith(' button')) text.buttons[key.replace(' button', '')] = curled(value);
    else if (!PREDICTION_KEYS.includes(key)) text.captions[key] = inline(value);
  }

  const { given, recap } = Object.fromEntries(lines);
  if (given) {
    text.prediction = { ...questionOf(lines), given: inline(given) };
    if (recap) text.prediction.recap = inline(recap);
  }
  return text;
}

/** The blocks of one kind. */
export const blocksOf = <Kind extends Block['kind']>(sections: Section[], kind: Kind) =>
  sections
    .flatMap(({ blocks }) => blocks)
    .filter((block): block is Block & { kind: Kind } => block.kind === kind);

export const isOptionalLevel = (block: Block): block is Block & { kind: 'challenge' } =>
  block.kind === 'challenge' && block.fields.has('optional');

/** The questions whose answers are stored, in reading order. Each can be asked without its figure. */
export function questionsOf({ blocks }: Pick<Section, 'blocks'>): Required<Question>[] {
  return blocks.flatMap((block) => {
    if (block.kind === 'question') return { ...block.question, id: block.question.id! };
    if (block.kind !== 'figure' || !block.text.prediction?.id) return [];

    const { id, recap, ask, choices, why } = block.text.prediction;
    return { id, ask: `${recap!} ${ask}`, choices, why };
  });
}

export function tasksOf({ blocks }: Section): ChapterTask[] {
  return blocks.flatMap((block): ChapterTask[] => {
    if (block.kind !== 'challenge')
      return questionsOf({ blocks: [block] }).map(({ id }) => ({ kind: 'question', id }));

    return block.fields.has('optional') ? [] : [{ kind: 'level', id: block.id }];
  });
}
