import { activityOnStage, leaveActivity } from '../../state/learner/learning';
import { FREE_PLAY } from '../../state/run/scenarios';
import { openText } from '../../state/run/open-text';

/**
 * Closes the lesson or exercise, and puts the usual cluster on the stage. A task's run often has slow timers or a missing
 * rule, and shows a student's answer.
 */
export async function leaveTask(): Promise<void> {
  const hadActivity = activityOnStage.peek() !== null;
  await leaveActivity();
  if (hadActivity) await openText(FREE_PLAY);
}
