/** How far the learner is with each activity, and where the path continues. */
import { hasRepairedLogs, PRACTICE_GOAL, solvedCount } from '../../puzzles/progress';
import { ideasOf } from '../../replica/branches';
import { hasLearned } from '../../replica/progress';
import type { QuestionId } from '../../share/puzzle-questions';
import { addressOf, type Activity } from '../../site/activity';
import { ACTIVITIES, CORE, findActivity } from '../../site/catalog';
import { forgetAnswered, lastActivity, setLastActivity, wasAnswered, wasAssisted } from '../../site/position';
import { chapterNumber, chaptersRead, ESSAY_LINK } from '../../state/essay';
import { hasMark, isMet, requirementsOf, resetChapters, type Requirement } from './chapter-progress';
import { solvedCodeSteps } from './code-steps';
import { resolveExercise } from '../assignment/course-exercise';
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

function chapterProgress(chapter: Activity): ActivityProgress {
  if (hasMark(chapter)) return doneIf(true, 'Got it right');

  const isSeen = chaptersRead().includes(chapter.id);
  const left = requirementsOf(chapter).filter((requirement) => !isMet(requirement));
  if (left.some(({ kind }) => kind !== 'level')) return seenIf(isSeen);

  return seenIf(isSeen, left.every(({ id }) => wasAssisted(id)) ? 'Assisted win' : 'Level left to win');
}

/** Where the essay has a requirement, and the title of its level or chapter. */
export function placeOf({ kind, id }: Requirement): { title: string; address: string } {
  const anchors = { questions: id, level: `challenge-${id}`, cases: `cases-${id}`, puzzle: `puzzle-${id}` };
  const { title } = findActivity(kind === 'level' ? `what-if ${id}` : `read ${id}`)!;
  return { title, address: addressOf('read', anchors[kind]) };
}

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
      return chapterProgress(activity);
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

export const skip = ({ key }: Activity): void => finish(`skipped ${key}`, 0);

const isOpen = (activity: Activity): boolean =>
  !progressOf(activity).isDone && doneIn(`skipped ${activity.key}`).length === 0;

export function hasBegunPath(): boolean {
  const isUntouched = CORE.every(isOpen) && !LEVELS.some(wasAnswered);
  return !isUntouched || lastActivity()?.startsWith('read ') === true;
}

/** The first open chapter from the learner's place on. After the end come those that were left out. */
export function activityToContinue(): Activity | undefined {
  // The essay's opening comes before its first chapter.
  if (!hasBegunPath()) return { ...CORE[0]!, address: ESSAY_LINK };

  const last = lastActivity();
  const position = CORE.findIndex(({ key }) => key === last);
  return CORE.slice(Math.max(position, 0)).find(isOpen) ?? CORE.find(isOpen);
}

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
