/** Says why the teacher must confirm the proposed columns. A "fit" is a column in which submissions were found. */
import { isWithin, mostAre, type Fit } from './column-fits';
import type { ClassList } from './class-list';
import { nameOfColumns, textIn, widthOf } from './cells';
import { idsInCell, isText } from './row-index';

export function columnDoubts(classList: ClassList): string[] {
  if (classList.doubts.length > 0) return classList.doubts;

  const head = classList.rows[classList.header] ?? [];
  return guessedFits(classList)
    .slice(0, 1)
    .map(
      ({ columns }) =>
        `The submissions fit ${nameOfColumns(head, columns)}, but no heading says whose names or IDs these are.`,
    );
}

/** The chosen fits that are only a guess. Under an unknown heading, the names may be those of lab partners. */
function guessedFits(classList: ClassList): Fit[] {
  const { fits, headed, studentColumns } = classList;
  const known = [...headed.ids, ...headed.names, ...headed.preferred];
  const used = fits.filter(({ columns }) => isWithin(columns, studentColumns));
  const trusted = used.filter(({ columns }) => isWithin(columns, known));

  // A student who typed both a name and an ID shows that two columns are about one person.
  const isConfirmed = ({ submitters }: Fit): boolean =>
    trusted.some((fit) => [...submitters].some((submitter) => fit.submitters.has(submitter)));

  const withPeople = columnsWithPeople(classList);
  const guessed = used.filter((fit) => !trusted.includes(fit) && !isConfirmed(fit));
  return guessed.filter(({ columns }) => !isWithin(withPeople, columns));
}

/** The columns with names or IDs. Sections, statuses and grades are repeated, or are small numbers. */
function columnsWithPeople({ rows, entries }: ClassList): number[] {
  const body = entries.map(({ row }) => rows[row]!);
  const namesPerson = (text: string): boolean =>
    isText(text) || idsInCell(text).some((id) => /\d{3}|@/.test(id));

  const all = Array.from({ length: widthOf(body) }, (_, column) => column);
  return all.filter((column) => {
    const texts = new Set(body.map((cells) => textIn(cells, [column])).filter(Boolean));
    return texts.size > body.length / 2 && mostAre(body, [column], namesPerson);
  });
}
