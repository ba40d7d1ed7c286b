/** Says what a gradebook's numbers mean, and lets the teacher correct that. */
import { gradeFor, refusalOf, type DecimalMark } from '../../grading/class/gradebook/gradebook';
import { useRef } from 'preact/hooks';
import type { ClassList } from '../../grading/class/class-list/class-list';
import { plural } from '../../ui/format';
import { useId } from '../../ui/use-id';
import { decimalMark, setDecimalMark } from '../submissions/class-list-state';
import {
  gradebook,
  gradeColumn,
  outOf,
  outOfText,
  classTable,
  typeOutOf,
} from '../submissions/class-table-state';
import { FilledCells } from './filled-cells';

export function GradebookQuestions({ of }: { of: ClassList }) {
  const refusal = refusalOf(of, gradeColumn.value);
  if (refusal) {
    return (
      <p class="gradebook-question wrong" role="alert">
        {refusal}
      </p>
    );
  }

  return (
    <>
      {gradeColumn.value && classTable.value.maxPoints > 0 ? <Maximum /> : null}
      {gradebook.value?.needsDecimalMark ? <DecimalMarkChoice /> : null}
      <FilledCells of={gradebook.value?.differing ?? []} />
    </>
  );
}

function Maximum() {
  const id = useId();
  const { students, maxPoints } = classTable.value;
  const example = students.find(({ entry, total }) => entry && total)?.total ?? maxPoints;
  const isEmpty = outOfText.value.trim() === '';
  const isWrong = outOf.value === null && !isEmpty;
  const field = useRef<HTMLInputElement>(null);

  function chooseOwnPoints(): void {
    typeOutOf(String(maxPoints));
    field.current?.focus();
  }

  return (
    <div class="gradebook-question">
      <label for={id}>This column is out of</label>
      <input
        ref={field}
        id={id}
        type="text"
        inputMode="decimal"
        autoComplete="off"
        aria-invalid={isWrong}
        aria-describedby={`${id}-example`}
        value={outOfText.value}
        onInput={(e) => typeOutOf(e.currentTarget.value)}
      />
      <span id={`${id}-example`} class={isWrong ? 'wrong' : undefined} aria-live="polite">
        {outOf.value === null
          ? isEmpty
            ? 'Enter the column’s maximum before you save.'
            : 'Enter a number above 0.'
          : `${example} of ${maxPoints} becomes ${gradeFor(example, maxPoints, outOf.value)}.`}
      </span>
      {isEmpty ? (
        <button onClick={chooseOwnPoints}>Use the assignment’s {plural(maxPoints, 'point')}</button>
      ) : null}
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
