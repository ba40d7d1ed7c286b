/** The rows of "You are the replica" in the assignment form. */
import { useSignal } from '@preact/signals';
import {
  idOfReplicaSet,
  MAX_CASES,
  REPLICA_GENERATOR,
  REPLICA_TOPICS,
  replicaSetOf,
  type ReplicaSet,
} from '../../share/replica-set';
import type { ChapterId } from '../../state/learner/essay';
import { Select } from '../../ui/select';
import { exercises } from '../assignment/form';
import { REPLICA_OFFERS } from '../assignment/replica-offers';
import { factsOfCases } from '../assignment/task-facts';
import { replaceExercise, toggleExercise } from '../assignment/task-edits';
import { TaskRow } from './task-row';

const COUNTS = Array.from({ length: MAX_CASES / 2 }, (_, nth) => String(2 * (nth + 1)));

export const hasReplicaRows = (chapter: ChapterId): boolean =>
  REPLICA_OFFERS.some((offer) => offer.chapter === chapter);

export function ReplicaRows({ chapter }: { chapter: ChapterId }) {
  const offers = REPLICA_OFFERS.filter((offer) => offer.chapter === chapter);
  return (
    <>
      {offers.map((offer) => (
        <TopicRows key={offer.topic} {...offer} />
      ))}
    </>
  );
}

/** One row, unless an assignment that was written by hand has several sets with this topic. */
function TopicRows({ topic, count, about }: (typeof REPLICA_OFFERS)[number]) {
  const offered = useSignal<ReplicaSet>({ generator: REPLICA_GENERATOR, topic, count });
  const chosen = exercises.value.flatMap((id) => replicaSetOf(id) ?? []).filter((set) => set.topic === topic);
  const isChosen = chosen.length > 0;

  const rowOf = (set: ReplicaSet, nth: number) => {
    const id = idOfReplicaSet(set);
    const resize = (wanted: string): void => {
      offered.value = { ...set, count: Number(wanted) };
      replaceExercise(id, idOfReplicaSet(offered.value));
    };
    return (
      <TaskRow
        key={nth}
        title={`You are the replica: ${REPLICA_TOPICS[topic]}`}
        about={about}
        facts={factsOfCases(set)}
        previewed={{ cases: id }}
        choice={{ on: isChosen, toggle: () => toggleExercise(id) }}
        graded={isChosen ? id : undefined}
      >
        <Select
          label="Cases"
          value={String(set.count)}
          options={COUNTS.map((one) => [one, one])}
          set={resize}
        />
      </TaskRow>
    );
  };
  return <>{(isChosen ? chosen : [offered.value]).map(rowOf)}</>;
}
