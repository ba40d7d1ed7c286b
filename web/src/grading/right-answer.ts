/** An answer key in words, for practice and for feedback. */
import type { AnswerKey, TeacherQuestion } from '../engine/protocol/exercise-protocol';

/** For a written question, this is its model answer, which may be empty. */
export function rightAnswerOf({ kind, choices, unit }: TeacherQuestion, key: AnswerKey): string {
  switch (kind) {
    case 'choice': {
      const right = choices.filter(({ id }) => key.choices?.includes(id));
      return right.map(({ says }) => says).join(', ');
    }
    case 'number': {
      const tolerance = key.tolerance ? ` ± ${key.tolerance}` : '';
      return `${key.value}${tolerance} ${unit}`.trim();
    }
    case 'written':
      return key.notes ?? '';
  }
}
