/** How far the learner is with each activity, and where the path continues. */
import { hasRepairedLogs, PRACTICE_GOAL, solvedCount } from '../../puzzles/practice/progress';
import { ideasOf } from '../../replica/branches';
import { hasLearned } from '../../replica/progress';
import type { QuestionId } from '../../share/puzzle-questions';
import { addressOf, type Activity } from '../../site/activity';
import { ACTIVITIES, CORE, findActivity } from '../../site/catalog';
import { forgetAnswered, lastActivity, setLastActivity, wasAnswered, wasAssisted } from '../../site/position';
import { chapterNumber, chaptersRead, ESSAY_LINK } from '../../state/learner/essay';
import {
  anchorOf,
  hasBegunChapter,
  hasMark,
  resetChapters,
  unmetIn,
  type Requirement,
} from './chapter-progress';
import { solvedCodeSteps } from './code-steps';
import { resolveExercise } from '../assignment/exercise';
import { doneIn, finish, isSolved, missedIn, startOver } from '../state/progress';

interface ActivityProgress {
  isDone: boolean;
  /** Whether the learner also got everything in it right. */
  isRight: boolean;
  /** "Seen", "Solved", "2 of 6", or empty. */
  label: string;
}

const doneIf = (isDone: boolean, label = 'Done'): ActivityProgress => ({
  isDone,
  isRight: isDone,
  label: isDone ? label : '',
});

const seenIf = (isSeen: boolean, label = 'Seen'): ActivityProgress => ({
  ...doneIf(isSeen, label),
  isRight: false,
});

function counted(done: number, needed: number): ActivityProgress {
  if (done > 0 && done < needed) return { isDone: false, isRight: false, label: `${done} of ${needed}` };
  return doneIf(done >= needed);
}

/** The optional levels count here too. */
const LEVELS = ACTIVITIES.filter(({ isLevel }) => isLevel).map(({ id }) => id);

function levelProgress(id: string): ActivityProgress {
  return wasAssisted(id) ? seenIf(true, 'Assisted win') : doneIf(wasAnswered(id), 'Won');
}

function lessonProgress(id: string, steps: number): ActivityProgress {
  const progress = counted(doneIn(id).length, steps);
  const missed = missedIn(id).length;
  return progress.isDone && missed > 0 ? seenIf(true, `Seen, ${missed} missed`) : progress;
}

export function progressOf(activity: Activity): ActivityProgress {
  const { kind, id, steps = 1, exerciseKind = 'schedule' } = activity;

  switch (kind) {
    case 'read':
      return doneIf(hasMark(activity), 'Got it right');
    case 'lesson':
      return lessonProgress(id, steps);
    case 'replica': {
      const ideas = ideasOf(chapterNumber(id));
      return counted(ideas.filter(hasLearned).length, ideas.length);
    }
    case 'repair':
      return doneIf(hasRepairedLogs());
    case 'exercise':
      return doneIf(isSolved({ ...resolveExercise(id), kind: exerciseKind }), 'Solved');
    case 'puzzle':
      return counted(solvedCount(id as QuestionId), PRACTICE_GOAL);
    case 'what-if':
      return activity.isLevel ? levelProgress(id) : seenIf(wasAnswered(id));
    case 'code':
      return doneIf(solvedCodeSteps().includes(id), 'Solved');
    case 'scenario':
      return seenIf(doneIn(`watched ${id}`).length > 0);
  }
}

export const addressOfRequirement = (requirement: Requirement): string =>
  addressOf('read', anchorOf(requirement));

export function skip({ key }: Activity): void {
  finish(`skipped ${key}`, 0);
  if (lastActivity() === key) setLastActivity(null);
}

const isOpen = (activity: Activity): boolean =>
  !progressOf(activity).isDone && doneIn(`skipped ${activity.key}`).length === 0;

export function hasBegunPath(): boolean {
  const isUntouched = CORE.every(isOpen) && !LEVELS.some(wasAnswered) && chaptersRead().length === 0;
  return !isUntouched || lastActivity()?.startsWith('read ') === true;
}

/**
 * The chapter in which the learner answered last, or else the first unfinished one. Skipped chapters come at the end.
 * Its address leads to its first unmet requirement. Undefined once the course is finished.
 */
export function activityToContinue(): Activity | undefined {
  // The essay's opening comes before its first chapter.
  if (!hasBegunPath()) return { ...CORE[0]!, address: ESSAY_LINK };

  const unfinished = CORE.filter((chapter) => !hasMark(chapter));
  const chapter =
    unfinished.find(({ key }) => key === lastActivity()) ?? unfinished.find(isOpen) ?? unfinished[0];

  // The requirements come after the text that teaches them, so a new chapter opens at its start.
  if (!chapter || !hasBegunChapter(chapter)) return chapter;
  return { ...chapter, address: addressOfRequirement(unmetIn(chapter)[0]!) };
}

export const canSkip = (chapter: Activity): boolean =>
  CORE.some((other) => other.key !== chapter.key && isOpen(other));

/** The lesson or exercise that was open last, unless it is finished. */
export function practiceToContinue(): Activity | undefined {
  const last = findActivity(lastActivity() ?? '');
  return last?.track === 'optional' && isOpen(last) ? last : undefined;
}

/** Optional practice keeps its progress, because an assignment may count it. */
export function resetPath(): void {
  setLastActivity(null);
  for (const id of LEVELS) forgetAnswered(id);
  for (const { key } of CORE) startOver(`skipped ${key}`);
  resetChapters();
}
