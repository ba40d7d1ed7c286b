/** Endless practice: of one chapter's ideas, or of all. */
import { findActivity } from '../site/catalog';
import { DESTINATIONS } from '../site/destinations';
import { ActivityFrame } from '../site/frame';
import { CHAPTERS } from '../state/learner/essay';
import { replicaAddress } from '../state/places/what-if';
import { CHAPTERS_WITH_IDEAS, ideasOf, ideasUpTo } from './branches';
import { hasLearned } from './progress';
import { SeriesCard } from './series-card';
import './styles';

const LAST_CHAPTER = Math.max(...CHAPTERS_WITH_IDEAS);

const ALL_RULES = {
  id: null,
  title: 'Apply all the rules',
  summary: DESTINATIONS.replica.summary,
  address: DESTINATIONS.replica.address,
  chapter: LAST_CHAPTER,
  ideas: ideasUpTo(LAST_CHAPTER),
};

const TOPICS = CHAPTERS_WITH_IDEAS.map((chapter) => {
  const { id, title, summary, address } = findActivity(`replica ${CHAPTERS[chapter - 1]!.id}`)!;
  return { id, title, summary, address, chapter, ideas: ideasOf(chapter) };
});

export function ReplicaPractice() {
  const topic = TOPICS.find(({ address }) => address === replicaAddress.value) ?? ALL_RULES;
  const { id, title, summary, chapter, ideas } = topic;
  const learned = ideas.filter(hasLearned).length;

  const topics = (
    <nav class="replica-topics" aria-label="What to practice">
      {[...TOPICS, ALL_RULES].map((one) => (
        <a key={one.address} href={one.address} aria-current={one === topic}>
          {one.title} {one.id && <small>Ch. {one.chapter}</small>}
        </a>
      ))}
    </nav>
  );

  return (
    <ActivityFrame
      {...{ id, title }}
      kind="replica"
      label="Endless practice"
      class="replica-practice"
      isDone={learned === ideas.length}
      work={<SeriesCard key={title} chapter={chapter} ideas={ideas} isEndless />}
      explanation={topics}
    >
      <p class="replica-topic-summary">{summary}</p>
      <p>
        Ideas learned: {learned} of {ideas.length}.
      </p>
    </ActivityFrame>
  );
}
