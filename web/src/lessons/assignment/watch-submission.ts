/** Notices when an assignment's answers differ from those in its saved submission. */
import { signal } from '@preact/signals';
import { course } from '../../site/assignment';
import { objectIn, readWork, workKeys } from '../../state/browser/saved-work';
import { studentName } from '../../state/learner/student';
import { codeOf, digestOfCode } from '../answers/code';
import { ownerIn, type Owner } from '../answers/owner';
import { watchSavedFile } from '../answers/saved-files';
import { answerIn } from '../answers/store';
import { answerPrefix, type CodeTask } from '../answers/task';

/** A step without code that has passed Check. Its answer is the editor's draft. */
export interface UncheckedStep {
  task: CodeTask;
  /** The digest of the code in the file, if there is any. */
  digest: string | null;
}

export function watchSubmission(owner: Owner, unchecked: readonly UncheckedStep[]): void {
  const saved = answersOf(owner);
  const savedName = studentName.peek();
  const hasCodeChanged = signal(false);
  const isOpen = (): boolean => ownerIn(course.value) === owner;

  watchSavedFile(owner, {
    isOutdated() {
      if (!isOpen()) return false;

      // A student who has removed their work from this computer has nothing to save.
      const answers = answersOf(owner);
      if (answers.size === 0) return false;
      if (studentName.value !== savedName) return true;

      const keys = [...answers.keys(), ...saved.keys()];
      return hasCodeChanged.value || keys.some((key) => answers.get(key) !== saved.get(key));
    },

    async compareCode() {
      if (!isOpen() || hasCodeChanged.peek()) return;

      for (const { task, digest } of unchecked) {
        const { draft } = await codeOf(task);
        if (draft !== null && digestOfCode(draft) !== digest) hasCodeChanged.value = true;
      }
    },
  });
}

/** Only the answers' texts, because a record's other fields change without a new answer. */
function answersOf(owner: Owner): Map<string, string | undefined> {
  const keys = workKeys().filter((key) => key.startsWith(answerPrefix(owner)));
  return new Map(keys.map((key) => [key, answerIn(objectIn(readWork(key))['answer'])?.text]));
}
