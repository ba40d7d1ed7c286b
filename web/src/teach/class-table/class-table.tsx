/** The class table, with a row for each student and a column for each task. A cell opens its submissions beside it. */
import { signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { ruleText, wasJudged } from '../../grading/class/class-table/counting';
import { countUnmarked, shownPoints as points } from '../../grading/class/marks/items';
import {
  isMissing,
  missingResult,
  percent,
  type Cell,
  type Column,
  type GradedFile,
  type Student,
} from '../../grading/class/class-table/class-table';
import { withoutOverride } from '../../grading/class/marks/overrides';
import { DEFAULT_POINTS } from '../../share/assignment';
import { Switch } from '../../ui/fields';
import { plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { AlikeMark, Details } from './details';
import { Marking, TaskPoints } from '../marking/marking';
import { openedAnswer, openedFile, show, showCell } from '../marking/queue';
import { Outcome, Verdict } from './verdict';
import { Matches } from './matches';
import { Remarks } from './remarks';
import { isComplete, classTable } from '../submissions/class-table-state';
import { PAGE_SIZE } from './table';
import { isInputMethodKey } from '../../ui/input-method';

const onlyMissing = signal(false);
const rowLimit = signal(PAGE_SIZE);

export function ClassTableView() {
  const { columns, students, maxPoints, strays } = classTable.value;
  const isWeighted = columns.some((column) => column.points !== DEFAULT_POINTS);
  const lacking = students.filter(({ missing }) => missing.length > 0);
  const all = onlyMissing.value ? lacking : students;
  const shown = all.slice(0, rowLimit.value);
  const left = all.length - shown.length;
  // The class table is one stop for Tab: the open cell, or else the first.
  const cells = shown.flatMap((student) => student.cells).filter((cell) => cell !== null);
  const stop = cells.find(({ files }) => isOpen(files)) ?? cells[0];
  return (
    <div class="grades">
      <div class="grades-main">
        <Strays of={strays} />
        <Matches />
        <Remarks />
        {students.length > 0 ? (
          <>
            <div class="grades-table" role="group" aria-label="Class table" tabIndex={stop ? -1 : 0}>
              <table onKeyDown={moveFocus}>
                <thead>
                  <tr>
                    <th scope="col">Student</th>
                    {/* The sums come first: a long assignment does not fit across. */}
                    <th scope="col" class="number">
                      Total <small>of {points(maxPoints)}</small>
                    </th>
                    <th scope="col" class="number">
                      Missing
                    </th>
                    {columns.map(({ id, title, counts, points: maxPoints }) => (
                      <th scope="col" key={id}>
                        {title} {counts ? null : <small>not counted</small>}
                        {counts && isWeighted ? <small>{plural(maxPoints, 'point')}</small> : null}
                      </th>
                    ))}
                  </tr>
                </thead>
                <tbody>
                  {shown.map((student) => (
                    <StudentRow key={student.key} {...{ student, columns, stop }} />
                  ))}
                </tbody>
                <Sums />
              </table>
            </div>
            <div class="grades-end">
              <Switch on={onlyMissing.value} set={(on) => (onlyMissing.value = on)}>
                Only students with missing work{isComplete.value ? ` (${lacking.length})` : ''}
              </Switch>
              {left > 0 ? (
                <button class="quiet" onClick={() => (rowLimit.value += PAGE_SIZE)}>
                  Show {Math.min(left, PAGE_SIZE)} more of {left}
                </button>
              ) : null}
            </div>
          </>
        ) : null}
      </div>
      <Opened />
    </div>
  );
}

const isOpen = (files: readonly GradedFile[]): boolean => files.some(({ file }) => file === openedFile.value);

interface StudentRowProps {
  student: Student;
  columns: readonly Column[];
  /** The cell that Tab reaches. */
  stop: Cell | undefined;
}

function StudentRow({ student, columns, stop }: StudentRowProps) {
  const { label, id, cells, total, missing, remarks, entry, submitters } = student;
  const typed = entry ? [...new Set(submitters.flatMap((one) => one.typed))] : [];
  const complete = isComplete.value;
  // The cell itself says that it is not marked. Beside a total, “set aside” would seem to be about the student.
  const kinds = new Set(
    remarks.map(({ kind }) => kind).filter((kind) => kind !== 'not marked' && kind !== 'set aside'),
  );
  return (
    <tr class={cells.some((cell) => cell && isOpen(cell.files)) ? 'grades-current' : undefined}>
      <th scope="row" title={id}>
        {label}
        {typed.length > 0 ? <small class="grades-typed">typed “{typed.join('”, “')}”</small> : null}
        {complete
          ? [...kinds].map((kind) => (
              <small key={kind} class={kind === 'your decision' ? 'your-decision' : undefined}>
                {kind}
              </small>
            ))
          : null}
      </th>
      <td class="number">{total === null ? '–' : <b>{points(total)}</b>}</td>
      <td class="number" title={complete ? missing.join(', ') : ''}>
        {complete ? missing.length || '–' : '…'}
      </td>
      {cells.map((cell, nth) => (
        <td key={columns[nth]!.id}>
          {cell ? (
            <CellButton cell={cell} isStop={cell === stop} />
          ) : columns[nth]!.counts ? (
            <MissingCell cell={complete ? missingCell(student, columns[nth]!) : null} />
          ) : null}
        </td>
      ))}
    </tr>
  );
}

/** Null for a student without any file, whose marks would have no upload to go by. */
function missingCell(student: Student, { id }: Column): Cell | null {
  const result = missingResult(student, id);
  return result && { result, files: [result], rule: 'best', sources: [], hasConflict: false };
}

function MissingCell({ cell }: { cell: Cell | null }) {
  const label = <span class="grades-missing">{isComplete.value ? 'missing' : '…'}</span>;
  if (cell === null) return label;

  const open = isOpen(cell.files);
  return (
    <button
      class="quiet"
      tabIndex={-1}
      aria-expanded={open}
      onClick={() => (open ? show(null) : showCell(cell))}
    >
      {label}
    </button>
  );
}

function CellButton({ cell, isStop }: { cell: Cell; isStop: boolean }) {
  const { result, files } = cell;
  const { verdict, score } = result;
  const open = isOpen(files);
  const isScored = verdict === 'solved' || verdict === 'unsolved';
  return (
    <button
      class="quiet"
      tabIndex={isStop ? 0 : -1}
      aria-expanded={open}
      onClick={() => (open ? show(null) : showCell(cell))}
    >
      <Outcome of={result} text={isScored ? percent(score) : undefined} />
      {isScored ? <span class="unseen">{verdict}</span> : null}
      <AlikeMark group={files.find(({ group }) => group > 0)?.group ?? 0} />
      {files.length > 1 ? <small>{files.length} files</small> : null}
    </button>
  );
}

function Sums() {
  const { columns, students } = classTable.value;
  const sum = (of: (student: Student) => number): number => students.reduce((all, one) => all + of(one), 0);
  const graded = sum(({ total }) => Number(total !== null));
  return (
    <tfoot>
      <tr>
        <th scope="row">
          {plural(students.length, 'student')}
          {isComplete.value ? '' : ' so far'}
        </th>
        <td class="number">{graded > 0 ? `mean ${points(sum(({ total }) => total ?? 0) / graded)}` : '–'}</td>
        <td class="number">{isComplete.value ? sum(({ missing }) => missing.length) : '…'}</td>
        {columns.map(({ id }, nth) => {
          const unmarked = sum(({ cells }) => countUnmarked(cells[nth]?.result ?? {}));
          const solved = sum(({ cells }) => Number(cells[nth]?.result.verdict === 'solved'));
          return <td key={id}>{unmarked > 0 ? `${unmarked} to mark` : `${solved} solved`}</td>;
        })}
      </tr>
    </tfoot>
  );
}

const ARROWS: Record<string, [rows: number, columns: number]> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

/** Left and right go through all submissions in reading order, so the keys reach each one however many are missing. */
function moveFocus(e: KeyboardEvent): void {
  const [arrow, from] = [ARROWS[e.key], (e.target as Element).closest('td')];
  if (!arrow || !from) return;
  e.preventDefault();
  const [down, right] = arrow;
  const all = [...from.closest('tbody')!.querySelectorAll('button')].filter(
    (button) => down === 0 || button.closest('td')!.cellIndex === from.cellIndex,
  );
  all[all.indexOf(from.querySelector('button')!) + down + right]?.focus();
}

/** These files may be what a student seems to be missing, so they come first. */
function Strays({ of }: { of: readonly GradedFile[] }) {
  if (of.length === 0) return null;
  return (
    <div class="grades-strays">
      <p>
        <b>{plural(of.length, 'file')} without a student or an exercise.</b> Work that shows as missing may be
        here.
      </p>
      <ul>
        {of.slice(0, PAGE_SIZE).map((row) => (
          <li key={row.file}>
            <button
              class="quiet"
              aria-expanded={isOpen([row])}
              onClick={() => show(isOpen([row]) ? null : row.file)}
            >
              <span>{row.file}</span> <Verdict of={row.verdict} />
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

function openCell(): { title: string; files: readonly GradedFile[]; cell?: Cell; column?: Column } | null {
  const { students, columns, strays } = classTable.value;
  if (openedFile.value === null) return null;

  for (const student of students) {
    const cells = student.cells.map((cell, nth) => cell ?? missingCell(student, columns[nth]!));
    const nth = cells.findIndex((cell) => cell !== null && isOpen(cell.files));
    const [cell, column] = [cells[nth], columns[nth]];
    if (cell && column)
      return { title: `${student.label}: ${column.title}`, files: cell.files, cell, column };
  }
  const stray = strays.find((row) => isOpen([row]));
  return stray ? { title: stray.file, files: [stray] } : null;
}

/** Scrolls only the table, because the page must stay at the answer that is being marked. */
function revealOpenRow(): void {
  const row = document.querySelector<HTMLElement>('.grades-current');
  const table = row?.closest('.grades-table');
  if (row && table) table.scrollTop = row.offsetTop - table.clientHeight / 2;
}

function Opened() {
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    // The form for a mark takes the focus itself.
    if (openedAnswer.peek() === null) box.current?.focus();
    else revealOpenRow();
  }, [openedFile.value]);
  const found = openCell();
  if (found === null) return null;
  const close = (): void => {
    // Marking also reaches students whose rows are not shown.
    const button = document.querySelector<HTMLElement>('.grades-main [aria-expanded="true"]');
    (button ?? document.querySelector<HTMLElement>('.grades-table'))?.focus();
    show(null);
  };
  const onKeyDown = (e: KeyboardEvent): void => {
    if (e.key !== 'Escape' || isInputMethodKey(e)) return;
    // Keep the place open.
    e.preventDefault();
    close();
  };
  const { title, files, cell, column } = found;
  const details = files.map((row) =>
    isMissing(row) ? (
      <p key={row.file}>The submission has no answer to this task.</p>
    ) : (
      <Details key={row.file} row={withoutOverride(row)} />
    ),
  );
  const hasQuestions = cell?.result.items !== undefined;
  return (
    <section
      class={hasQuestions ? 'grades-opened with-marking' : 'grades-opened'}
      aria-label="Submission"
      ref={box}
      tabIndex={-1}
      onKeyDown={onKeyDown}
    >
      <div class="grades-opened-head">
        <h3>{title}</h3>
        <button class="quiet square" aria-label="Back to grades" title="Back to grades (Esc)" onClick={close}>
          <Icon name="close" />
        </button>
      </div>
      {cell && files.length > 1 ? (
        <p class="quiet-text">
          This student has {files.length} files for this task.{' '}
          {hasQuestions || files.some(wasJudged) ? ruleText(cell) : 'None was graded.'}
        </p>
      ) : null}
      {cell && column ? <TaskPoints key={title} cell={cell} column={column} /> : null}
      {hasQuestions && column ? (
        <>
          <Marking key={title} cell={cell} column={column} close={close} />
          <details class="marking-files">
            <summary>{files.length === 1 ? 'The submitted file' : 'The submitted files'}</summary>
            {details}
          </details>
        </>
      ) : (
        details
      )}
    </section>
  );
}
