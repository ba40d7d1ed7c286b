/** `--replace-grade`, and the list of the gradebook's cells that differ from their totals. */
import type { ClassList } from '../../src/grading/class/class-list/class-list';
import type { Answers, DifferingCell } from '../../src/grading/class/gradebook/gradebook';
import { list } from '../options';
import { plain } from '../output';
import { quoted } from '../shell';
import { Failure } from '../status';
import { choiceWriter, recipientReader } from './matches';

export const replaceOption = list(
  'STUDENT',
  'replace a grade that the class list already has, for an ID, a whole name, a team, "row N", or "all"',
);

export function replacesFor(
  students: readonly string[],
  classList: ClassList,
): NonNullable<Answers['replaces']> {
  if (students.includes('all')) return () => true;

  const rowsNamed = recipientReader(classList);
  const entries = students.flatMap((student) => {
    const rows = rowsNamed(student);
    if (rows.length === 1) return rows[0]!.entries;

    const cause = `"${student}" fits ${rows.length} rows, but must fit exactly one`;
    throw new Failure(`${plain(`--replace-grade: ${cause}`)}\nNo gradebook was written.`);
  });
  return ({ entry }) => entries.includes(entry);
}

/** Lists each cell with both numbers. For one that stays, it adds the option that replaces it. */
export function differingLines(cells: readonly DifferingCell[], classList: ClassList): string[] {
  const replaced = cells.filter(({ isReplaced }) => isReplaced);
  const lines = replaced.map(({ label, before, grade }) => `${label}: ${grade} replaces “${before}”.`);

  const kept = cells.filter(({ isReplaced }) => !isReplaced);
  if (kept.length === 0) return lines;

  const wordFor = choiceWriter(classList);
  return [
    ...lines,
    `Grades in your list that differ from the totals, and stay: ${kept.length}. To replace one, run the command again with its option.`,
    ...kept.map(
      ({ entry, label, before, grade }) =>
        `  --replace-grade ${quoted(wordFor({ entries: [entry] }))}   for ${label}, who has “${before}” and earns ${grade}`,
    ),
    'To replace all of them, add --replace-grade all.',
  ];
}
