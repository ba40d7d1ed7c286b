/** Proposes the columns that name a roster's students, and says what is doubtful about them. The teacher decides. */
import { hasPartsOfNames, isWithin, mostAre, type Fit } from './column-fits';
import { isEmptyRow, nameOfColumns, textIn, type Cells } from './roster-cells';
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

/** A column that fits at most this share of another's submitters does so by coincidence, as a tutor's name may. */
const MINOR_SHARE = 0.25;

const MAX_DOUBTS = 3;

/** A name or an ID that leads to different rows in the two. */
function disputedText(one: Fit, other: Fit): string | undefined {
  for (const [text, rows] of one.rowsByText) {
    if (other.rowsByText.get(text)?.every((row) => !rows.includes(row))) return text;
  }
  return undefined;
}

export function proposalFor(
  rows: readonly Cells[],
  header: number,
  fits: readonly Fit[],
  headed: Headed,
): Proposal {
  const body = rows.slice(header + 1).filter((row) => !isEmptyRow(row));
  const titleOf = (columns: readonly number[]): string => nameOfColumns(rows[header] ?? [], columns);

  const known = [...headed.ids, ...headed.names];
  const headedShare = ({ columns }: Fit): number =>
    columns.filter((column) => known.includes(column)).length / columns.length;

  // A tutor's name is repeated, and a partner's column is often empty. The rows above the first fit may be titles.
  function hasValueForMostRows({ columns, rowsByText }: Fit): boolean {
    const first = [...rowsByText.values()].flat().reduce((lowest, row) => Math.min(lowest, row));
    const students = rows.slice(first).filter((row) => !isEmptyRow(row));
    return new Set(students.map((row) => textIn(row, columns)).filter(Boolean)).size >= students.length / 2;
  }

  // In a typed list, each line may have its name in another place.
  const candidates = fits
    .filter(
      ({ columns }) =>
        isWithin(columns, headed.ids) || !hasPartsOfNames(body, columns) || isPreferred(columns),
    )
    .filter((fit) => header < 0 || headedShare(fit) === 1 || hasValueForMostRows(fit))
    .sort((one, other) => headedShare(other) - headedShare(one));

  function isPreferred(columns: readonly number[]): boolean {
    return columns.join() === headed.preferred.join();
  }

  function outweighs(fit: Fit, rival: Fit): boolean {
    if (!candidates.includes(rival)) return true;
    if (headedShare(fit) !== headedShare(rival)) return headedShare(fit) > headedShare(rival);

    const isSparse = hasValueForMostRows(fit) && !hasValueForMostRows(rival);
    return isSparse || rival.submitters.size <= MINOR_SHARE * fit.submitters.size;
  }

  const doubts: string[] = [];
  const rejected: Fit[] = [];
  for (const [nth, fit] of candidates.entries()) {
    for (const rival of fits) {
      const text = disputedText(fit, rival);
      if (text === undefined) continue;

      if (!outweighs(fit, rival)) rejected.push(fit);
      if (candidates.slice(0, nth).includes(rival)) continue;

      const placeIn = ({ rowsByText, columns }: Fit) =>
        `row ${rowsByText.get(text)![0]! + 1} by ${titleOf(columns)}`;
      doubts.push(`The columns disagree: “${text}” is ${placeIn(fit)}, but ${placeIn(rival)}.`);
    }
  }

  const kept = candidates.filter((fit) => !rejected.includes(fit) || isWithin(fit.columns, headed.ids));
  const isRejected = rejected.some(({ columns }) => isPreferred(columns));
  const preferred = isRejected ? [] : headed.preferred;

  for (const [nth, { columns, submitters }] of kept.entries()) {
    const decidesAlone = (others: readonly Fit[]): boolean =>
      [...submitters].some((submitter) => others.every((other) => !other.submitters.has(submitter)));

    const hasSmallNumbers = mostAre(body, columns, (text) => /^\d{1,3}$/.test(text));
    if (hasSmallNumbers && decidesAlone(kept.toSpliced(nth, 1)))
      doubts.push(`${titleOf(columns)} has small numbers, which may only count the rows.`);

    // A student whose own name is spelled differently would be found as somebody's reviewer.
    const hasNames = (some: readonly number[]) => !isWithin(some, headed.ids) && mostAre(body, some, isText);
    const main = kept.find((fit) => hasNames(fit.columns));
    const own = main && headedShare(main) === 0 && preferred.length > 0 ? preferred : (main?.columns ?? []);
    const isSecond = hasNames(columns) && !isWithin(columns, own) && !isWithin(own, columns);
    if (isSecond && decidesAlone(kept.slice(0, nth)))
      doubts.push(`Some submissions fit ${titleOf(columns)}, but not ${titleOf(own)}.`);
  }

  const columns = new Set([...headed.ids, ...preferred, ...kept.flatMap((fit) => fit.columns)]);
  return { columns: [...columns].sort((one, other) => one - other), doubts: doubts.slice(0, MAX_DOUBTS) };
}
