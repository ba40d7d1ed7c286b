/**
 * Proposes the columns that name a class list's students, and lists doubts for the teacher, who decides.
 *
 * It chooses among fits: columns in which some submissions' names or IDs were found. A wrong column can fit too. For
 * example, "Lab partner" also has students' names, but each in another student's row.
 */
import { hasPartsOfNames, isWithin, mostAre, type Fit } from './column-fits';
import { isEmptyRow, nameOfColumns, textIn, type Cells } from './cells';
import { isText } from './row-index';

/** The columns under headings that we know. */
export interface Headed {
  ids: number[];
  /** Every column whose heading means a name, or a part of one. */
  names: number[];
  /** The name that we would take without seeing a submission. */
  preferred: number[];
}

export interface Proposal {
  columns: number[];
  doubts: string[];
}

/** Up to this share of names may be in different rows of two columns by chance, as with a column of fathers. */
const MINOR_SHARE = 0.25;

const MAX_DOUBTS = 3;

/** The names and IDs that both fits find, but in different rows. */
function disputedTexts(one: Fit, other: Fit): string[] {
  const isDisputed = (text: string): boolean =>
    other.rowsByText.get(text)?.every((row) => !one.rowsByText.get(text)!.includes(row)) ?? false;
  return [...one.rowsByText.keys()].filter(isDisputed);
}

/** A row in which `one` finds the text and `other` does not. `other` must have the text. */
const rowOnlyIn = (one: Fit, other: Fit, text: string): number | undefined =>
  one.rowsByText.get(text)?.find((row) => !other.rowsByText.get(text)!.includes(row));

/** Whether a submitter fits here, but in none of the others. */
const findsMore = ({ submitters }: Fit, others: readonly Fit[]): boolean =>
  [...submitters].some((submitter) => others.every((other) => !other.submitters.has(submitter)));

export function proposalFor(
  rows: readonly Cells[],
  header: number,
  fits: readonly Fit[],
  headed: Headed,
): Proposal {
  const body = rows.slice(header + 1).filter((row) => !isEmptyRow(row));
  const titleOf = (columns: readonly number[]): string => nameOfColumns(rows[header] ?? [], columns);

  const known = [...headed.ids, ...headed.names];
  /** The share of the fit's columns that are under a known heading. */
  const headedShare = ({ columns }: Fit): number =>
    columns.filter((column) => known.includes(column)).length / columns.length;

  const isPreferred = (columns: readonly number[]): boolean => columns.join() === headed.preferred.join();
  const hasNames = (columns: readonly number[]): boolean =>
    !isWithin(columns, headed.ids) && mostAre(body, columns, isText);

  // The rows above the first fit may be titles.
  const fitting = new Set(fits.flatMap(({ rowsByText }) => [...rowsByText.values()].flat()));
  const students = rows.slice(rows.findIndex((_, row) => fitting.has(row))).filter((row) => !isEmptyRow(row));

  // A fit is sparse if it has few different values. Tutors' names repeat, and a column of partners is often empty.
  const countValues = ({ columns }: Fit): number =>
    new Set(students.map((row) => textIn(row, columns)).filter(Boolean)).size;
  const sparse = new Set(fits.filter((fit) => countValues(fit) < students.length / 2));

  // Leave out halves of names, and sparse columns under unknown headings. A list without a header keeps its sparse
  // columns, because each line may have its name in another place. Known headings come first.
  const candidates = fits
    .filter(
      ({ columns }) =>
        isWithin(columns, headed.ids) || !hasPartsOfNames(body, columns) || isPreferred(columns),
    )
    .filter((fit) => header < 0 || headedShare(fit) === 1 || !sparse.has(fit))
    .sort(
      (one, other) =>
        headedShare(other) - headedShare(one) || Number(sparse.has(one)) - Number(sparse.has(other)),
    );

  function outweighs(fit: Fit, rival: Fit, disputes: number): boolean {
    if (!candidates.includes(rival)) return true;
    if (headedShare(fit) !== headedShare(rival)) return headedShare(fit) > headedShare(rival);

    if (sparse.has(rival) && !sparse.has(fit)) return true;

    return rival.submitters.size < fit.submitters.size && disputes <= MINOR_SHARE * fit.rowsByText.size;
  }

  function disagreement(text: string, fit: Fit, rival: Fit): string {
    const [row, otherRow] = [fit.rowsByText.get(text)![0]!, rowOnlyIn(rival, fit, text)!];
    return `The columns disagree: “${text}” is row ${row + 1} by ${titleOf(fit.columns)}, but row ${otherRow + 1} by ${titleOf(rival.columns)}.`;
  }

  // Reject each candidate that does not win all of its disputes.
  const doubts: string[] = [];
  const rejected: Fit[] = [];
  for (const [nth, fit] of candidates.entries()) {
    for (const rival of fits) {
      const texts = disputedTexts(fit, rival);
      const [text] = texts;
      if (text === undefined) continue;

      if (!outweighs(fit, rival, texts.length)) rejected.push(fit);
      if (!candidates.slice(0, nth).includes(rival)) doubts.push(disagreement(text, fit, rival));
    }
  }

  const undisputed = candidates.filter((fit) => !rejected.includes(fit) || isWithin(fit.columns, headed.ids));
  const isRejected = rejected.some(({ columns }) => isPreferred(columns));
  const preferred = isRejected ? [] : headed.preferred;

  // A further column of names is spare if it finds nobody new. Using it would only make some names fit two rows.
  const allNames = undisputed.filter((fit) => hasNames(fit.columns));
  const spare = allNames.filter(
    (fit, nth) => headedShare(fit) < 1 && !findsMore(fit, allNames.slice(0, nth)),
  );
  const kept = undisputed.filter((fit) => !spare.includes(fit));

  // If the spare names are the students' own after all, a namesake could get the total.
  const [main] = allNames;
  for (const fit of spare.filter((one) => !sparse.has(one) && !isWithin(one.columns, main!.columns))) {
    const text = [...main!.rowsByText.keys()].find((one) => rowOnlyIn(fit, main!, one) !== undefined);
    if (text !== undefined) doubts.push(disagreement(text, main!, fit));
  }

  // The columns that most likely have the students' own names.
  let own = main?.columns ?? [];
  if (main && headedShare(main) === 0 && preferred.length > 0) own = preferred;

  for (const [nth, fit] of kept.entries()) {
    const { columns } = fit;
    const hasSmallNumbers = mostAre(body, columns, (text) => /^\d{1,3}$/.test(text));
    if (hasSmallNumbers && findsMore(fit, kept.toSpliced(nth, 1)))
      doubts.push(`${titleOf(columns)} has small numbers, which may only count the rows.`);

    // A student whose own name is spelled differently would be found as somebody's reviewer.
    const isSecond = allNames.includes(fit) && !isWithin(columns, own) && !isWithin(own, columns);
    if (isSecond && findsMore(fit, kept.slice(0, nth)))
      doubts.push(`Some submissions fit ${titleOf(columns)}, but not ${titleOf(own)}.`);
  }

  const columns = new Set([...headed.ids, ...preferred, ...kept.flatMap((fit) => fit.columns)]);
  return {
    columns: [...columns].sort((one, other) => one - other),
    doubts: [...new Set(doubts)].slice(0, MAX_DOUBTS),
  };
}
