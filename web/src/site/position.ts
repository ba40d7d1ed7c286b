/** Where the learner is on the path, and which "What if?" questions and games they have finished. */
import { writeStorage, readStorage } from '../state/browser/storage';
import type { ActivityKey } from './activity';

const LAST_ACTIVITY = 'raft-playground.last-activity';

/** The key of the chapter, lesson or exercise that was opened last. */
export const lastActivity = (): string | null => readStorage(LAST_ACTIVITY);

export const setLastActivity = (key: ActivityKey | null): void => writeStorage(LAST_ACTIVITY, key);

const PROGRESS_KEYS = [
  LAST_ACTIVITY,
  'raft-playground.lessons',
  'raft-playground.essay',
  'raft-playground.course',
];

/** A cheap check, so that a visitor who only plays never loads the catalog. */
export const mayHaveProgress = (): boolean => PROGRESS_KEYS.some((key) => readStorage(key) !== null);

// One key for each question, so that two tabs cannot overwrite each other.
const answeredKey = (id: string): string => `raft-playground.what-if-answered ${id}`;

export const wasAnswered = (id: string): boolean => readStorage(answeredKey(id)) !== null;

export const markAnswered = (id: string): void => writeStorage(answeredKey(id), 'yes');

export const forgetAnswered = (id: string): void => writeStorage(answeredKey(id), null);

const ASSISTED = 'assisted';

/** Whether every win of this level took a hinted move or "Show me". */
export const wasAssisted = (id: string): boolean => readStorage(answeredKey(id)) === ASSISTED;

/** An assisted win never replaces one without help. */
export function markWon(id: string, isAssisted: boolean): void {
  if (!isAssisted) markAnswered(id);
  else if (!wasAnswered(id)) writeStorage(answeredKey(id), ASSISTED);
}
