/** An activity in Learn or Challenges, with the learner's progress. */
import { KIND_NAMES, type Activity } from '../site/activity';
import { Card } from '../site/cards';
import { progressOf } from './path-progress';

export function ActivityCard({ activity, isNext = false }: { activity: Activity; isNext?: boolean }) {
  const { label } = progressOf(activity);
  // A chapter's title is already above its cards.
  const title = activity.kind === 'read' ? 'Read the chapter' : activity.title;

  return (
    <Card to={{ ...activity, title }} isCurrent={isNext}>
      <b>{KIND_NAMES[activity.kind]}</b> {activity.minutes} min
      {label && <span class="site-card-status">{label}</span>}
    </Card>
  );
}
