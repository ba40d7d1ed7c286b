/** Everything that the site's search finds. Addresses are relative to the site's root. */
import { chineseManualEntries, manualEntries } from '../manual/pages.ts';
import { addressOf, kindNameOf, withPage, type Activity } from '../../src/site/activity.ts';
import { DESTINATIONS, STAGE_TOOLS, type Destination } from '../../src/site/destinations.ts';
import type { Entry } from '../../src/site/search.ts';
import { CHINESE, type Language } from '../../src/state/browser/language.ts';
import { ruleSentence } from '../../src/engine/words/rule-sentences.ts';
import { linkIn } from '../../translations/pages.ts';
import { ACTIVITIES } from './activities.ts';
import { essaySections, fullTextOf, rulesOffIn } from './content.ts';
import { KEYWORDS, PASSAGE_SUBJECTS } from './search-keywords.ts';
import { essayPassages, glossaryPassages, lessonPassages, rulePassages } from './search-passages.ts';

/** A tool or a definition is what most people want. The measurements and formats of a subject come after it. */
const WEIGHTS = { destination: 1.3, glossary: 1.25, core: 1.15, optional: 0.85, reference: 0.6 };

const REFERENCE_PAGES = /^manual\/(figures|json|playback|stability)\.html/;

function destinationEntry({ title, summary, address, keywords }: Destination): Entry {
  return {
    id: withPage(address),
    title: 'Playground',
    heading: title,
    text: summary,
    keywords,
    weight: WEIGHTS.destination,
  };
}

function activityEntry(activity: Activity): Entry {
  const isCentral = activity.kind === 'lesson' || activity.isExperiment;

  return {
    id: withPage(activity.address),
    title: kindNameOf(activity),
    heading: activity.title,
    text: activity.summary,
    keywords: activity.keywords,
    details: `${activity.id.replaceAll('-', ' ')} ${fullTextOf(activity)}`,
    weight: isCentral ? WEIGHTS.core : WEIGHTS.optional,
  };
}

/** A chapter is found by its title and its subjects. Its text is in the passages. */
function chapterEntries(language: Language): Entry[] {
  const [opening, ...sections] = essaySections(language);

  return sections.map(({ id, heading }) => ({
    id: linkIn(language, addressOf('read', id)),
    title: opening!.heading,
    heading,
    text: language === 'en' ? (ACTIVITIES.find(({ key }) => key === `read ${id}`)?.summary ?? '') : '',
    details: id.replaceAll('-', ' '),
  }));
}

/** A rule switch leads to the tour that is named after it, which runs without the rule. */
function ruleEntries(tour: Activity): Entry[] {
  const isNamedAfter = (rule: string): boolean => rule.toLowerCase() === tour.id.replaceAll('-', '');

  return rulesOffIn(tour.id)
    .filter(isNamedAfter)
    .map((rule) => ({
      id: withPage(tour.address),
      title: 'Rule switch',
      heading: ruleSentence({ rule }),
      text: `Watch a run with ${rule} switched off: “${tour.title}”.`,
      keywords: rule,
    }));
}

function withManualWeight(entry: Entry): Entry {
  if (entry.id.startsWith('glossary')) return { ...entry, weight: WEIGHTS.glossary, isDefinition: true };
  return REFERENCE_PAGES.test(entry.id) ? { ...entry, weight: WEIGHTS.reference } : entry;
}

const keywordsOfPassage = (text: string): string =>
  PASSAGE_SUBJECTS.flatMap(({ phrase, subjects }) => (text.includes(phrase) ? subjects : [])).join('; ');

function withKeywords(entry: Entry): Entry {
  const further = entry.isPassage ? keywordsOfPassage(entry.text) : KEYWORDS[entry.id];
  return further ? { ...entry, keywords: `${entry.keywords ?? ''} ; ${further}` } : entry;
}

export function searchEntries(): Entry[] {
  return [
    ...[...Object.values(DESTINATIONS), ...STAGE_TOOLS].map(destinationEntry),
    ...chapterEntries('en'),
    ...essayPassages('en'),
    ...glossaryPassages('en'),
    ...rulePassages(),
    ...ACTIVITIES.filter(({ kind }) => kind === 'lesson').flatMap(lessonPassages),
    ...ACTIVITIES.filter(({ kind }) => kind !== 'read').map(activityEntry),
    ...ACTIVITIES.filter(({ kind }) => kind === 'scenario').flatMap(ruleEntries),
    ...manualEntries().map(withManualWeight),
  ].map(withKeywords);
}

/** The translated pages have an index of their own, which English readers never load. */
export function chineseEntries(): Entry[] {
  const rules: Entry = {
    id: withPage(DESTINATIONS.rules.address),
    title: 'Playground',
    heading: 'Raft 规则表（英文）',
    text: '一页纸列出 Raft 的全部规则，可以打印。',
    keywords: '速查表 小抄 总结 复习',
  };
  return [
    rules,
    ...chapterEntries(CHINESE),
    ...essayPassages(CHINESE),
    ...glossaryPassages(CHINESE),
    ...chineseManualEntries().map(withManualWeight),
  ];
}
