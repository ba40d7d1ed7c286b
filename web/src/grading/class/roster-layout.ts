/** Decides where a roster has its header, its names and its IDs: by headings that we know, or else by its content. */
import { headerByContent, idColumnsByContent } from './header-row';
import { findNameColumns, hasNameForMostRows, type Headed } from './name-columns';
import { tidy } from './names';
import { columnsInOtherScript } from './other-script';
import { formatOf, PLATFORM_NAMES, PLATFORMS, type PlatformName } from './platforms';
import { canBeName, headingOf, isEmptyRow, textIn, TOP_ROWS, withoutNotes, type Cells } from './roster-cells';

/** What the submissions and their assignment tell about a roster. */
export interface Clues {
  /** The names by which the submissions would be matched. */
  names: readonly string[];
  title: string;
}

export interface Layout {
  platform: PlatformName | null;
  /** The index of the header row, or -1 without one. */
  header: number;
  nameColumns: number[];
  idColumns: number[];
  /** The column with the platform's IDs, or -1. */
  platformColumn: number;
  /** The columns that describe people, and so take no grade. */
  studentColumns: number[];
  doubt: string | undefined;
  guess: string | undefined;
}

const HEADINGS = {
  first: /^(student)?(first(name)?|givennames?|forename|vorname|prenom|nombre|名)$/,
  last: /^(student)?(last(name)?|surname|familyname|nachname|nom(defamille)?|apellidos?|姓)$/,
  full: /^(students?|(student|full|display|sortable|vollstandiger)?names?|nomcomplet|nombrecompleto|姓名|全名|氏名)$/,
  id: /^((s|u|net|student|user|login|sisuser|sislogin|orgdefined)?id(number|nummer)?|identifier|student(number|no)|username|login|(student)?e?mail(add?resse?)?|matrikel(nummer|nr)|学号|邮箱)$/,
};

export const columnsLike = (heading: RegExp, row: readonly string[]): number[] =>
  row.flatMap((cell, column) => (heading.test(headingOf(cell)) ? [column] : []));

const knownColumns = (row: Cells): number[] =>
  Object.values(HEADINGS).flatMap((heading) => columnsLike(heading, row));

const countFilled = (row: Cells): number => row.filter((cell) => cell !== '').length;

/** The row with the most known headings, since a title above it may look like one too. */
export function headerIn(rows: readonly Cells[]): { header: number; headings: number } {
  const top = rows.slice(0, TOP_ROWS);

  // A column of roles says "Student" in many rows.
  const isRepeated = (row: Cells, column: number): boolean =>
    new Set(top.filter((other) => other[column] === row[column]).map((other) => other.join())).size > 2;

  let best = { header: -1, headings: 0, cells: 0 };
  for (const [header, row] of top.entries()) {
    const headings = knownColumns(row).filter((column) => !isRepeated(row, column)).length;
    const cells = countFilled(row);
    const isWider = headings > 0 && headings === best.headings && cells > best.cells;
    if (headings > best.headings || isWider) best = { header, headings, cells };
  }
  return best;
}

/** The platform that wrote the table, and the column with its IDs. */
function platformOf(head: readonly string[], body: readonly string[][]): [PlatformName | null, number] {
  for (const platform of PLATFORM_NAMES) {
    const column = formatOf(platform).idColumn({ head, body });
    if (column >= 0) return [platform, column];
  }
  return [null, -1];
}

function nameColumnsIn(head: readonly string[]): number[] {
  const [first] = columnsLike(HEADINGS.first, head);
  const [last] = columnsLike(HEADINGS.last, head);
  const full = columnsLike(HEADINGS.full, head).at(-1);
  // Beside "First name" or "Surname" alone, "Name" is the other half.
  const halves = [first ?? full, last ?? full];
  return [...new Set(halves)].filter((column) => column !== undefined);
}

const FULL_NAME = /^[\p{L}\p{M}'’.-]+(,? [\p{L}\p{M}'’.-]+)+$/u;

/** Until a submission fits a column: the only one in which most rows have a full name of their own. */
function onlyColumnWithNames(head: Cells, body: readonly Cells[]): number[] {
  const columns = [...head.keys()].filter((nth) => {
    const names = body.map((row) => tidy(row[nth] ?? '')).filter((cell) => FULL_NAME.test(cell));
    return new Set(names).size > body.length / 2;
  });
  return columns.length === 1 ? columns : [];
}

