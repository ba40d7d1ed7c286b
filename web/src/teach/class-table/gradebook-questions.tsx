/** Says what a gradebook's numbers mean, and lets the teacher correct that. */
import {
  gradeFor,
  refusalOf,
  type DecimalMark,
  type GradeColumn,
} from '../../grading/class/gradebook/gradebook';
import type { ClassList } from '../../grading/class/class-list/class-list';
import { useId } from '../../ui/use-id';
import { choose } from '../assignment/grading-choices';
import { decimalMark, setDecimalMark } from '../submissions/class-list-state';
import { gradebook, gradeColumn, outOf, outOfText, classTable } from '../submissions/class-table-state';

export function GradebookQuestions({ of }: { of: ClassList }) {
  const refusal = refusalOf(of);
  if (refusal) {
    return (
      <p class="gradebook-question wrong" role="alert">
        {refusal}
      </p>
    );
  }

  return (
    <>
      {gradeColumn.value && classTable.value.maxPoints > 0 ? <Maximum of={gradeColumn.value} /> : null}
      {gradebook.value?.needsDecimalMark ? <DecimalMarkChoice /> : null}
    </>
  );
}

function Maximum({ of: { heading } }: { of: GradeColumn }) {
  const id = useId();
  const { students, maxPoints } = classTable.value;
  const example = students.find(({ entry, total }) => entry && total)?.total ?? maxPoints;

  return (
    <div class="gradebook-question">
      <label for={id}>This column is out of</label>
      <input
        id={id}
        type="text"
        inputMode="decimal"
        autoComplete="off"
        aria-invalid={outOf.value === null}
        aria-describedby={`${id}-example`}
        value={outOfText.value}
        onInput={(e) => choose({ outOf: { heading, text: e.currentTarget.value } })}
      />
      <span id={`${id}-example`} class={outOf.value === null ? 'wrong' : undefined} aria-live="polite">
        {outOf.value === null
          ? 'Enter a number above 0.'
          : `${example} of ${maxPoints} becomes ${gradeFor(example, maxPoints, outOf.value)}.`}
      </span>
    </div>
  );
}

const DECIMAL_MARKS: DecimalMark[] = [',', '.'];

function DecimalMarkChoice() {
  const question = 'How does your spreadsheet write four and a half?';
  return (
    <div class="gradebook-question" role="group" aria-label="Decimal mark">
      {decimalMark.value === undefined ? <b>{question}</b> : <span>{question}</span>}
      {DECIMAL_MARKS.map((mark) => (
        <button key={mark} aria-pressed={mark === decimalMark.value} onClick={() => setDecimalMark(mark)}>
          4{mark}5
        </button>
      ))}
    </div>
  );
}
