/** Everything that the site's search finds. Addresses are relative to the site's root. */
import { manualEntries } from '../manual/pages.ts';
import { KIND_NAMES, withPage, type ActivityKey } from '../src/site/activity.ts';
import { DESTINATIONS } from '../src/site/destinations.ts';
import type { Entry } from '../src/site/search.ts';
import { ACTIVITIES } from './activities.ts';
import { essaySections } from './content.ts';

/** People search for a symptom, while these activities are named after its cause. */
const ALIASES: Partial<Record<ActivityKey, string>> = {
  'lesson 06-a-cut-network': 'split brain',
  'exercise two-leaders': 'split brain',
  'lesson 05-what-is-committed': 'quorum commitIndex lastApplied',
  'lesson 09-clients': 'duplicate exactly once idempotent',
  'lesson 10-members-change': 'add remove node server',
  'lesson 11-what-raft-assumes': 'fsync clock skew',
};

export function searchEntries(): Entry[] {
  const chapters = new Map(essaySections().map(({ id, text }) => [`read ${id}`, text]));
  const activities = ACTIVITIES.map(({ key, id, kind, title, summary, address, keywords }) => ({
    id: withPage(address),
    title: KIND_NAMES[kind],
    heading: title,
    text: chapters.get(key) ?? summary,
    keywords: `${id.replaceAll('-', ' ')} ${keywords} ${ALIASES[key] ?? ''}`,
  }));

  const destinations = Object.values(DESTINATIONS).map(({ title, summary, address, keywords }) => ({
    id: withPage(address),
    title: 'Playground',
    heading: title,
    text: summary,
    keywords,
  }));

  return [...destinations, ...activities, ...manualEntries()];
}
