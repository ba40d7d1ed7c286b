/** The sheet of students by exercises. A cell opens its hand-ins beside it. */
import { signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { RULE_TEXTS, wasJudged } from '../grading/class/counting';
import { percent, type Cell, type Column, type Row, type Student } from '../grading/class/sheet';
import { DEFAULT_POINTS } from '../share/course';
import { Switch } from '../ui/fields';
import { plural } from '../ui/format';
import { Icon } from '../ui/icons';
import { AlikeMark, Details } from './details';
import { Verdict } from './verdict';
import { Remarks } from './remarks';
import { isComplete, sheet } from './sheet-state';
import { PAGE_SIZE } from './table';

/** The file whose cell is open. */
const opened = signal<string | null>(null);
const onlyMissing = signal(false);
const rowLimit = signal(PAGE_SIZE);

const points = (total: number): string => String(Number(total.toFixed(2)));

export function SheetTable() {
  const { columns, students, most, strays } = sheet.value;
  const isWeighted = columns.some((column) => column.points !== DEFAULT_POINTS);
  const lacking = students.filter(({ missing }) => missing.length > 0);
  const all = onlyMissing.value ? lacking : students;
  const shown = all.slice(0, rowLimit.value);
  const left = all.length - shown.length;
  // The sheet is one stop for Tab: the open cell, or else the first.
  const cells = shown.flatMap((student) => student.cells).filter((cell) => cell !== null);
  const stop = cells.find(({ files }) => isOpen(files)) ?? cells[0];
  return (
    <div class="grades">
      <div class="grades-main">
        <Strays of={strays} />
        <Remarks />
        {students.length > 0 ? (
          <>
            <div class="grades-table" role="group" aria-label="Sheet" tabIndex={stop ? -1 : 0}>
              <table onKeyDown={moveFocus}>
                <thead>
                  <tr>
                    <th scope="col">Student</th>
                    {/* The sums come first: a long course does not fit across. */}
                    <th scope="col" class="number">
                      Total <small>of {points(most)}</small>
                    </th>
                    <th scope="col" class="number">
                      Missing
                    </th>
                    {columns.map(({ id, title, counts, points: worth }) => (
                      <th scope="col" key={id}>
                        {title} {counts ? null : <small>not counted</small>}
                        {counts && isWeighted ? <small>{plural(worth, 'point')}</small> : null}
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

const isOpen = (files: readonly Row[]): boolean => files.some(({ file }) => file === opened.value);

interface StudentRowProps {
  student: Student;
  columns: readonly Column[];
  /** The cell that Tab reaches. */
  stop: Cell | undefined;
}

function StudentRow({
  student: { name, id, cells, total, missing, remarks },
  columns,
  stop,
}: StudentRowProps) {
  const complete = isComplete.value;
  return (
    <tr>
      <th scope="row" title={id}>
        {name}
        {complete
          ? [...new Set(remarks.map(({ kind }) => kind))].map((kind) => <small key={kind}>{kind}</small>)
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
            <span class="grades-missing">{complete ? 'missing' : '…'}</span>
          ) : null}
        </td>
      ))}
    </tr>
  );
}

function CellButton({ cell: { result, files }, isStop }: { cell: Cell; isStop: boolean }) {
  const { file, verdict, score } = result;
  const open = isOpen(files);
  const isScored = verdict === 'solved' || verdict === 'unsolved';
  return (
    <button
      class="quiet"
      tabIndex={isStop ? 0 : -1}
      aria-expanded={open}
      onClick={() => (opened.value = open ? null : file)}
    >
      <Verdict of={verdict} text={isScored ? percent(score) : undefined} />
      {isScored ? <span class="unseen">{verdict}</span> : null}
      <AlikeMark group={files.find(({ group }) => group > 0)?.group ?? 0} />
      {files.length > 1 ? <small>{files.length} files</small> : null}
    </button>
  );
}

function Sums() {
  const { columns, students } = sheet.value;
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
        {columns.map(({ id }, nth) => (
          <td key={id}>{sum(({ cells }) => Number(cells[nth]?.result.verdict === 'solved'))} solved</td>
        ))}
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

/** Left and right go through all hand-ins in reading order, so the keys reach each one however many are missing. */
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
function Strays({ of }: { of: readonly Row[] }) {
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
              onClick={() => (opened.value = isOpen([row]) ? null : row.file)}
            >
              <span>{row.file}</span> <Verdict of={row.verdict} />
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

function openCell(): { title: string; files: readonly Row[]; rule?: Cell['rule'] } | null {
  const { students, columns, strays } = sheet.value;
  for (const { name, cells } of students) {
    const nth = cells.findIndex((cell) => cell !== null && isOpen(cell.files));
    if (nth >= 0) return { title: `${name}: ${columns[nth]!.title}`, ...cells[nth]! };
  }
  const stray = strays.find((row) => isOpen([row]));
  return stray ? { title: stray.file, files: [stray] } : null;
}

function Opened() {
  const box = useRef<HTMLElement>(null);
  useEffect(() => box.current?.focus(), [opened.value]);
  const found = openCell();
  if (found === null) return null;
  const close = (): void => {
    document.querySelector<HTMLElement>('.grades-main [aria-expanded="true"]')?.focus();
    opened.value = null;
  };
  const onKeyDown = (e: KeyboardEvent): void => {
    if (e.key !== 'Escape') return;
    // Keep the place open.
    e.preventDefault();
    close();
  };
  const { title, files, rule } = found;
  return (
    <section class="grades-opened" aria-label="Submission" ref={box} tabIndex={-1} onKeyDown={onKeyDown}>
      <div class="grades-opened-head">
        <h3>{title}</h3>
        <button class="quiet square" aria-label="Back to grades" title="Back to grades (Esc)" onClick={close}>
          <Icon name="close" />
        </button>
      </div>
      {rule && files.length > 1 ? (
        <p class="quiet-text">
          This student has {files.length} files for this task.{' '}
          {files.some(wasJudged) ? RULE_TEXTS[rule] : 'None was graded.'}
        </p>
      ) : null}
      {files.map((row) => (
        <Details key={row.file} row={row} />
      ))}
    </section>
  );
}
