/**
 * Decides whether an edit turns a question that students already have into a new version. Earlier answers are then
 * still graded by the old version.
 * - A new answer key alone corrects a mistake, and keeps the version.
 * - Adding or removing an option, or changing the unit or the kind of answer, always makes a new version.
 * - New words may fix a typo, or ask something else. Only the teacher knows, so she is asked.
 */
import { isSameJson } from '../../share/same-json';
import { digest } from '../../share/digest';
import type { StoredQuestion, fileOf } from './task-file';

export type TaskFile = ReturnType<typeof fileOf>;

/** One task's files: after an edit, before it, and as it was last shared. */
export interface Edit {
  after: TaskFile;
  before: TaskFile;
  shared: TaskFile;
  /** Its earlier versions, newest first. */
  earlier: readonly TaskFile[];
}

const questionIn = ({ asks }: TaskFile, id: string): StoredQuestion | undefined =>
  asks?.find((question) => question.id === id);

/** The question as `file` has it. If the teacher had removed it by then, its last version is an earlier one. */
function lastVersion(id: string, file: TaskFile, earlier: Edit['earlier']) {
  const found = [file, ...earlier].find((one) => questionIn(one, id));
  return found && { file: found, question: questionIn(found, id)! };
}

/** The question before the edit, if students may have answered it. */
function answerable({ before, shared, earlier }: Edit, id: string) {
  const [old, seen] = [lastVersion(id, before, earlier), lastVersion(id, shared, earlier)];
  return seen && seen.question.version === old?.question.version ? old : undefined;
}

function changeOf(edit: Edit, question: StoredQuestion): 'words' | 'form' | null {
  const old = answerable(edit, question.id);
  if (!old) return null;

  // An earlier answer does not fit other options or another unit, whatever the teacher would say.
  if (!isSameJson(formOf(question), formOf(old.question))) return 'form';
  return isSameJson(wordsOf(edit.after, question), wordsOf(old.file, old.question)) ? null : 'words';
}

/** The IDs of the questions that the teacher must be asked about. */
export function inDoubt(edit: Edit): string[] {
  const { asks = [] } = edit.after;
  return asks.filter((question) => changeOf(edit, question) === 'words').map(({ id }) => id);
}

/** Without `reworded`, the task comes from a file. Nobody was asked then, but the file may set versions itself. */
export function withVersions(edit: Edit, reworded?: ReadonlySet<string>): TaskFile {
  const { after, before, earlier } = edit;

  function versionOf(question: StoredQuestion): string | undefined {
    const old = lastVersion(question.id, before, earlier)?.question;
    if (!old) return question.version;

    // A file may have other words under a version that students have already answered.
    const isUsed = [before, ...earlier].some(
      (file) => questionIn(file, question.id)?.version === question.version,
    );
    if (!reworded && question.version !== undefined && !isUsed) return question.version;

    const change = changeOf(edit, question);
    if (change === null || (change === 'words' && reworded?.has(question.id))) return old.version;

    // Students can read the version, so it must not depend on the key.
    return digest(JSON.stringify([old.version, wordsOf(after, question), formOf(question)]));
  }

  const asks = after.asks?.map((question) => {
    const { version: _given, ...rest } = question;
    const version = versionOf(question);
    return version === undefined ? rest : { ...question, version };
  });
  return { ...after, ...(asks && { asks }) };
}

/** Whether students may have answered a question that the edit replaces. `after` must have its versions. */
export function replacesQuestion(edit: Edit): boolean {
  const { asks = [] } = edit.after;
  return asks.some(({ id, version }) => {
    const old = answerable(edit, id);
    return old && old.question.version !== version;
  });
}

/** Whether students may have answered a question that the edit removes. Undo can bring it back. */
export function removesQuestion(edit: Edit): boolean {
  const { asks = [] } = edit.before;
  return asks.some(({ id }) => !questionIn(edit.after, id) && answerable(edit, id));
}

/** Whether students may have played a run or a goal that the edit replaces, in a task with questions. */
export function replacesRun({ after, before, shared }: Edit): boolean {
  const wasShared = isSameJson(runOf(before), runOf(shared));
  return after.asks !== undefined && wasShared && !isSameJson(runOf(after), runOf(before));
}

/** What a student reads. The task's text holds its logs. */
function wordsOf({ text, scenario, start_ms }: TaskFile, { says, choices = [] }: StoredQuestion) {
  const options = choices.map((option) => `${option.id} ${option.says.trim()}`).sort();
  return { text, scenario, start_ms, says: says.trim(), options };
}

/** What a student can answer. */
function formOf({ choices = [], several, number, unit = '' }: StoredQuestion) {
  return {
    options: choices.map(({ id }) => id).sort(),
    several: Boolean(several),
    number: Boolean(number),
    unit,
  };
}

function runOf({ scenario, start_ms, goal, allowed, budget }: TaskFile) {
  return { scenario, start_ms, goal, allowed, budget };
}
