/** A "What if?" task of the student's course. Each change of the answer is kept for the submission. */
import { useSignal } from '@preact/signals';
import type { WhatIfResponse } from '../engine/pkg/raft_playground';
import { whatIfResponseIn, whatIfTaskIn } from '../share/single-question';
import { TaskAnswer } from '../what-if/task';
import { keepAnswer, keptAnswer, whatIfScore, type Answerable } from './course-answers';
import { examine } from './examiner';

/** Give it a new `key` for another task. */
export function CourseWhatIf({ task }: { task: Answerable }) {
  const response = useSignal(whatIfResponseIn(keptAnswer(task)?.text));

  async function take(given: WhatIfResponse): Promise<void> {
    response.value = given;
    const text = await examine({ ask: 'hand_in', ...task, answers: [given] });
    if (text === null) return;
    const judged = await examine({ ask: 'judge', hand_in: text, key: '', own: [task.exercise] });
    keepAnswer(task, { text, score: whatIfScore(judged) });
  }

  return (
    <>
      <TaskAnswer
        task={whatIfTaskIn(task.exercise)}
        response={response.value}
        onChange={(given) => void take(given)}
      />
      <p class="quiet-text">Your answer goes into your submission. You can change it at any time.</p>
    </>
  );
}
