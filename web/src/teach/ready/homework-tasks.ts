/** What the cards and the slides say about a ready homework. */
import { idsOfTasks, pointsOf, type Assignment } from '../../share/assignment';
import type { Activity } from '../../site/activity';
import { findActivity } from '../../site/catalog';
import { puzzleSetOf } from '../../share/puzzle-set';
import { replicaSetOf } from '../../share/replica-set';
import { REPLICA_OFFERS } from '../assignment/replica-offers';
import {
  factsOfCases,
  factsOfExercise,
  factsOfLesson,
  factsOfPuzzles,
  type TaskFacts,
} from '../assignment/task-facts';

export interface HomeworkTask {
  title: string;
  /** Where a teacher can try such a task. Its chapter is the last one that the task needs. */
  activity: Activity;
  facts: TaskFacts;
  points: number;
}

export function tasksOf(homework: Assignment): HomeworkTask[] {
  const lessons = homework.lessons.map((id) => {
    const activity = findActivity(`lesson ${id}`)!;
    return { title: activity.title, activity, facts: factsOfLesson(activity.minutes), points: 0 };
  });
  const graded = idsOfTasks(homework).map((id) => ({
    ...gradedTask(id),
    points: pointsOf(homework.points, id),
  }));
  return [...lessons, ...graded];
}

function gradedTask(id: string): Omit<HomeworkTask, 'points'> {
  const cases = replicaSetOf(id);
  if (cases) {
    const { chapter } = REPLICA_OFFERS.find(({ topic }) => topic === cases.topic)!;
    return {
      title: 'You are the replica',
      activity: findActivity(`replica ${chapter}`)!,
      facts: factsOfCases(cases),
    };
  }

  const puzzles = puzzleSetOf(id);
  const activity = findActivity(puzzles ? `puzzle ${puzzles.question}` : `exercise ${id}`)!;
  const facts = puzzles ? factsOfPuzzles(puzzles) : factsOfExercise(id, activity.exerciseKind!, false);
  return { title: activity.title, activity, facts };
}

/** The tasks' times are guesses, so their sum should not look exact. */
const MINUTES_STEP = 5;

export function totalsOf(homework: Assignment): { minutes: number; points: number } {
  const tasks = tasksOf(homework);
  const minutes = tasks.reduce((sum, { facts }) => sum + facts.minutes, 0);
  return {
    minutes: Math.ceil(minutes / MINUTES_STEP) * MINUTES_STEP,
    points: tasks.reduce((sum, { points }) => sum + points, 0),
  };
}
