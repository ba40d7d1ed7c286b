/** What the teacher should check before publishing the grades, by kind. */
import { awaitsNewerKey } from '../../grading/class/marks/items';
import {
  hasOrderedConflict,
  hasWorseAnswerCounted,
  type Student,
} from '../../grading/class/class-table/class-table';
import { needsAcceptance, type Remark } from '../../grading/class/students/students';
import { Switch } from '../../ui/fields';
import { count } from '../../ui/format';
import { choices, choose, isAccepted, setAccepted } from '../assignment/grading-choices';
import { KeepAllButton } from '../marking/class-answers';
import { classQuestions } from '../marking/overrule';
import { hasMarking, MarkingRemarks } from '../marking/status';
import { UnclearMarks } from '../marking/unclear-marks';
import { isComplete, classList, classTable } from '../submissions/class-table-state';

const HEADINGS: [Remark['kind'], string][] = [
  ['unclear match', 'Unclear matches'],
  ['other name', 'Made under another name'],
  ['other assignment', 'For another assignment'],
  ['unknown version', 'Your private file may be older'],
  ['other version', 'For another version'],
  ['changed question', 'Answered before your edit'],
  ['lapsed', 'Your points have lapsed'],
  ['not graded', 'Could not be graded'],
  ['conflict', 'Conflicting uploads'],
  ['rejected', 'Rejected answers'],
  ['not a number', 'Not a number'],
  ['edited', 'Counted after an edit'],
  ['late change', 'Changed after the deadline'],
  ['late', 'Marked as late'],
  ['no submission', 'No submission, left blank'],
  ['your decision', 'Your decisions'],
  ['set aside', 'Set aside'],
];

/** Work that waits for a match is in the table of matches instead. */
function textsOf({ entry, remarks }: Student, kind: Remark['kind']): string[] {
  if (kind === 'unclear match' && classList.value !== null && entry === null) return [];
  return remarks.filter((remark) => remark.kind === kind).map(({ text }) => text);
}

export function Remarks() {
  const { students } = classTable.value;
  const hasRemarks = HEADINGS.some(([kind]) => students.some((student) => textsOf(student, kind).length > 0));
  const hasAny = hasMarking() || classTable.value.unclearMarks.length > 0 || hasRemarks;
  if (!isComplete.value || !hasAny) return null;
  return (
    <section class="grades-remarks" aria-label="Check before you publish" tabIndex={0}>
      <MarkingRemarks />
      <UnclearMarks />
      {HEADINGS.map(([kind, heading]) => (
        <RemarksOfKind key={kind} {...{ kind, heading }} />
      ))}
    </section>
  );
}

function RemarksOfKind({ kind, heading }: { kind: Remark['kind']; heading: string }) {
  const students = classTable.value.students.filter((student) => textsOf(student, kind).length > 0);
  if (students.length === 0) return null;
  return (
    <>
      <h3 class={kind === 'your decision' || kind === 'set aside' ? 'settled' : undefined}>
        {heading} ({count(students.length)})
      </h3>
      <ul>
        {needsAcceptance(kind) ? <VersionChoice kind={kind} students={students} /> : null}
        {kind === 'changed question' ? <KeepChoices /> : null}
        {kind === 'conflict' ? <ConflictChoice students={students} /> : null}
        {students.map((student) => (
          <li key={student.key}>
            <b>{student.label}:</b> {textsOf(student, kind).join(kind === 'conflict' ? '\n' : ' ')}{' '}
            {needsAcceptance(kind) && canBeAccepted(student) ? <AcceptButton student={student} /> : null}
          </li>
        ))}
      </ul>
    </>
  );
}

/** No total can be accepted while an answer has no key. */
const canBeAccepted = ({ cells }: Student): boolean =>
  !cells.some((cell) => cell && !cell.result.override && cell.result.items?.some(awaitsNewerKey));

function VersionChoice({ kind, students: all }: { kind: Remark['kind']; students: readonly Student[] }) {
  const students = all.filter(canBeAccepted);
  const files = students.flatMap((student) => student.files);
  const areAccepted = isAccepted(files);
  return (
    <li class="quiet-text">
      {kind === 'unknown version'
        ? 'Drop your newest private file here by itself.'
        : 'To grade this work in full, drop its assignment’s file here by itself.'}{' '}
      {students.length > 1 ? (
        <button class="go" onClick={() => setAccepted(files, !areAccepted)}>
          {areAccepted ? 'Undo all' : `Accept all ${count(students.length)} totals`}
        </button>
      ) : null}
    </li>
  );
}

function AcceptButton({ student: { label: name, files, earned } }: { student: Student }) {
  const wasAccepted = isAccepted(files);
  const label = wasAccepted ? 'Undo' : `Accept ${earned} of ${classTable.value.maxPoints}`;
  return (
    <button class="go" aria-label={`${label} for ${name}`} onClick={() => setAccepted(files, !wasAccepted)}>
      {label}
    </button>
  );
}

function KeepChoices() {
  const questions = classQuestions.value.filter(({ waiting }) => waiting.length > 0);
  return (
    <>
      {questions.map((question) => (
        <li key={`${question.column.id} ${question.item.id}`} class="quiet-text">
          Question {question.number} of “{question.column.title}”: a kept answer is graded against your
          present key, and an empty one earns nothing. <KeepAllButton question={question} />
        </li>
      ))}
    </>
  );
}

function ConflictChoice({ students }: { students: readonly Student[] }) {
  const { countsLatest } = choices.value;

  // The assignment's own rule may have settled them all.
  const unsettled = countsLatest ? students : students.filter(hasWorseAnswerCounted);
  if (unsettled.length === 0) return null;

  if (!unsettled.some(hasOrderedConflict)) {
    return (
      <li class="quiet-text">
        These files don’t show which upload is the latest. To count only one, press Clear and drop the
        submissions without the others.
      </li>
    );
  }
  return (
    <li>
      <Switch on={countsLatest} set={(on) => choose({ countsLatest: on })}>
        Count the latest upload instead of the worse answer
      </Switch>
    </li>
  );
}
