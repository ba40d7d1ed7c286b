/** The lecture's numbers, for the cards in Teach. `plugin.ts` gives the page only the result. */
import { readLecture, type LecturePart } from '../essay/lecture.ts';
import { readDocument } from '../essay/text.ts';

export interface Outline {
  minutes: number;
  /** The slides' numbers, such as "14a". */
  slides: string[];
  questions: number;
}

const TITLE_SLIDE = '1';

const { parts: sections, deck } = readLecture(readDocument('essay'));

function outlineOf(some: LecturePart[]): Outline {
  const slides = deck.filter(({ part }) => some.includes(part)).map(({ number }) => number);
  return {
    minutes: some.reduce((sum, { minutes }) => sum + minutes, 0),
    slides: some[0] === sections[0] ? [TITLE_SLIDE, ...slides] : slides,
    questions: some.filter(({ question }) => question).length,
  };
}

const starts = sections.flatMap(({ begins }, nth) => (begins ? [nth] : []));

export const LECTURE_OUTLINE = outlineOf(sections);

export const PART_OUTLINES = starts.map((start, nth) =>
  outlineOf(sections.slice(start, starts[nth + 1]).filter(({ isBreak }) => !isBreak)),
);
