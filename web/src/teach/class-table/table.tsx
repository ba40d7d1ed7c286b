/** The submissions as a list, with a row for each file. */
import { computed, signal } from '@preact/signals';
import { AlikeMark, Details } from './details';
import { Outcome } from './verdict';
import { rows } from '../submissions/class-table-state';
import { countUnmarked } from '../../grading/class/marks/items';
import { percent, type GradedFile } from '../../grading/class/class-table/class-table';

/** Rows shown at first, and added by each "Show more". */
export const PAGE_SIZE = 200;

const COLUMNS = {
  who: { title: 'Student', of: ({ studentName, file }: GradedFile) => studentName || file },
  exercise: { title: 'Exercise', of: ({ exercise }: GradedFile) => exercise },
  verdict: { title: 'Verdict', of: ({ verdict }: GradedFile) => verdict },
  score: { title: 'Score', of: ({ score }: GradedFile) => score },
  actions: { title: 'Actions', of: ({ actions }: GradedFile) => actions },
  group: { title: 'Alike', of: ({ group }: GradedFile) => group || Number.MAX_SAFE_INTEGER },
} as const;

type Column = keyof typeof COLUMNS;

const NAMES = Object.keys(COLUMNS) as Column[];

const sorting = signal<{ by: Column; down: boolean }>({ by: 'who', down: false });
const rowLimit = signal(PAGE_SIZE);
const opened = signal<string | null>(null);

const sorted = computed(() => sortedBy(rows.value, sorting.value.by, sorting.value.down));

/** A stable sort: ties keep the order of the files. */
export function sortedBy(all: readonly GradedFile[], by: Column, down: boolean): GradedFile[] {
  const { of } = COLUMNS[by];
  return [...all].sort((one, other) => compared(of(one), of(other)) * (down ? -1 : 1));
}

function compared(one: string | number, other: string | number): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  return String(one).localeCompare(String(other), 'en', { numeric: true });
}

export function Table() {
  const all = sorted.value;
  const left = all.length - rowLimit.value;
  return (
    <>
      <div class="submissions-table">
        <table>
          <thead>
            <tr>
              {NAMES.map((by) => (
                <Head key={by} by={by} />
              ))}
            </tr>
          </thead>
          <tbody>
            {all.slice(0, rowLimit.value).map((row) => (
              <RowOf key={row.file} row={row} />
            ))}
          </tbody>
        </table>
      </div>
      {left > 0 ? (
        <button class="quiet" onClick={() => (rowLimit.value += PAGE_SIZE)}>
          Show {Math.min(left, PAGE_SIZE)} more of {left}
        </button>
      ) : null}
    </>
  );
}

function Head({ by }: { by: Column }) {
  const now = sorting.value;
  const here = now.by === by;
  return (
    <th class={`of-${by}`} aria-sort={here ? (now.down ? 'descending' : 'ascending') : 'none'}>
      <button class="quiet" onClick={() => (sorting.value = { by, down: here && !now.down })}>
        {COLUMNS[by].title}
        <span aria-hidden="true">{here ? (now.down ? '↓' : '↑') : ''}</span>
      </button>
    </th>
  );
}

function RowOf({ row }: { row: GradedFile }) {
  const { file, studentName, exercise, score, actions, group } = row;
  const judged = exercise !== '';
  const open = opened.value === file;
  return (
    <>
      <tr>
        <th scope="row" class="of-who" title={file}>
          {studentName || <span class="quiet-text">{file}</span>}
          <small>{exercise}</small>
        </th>
        <td class="of-exercise">{exercise}</td>
        <td class="of-verdict">
          <button
            class="quiet"
            aria-expanded={open}
            title={row.reason}
            onClick={() => (opened.value = open ? null : file)}
          >
            <Outcome of={row} />
          </button>
        </td>
        <td class="of-score">{judged && countUnmarked(row) === 0 ? percent(score) : ''}</td>
        <td class="of-actions">{judged ? actions : ''}</td>
        <td class="of-group">
          <AlikeMark group={group} />
        </td>
      </tr>
      {open ? (
        <tr class="details">
          <td colSpan={NAMES.length}>
            <Details row={row} />
          </td>
        </tr>
      ) : null}
    </>
  );
}
