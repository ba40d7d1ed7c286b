/** A chapter's practice as cards, with the learner's progress. */
import { signal } from '@preact/signals';
import { addStyles } from '../../add-styles';
import type { Activity } from '../../site/activity';
import { ActivityFacts, Card } from '../../site/cards';
import { practiceOf } from '../../site/catalog';
import { Icon } from '../../ui/icons';
import { progressOf } from './path-progress';
import css from './practice-list.css?inline';

addStyles(css);

/** The IDs of the chapters whose whole list is shown. A learner who returns from an activity finds it unchanged. */
const unfolded = signal<string[]>([]);

export function PracticeList({ chapter: { id, title } }: { chapter: Activity }) {
  const practice = practiceOf(id);
  const rest = practice.filter(({ isSuggested }) => !isSuggested);
  const isUnfolded = unfolded.value.includes(id);

  function toggle(): void {
    unfolded.value = isUnfolded ? unfolded.value.filter((other) => other !== id) : [...unfolded.value, id];
  }

  return (
    <>
      <ActivityCards activities={practice.filter(({ isSuggested }) => isSuggested)} />
      {rest.length > 0 && (
        <button
          class="quiet practice-more"
          aria-expanded={isUnfolded}
          aria-label={`${rest.length} more: ${title}`}
          onClick={toggle}
        >
          <Icon name={isUnfolded ? 'down' : 'right'} size={12} />
          {`${rest.length} more`}
        </button>
      )}
      {isUnfolded && <ActivityCards activities={rest} />}
    </>
  );
}

export function ActivityCards({ activities }: { activities: Activity[] }) {
  return (
    <div class="site-cards practice-cards">
      {activities.map((activity) => (
        <ActivityCard key={activity.key} activity={activity} />
      ))}
    </div>
  );
}

function ActivityCard({ activity }: { activity: Activity }) {
  const { label, isRight } = progressOf(activity);

  return (
    <Card to={activity}>
      <ActivityFacts activity={activity} />
      {label && (
        <span class="site-card-status" data-right={isRight}>
          {label}
        </span>
      )}
    </Card>
  );
}
