/** A "What if?" task as the teacher sees it: in the assignment form, and with a student's answer. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { WhatIfResponse, WhatIfTask } from '../../engine/pkg/raft_playground';
import type { GradedFile } from '../../grading/class/class-table/class-table';
import { submittedGame, whatIfResponseIn, whatIfTaskIn } from '../../share/single-question';
import { ChangeDiff } from '../../what-if/diff';
import { describeTask, useModel } from '../../what-if/model';
import { SubmittedRun } from '../../what-if/task';
import { choiceOf } from '../../what-if/verdicts';
import { textOfExercise } from '../submissions/class-table-state';
import { textOfSubmission } from '../submissions/submitted-files';

export function WhatIfKey({ task, response }: { task: WhatIfTask; response?: WhatIfResponse }) {
  const { output: view, error } = useModel(describeTask, task);
  if (!view) return <p role="status">{error ?? 'Loading…'}</p>;
  const game = response && submittedGame(view.change, response);
  return (
    <div class="whatif-task">
      <p>{view.question}</p>
      <ChangeDiff change={view.change} />
      <p>
        <b>Expected:</b> {choiceOf(view.verdict).label}
        {view.needsRun && ', with a run that shows it'}.
      </p>
      {response?.verdict && (
        <p>
          <b>Answered:</b> {choiceOf(response.verdict).label}.
        </p>
      )}
      {game && <SubmittedRun game={game} />}
    </div>
  );
}

/** Only for a submission that was graded, so that its answer is known to be valid. */
export function WhatIfDetails({ row }: { row: GradedFile }) {
  const submission = useSignal<string | null>(null);
  useEffect(() => void textOfSubmission(row.file).then((text) => (submission.value = text)), [row.file]);
  if (submission.value === null) return null;
  return (
    <WhatIfKey
      task={whatIfTaskIn(textOfExercise(row.exercise))}
      response={whatIfResponseIn(submission.value)}
    />
  );
}
