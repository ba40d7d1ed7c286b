/** The Chinese pages keep up with the English ones. CONTRIBUTING.md says how to update them. */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { essayFiles } from '../../../build/essay/pages.ts';
import { manualFiles } from '../../../build/manual/pages';
import { WORDS } from '../../../src/essay/words';
import { CHINESE, preferredLanguage } from '../../../src/state/browser/language';
import { linkIn, readText, TRANSLATED } from '../../../translations/pages';
import chineseScene from '../../../translations/zh/scene.json';
import chineseWords from '../../../translations/zh/words.json';

const DIGESTS = new URL('../../../translations/zh/translated-from.json', import.meta.url);

/** Commands, their output and diffs are not translated. */
const CODE = /^```(?:sh|text|diff)\n[^]*?^```/gm;

const files = new Map([
  ...manualFiles(new Uint8Array()),
  ...(await essayFiles({ script: 'essay.js', style: 'essay.css' })),
]);
const { notes: _notes, slides: _slides, scene: englishScene, ...englishWords } = WORDS;

/** Rewrapping a paragraph does not change it. */
const digestOf = (text: string): string =>
  createHash('sha256').update(text.replace(/\s+/g, ' ').trim()).digest('hex').slice(0, 8);

test('no English text has changed since it was translated', () => {
  const digests: Record<string, string> = {};
  for (const source of TRANSLATED.keys()) {
    for (const section of readText(source, 'en').replace(CODE, '').split(/^#+ /m).slice(1))
      digests[`${basename(source)}: ${section.split(/ \{#|\n/)[0]!}`] = digestOf(section);
  }
  for (const [key, words] of Object.entries(englishWords))
    digests[`words.json: ${key}`] = digestOf(JSON.stringify(words));
  // Not RECORD, which people set to update generated files without translating anything.
  if (process.env['TRANSLATED']) writeFileSync(DIGESTS, `${JSON.stringify(digests, null, 2)}\n`);
  const recorded = JSON.parse(readFileSync(DIGESTS, 'utf8')) as Record<string, string>;
  const changed = Object.keys({ ...recorded, ...digests }).filter((key) => recorded[key] !== digests[key]);
  expect(changed, 'update these in web/translations/zh, then run this test with TRANSLATED=1').toEqual([]);
});

test.for([...TRANSLATED.keys()])(
  '%s has the same links, code, captions and right answers in Chinese',
  (source) => {
    const [english, chinese] = [readText(source, 'en'), readText(source, CHINESE)];
    const blockKeys = (text: string) =>
      text
        .match(/^```(figure|diagram|challenge|question)[^]*?^```/gm)
        ?.map((block) => block.replace(/: .*/g, ''));
    const references = (text: string) =>
      new Set(text.replace(CODE, '').match(/\]\(.*?\)|`[^`\n]+`|§[\d.]*\d/g));
    expect(chinese.match(CODE)).toEqual(english.match(CODE));
    expect(blockKeys(chinese)).toEqual(blockKeys(english));
    expect(references(chinese)).toEqual(references(english));
  },
);

test('the words in the figures have the same keys and placeholders in Chinese', () => {
  const skeleton = (words: object) => JSON.stringify(words).match(/"[\w-]+":|\{\w+\}/g);
  expect(skeleton(chineseWords)).toEqual(skeleton(englishWords));
  // Some of the scene's words appear only in the playground, which is not translated.
  expect(skeleton({ ...englishScene, ...chineseScene })).toEqual(skeleton(englishScene));
});

test.for([...TRANSLATED.values()])(
  '%s has a Chinese page with its anchors, a note and a way back',
  (file) => {
    const [english, chinese] = [files.get(file) as string, files.get(linkIn(CHINESE, file)) as string];
    const anchors = (html: string) => html.slice(html.indexOf('<body')).match(/ id="[^"]*"/g);
    expect(anchors(chinese)).toEqual(anchors(english));
    expect(chinese).toContain('<html lang="zh-Hans">');
    expect(chinese).toContain('本页由 AI 模型翻译');
    expect(chinese).toContain(`href="${file}?lang=en"`);
    // Markdown leaves bold unrendered between Chinese punctuation and a letter.
    expect(chinese).not.toMatch(/\*\*|\{#|glossary\.html#/);
  },
);

test.for([
  ['zh-CN zh en', CHINESE],
  ['zh', CHINESE],
  ['ja zh-Hans-HK en', CHINESE],
  ['en-US zh-CN', 'en'],
  ['zh-TW zh', 'en'],
  ['de', 'en'],
] as const)('a browser that asks for "%s" gets %s', ([tags, language]) => {
  expect(preferredLanguage(tags.split(' '))).toBe(language);
});
