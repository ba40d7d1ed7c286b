/** The student sees the start of a run, and predicts what happens next. */
import type { OpenExercise } from '../../../engine/protocol/exercise-protocol';
import { numberIn } from '../../../share/typed-number';
import { answers, revealed, showWork } from '../student-work';
import type { ExerciseKind } from './kind';

/** The only kind of answer that may be empty. */
export const TEXT = 'a text';

export const NUMBER = 'a number';

type Asked = Pick<NonNullable<OpenExercise['predict']>['questions'][number], 'id' | 'kind'>;

export const isAnswered = (question: Asked): boolean =>
  question.kind === TEXT || (Boolean(answers.value[question.id]) && answerError(question) === null);

/** "none" is a valid number: the replica may be down, or there may be no leader. */
export function answerError({ id, kind }: Asked): string | null {
  const said = answers.value[id] ?? '';
  if (kind !== NUMBER || said === '' || numberIn(said) !== null || /^none$/i.test(said)) return null;
  return 'Enter a number, such as 3, or “none”.';
}

const predictionsOf = ({ predict }: OpenExercise) =>
  (predict?.questions ?? []).map(({ id }) => ({ question: id, answer: answers.value[id] ?? '' }));

/** The run stops after its visible part, until the student has answered. */
function lastMs({ predict }: OpenExercise, isRevealed: boolean): number {
  const { shownUntilMs, questions } = predict!;
  return isRevealed ? Math.max(...questions.map(({ atMs }) => atMs)) : shownUntilMs;
}

export const PREDICT: ExerciseKind = {
  isPersonal: true,
  isCheckedByRun: true,

  showDraft(_, draft) {
    const given = draft.blank ? [] : (draft.answers ?? []);
    showWork({
      answers: Object.fromEntries(given.map(({ question, answer }) => [question, answer])),
      revealed: draft.revealed ?? false,
    });
  },

  draftOf: (at) => ({ draw: at.of.draw ?? '', revealed: revealed.value, answers: predictionsOf(at) }),
  hasBegun: () => revealed.peek() || Object.values(answers.peek()).some(Boolean),
  onStage: (of) => ({ end_ms: lastMs(of, revealed.value) }),
  opensAtMs: (of, draft) => lastMs(of, draft.revealed ?? false),
  workOf: (of) => ({ answers: predictionsOf(of) }),
};
