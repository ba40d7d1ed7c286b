/** A "What if?" task of the student's assignment. */
import { useEffect, useRef } from 'preact/hooks';
import { whatIfTaskIn } from '../../share/single-question';
import { TaskAnswer } from '../../what-if/task';
import { chooseAnswer } from '../answers/replace';
import { isSameJson } from '../answers/same-json';
import { statusOf } from '../answers/status';
import { answerOf } from '../answers/store';
import { SubmittedAnswer } from '../answers/submitted-answer';
import {
  answerFor,
  changeResponse,
  pendingResponses,
  showResponse,
  submittedResponse,
  whatIfDraftOf,
} from '../answers/what-if';
import { AssignmentTaskCard, type AssignmentTaskProps } from './task-card';

export function AssignmentWhatIf(props: AssignmentTaskProps) {
  const { task } = props;
  const { response } = whatIfDraftOf(task);
  const submitted = submittedResponse(task);

  // The answer lags behind each move while the core judges it, which must not make the buttons flicker.
  const differs = useRef(false);
  if (pendingResponses.value.length === 0) differs.current = !isSameJson(response, submitted);

  // The page may have closed before the core had judged the first response.
  useEffect(() => {
    if (response.verdict && answerOf(task) === null) void changeResponse(task, response);
  }, []);

  async function submitDraft(): Promise<void> {
    const answer = await answerFor(task, response);
    if (answer !== null) await chooseAnswer(task, answer);
  }

  return (
    <AssignmentTaskCard {...props}>
      <TaskAnswer
        task={whatIfTaskIn(task.exercise)}
        response={response}
        onChange={(given) => void changeResponse(task, given)}
      />
      {answerOf(task) ? (
        <SubmittedAnswer
          task={task}
          label={statusOf(task).label}
          differs={differs.current}
          open={() => showResponse(task, submitted)}
          losesDraft={() => response.replicas === submitted.replicas && Boolean(response.moves?.length)}
          submitDraft={() => void submitDraft()}
        />
      ) : null}
    </AssignmentTaskCard>
  );
}
