/** Finds a roster's columns of names by the names of those who submitted, so that its language does not matter. */
import { indexBy } from './index-by';
import { formsOf, lettersOf, withoutIds, wordsOf } from './names';
import { findRival, mayBeSamePerson, MIN_SHARE } from './rival-columns';
import { canBeName, isId, textIn, type Cells } from './roster-cells';

/** A column with whole names, or two or three columns with their parts. */
export interface NameColumns {
  columns: number[];
  /** The rows in which these columns name one of the people that we look for. */
  rows: Set<Cells>;
}

/** Scripts without capitals, such as Chinese, may write a whole name as one word. */
const isWholeName = (text: string): boolean => wordsOf(text).length > 1 || /^\p{Lo}+$/u.test(text);

/** A tutor's name is repeated, and a partner's column is often empty. Students have a name each. */
export function hasNameForMostRows(body: readonly Cells[], columns: readonly number[]): boolean {
  const names = body.map((row) => textIn(row, columns)).filter(isWholeName);
  return new Set(names).size >= body.length / 2;
}

/** Returns a function that lists the pairs of columns in which a row has the halves of one of these names. */
function halvesFinder(forms: ReadonlySet<string>): (row: Cells) => number[][] {
  const starts = new Set<string>();
  for (const form of forms) {
    for (let length = 1; length < form.length; length++) starts.add(form.slice(0, length));
  }

  return (row) => {
    const byLetters = indexBy(row.keys(), (nth) => (canBeName(row[nth]!) ? [lettersOf(row[nth]!)] : []));
    const pairs: number[][] = [];
    for (const [start, firsts] of byLetters) {
      if (!starts.has(start)) continue;

      const seconds = [...byLetters].flatMap(([end, columns]) => (forms.has(start + end) ? columns : []));
      for (const first of firsts) {
        const others = seconds.filter((second) => second !== first);
        pairs.push(...others.map((second) => [Math.min(first, second), Math.max(first, second)]));
      }
    }
    return pairs;
  };
}

/** All columns and groups of columns that have some of these names, the best first. */
function columnsWith(body: readonly Cells[], names: readonly string[]): NameColumns[] {
  const forms = new Set(names.flatMap(formsOf));
  const halvesIn = halvesFinder(forms);
  const isNamed = (text: string): boolean => canBeName(text) && formsOf(text).some((form) => forms.has(form));

  // A third column has a patronymic, a second surname, or a prefix such as "de".
  const wholeNamesIn = (row: Cells): number[][] =>
    [...row.keys()]
      .filter((first) => canBeName(row[first]!))
      .flatMap((first) =>
        canBeName(row[first + 2] ?? '') ? [[first], [first, first + 1, first + 2]] : [[first]],
      )
      .filter((columns) => isNamed(textIn(row, columns)));

  const found = new Map<string, NameColumns>();
  let firstRow = body.length;
  for (const [nth, row] of body.entries()) {
    for (const columns of [...wholeNamesIn(row), ...halvesIn(row)]) {
      const fitting = found.get(columns.join()) ?? { columns, rows: new Set<Cells>() };
      fitting.rows.add(row);
      found.set(columns.join(), fitting);
      firstRow = Math.min(firstRow, nth);
    }
  }

  // The rows above may be titles.
  const students = body.slice(firstRow);
  return [...found.values()]
    .filter(({ columns }) => hasNameForMostRows(students, columns))
    .sort((one, other) => other.rows.size - one.rows.size || one.columns.length - other.columns.length);
}

/** What the headings that we know say about the names. */
export interface Headed {
  /** Every column whose heading means a name, or a part of one. */
  all: readonly number[];
  /** Those that we would take without seeing a submission. */
  preferred: readonly number[];
}

/**
 * The columns that have the submitters' names, or null if none do. With a `rival`, we cannot know which of the two
 * lists the students.
 */
export function findNameColumns(
  body: readonly Cells[],
  names: readonly string[],
  { all, preferred }: Headed,
): (NameColumns & { rival: number[] | undefined }) | null {
  // Some students type an ID or an email address instead of their name.
  const submitters = names.filter((name) => canBeName(name) && !isId(name));
  const fitsHeadings = (columns: readonly number[]): boolean =>
    all.length === 0 || columns.some((column) => all.includes(column));
  const isPreferred = ({ columns }: NameColumns): boolean =>
    columns.length === preferred.length && columns.every((column) => preferred.includes(column));

  const candidates = columnsWith(body, submitters).filter(({ columns }) => fitsHeadings(columns));
  const chosen = candidates.find(isPreferred) ?? candidates[0];
  if (!chosen) return null;

  // Halves of a name without spaces, as in Chinese, show only in an exact fit.
  const namesOthers = ({ columns, rows }: NameColumns): boolean => {
    const isOther = (row: Cells): boolean => {
      const own = textIn(row, chosen.columns);
      return canBeName(withoutIds(own)) && !mayBeSamePerson(textIn(row, columns), own);
    };
    return [...rows].filter(isOther).length > MIN_SHARE * chosen.rows.size;
  };
  const canList = (columns: readonly number[]): boolean =>
    fitsHeadings(columns) && hasNameForMostRows(body, columns);

  const rival = findRival(body, chosen.columns, submitters, canList) ?? candidates.find(namesOthers)?.columns;
  return { ...chosen, rival };
}
