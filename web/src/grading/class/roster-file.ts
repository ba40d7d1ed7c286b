/** Reads the file with a class, which is text or an .xlsx workbook, for the page and the command line. */
import type { BadInput } from '../../engine/protocol/protocol';
import { NoText } from '../../files/decoded';
import { fitsIn } from './column-fits';
import { decodeRoster, readRoster, rosterOfSheet, workbookKindOf, type Roster } from './roster';
import { headerIn, type Clues } from './roster-layout';

/** A text has one roster, and a workbook has one for each sheet that may list students. Throws a `NoText`. */
export async function rostersInFile(bytes: Uint8Array<ArrayBuffer>): Promise<Roster[] | BadInput> {
  const kind = workbookKindOf(bytes);
  if (kind === null) {
    const roster = readRoster(decodeRoster(bytes));
    return 'place' in roster ? roster : [roster];
  }
  if (kind === 'binary') {
    throw new NoText(
      'this is an .xls workbook, or one with a password. Save it as .xlsx without a password, or as “CSV UTF-8”',
    );
  }

  const { sheetsOf } = await import('../../files/workbook').catch(() => {
    throw new NoText('the reader for workbooks could not be loaded. Try again');
  });
  const sheets = await sheetsOf(bytes);

  const read = sheets.map(rosterOfSheet);
  const rosters = read.filter((roster) => 'rows' in roster);
  return rosters.length > 0 ? rosters : { ...(read[0] as BadInput), place: `sheet “${sheets[0]!.name}”` };
}

/** The sheet that fits the most submitters. Among equals, it is the first that has headings which we know. */
export function bestFitting(rosters: readonly Roster[], { submitters }: Clues): Roster {
  if (rosters.length === 1) return rosters[0]!;

  const rated = rosters.map((roster) => {
    const fits = fitsIn(roster.rows, roster.header, submitters);
    const fitting = new Set(fits.flatMap((fit) => [...fit.submitters])).size;
    return { roster, fitting, hasHeadings: Number(headerIn(roster.rows).headings > 0) };
  });
  rated.sort((one, other) => other.fitting - one.fitting || other.hasHeadings - one.hasHeadings);
  return rated[0]!.roster;
}
