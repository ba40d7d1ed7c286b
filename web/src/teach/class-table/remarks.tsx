/** What the teacher should check before publishing the grades, by kind. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { handMatch } from '../../grading/class/hand-matches';
import { labelOfEntry, type RosterEntry } from '../../grading/class/roster';
import { hasOrderedConflict, hasWorseAnswerCounted, type Student } from '../../grading/class/sheet';
import { nameOfSubmitter, needsAcceptance, type Remark } from '../../grading/class/students';
import { Switch } from '../../ui/fields';
import { count } from '../../ui/format';
import { choices, choose, isAccepted, setAccepted } from '../assignment/grading-choices';
import { KeepAllButton } from '../marking/class-answers';
import { OfferedMarks, offeredMarks } from '../marking/offered-marks';
import { classQuestions } from '../marking/overrule';
import { hasMarking, MarkingRemarks } from '../marking/status';
import { isComplete, roster, sheet } from '../submissions/sheet-state';
import { setMarks } from '../submissions/stored-marks';

const HEADINGS: [Remark['kind'], string][] = [
  ['unclear match', 'Unclear matches'],
  ['other name', 'Made under another name'],
  ['other assignment', 'For another assignment'],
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

export function Remarks() {
  const { students } = sheet.value;
  const hasAny =
    hasMarking() || offeredMarks.value.length > 0 || students.some(({ remarks }) => remarks.length > 0);
  if (!isComplete.value || !hasAny) return null;
  return (
    <section class="grades-remarks" aria-label="Check before you publish" tabIndex={0}>
      <MarkingRemarks />
      <OfferedMarks />
      {HEADINGS.map(([kind, heading]) => (
        <RemarksOfKind key={kind} {...{ kind, heading }} />
      ))}
      <ChosenMatches />
    </section>
  );
}

function RemarksOfKind({ kind, heading }: { kind: Remark['kind']; heading: string }) {
  const textsOf = ({ remarks }: Student): string[] =>
    remarks.flatMap((remark) => (remark.kind === kind ? remark.text : []));
  const students = sheet.value.students.filter((student) => textsOf(student).length > 0);
  if (students.length === 0) return null;
  return (
    <>
      <h3 class={kind === 'your decision' || kind === 'set aside' ? 'settled' : undefined}>
        {heading} ({count(students.length)})
      </h3>
      <ul>
        {needsAcceptance(kind) ? <VersionChoice students={students} /> : null}
        {kind === 'changed question' ? <KeepChoices /> : null}
        {kind === 'conflict' ? <ConflictChoice students={students} /> : null}
        {students.map((student) => (
          <li key={student.key}>
            <b>{student.name}:</b> {textsOf(student).join(kind === 'conflict' ? '\n' : ' ')}{' '}
            {kind === 'unclear match' && student.entry === null ? <RowChoice student={student} /> : null}
            {needsAcceptance(kind) ? <AcceptButton student={student} /> : null}
          </li>
        ))}
      </ul>
    </>
  );
}

function VersionChoice({ students }: { students: readonly Student[] }) {
  const files = students.flatMap((student) => student.files);
  const areAccepted = isAccepted(files);
  return (
    <li class="quiet-text">
      To grade this work in full, drop its assignment’s file here by itself.{' '}
      {students.length > 1 ? (
        <button class="go" onClick={() => setAccepted(files, !areAccepted)}>
          {areAccepted ? 'Undo all' : `Accept all ${count(students.length)} totals`}
        </button>
      ) : null}
    </li>
  );
}

function AcceptButton({ student: { name, files, earned } }: { student: Student }) {
  const wasAccepted = isAccepted(files);
  const label = wasAccepted ? 'Undo' : `Accept ${earned} of ${sheet.value.most}`;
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

/** Null takes the match back. */
function chooseRow(submitter: string, { files }: Student, entry: RosterEntry | null): void {
  setMarks(handMatch(submitter, files, roster.value!, entry));
}

/** Lists the roster only on request: a list for every unclear match could be millions of options. */
function RowChoice({ student }: { student: Student }) {
  const isOpen = useSignal(false);
  const row = useSignal('');
  const select = useRef<HTMLSelectElement>(null);
  useLayoutEffect(() => select.current?.focus(), [isOpen.value]);
  if (roster.value === null) return null;

  const open = (): void => {
    row.value = student.candidates.length === 1 ? String(student.candidates[0]!.row) : '';
    isOpen.value = true;
  };
  if (!isOpen.value)
    return (
      <button class="go" onClick={open}>
        Choose the student…
      </button>
    );

  const { entries } = roster.value;
  const chosen = entries.find((entry) => String(entry.row) === row.value);
  const likeliestFirst = [...new Set([...student.candidates, ...entries])];
  return (
    <>
      <select
        ref={select}
        aria-label={`Who is ${student.name}?`}
        value={row.value}
        onChange={(e) => (row.value = e.currentTarget.value)}
      >
        <option value="">Choose…</option>
        {likeliestFirst.map((entry) => (
          <option key={entry.row} value={entry.row}>
            {labelOfEntry(entry)}
          </option>
        ))}
      </select>{' '}
      <button disabled={!chosen} onClick={() => chooseRow(student.key, student, chosen!)}>
        Match
      </button>
    </>
  );
}

function ChosenMatches() {
  const matches = sheet.value.students.flatMap((student) =>
    student.submitters
      .filter(({ key }) => student.matchedByHand.includes(key))
      .map((submitter) => ({ student, submitter })),
  );
  if (matches.length === 0) return null;
  return (
    <>
      <h3>Matched by you ({count(matches.length)})</h3>
      <ul>
        {matches.map(({ student, submitter }) => (
          <li key={submitter.key}>
            <b>{student.name}:</b> gets the work of “{nameOfSubmitter(submitter)}”.{' '}
            <button class="go" onClick={() => chooseRow(submitter.key, student, null)}>
              Undo
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}
