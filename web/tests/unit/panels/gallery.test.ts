import { describe, expect, test } from 'vitest';
import { cutsAt, pictureOf, sceneAt, sectionsMatching } from '../../../src/panels/gallery/entries';
import { REAL_BUGS } from '../../../src/panels/gallery/open';
import { realBugOf, storyOf, type RealStory } from '../../../src/panels/gallery/real-bugs';
import { neighbour } from '../../../src/panels/gallery/navigation';
import { scenario as bundled, scenarios, type Bundled } from '../../../src/state/run/scenario-list';

const SECTIONS = sectionsMatching('');
const TOURS = SECTIONS.flatMap(({ activities }) => activities);
const PICTURED = TOURS.filter(({ id }) => pictureOf(id));

const realBugs = SECTIONS.find(({ heading }) => heading === REAL_BUGS)!.activities.map(({ id }) =>
  bundled(id)!,
);

describe('the gallery', () => {
  test('has a picture for every scenario that belongs to a chapter, in their order', () => {
    const wanted = scenarios.filter(({ chapter }) => chapter !== undefined).map(({ id }) => id);
    expect(PICTURED.map(({ id }) => id)).toEqual(wanted);
    expect(wanted.length).toBeGreaterThanOrEqual(20);
  });

  test('goes from the first election to the single-server bug, chapter by chapter', () => {
    const ids = TOURS.map(({ id }) => id);
    const path = ['an-election', 'figure-7', 'figure-8', 'returning-replica', 'returning-replica-pre-vote'];
    const places = [...path, 'lease-shorter-than-timeout', 'slow-replica', 'change-after-own-commit'].map(
      (id) => ids.indexOf(id),
    );
    expect(places).toEqual(places.toSorted((a, b) => a - b));
    expect(places[0]).toBe(0);
  });

  test('gives each card with a picture a summary, a section and a cluster', () => {
    for (const { id, summary, section } of PICTURED) {
      expect(summary.length).toBeGreaterThan(40);
      expect(section).toContain('§');
      if (id === 'etcd-lone-member') expect(pictureOf(id)!.replicas).toHaveLength(1);
      else expect(pictureOf(id)!.replicas.length).toBeGreaterThan(2);
    }
  });

  test('has real bugs, each with its source, what is simplified, and a fixed run', () => {
    expect(realBugs.length).toBeGreaterThanOrEqual(10);
    for (const scenario of realBugs) {
      const bug = realBugOf(scenario);
      expect(bug?.source, scenario.id).toMatch(/^https:\/\//);
      expect(bug?.simplified.length, scenario.id).toBeGreaterThan(40);
      expect(bug?.fixed.title).toBe(`${scenario.title}, fixed`);
    }
  });

  test('tells a story only of the bundled files of real bugs, and leads from each to the next', async () => {
    const visited = [];
    for (let at: Bundled | undefined = realBugs[0]; at;) {
      const text: string = await at.load();
      const story: RealStory = (await storyOf(at.title, text))!;
      // Longer texts do not fit below the stage of a phone.
      expect(Math.max(story.opening.text.length, story.ending.text.length), at.id).toBeLessThanOrEqual(230);
      const edited = await storyOf(at.title, `${text} `);
      expect(edited, at.id).toBeNull();
      visited.push(at.id);
      at = story.next?.scenario;
    }
    expect(visited).toEqual(realBugs.flatMap(({ id }) => [id, `${id}-fixed`]));
  });

  test('is filtered by words, in any order and any field', () => {
    const found = (typed: string): string[] =>
      sectionsMatching(typed).flatMap(({ activities }) => activities.map(({ id }) => id));
    expect(found('8 figure')).toEqual(['figure-8', 'commit-only-current-term']);
    expect(found('§6.4.1')).toEqual([
      'lease-shorter-than-timeout',
      'sofajraft-lease',
      'tikv-paused-leader',
      'nebula-wall-clock',
      'etcd-slow-clock',
    ]);
    expect(found('  ')).toHaveLength(TOURS.length);
    expect(found('paxos')).toEqual([]);
  });
});

test('a picture has the roles, terms and cuts that were recorded', () => {
  const split = pictureOf('minority-leader')!;
  const { replicas } = sceneAt(split);
  expect(replicas[0]).toMatchObject({ role: 'deposed', term: 1 });
  expect(replicas[2]).toMatchObject({ role: 'leader', term: 2 });
  expect(replicas[2]!.log!.tiles).toEqual([
    { term: 1, state: 'committed' },
    { term: 1, state: 'committed' },
    { term: 2, state: 'pending' },
  ]);
  expect([...cutsAt(split)]).toEqual([0b11100, 0b11100, 0b11, 0b11, 0b11]);
});

test('a picture keeps the direction of a cut, and what a crashed replica knew', () => {
  expect([...cutsAt(pictureOf('xraft-stale-vote')!)]).toEqual([0b110, 0, 0b1]);

  const crashed = sceneAt(pictureOf('apply-once')!).replicas[0]!;
  expect([crashed.role, crashed.log!.tiles[0]!.state]).toEqual(['down', 'committed']);
});

describe('the arrow keys move', () => {
  // Two rows of three, then one card of the next chapter.
  const places = [0, 1, 2, 3, 4, 5, 6].map((nth) => ({
    left: (nth % 3) * 100,
    top: Math.floor(nth / 3) * 200,
  }));
  test.each([
    ['from the field to the first card', -1, 'ArrowDown', 0],
    ['to the next card, over the end of a row', 2, 'ArrowRight', 3],
    ['no further than the last', 6, 'ArrowRight', 6],
    ['back', 3, 'ArrowLeft', 2],
    ['down to the card below', 1, 'ArrowDown', 4],
    ['down to the nearest where none is below', 5, 'ArrowDown', 6],
    ['up to the card above', 6, 'ArrowUp', 3],
    ['up to the field from the first row', 1, 'ArrowUp', -1],
    ['nowhere below the last row', 6, 'ArrowDown', 6],
    ['to the first card', 5, 'Home', 0],
    ['to the last card', 0, 'End', 6],
  ])('%s', (_, at, key, to) => {
    expect(neighbour(places, at, key)).toBe(to);
  });

  test('nowhere for other keys, or where there is no card', () => {
    expect(neighbour(places, 0, 'x')).toBeNull();
    expect(neighbour([], -1, 'ArrowDown')).toBeNull();
  });
});
