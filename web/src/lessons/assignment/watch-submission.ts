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
import { answerIn, type Answer } from '../answers/store';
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
  const answers = answersOf(owner).map(({ name, answer }) => [name, digestOf(answer)] as const);
  noteSavedFile(owner, Object.fromEntries([...answers, ...drafts]));
}

function watchSubmission({ steps = [] }: Assignment, owner: Owner): void {
  const hasCodeChanged = signal(false);
  const savedIfOpen = () => (ownerIn(currentAssignment.value) === owner ? savedContentOf(owner) : null);

  watchSavedFile(owner, {
    isOutdated() {
      const saved = savedIfOpen();
      if (saved === null) return false;
      if (hasCodeChanged.value || studentName.value.trim() !== saved.name) return true;

      return hasNewAnswer(owner, saved.digests);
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

/** The answer of each of the owner's records, with the end of the record's key. */
function answersOf(owner: Owner): { name: string; answer: Answer | null }[] {
  const prefix = answerPrefix(owner);
  const keys = workKeys().filter((key) => key.startsWith(prefix));
  return keys.map((key) => ({
    name: key.slice(prefix.length),
    answer: answerIn(objectIn(readWork(key))['answer']),
  }));
}

/** Only the text counts, because a record's other fields change without a new answer. */
const digestOf = (answer: Answer | null): string | null => answer && digest(answer.text);

function hasNewAnswer(owner: Owner, savedDigests: Record<string, unknown>): boolean {
  const all = answersOf(owner);
  const changed = all.filter(({ name, answer }) => digestOf(answer) !== (savedDigests[name] ?? null));
  const saved = all.flatMap((one) => (changed.includes(one) ? [] : (one.answer ?? [])));

  // After a teacher's edit, the page copies an answer to the new version, with its date. That is no change of hers.
  const isCopyOf = (copy: Answer, { at, text }: Answer): boolean =>
    at !== undefined && at === copy.at && objectIn(text)['exercise'] === objectIn(copy.text)['exercise'];
  return changed.some(
    ({ name, answer }) => !answer || savedDigests[name] || !saved.some((one) => isCopyOf(answer, one)),
  );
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
