/** Everything that the site's search finds. Addresses are relative to the site's root. */
import { manualEntries } from '../manual/pages.ts';
import { KIND_NAMES, withPage } from '../src/site/activity.ts';
import { DESTINATIONS } from '../src/site/destinations.ts';
import type { Entry } from '../src/site/search.ts';
import { ACTIVITIES } from './activities.ts';
import { essaySections } from './content.ts';

export function searchEntries(): Entry[] {
  const chapters = new Map(essaySections().map(({ id, text }) => [`read ${id}`, text]));
  const activities = ACTIVITIES.map(({ key, id, kind, title, summary, address, keywords }) => ({
    id: withPage(address),
    title: KIND_NAMES[kind],
    heading: title,
    text: chapters.get(key) ?? summary,
    keywords: `${id.replaceAll('-', ' ')} ${keywords}`,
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
