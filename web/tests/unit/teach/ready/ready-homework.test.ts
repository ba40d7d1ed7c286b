/** The lecture's three parts, and the ready homeworks. */
import { expect, test } from 'vitest';
import { lectureFiles, readLecture } from '../../../../build/essay/lecture.ts';
import { readDocument } from '../../../../build/essay/text.ts';
import { LECTURE_OUTLINE, PART_OUTLINES } from '../../../../build/site/lecture-outline.ts';
import { LECTURE_HOMEWORK, PART_HOMEWORKS, readyHomeworkNamed } from '../../../../src/grading/ready-homework';
import { nameOfAssignment } from '../../../../src/share/assignment-id';
import { assignmentAt } from '../../../../src/share/assignment';
import { readAssignmentLink } from '../../../../src/share/assignment-link';
import { PARTS } from '../../../../src/site/catalog';
import { tasksOf, totalsOf } from '../../../../src/teach/ready/homework-tasks';
import released from '../../../stored/ready-homeworks.json';

const essay = readDocument('essay');
const { parts: sections, deck } = readLecture(essay);
const files = new Map(await lectureFiles(essay, { script: 'essay.js', style: 'essay.css' }));
const slides = files.get('lecture.html')!.split('<section class="slide').slice(1);

const numberOf = (slide: string): string => /data-number="(\w+)"/.exec(slide)![1]!;

const parts = PARTS.map((part, nth) => ({
  ...part,
  nth,
  outline: PART_OUTLINES[nth]!,
  homework: PART_HOMEWORKS[nth]!,
}));

test('every released homework is still recognized, with the same tasks and points', () => {
  for (const stored of released) {
    expect(readyHomeworkNamed(nameOfAssignment(assignmentAt(stored, 'homework')))).toEqual(stored);
  }
  expect(released).toEqual(expect.arrayContaining([...PART_HOMEWORKS, LECTURE_HOMEWORK]));
});

test.for([...PART_HOMEWORKS, LECTURE_HOMEWORK])('a copy or an edit is not taken for $title', (homework) => {
  for (const change of [{ identity: '0123456789abcdef' }, { title: 'Week 5' }, { tasks: ['split-vote'] }]) {
    expect(readyHomeworkNamed({ ...nameOfAssignment(homework), ...change })).toBeUndefined();
  }
});

test('the three parts and the break contain each slide and each minute exactly once', () => {
  const pause = sections.find(({ isBreak }) => isBreak)!;
  const ofBreak = deck.filter(({ part }) => part === pause).map(({ number }) => number);
  const all = [...PART_OUTLINES.flatMap((outline) => outline.slides), ...ofBreak];

  expect(all.toSorted()).toEqual(slides.map(numberOf).toSorted());
  expect(new Set(all).size).toBe(all.length);
  expect(PART_OUTLINES.reduce((sum, { minutes }) => sum + minutes, pause.minutes)).toBe(
    LECTURE_OUTLINE.minutes,
  );
});

test.for(parts)(
  '$title has its chapters’ figures, and ends with its homework',
  async ({ chapters, outline, homework }) => {
    const own = slides.filter((slide) => outline.slides.includes(numberOf(slide)));
    expect(own.filter((slide) => slide.startsWith(' with-question'))).toHaveLength(outline.questions);

    const blocks = essay.sections
      .filter(({ id }) => chapters.some(({ topic }) => topic === id))
      .flatMap((chapter) => chapter.blocks);
    const figures = deck.filter(
      ({ number, kind }) => kind === 'with-figure' && outline.slides.includes(number),
    );
    expect(figures.map(({ part }) => part.figure)).toEqual(blocks.filter(({ kind }) => kind === 'figure'));

    const [, fragment] = /href="index.html(#course[^"]*)"/.exec(own.at(-1)!)!;
    expect(await readAssignmentLink(fragment!)).toEqual(homework);
  },
);

test.for(parts)(
  'the homework of $title needs nothing untaught, and takes under an hour',
  ({ nth, homework }) => {
    const taught = PARTS.slice(0, nth + 1).flatMap(({ chapters }) => chapters.map(({ topic }) => topic));
    for (const { title, activity } of tasksOf(homework)) expect(taught, title).toContain(activity.topic);
    expect(totalsOf(homework).minutes).toBeLessThan(60);
  },
);

test('the notes of part 2 name every index that its homework asks about', () => {
  const notes = files.get('lecture-notes.html')!.split(/id="part-\d"/)[2];
  for (const name of ['nextIndex', 'matchIndex', 'commitIndex', 'leaderCommit'])
    expect(notes).toContain(name);
});
