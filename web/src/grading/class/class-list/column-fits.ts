/**
 * Looks up the submissions' names and IDs in each column of a class list, and in pairs and triples such as first name
 * and surname. A "fit" is one such choice of columns, with the rows that the submissions find there.
 */
import { formsOf, lettersOf, wordsOf } from '../names/names';
import { isEmptyRow, textIn, widthOf, type Cells } from './cells';
import { idsInCell, isText, nameIn, RowIndex } from './row-index';

/** One column, or two or three with the parts of a name, and what the submissions find there. */
export interface Fit {
  columns: number[];
  /** The indexes of the rows that each name or ID fits. Has no empty list. */
  rowsByText: Map<string, number[]>;
  /** How many of these texts fit exactly. */
  exact: number;
  /** The indexes of the submitters who fit. */
  submitters: Set<number>;
}

/** Only this many columns are combined in pairs, because trying more would be slow. */
const MAX_NAME_COLUMNS = 12;

/** The columns with words of these texts. Canvas and Chinese write a name without spaces, so its two ends count too. */
function columnsWithWords(
  body: readonly Cells[],
  columns: readonly number[],
  texts: readonly string[],
): number[] {
  const pieces = new Set(texts.flatMap(wordsOf));
  for (const form of texts.filter(isText).flatMap(formsOf)) {
    for (let cut = 1; cut < form.length; cut++) pieces.add(form.slice(0, cut)).add(form.slice(cut));
  }

  const isPiece = (cell: string): boolean =>
    [lettersOf(cell), ...wordsOf(cell)].some((one) => pieces.has(one));
  const counted = columns.map((column) => {
    const cells = new Set(body.map((cells) => cells[column] ?? '').filter(isText));
    return { column, count: [...cells].filter(isPiece).length };
  });
  const best = counted.filter(({ count }) => count > 0).sort((one, other) => other.count - one.count);
  return best.slice(0, MAX_NAME_COLUMNS).map(({ column }) => column);
}

const byFit = (one: Fit, other: Fit): number =>
  other.submitters.size - one.submitters.size || other.exact - one.exact;

/** All that fit somebody, the best first. `submitters` has each submitter's names and IDs. */
export function fitsIn(rows: readonly Cells[], header: number, submitters: readonly string[][]): Fit[] {
  const texts = [...new Set(submitters.flat())];
  if (texts.length === 0) return [];

  // A spreadsheet may save a million empty rows.
  const filledRows = [...rows.keys()].filter((row) => row > header && !isEmptyRow(rows[row]!));
  const body = filledRows.map((row) => rows[row]!);

  function fitOf(columns: number[], singles: readonly Fit[] = []): Fit {
    const index = new RowIndex(
      body.map((cells, nth) => ({
        row: filledRows[nth]!,
        names: [nameIn(cells, columns)],
        ids: columns.length === 1 ? idsInCell(cells[columns[0]!]) : [],
      })),
    );
    // If one column already has whole names, a similar name proves nothing: "Ann Lee" beside "Bo Kim" has the words of
    // "Ann Kim". Triples need exact names too.
    const parts = singles.filter((single) => columns.includes(single.columns[0]!));
    const needsExact =
      columns.length > 2 || parts.some((part) => part.submitters.size > submitters.length / 4);

    const fit: Fit = { columns, rowsByText: new Map(), exact: 0, submitters: new Set() };
    for (const text of texts) {
      const exact = index.exactly(text);
      const fitting = new Set([...exact, ...(needsExact ? [] : index.similarTo(text))].map(({ row }) => row));
      // A combination gets no credit for a row that one of its columns finds alone.
      for (const row of parts.flatMap((part) => part.rowsByText.get(text) ?? [])) fitting.delete(row);
      if (fitting.size === 0) continue;

      fit.rowsByText.set(text, [...fitting]);
      if (exact.length > 0) fit.exact += 1;
    }
    for (const [nth, own] of submitters.entries()) {
      if (own.some((text) => fit.rowsByText.has(text))) fit.submitters.add(nth);
    }
    return fit;
  }

  const all = Array.from({ length: widthOf(body) }, (_, column) => column);
  const singles = all.map((column) => fitOf([column]));

  const nameColumns = columnsWithWords(body, all, texts);
  const pairs = nameColumns.flatMap((first) =>
    nameColumns.filter((second) => second > first).map((second) => fitOf([first, second], singles)),
  );

  // A few similar names prove nothing if one of the two columns fits more people in another way.
  const isChance = ({ exact, columns, submitters: { size } }: Fit): boolean =>
    exact === 0 &&
    columns.some(
      (column) =>
        singles[column]!.submitters.size >= size ||
        pairs.some((pair) => pair.columns.includes(column) && pair.submitters.size > size),
    );

  // A third column has a patronymic, a second surname, or a prefix such as "de".
  const addsToPairs = (triple: Fit): boolean =>
    pairs.every((pair) => !isWithin(pair.columns, triple.columns) || byFit(triple, pair) < 0);
  const triples = nameColumns
    .filter((first) => nameColumns.includes(first + 2))
    .map((first) => fitOf([first, first + 1, first + 2], singles))
    .filter(addsToPairs);

  return [...singles, ...pairs.filter((pair) => !isChance(pair)), ...triples]
    .filter((fit) => fit.submitters.size > 0)
    .sort(byFit);
}

export const isWithin = (some: readonly number[], all: readonly number[]): boolean =>
  some.every((column) => all.includes(column));

/** Whether most rows have a text like this in these columns. */
export function mostAre(
  body: readonly Cells[],
  columns: readonly number[],
  test: (text: string) => boolean,
): boolean {
  const texts = body.map((cells) => textIn(cells, columns)).filter((text) => text !== '');
  return texts.filter(test).length > texts.length / 2;
}

/** A first name or a surname alone. A login has no capital, and neither has a whole name in Chinese. */
export const hasPartsOfNames = (body: readonly Cells[], columns: readonly number[]): boolean =>
  mostAre(body, columns, (text) => isText(text) && /^\p{Lu}[^\s,._]*$/u.test(text));
