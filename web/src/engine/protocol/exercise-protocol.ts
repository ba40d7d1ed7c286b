/** The messages between a page and the exercise worker, and the answers of the core. Times are in ms. */
import type * as Core from '../pkg/raft_playground';

export type {
  AnswerKey,
  AnswerKeys,
  TeacherQuestion,
  AttemptProgress,
  Done,
  ExerciseSummary,
  ForWhom,
  GradedItem,
  SubmissionVerdict,
  Judgement,
  OpenExercise,
  Readiness,
  QuestionsView,
  TimedAction,
  Tuned,
  TuneSwitch,
} from '../pkg/raft_playground';
export type ExerciseKind = Core.ExerciseSummary['kind'];

/** Questions to the worker, by name. `crate/src/wasm/learning/exercises.rs` documents them. */
export interface ExerciseQuestions {
  list: unknown;
  check: Core.ForWhom;
  open: Core.ForWhom;
  puzzles: Core.ForWhom;
  cases: Core.ForWhom;
  review_cases: Core.ForWhom & { answers: (Core.ReplicaAnswer | null)[] };
  progress: Core.ForWhom & Core.Attempted;
  permit: Core.ForWhom & { actions: Core.TimedAction[] };
  submission: Core.ForWhom & Core.Done;
  judge: Core.ToJudge;
  key: Core.Salted;
  hidden_seed: Core.Salted;
  complete: Core.Draft;
  seal: Core.ToSeal;
  unseal: Core.ToUnseal;
  ready: Core.ToProve;
  holds_by_itself: Core.ToProve;
}

export type ExerciseQuestion<A extends keyof ExerciseQuestions = keyof ExerciseQuestions> = {
  [Name in A]: { ask: Name } & ExerciseQuestions[Name];
}[A];

/** The answer to each question. */
export interface ExerciseAnswers {
  list: Core.ExerciseSummary[];
  check: string;
  open: Core.OpenExercise;
  puzzles: Core.GeneratedPuzzle[];
  cases: Core.ReplicaCase[];
  review_cases: Core.ReplicaReview[];
  progress: Core.AttemptProgress;
  permit: Core.Refusal | null;
  submission: string;
  judge: Core.Judgement;
  key: string;
  hidden_seed: number;
  complete: Core.SuggestionsView;
  seal: string;
  unseal: Core.AnswerKeys | null;
  ready: Core.Readiness;
  holds_by_itself: number | null;
}
