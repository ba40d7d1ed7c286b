/** Finds a class list's header row in any language, by how it differs from the rows of students who submitted. */
import type { Fit } from './column-fits';
import { wordsOf } from '../names/names';
import { hasRoomFor, headingOf, isId, textIn, TOP_ROWS, widthOf, type Cells } from './cells';

type Content = 'nothing' | 'email' | 'ID' | 'number' | 'text';

function contentOf(cell = ''): Content {
  if (cell.includes('@')) return 'email';
  if (isId(cell) && /\d{3}/.test(cell)) return 'ID';
  if (/\p{L}\p{L}|\p{Lo}/u.test(cell)) return 'text';
  return /\d/.test(cell) ? 'number' : 'nothing';
}

/**
 * How much a text in such a column suggests a heading. Every student has an email address, but a student's row may
 * well have "absent" or "visitor" where the others have a number or nothing.
 */
const WEIGHTS: Record<Content, number> = { email: 2, ID: 1, number: 1, nothing: 1, text: 0 };

/** With less evidence, the row counts as a student. A student who is mistaken for the header would get no grade. */
const MIN_EVIDENCE = 2;

/** What all these rows have in each column. Undefined where they differ. */
function commonContents(students: readonly Cells[], width: number): (Content | undefined)[] {
  return Array.from({ length: width }, (_, column) => {
    const contents = new Set(students.map((row) => contentOf(row[column])));
    return contents.size === 1 ? [...contents][0] : undefined;
  });
}

/** As in "Dee Fox", where a heading more often reads "Nome completo". */
const CAPITALIZED_WORDS = /^\p{Lu}\S*( \p{Lu}\S*)+$/u;

/** The index of the header row, or -1 if there is none or we are in doubt. `title` is the assignment's. */
export function headerByContent(rows: readonly Cells[], { columns, rowsByText }: Fit, title: string): number {
  const students = new Set([...rowsByText.values()].flat().map((row) => rows[row]!));
  const contents = commonContents([...students], widthOf(rows));

  const isStudent = (row: Cells): boolean =>
    students.has(row) ||
    row.some(
      (cell, column) => ['email', 'ID'].includes(contentOf(cell)) && contentOf(cell) === contents[column],
    );

  const haveSeveralWords = [...students].every((row) => wordsOf(textIn(row, columns)).length > 1);

  function evidenceOf(row: Cells): number {
    const name = textIn(row, columns);
    let evidence = 0;
    // One word above whole names, or a word above IDs, suggests a heading. "Dee Fox" suggests a student.
    if (columns.length === 1 && haveSeveralWords && wordsOf(name).length === 1) evidence += 1;
    if (contents[columns[0]!] === 'ID') evidence += 1;
    if (columns.length === 1 && CAPITALIZED_WORDS.test(name)) evidence -= 1;

    for (const [column, cell] of row.entries()) {
      // Headings are written alike, so "pending" beside "Dee" is a note about a student.
      const isNote = /^\p{Lu}/u.test(name) && /^\s*\p{Ll}/u.test(cell);
      if (contentOf(cell) !== 'text' || isNote) continue;

      evidence += headingOf(cell) === headingOf(title) ? MIN_EVIDENCE : WEIGHTS[contents[column] ?? 'text'];
    }
    return evidence;
  }

  let best = { header: -1, evidence: MIN_EVIDENCE - 1 };
  for (const [header, row] of rows.slice(0, TOP_ROWS).entries()) {
    if (isStudent(row)) break;
    if (columns.some((column) => contentOf(row[column]) !== 'text')) continue;

    const evidence = evidenceOf(row);
    if (evidence > best.evidence && hasRoomFor(rows, row)) best = { header, evidence };
  }
  return best.header;
}
