/** Notices when a student changes an answer after saving her submission, by comparing digests of the answers. */
import { effect, signal, untracked } from '@preact/signals';
import { idOfStep, type Assignment } from '../../share/assignment';
import { digest } from '../../share/digest';
import { currentAssignment } from '../../site/assignment';
import { objectIn, readWork, workKeys } from '../../state/browser/saved-work';
import { studentName } from '../../state/learner/student';
import { codeOf, codeTaskOf, digestOfCode } from '../answers/code';
import { ownerIn, type Owner } from '../answers/owner';
import { compareSavedCode, noteSavedFile, savedContentOf, watchSavedFile } from '../answers/saved-files';
import { answerIn } from '../answers/store';
import { answerPrefix, type CodeTask } from '../answers/task';

/** A step without code that has passed Check. Its answer is the editor's draft. */
export interface UncheckedStep {
  task: CodeTask;
  /** The digest of the code in the file, if there is any. */
  digest: string | null;
}

const draftName = (id: string): string => `draft ${id}`;

export function noteSubmission(owner: Owner, unchecked: readonly UncheckedStep[]): void {
  const drafts = unchecked.map((step) => [draftName(step.task.id), step.digest] as const);
  noteSavedFile(owner, Object.fromEntries([...answersOf(owner), ...drafts]));
}

function watchSubmission({ steps = [] }: Assignment, owner: Owner): void {
  const hasCodeChanged = signal(false);
  const savedIfOpen = () => (ownerIn(currentAssignment.value) === owner ? savedContentOf(owner) : null);

  watchSavedFile(owner, {
    isOutdated() {
      const saved = savedIfOpen();
      if (saved === null) return false;
      if (hasCodeChanged.value || studentName.value.trim() !== saved.name) return true;

      return [...answersOf(owner)].some(([name, answer]) => answer !== (saved.digests[name] ?? null));
    },

    async compareCode() {
      const saved = savedIfOpen();
      if (saved === null || hasCodeChanged.peek()) return;

      for (const step of steps.filter((one) => draftName(idOfStep(one)) in saved.digests)) {
        const { draft } = await codeOf(codeTaskOf(step, owner));
        if (draft !== null && digestOfCode(draft) !== saved.digests[draftName(idOfStep(step))])
          hasCodeChanged.value = true;
      }
    },
  });
}

/** Only the digests of the answers' texts, because a record's other fields change without a new answer. */
function answersOf(owner: Owner): Map<string, string | null> {
  const prefix = answerPrefix(owner);
  const digestAt = (key: string): string | null => {
    const answer = answerIn(objectIn(readWork(key))['answer']);
    return answer && digest(answer.text);
  };

  const keys = workKeys().filter((key) => key.startsWith(prefix));
  return new Map(keys.map((key) => [key.slice(prefix.length), digestAt(key)]));
}

// The submission may have been saved before a reload, or in another tab.
effect(() => {
  const assignment = currentAssignment.value;
  if (assignment === null || savedContentOf(ownerIn(assignment)) === null) return;

  untracked(() => {
    watchSubmission(assignment, ownerIn(assignment));
    compareSavedCode();
  });
});
