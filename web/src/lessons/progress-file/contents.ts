/** Says what a progress file holds. */
import { objectIn } from '../../state/browser/saved-work';
import { slotOf } from '../../state/learner/student';
import { plural } from '../../ui/format';
import { tallyIn } from '../../puzzles/practice/progress';
import { ACTIVITIES } from '../../site/catalog';
import { answerIn } from '../answers/store';
import type { SavedProgress } from './format';

const LIST = new Intl.ListFormat('en');

/** Such as "3 finished chapters, 1 lesson, and 2 programs". Empty if there is nothing to count. */
export function contentsOf({ work, assignments, programs }: SavedProgress): string {
  const valuesOf = (name: string): unknown[] => Object.values(objectIn(work[name]));

  const lessons = objectIn(work['lessons']);
  const isBegun = (id: string): boolean => Array.isArray(lessons[id]) && lessons[id].length > 0;
  const isPassed = (branch: unknown): boolean => (branch as { needed?: unknown } | null)?.needed === 0;

  const counts = {
    'finished chapter': valuesOf('chapter-marks').filter((mark) => mark === true).length,
    case: valuesOf('replica').filter(isPassed).length,
    puzzle: valuesOf('practice').reduce((sum: number, tally) => sum + tallyIn(tally).solved, 0),
    lesson: ACTIVITIES.filter(({ kind, id }) => kind === 'lesson' && isBegun(id)).length,
    assignment: assignments.length,
    answer: countAnswers(work),
    program: programs.length,
  };
  return LIST.format(
    Object.entries(counts).flatMap(([what, count]) => (count > 0 ? [plural(count, what)] : [])),
  );
}

/** An answer from an early release may be stored both outside an assignment and, as a copy, inside. It counts once. */
function countAnswers(work: SavedProgress['work']): number {
  const answers = Object.entries(work).flatMap(([name, record]) => {
    const slot = slotOf(name);
    const answer = slot?.row.travels === 'answer' ? answerIn(objectIn(record)['answer']) : null;
    return slot && answer ? [{ assignment: slot.assignment, content: slot.name + answer.text }] : [];
  });

  const assigned = answers.filter(({ assignment }) => assignment !== '');
  const copied = new Set(assigned.map(({ content }) => content));
  return assigned.length + answers.filter(({ content }) => !copied.has(content)).length;
}
