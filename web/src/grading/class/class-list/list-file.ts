/** Reads the file with a class, which is text or an .xlsx workbook, for the page and the command line. */
import type { BadInput } from '../../../engine/protocol/protocol';
import { NoText } from '../../../files/decoded';
import { fitsIn } from './column-fits';
import {
  decodeClassList,
  readClassList,
  classListOfSheet,
  workbookKindOf,
  type ClassList,
} from './class-list';
import { headerIn, type Clues } from './layout';

/** A text has one class list, and a workbook has one for each sheet that may list students. Throws a `NoText`. */
export async function classListsInFile(bytes: Uint8Array<ArrayBuffer>): Promise<ClassList[] | BadInput> {
  const kind = workbookKindOf(bytes);
  if (kind === null) {
    const classList = readClassList(decodeClassList(bytes));
    return 'place' in classList ? classList : [classList];
  }
  if (kind === 'binary') {
    throw new NoText(
      'this is an .xls workbook, or one with a password. Save it as .xlsx without a password, or as “CSV UTF-8”',
    );
  }

  const { sheetsOf } = await import('../../../files/workbook').catch(() => {
    throw new NoText('the reader for workbooks could not be loaded. Try again');
  });
  const sheets = await sheetsOf(bytes);

  const read = sheets.map(classListOfSheet);
  const classLists = read.filter((classList) => 'rows' in classList);
  if (classLists.length === 0) return { ...(read[0] as BadInput), place: `sheet “${sheets[0]!.name}”` };

  return classLists.map((classList, nth) => ({ ...classList, otherSheets: classLists.toSpliced(nth, 1) }));
}

/** The sheet that fits the most submitters. Among equals, it is the first that has headings which we know. */
export function bestFitting(classLists: readonly ClassList[], { submitters }: Clues): ClassList {
  if (classLists.length === 1) return classLists[0]!;

  const rated = classLists.map((classList) => {
    const fits = fitsIn(classList.rows, classList.header, submitters);
    const fitting = new Set(fits.flatMap((fit) => [...fit.submitters])).size;
    return { classList, fitting, hasHeadings: Number(headerIn(classList.rows).headings > 0) };
  });
  rated.sort((one, other) => other.fitting - one.fitting || other.hasHeadings - one.hasHeadings);
  return rated[0]!.classList;
}
