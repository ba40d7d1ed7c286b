/** Where the learner is on the path, and which "What if?" questions and games they have finished. */
import { noteProgress, readProgress, writeProgress } from '../state/learner/progress';
import type { ActivityKey } from './activity';

const LAST_ACTIVITY = 'last-activity';

/** The key of the chapter, lesson or exercise that was opened last. */
export const lastActivity = (): string | null => readProgress(LAST_ACTIVITY);

export const setLastActivity = (key: ActivityKey | null): void => noteProgress(LAST_ACTIVITY, key);

// One key for each question, so that two tabs cannot overwrite each other.
const answeredName = (id: string) => `what-if-answered ${id}` as const;

export const wasAnswered = (id: string): boolean => readProgress(answeredName(id)) !== null;

export const markAnswered = (id: string): void => writeProgress(answeredName(id), 'yes');

export const forgetAnswered = (id: string): void => noteProgress(answeredName(id), null);

export const ASSISTED = 'assisted';

/** Whether every win of this level took a hinted move or "Show me". */
export const wasAssisted = (id: string): boolean => readProgress(answeredName(id)) === ASSISTED;

/** An assisted win never replaces one without help. */
export function markWon(id: string, isAssisted: boolean): void {
  if (!isAssisted) markAnswered(id);
  else if (!wasAnswered(id)) writeProgress(answeredName(id), ASSISTED);
}
