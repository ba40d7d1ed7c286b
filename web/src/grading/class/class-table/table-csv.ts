/** The class table as a CSV file. */
import { csvOf } from '../../csv';
import { pointsEarned, wasJudged } from './counting';
import { countUnmarked } from '../marks/items';
import { filesRunNotes } from './reasons';
import type { Cell, ClassTable } from './class-table';

/** A cell has the points earned, or says why it has none. Files that fit no cell get a row at the end. */
export function tableAsCsv({ columns, students, maxPoints, strays }: ClassTable): string {
  const titles = columns.map(({ title, counts }) => (counts ? title : `${title} (not counted)`));
  const rows = students.map(({ name, label, id, cells, total, missing, remarks }) => {
    const earned = cells.map((cell, nth) => {
      const { counts, points } = columns[nth]!;
      if (cell === null) return counts ? 'missing' : null;
      if (countUnmarked(cell.result) > 0) return 'not marked';
      return wasJudged(cell.result) ? pointsEarned(cell.result, points) : cell.result.verdict;
    });
    const notes = cells.flatMap((cell, nth) =>
      notesOn(cell).map((note) => `${columns[nth]!.title}: ${note}`),
    );
    notes.unshift(...remarks.map(({ text }) => text));
    notes.push(...filesRunNotes(cells.flatMap((cell) => cell?.result ?? [])));
    // The last column has the ID.
    return [id ? name : label, ...earned, total, maxPoints, missing.join('; '), notes.join('; '), id];
  });
  const blank = Array<null>(columns.length + 3).fill(null);
  const left = strays.map(({ file, verdict }) => [
    file,
    ...blank,
    `names no student or no exercise: ${verdict}`,
    null,
  ]);
  const table = [['Student', ...titles, 'Total', 'Out of', 'Missing', 'Notes', 'ID'], ...rows, ...left];
  const hasIds = students.some(({ id }) => id !== '');
  return csvOf(hasIds ? table : table.map((row) => row.slice(0, -1)));
}

function notesOn(cell: Cell | null): string[] {
  if (cell === null) return [];
  const groups = new Set(cell.files.map(({ group }) => group).filter((group) => group > 0));
  return [
    ...(cell.files.length > 1 ? [`${cell.rule} of ${cell.files.length} files`] : []),
    ...Array.from(groups, (group) => `alike, group ${group}`),
  ];
}
