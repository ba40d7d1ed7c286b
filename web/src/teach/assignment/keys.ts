/**
 * Opens and seals (encrypts) the answer keys in the teacher's exercises. The editor uses the empty salt, which anyone
 * can open. Sharing seals them again with the assignment's secret salt, so a copy or a new salt needs no further step.
 */
import type { AnswerKeys } from '../../engine/protocol/exercise-protocol';
import { examine } from '../../lessons/exercise/examiner';
import { nameOf } from '../../share/assignment';
import { spellingsOf } from '../../share/salt-spellings';
import { objectIn } from '../../state/browser/saved-work';
import { otherAssignments, storedTeacherAssignment } from './assignments';
import { formNow } from './form';
import { linkedExercises, rememberLinked } from './linked-exercises';
import { knownSalts } from '../salts/salts';

export const hasKeys = (exercise: string): boolean => 'sealed' in objectIn(exercise);

/** Null if none of the salts opens them. */
export function keysOf(
  exercise: string,
  salts: readonly string[] = knownSalts(),
): Promise<AnswerKeys | null> {
  return examine({ ask: 'unseal', exercise, salts: salts.flatMap((salt) => spellingsOf(salt)) });
}

/** Null if this browser lacks the salt that the keys are sealed with now. */
export async function resealed(exercise: string, salt: string): Promise<string | null> {
  const keys = await keysOf(exercise);
  return keys && examine({ ask: 'seal', exercise, keys, salt });
}

/** What a copy of a valid exercise still has in common with it: its questions, and its goal in its run. */
function partsOf(exercise: string): string[] {
  const { id, asks, goal, scenario } = objectIn(exercise);
  const questions = Array.isArray(asks) ? (asks as { id: string; says: string }[]) : [];

  const parts = [id, ...questions.map((question) => [question.id, question.says])];
  if (goal) parts.push({ goal, scenario });
  return parts.map((part) => JSON.stringify(part));
}

function revealsAnswers(practice: string, graded: string): boolean {
  const parts = new Set(partsOf(graded));
  return hasKeys(practice) && partsOf(practice).some((part) => parts.has(part));
}

/** Call this when an exercise is shared by itself. Returns a warning if that gives an assignment's answers away. */
export function sharedForPractice(exercise: string): string | null {
  const id = nameOf(exercise)?.id;
  if (id === undefined) return null;
  rememberLinked(id, exercise);

  const forms = [
    formNow(),
    ...otherAssignments().flatMap((other) => storedTeacherAssignment(other.id)?.form ?? []),
  ];
  const form = forms.find(({ own }) => own.some((one) => revealsAnswers(exercise, one.text)));
  if (!form) return null;

  const assignment = form.title.trim() === '' ? 'your assignment' : `“${form.title.trim()}”`;
  return `This task is also in ${assignment}. Anyone with its practice link or file can see the answers.`;
}

/** A warning if some of an assignment's exercises were also shared for practice. */
export function practiceWarning(exercises: readonly { text: string; title: string }[]): string | undefined {
  const linked = [...linkedExercises().values()];
  const exposed = exercises.filter(({ text }) => linked.some((practice) => revealsAnswers(practice, text)));
  if (exposed.length === 0) return undefined;

  const titles = exposed.map(({ title }) => `“${title}”`).join(', ');
  return `You also shared ${titles} for practice. Anyone with that link or file can see the answers.`;
}
