/** Leads a returning learner from free play back to their assignment, or to their place on the path. */
import { currentAssignment } from '../../panels/tasks/assignment';
import { activityToContinue, hasBegunPath, practiceToContinue } from './path-progress';

export function ContinueLink() {
  const onPath = hasBegunPath() ? activityToContinue() : undefined;
  const next = currentAssignment.value
    ? { title: currentAssignment.value.title, address: '#learn' }
    : (practiceToContinue() ?? onPath);
  if (!next) return null;

  return (
    <a class="run-continue" href={next.address}>
      Continue<span>: {next.title}</span>
    </a>
  );
}
