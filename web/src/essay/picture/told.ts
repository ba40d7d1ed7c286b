/** Chooses the sentences for which a playing figure slows down. The others show only while it is paused. */
import type { Routine, FigureStep } from '../figures/figure';
import type { Take } from '../figures/take';
import type { Sentence } from './sentences';

const stepAt = ({ steps, stops }: Take, time: number): FigureStep | undefined =>
  steps[stops.findLastIndex((stop) => stop <= time)];

const middleOf = ({ start, end }: Pick<Sentence, 'start' | 'end'>): number => (start + end) / 2;

/** A routine event is told only in the step that is about it. */
export function isWanted(take: Take, routine: Routine | undefined, time: number): boolean {
  return routine === undefined || stepAt(take, time)?.tells?.includes(routine) === true;
}

/** The same in both runs of a figure, if both say the same in the same step. */
export const keyOf = (take: Take, sentence: Sentence): string =>
  `${stepAt(take, middleOf(sentence))?.id} ${sentence.text}`;

export function toldOf(take: Take, sentences: Sentence[]): Sentence[] {
  const told = new Map<string, Sentence>();

  for (const sentence of sentences) {
    const time = middleOf(sentence);
    const key = `${stepAt(take, time)?.id} ${sentence.topic}`;
    if (isWanted(take, sentence.routine, time) && !told.has(key))
      told.set(key, uninterrupted(take, sentence));
  }
  return [...told.values()];
}

/** A sentence keeps to one side of a stop or a question. Otherwise it would be cut short, and then said again. */
function uninterrupted({ stops, pause }: Take, sentence: Sentence): Sentence {
  const waits = pause === undefined ? stops : [...stops, pause];
  const middle = middleOf(sentence);

  return {
    ...sentence,
    start: Math.max(sentence.start, ...waits.filter((time) => time <= middle)),
    end: Math.min(sentence.end, ...waits.filter((time) => time > middle)),
  };
}
