/** A student's cases of "You are the replica", with their answers and Raft's. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { ReplicaReview } from '../../engine/pkg/raft_playground';
import type { GradedFile } from '../../grading/class/class-table/class-table';
import { reviewBlocks } from '../../grading/feedback/cases';
import { Blocks } from '../feedback/blocks';
import { reviewsOf } from '../submissions/graded-puzzles';

/** Only for a submission that was graded, so that its answers are known to be valid. */
export function ReplicaDetails({ row }: { row: GradedFile }) {
  const shown = useSignal<ReplicaReview[] | null>(null);
  useEffect(() => void reviewsOf(row).then((loaded) => (shown.value = loaded)), [row.file]);
  return (
    <>
      {shown.value?.map((review, nth) => (
        <details key={nth} class="graded-puzzle">
          <summary>Case {nth + 1}, with the student’s answer and Raft’s</summary>
          <Blocks of={reviewBlocks(review, true)} />
        </details>
      ))}
    </>
  );
}
