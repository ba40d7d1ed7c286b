/** Joins the content with the path. This runs at build time: `plugin.ts` gives the page only the result. */
import { addressOf, KIND_NAMES, type Activity, type ActivityKey } from '../../src/site/activity.ts';
import { CHAPTERS, type ChapterId } from '../../src/state/learner/essay.ts';
import { readContent, type Content } from './content.ts';
import { COVERED_BY, PRACTICE, SUGGESTED } from './path.ts';

const NAMED = new Set(Object.values(PRACTICE).flat());

const kindOrder = (key: ActivityKey): number => Object.keys(KIND_NAMES).indexOf(key.split(' ')[0]!);

function buildCatalog(): Activity[] {
  const unplaced = new Map<ActivityKey, Content>(
    readContent().map((content) => [`${content.kind} ${content.id}`, content]),
  );
  const activities: Activity[] = [];

  function add(key: ActivityKey, topic: ChapterId, track: Activity['track']): void {
    const content = unplaced.get(key);
    if (!content) throw new Error(`build/site/path.ts: "${key}" does not exist, or is listed twice`);

    unplaced.delete(key);
    const address = addressOf(content.kind, content.id);
    activities.push({
      ...content,
      key,
      topic,
      track,
      address,
      ...(SUGGESTED.includes(key) && { isSuggested: true }),
    });
  }

  for (const { id: topic } of CHAPTERS) {
    // A level is played inside its chapter, but also has an address of its own.
    const levels = unplaced.get(`read ${topic}`)?.tasks?.filter(({ kind }) => kind === 'level') ?? [];
    add(`read ${topic}`, topic, 'core');
    for (const { id } of levels) add(`what-if ${id}`, topic, 'required');

    const optional = PRACTICE[topic];
    const byTopic = [...unplaced.keys()].filter(
      (key) => unplaced.get(key)?.topic === topic && !NAMED.has(key),
    );
    const branch = [...optional, ...byTopic].sort((a, b) => kindOrder(a) - kindOrder(b));
    for (const key of branch) add(key, topic, 'optional');

    for (const [id, cover] of Object.entries(COVERED_BY)) {
      if (branch.includes(cover)) add(`scenario ${id}`, topic, 'unlisted');
    }
  }

  if (unplaced.size > 0) throw new Error(`build/site/path.ts must list ${[...unplaced.keys()].join(', ')}`);
  return activities;
}

export const ACTIVITIES: readonly Activity[] = buildCatalog();
