/** The links from a glossary's answer to the activities that show it. */
import { kindNameOf, withPage } from '../../src/site/activity.ts';
import type { RunLink } from '../../src/site/search.ts';
import { readGlossary } from '../essay/text.ts';
import { ACTIVITIES } from './activities.ts';

/** Activities are not translated, so only the English glossary lists them. */
const ENGLISH = readGlossary();

/** `nth` is the question's position within the term's entry. */
export function runsOfAnswer(termId: string, nth: number): RunLink[] {
  return ENGLISH.get(termId)!.questions[nth]!.shownBy.map((key) => {
    const activity = ACTIVITIES.find((one) => one.key === key);
    if (!activity) throw new Error(`glossary.md: the activity "${key}" does not exist`);

    return { address: withPage(activity.address), label: `${kindNameOf(activity)} · ${activity.title}` };
  });
}
