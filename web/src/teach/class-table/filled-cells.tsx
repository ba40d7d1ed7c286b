/** Lists the gradebook's cells that differ from their totals. Each stays as it is, unless the teacher ticks it. */
import type { DifferingCell } from '../../grading/class/gradebook/gradebook';
import { count, plural } from '../../ui/format';
import { setReplaced } from '../submissions/class-table-state';

export function FilledCells({ of: cells }: { of: readonly DifferingCell[] }) {
  if (cells.length === 0) return null;

  const replaced = cells.filter(({ isReplaced }) => isReplaced).length;
  return (
    <fieldset class="filled-cells">
      <legend>
        <b>Your gradebook already has another grade for {plural(cells.length, 'student')}.</b> It stays,
        unless you tick it.
      </legend>
      {cells.length > 1 ? (
        <label class="choice">
          <input
            type="checkbox"
            checked={replaced === cells.length}
            indeterminate={replaced > 0 && replaced < cells.length}
            onChange={(e) => setReplaced(cells, e.currentTarget.checked)}
          />
          Replace all {count(cells.length)}
        </label>
      ) : null}
      <div class="filled-cells-list">
        {cells.map((cell) => (
          <label key={cell.entry.row} class="choice">
            <input
              type="checkbox"
              checked={cell.isReplaced}
              onChange={(e) => setReplaced([cell], e.currentTarget.checked)}
            />
            <span>
              {cell.label}: replace <b>{cell.before}</b> with <b>{cell.grade}</b>
            </span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
