import type { ExerciseAnswers, ExerciseQuestion, ExerciseQuestions } from '../protocol/exercise-protocol';
import * as core from '../pkg/raft_playground.js';

const answers: { [A in keyof ExerciseQuestions]: (question: ExerciseQuestions[A]) => ExerciseAnswers[A] } = {
  list: core.list_exercises,
  check: core.check_task,
  open: core.open_exercise,
  puzzles: core.assigned_puzzles,
  cases: core.assigned_cases,
  review_cases: (question) => core.review_cases(question, question),
  progress: (question) => core.attempt_progress(question, question),
  permit: (question) => core.refuse_actions(question, question.actions) ?? null,
  submission: (question) => core.write_submission(question, question),
  judge: core.judge_submission,
  key: core.assignment_key,
  hidden_seed: core.hidden_seed,
  complete: core.complete_draft,
  seal: core.seal_keys,
  unseal: (question) => core.unseal_keys(question) ?? null,
  ready: core.exercise_readiness,
  holds_by_itself: (question) => core.goal_holds_by_itself(question) ?? null,
};

/** Answers a question to the exercise worker. Throws a BadInput. `loadWasm` must have returned an instance before. */
export function askExercise<A extends keyof ExerciseQuestions>(
  question: ExerciseQuestion<A>,
): ExerciseAnswers[A] {
  return answers[question.ask](question);
}