/** Whether the headings leave no choice: there is one for each half of the name, or one over whole names. */
function settlesNames({ all, preferred }: Headed, body: readonly Cells[]): boolean {
  if (all.length === 0 || all.length > preferred.length) return false;
  return preferred.length === 2 || hasNameForMostRows(body, preferred);
}

function nameOfColumns(head: Cells, columns: readonly number[]): string {
  const nameOf = (nth: number): string =>
    textIn(head, [nth]) === '' ? `column ${nth + 1}` : `“${textIn(head, [nth])}”`;
  return columns.map(nameOf).join(' with ');
}

const ADVICE =
  'Use the heading “Name”, or “First name” and “Last name”, for the students’ own names, and for no other column.';

function doubtAbout(head: Cells, choices: readonly number[][]): string {
  const inOrder = choices.toSorted((one, other) => one[0]! - other[0]!);
  const [first, second] = inOrder.map((columns) => nameOfColumns(head, columns));
  return `Both ${first} and ${second} have names from this class, so nobody is matched by name. ${ADVICE}`;
}

function doubtAboutScript(head: Cells, chosen: readonly number[], other: readonly number[]): string {
  const fitting = nameOfColumns(head, chosen);
  const headings = chosen.length === 1 ? 'the heading “Name”' : 'the headings “First name” and “Last name”';
  return (
    `The submissions fit ${fitting}, but ${nameOfColumns(head, other)} could have the students’ own names in another script, so nobody is matched by name. ` +
    `If ${fitting} has the students’ own names, use ${headings} for it. If not, add a column “Name” with the names as the students typed them.`
  );
}

export function layoutOf(rows: readonly string[][], { names, title }: Clues): Layout {
  let { header } = headerIn(rows);
  if (header < 0 && platformOf(rows[0] ?? [], rows.slice(1))[0] !== null) header = 0;
  const head = rows[header] ?? [];
  const body = rows.slice(header + 1).filter((row) => !isEmptyRow(row));

  const [platform, platformColumn] = platformOf(head, body);
  let idColumns = [...new Set([...(platform ? [platformColumn] : []), ...columnsLike(HEADINGS.id, head)])];
  let nameColumns = nameColumnsIn(head);

  // One word above a wider table may be its title, such as "Students", and then says nothing about the first column.
  const mayBeTitle = countFilled(head) === 1 && body.some((row) => countFilled(row) > 1);
  const all = [HEADINGS.first, HEADINGS.last, HEADINGS.full].flatMap((heading) => columnsLike(heading, head));
  const headed = { all: mayBeTitle ? [] : all, preferred: nameColumns };

  const needsNames = platform === null || PLATFORMS[platform].matchBy === 'name';
  const found = needsNames && !settlesNames(headed, body) ? findNameColumns(body, names, headed) : null;
  if (found) nameColumns = found.columns;
  else if (nameColumns.length === 0 && platform === null) nameColumns = onlyColumnWithNames(head, body);

  if (found && (header < 0 || mayBeTitle)) {
    const byContent = headerByContent(rows, found, title);
    if (byContent > header) {
      header = byContent;
      idColumns = idColumnsByContent(rows[header]!, found.rows);
    }
  }

  const studentColumns = [...nameColumns, ...(found?.rival ?? []), ...idColumns];
  const layout = { platform, header, idColumns, platformColumn, studentColumns };
  const finalHead = rows[header] ?? [];
  if (found?.rival) {
    const doubt = doubtAbout(finalHead, [nameColumns, found.rival]);
    return { ...layout, nameColumns: [], doubt, guess: undefined };
  }

  const isUnheaded = found !== null && headed.all.length === 0;
  const unread = isUnheaded ? columnsInOtherScript(body, nameColumns, idColumns) : [];
  if (unread.length > 0) {
    const doubt = doubtAboutScript(finalHead, nameColumns, unread);
    const columns = { nameColumns: [], studentColumns: [...studentColumns, ...unread] };
    return { ...layout, ...columns, doubt, guess: undefined };
  }

  // The students' own names may be in a form that no submission fits.
  const hasOtherText = (row: Cells): boolean =>
    row.some((cell, nth) => !studentColumns.includes(nth) && canBeName(withoutNotes(cell)));
  const isGuess = isUnheaded && [...found.rows].every(hasOtherText);
  const guess = `Students are matched by the names in ${nameOfColumns(finalHead, nameColumns)}. Check that these are their own.`;

  return { ...layout, nameColumns, doubt: undefined, guess: isGuess ? guess : undefined };
}
