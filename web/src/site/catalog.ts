/** Every activity, in the path's order. The build replaces the imported module with its value. */
import { ACTIVITIES } from '../../site/activities';
import { isChallenge, type Activity } from './activity';

export { ACTIVITIES };

export const CORE = ACTIVITIES.filter(({ track }) => track === 'core');

export const findActivity = (key: string): Activity | undefined =>
  ACTIVITIES.find((activity) => activity.key === key);

/** The next activity of the main path, or the next challenge of an optional branch. Undefined at the end. */
export function activityAfter(key: string): Activity | undefined {
  const current = findActivity(key);
  if (!current) return undefined;
  if (current.track === 'core') return CORE[CORE.indexOf(current) + 1];

  const later = ACTIVITIES.slice(ACTIVITIES.indexOf(current) + 1);
  return later.find((activity) => activity.topic === current.topic && isChallenge(activity));
}
