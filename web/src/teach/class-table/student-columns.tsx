/** Asks the teacher which columns of her class list name the student. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ClassList } from '../../grading/class/class-list/class-list';
import {
  hasRoomFor,
  isEmptyRow,
  nameOfColumns,
  textIn,
  TOP_ROWS,
  widthOf,
} from '../../grading/class/class-list/cells';
import { count, plural } from '../../ui/format';
import { Select } from '../../ui/select';
import { forgetChoices } from '../assignment/grading-choices';
import { confirmColumns, editColumns } from '../submissions/class-list-state';
import { awaitsColumns, clues } from '../submissions/class-table-state';

const SHOWN_ROWS = 3;

const MAX_OPTION_LENGTH = 40;

function change(header: number, columns: number[]): void {
  editColumns({ header, columns });
  forgetChoices('column');
}

export function StudentColumns({ of }: { of: ClassList }) {
  const { rows, header, studentColumns, doubts } = of;
  const asks = awaitsColumns.value;

  // The button that the teacher pressed is gone, so the focus moves to what has replaced it.
  const box = useRef<HTMLDivElement>(null);
  const wasPressed = useRef(false);
  useLayoutEffect(() => {
    if (wasPressed.current) box.current!.querySelector<HTMLElement>('input, button')?.focus();
    wasPressed.current = false;
  }, [asks]);

  const press = (): void => {
    wasPressed.current = true;
    if (asks) confirmColumns(of);
    else editColumns({ header, columns: studentColumns });
  };

  const matchedBy = `Students are matched by ${nameOfColumns(rows[header] ?? [], studentColumns, ', ')}.`;

  return (
    <div class="student-columns" role="group" aria-label="The student’s columns" ref={box}>
      {asks ? (
        <>
          <p>
            <b>Which columns have the student’s own name or ID?</b> You can save grades once you have
            confirmed them.
          </p>
          <FirstRows of={of} />
          <p role="status">{studentColumns.length > 0 ? matchedBy : 'No column is ticked.'}</p>
        </>
      ) : (
        <p>
          {matchedBy}{' '}
          <button class="go" onClick={press}>
            Change columns
          </button>
        </p>
      )}
      {asks && doubts.length > 0 ? (
        <ul aria-label="Doubts about the columns">
          {doubts.map((doubt) => (
            <li key={doubt}>{doubt}</li>
          ))}
        </ul>
      ) : null}
      {asks ? (
        <div class="student-columns-end">
          <HeaderChoice of={of} />
          <button class="primary" disabled={studentColumns.length === 0} onClick={press}>
            Use these columns
          </button>
        </div>
      ) : null}
    </div>
  );
}

function FirstRows({ of: { rows, header, entries, studentColumns, fits } }: { of: ClassList }) {
  const width = widthOf(rows.slice(Math.max(header, 0)));
  const columns = Array.from({ length: width }, (_, column) => column);

  const toggle = (toggled: number): void =>
    change(
      header,
      columns.filter((column) => studentColumns.includes(column) !== (column === toggled)),
    );

  // A column with a part of the name fits together with the others.
  function fitText(column: number): string {
    const own = fits.filter((fit) => fit.columns.includes(column));
    const fitting = new Set(own.flatMap(({ submitters }) => [...submitters]));
    return `fits ${count(fitting.size)} of ${plural(clues.value.submitters.length, 'submission')}`;
  }

  return (
    <div class="student-columns-rows">
      <table>
        <thead>
          <tr>
            {columns.map((column) => (
              <th scope="col" key={column}>
                <label>
                  <input
                    type="checkbox"
                    checked={studentColumns.includes(column)}
                    onChange={() => toggle(column)}
                  />
                  <span>
                    {textIn(rows[header] ?? [], [column]) || `Column ${column + 1}`} <br />
                    <small>{fitText(column)}</small>
                  </span>
                </label>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {entries.slice(0, SHOWN_ROWS).map(({ row }) => (
            <tr key={row}>
              {columns.map((column) => (
                <td key={column} class={studentColumns.includes(column) ? 'chosen' : undefined}>
                  {rows[row]![column]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Titles may stand above the headings, so any row at the top can have them. */
function HeaderChoice({ of: { rows, header, entries, studentColumns } }: { of: ClassList }) {
  const top = rows.slice(0, Math.min(TOP_ROWS, entries.at(-1)!.row));
  const options = top.flatMap((cells, row): [string, string][] => {
    if (row !== header && (isEmptyRow(cells) || !hasRoomFor(rows.slice(row), cells))) return [];
    return [[String(row), `Row ${row + 1}: ${cells.join(', ').slice(0, MAX_OPTION_LENGTH)}`]];
  });

  return (
    <Select
      label="Headings"
      value={String(header)}
      options={[['-1', 'None: the first row is a student'], ...options]}
      set={(row) => change(Number(row), studentColumns)}
    />
  );
}
