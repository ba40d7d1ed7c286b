/** The class list above the class table: how to add one, which column gets the grades, and its download. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { labelOfEncoding } from '../../files/encodings';
import { canAddColumn, gradeColumns, newColumn } from '../../grading/class/gradebook/gradebook';
import { formatOf } from '../../grading/class/class-list/formats';
import type { ClassList } from '../../grading/class/class-list/class-list';
import { filesOfInput } from '../../panels/files/dropped';
import { count, plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { Select } from '../../ui/select';
import { useId } from '../../ui/use-id';
import { results } from '../assignment/graded-assignment';
import { choose } from '../assignment/grading-choices';
import { showErrors } from '../submissions/submissions';
import { FilePicker } from '../assignment/parts';
import {
  askForEncoding,
  chooseSheet,
  classListError,
  classListFile,
  pastedClassList,
  setClassList,
  takeClassList,
  undecodedClassList,
} from '../submissions/class-list-state';
import {
  assignmentTitle,
  canSaveTotals,
  exportGradebook,
  gradebook,
  gradeColumn,
  outOf,
  classList,
} from '../submissions/class-table-state';
import { EncodingChoice } from './encoding-choice';
import { GradebookQuestions } from './gradebook-questions';
import { StudentColumns } from './student-columns';

export function ClassListPart() {
  const canAdd = classListFile.value === null && results.value.length > 0;
  return (
    <>
      {undecodedClassList.value ? <EncodingChoice of={undecodedClassList.value} /> : null}
      {canAdd ? <AddClassList /> : null}
      {classList.value ? <Gradebook of={classList.value} /> : null}
    </>
  );
}

async function takePicked(input: HTMLInputElement): Promise<void> {
  showErrors(await takeClassList(filesOfInput(input).files));
}

function AddClassList() {
  const error = classListError.value;
  return (
    <details class="class-list">
      <summary>Add your gradebook or class list, and get it back with the grades filled in</summary>
      <p class="quiet-text">
        Drop a gradebook from Canvas, Blackboard or Brightspace, Moodle’s grading worksheet, or any CSV or
        .xlsx file with names or IDs.
      </p>
      <FilePicker
        label="Choose a class list…"
        accept=".csv,.tsv,.txt,.xls,.xlsx"
        picked={(input) => void takePicked(input)}
      />
      <div class="field">
        <label for="class-list">Or paste a table, or one name per line</label>
        <textarea
          id="class-list"
          rows={4}
          spellcheck={false}
          value={pastedClassList.value}
          onInput={(e) => setClassList(e.currentTarget.value)}
        />
      </div>
      {error ? (
        <p class="wrong" role="alert">
          {error.place}: {error.message}.
        </p>
      ) : null}
    </details>
  );
}

function Gradebook({ of }: { of: ClassList }) {
  const maximumId = useId();
  const filled = gradebook.value;
  const students = plural(of.entries.length, 'student');
  return (
    <section class="class-list-part" aria-label="Class list">
      <p>
        <b>{classListFile.value?.name ?? 'Pasted list'}</b>{' '}
        <span class="quiet-text">
          {formatOf(of.platform).label} ·{' '}
          {filled ? `${count(filled.filled)} of ${students} graded` : students}
        </span>
      </p>
      <SheetChoice of={of} />
      <ColumnChoice of={of} />
      <button
        class="primary"
        aria-label="Save gradebook"
        aria-describedby={maximumId}
        disabled={!canSaveTotals.value || !filled?.text}
        onClick={exportGradebook}
      >
        <Icon name="save" />
        Save gradebook
        <span id={maximumId}>{filled ? `(out of ${outOf.value})` : ''}</span>
      </button>
      <button class="quiet" onClick={() => setClassList('')}>
        Remove
      </button>
      <FileNote of={of} />
      {of.isSettled || results.value.length === 0 ? null : <StudentColumns of={of} />}
      <GradebookQuestions of={of} />
      {filled && filled.warnings.length > 0 ? (
        <ul aria-label="Before you import" tabIndex={0}>
          {filled.warnings.map((warning, nth) => (
            <li key={nth}>{warning}</li>
          ))}
        </ul>
      ) : null}
    </section>
  );
}

/** Says how the file was read, if the gradebook cannot be saved in the same form. */
function FileNote({ of }: { of: ClassList }) {
  const { converted } = classListFile.value ?? {};

  // The button with which the teacher chose the encoding is gone.
  const button = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => button.current?.focus(), [converted]);

  if (of.worksheet && of.platform) {
    return (
      <p class="class-list-note">
        The sheet “{of.worksheet.name}” is saved as a CSV file, with only the columns that {of.platform} needs
        for the import.
      </p>
    );
  }
  if (gradebook.value?.pasteAdvice) return <p class="class-list-note">{gradebook.value.pasteAdvice}</p>;
  if (!converted) return null;

  return (
    <p class="class-list-note">
      The file is read as {labelOfEncoding(converted.encoding)}, and the gradebook is saved as UTF-8.{' '}
      <button class="go" ref={button} onClick={() => askForEncoding(converted.from)}>
        Change encoding
      </button>
    </p>
  );
}

function SheetChoice({ of }: { of: ClassList }) {
  const names = classListFile.value?.classLists.flatMap(({ worksheet }) => worksheet?.name ?? []) ?? [];
  if (!of.worksheet || names.length < 2) return null;

  return (
    <Select
      label="Worksheet"
      value={of.worksheet.name}
      options={names.map((name) => [name, name])}
      set={chooseSheet}
    />
  );
}

function ColumnChoice({ of }: { of: ClassList }) {
  const columns = gradeColumns(of);
  if (canAddColumn(of)) columns.push(newColumn(of, assignmentTitle.value));
  const options = columns.map(({ index, heading }): [string, string] => [
    String(index),
    index === null ? `New column: ${heading}` : heading,
  ]);
  const chosen = gradeColumn.value;
  return (
    <Select
      label="Column"
      value={chosen ? String(chosen.index) : ''}
      options={chosen ? options : [['', 'Choose one…'], ...options]}
      set={(value) => choose({ column: columns.find(({ index }) => String(index) === value) ?? null })}
    />
  );
}
