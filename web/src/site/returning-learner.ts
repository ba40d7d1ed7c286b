import { readStorage } from '../state/browser/storage';

/** Once a browser has a current student, their progress may be under keys of their own. */
const NAMES = ['last-activity', 'lessons', 'essay', 'course', 'current-student'];

/** A cheap check, so that a visitor who only plays never loads the catalog or the stores of progress. */
export const mayHaveProgress = (): boolean =>
  NAMES.some((name) => readStorage(`raft-playground.${name}`) !== null);
