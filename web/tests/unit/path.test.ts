import { expect, test } from 'vitest';
import { STEPS } from '../../src/grading/steps';
import { bundledExercises } from '../../src/lessons/bundled-exercises';
import { LESSONS } from '../../src/lessons/lesson';
import { activityAfter, ACTIVITIES, CORE } from '../../src/site/catalog';

const idsOf = (all: readonly { id: string }[]): string[] => all.map(({ id }) => id);

test('the main path has every lesson in order, in at most 30 activities and three hours', () => {
  expect(idsOf(CORE.filter(({ kind }) => kind === 'lesson'))).toEqual(idsOf(LESSONS));
  expect(CORE.length).toBeLessThanOrEqual(30);
  expect(CORE.reduce((sum, { minutes }) => sum + minutes, 0)).toBeLessThanOrEqual(180);
});

test('the catalog has every exercise once', async () => {
  const listed = ACTIVITIES.filter(({ kind }) => kind === 'exercise');
  expect(idsOf(listed).sort()).toEqual(idsOf(await bundledExercises()).sort());
});

test('every activity has its own address, and a summary without Markdown', () => {
  expect(new Set(ACTIVITIES.map(({ address }) => address)).size).toBe(ACTIVITIES.length);
  for (const { key, summary } of ACTIVITIES) expect(summary, key).toMatch(/^[^`*]{20,400}$/);
});

test('an optional branch stays in its chapter, and ends', () => {
  expect(activityAfter('exercise two-leaders')?.key).toBe('exercise surviving-entry');
  expect(activityAfter('what-if install-keeps-matching-tail')).toBeUndefined();
});

test('no step of code comes before the lesson on a section that it cites', () => {
  const taught: string[] = [];
  for (const { kind, id } of ACTIVITIES) {
    if (kind === 'lesson') taught.push(...LESSONS.find((one) => one.id === id)!.section.split(/[,;] /));
    if (kind !== 'code') continue;

    const { text } = STEPS.find((step) => step.id === id)!;
    expect(taught, id).toEqual(expect.arrayContaining(text.match(/§[\d.]*\d/g) ?? []));
  }
});
