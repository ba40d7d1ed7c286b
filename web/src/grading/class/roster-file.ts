/** Reads the file with a class, which is text or an .xlsx workbook, for the page and the command line. */
import type { BadInput } from '../../engine/protocol/protocol';
import { NoText } from '../../files/decoded';
import { decodeRoster, readRoster, rosterOfCells, workbookKindOf, type Roster } from './roster';

export interface RosterInFile {
  roster: Roster | BadInput;
  /** The name of the sheet that was read, if the file is a workbook. */
  sheet?: string;
}

/** Throws a `NoText`. */
export async function rosterInFile(bytes: Uint8Array<ArrayBuffer>): Promise<RosterInFile> {
  const kind = workbookKindOf(bytes);
  if (kind === null) return { roster: readRoster(decodeRoster(bytes)) };
  if (kind === 'binary') {
    throw new NoText(
      'this is an .xls workbook, or one with a password. Save it as .xlsx without a password, or as “CSV UTF-8”',
    );
  }

  const { firstSheetOf } = await import('../../files/workbook').catch(() => {
    throw new NoText('the reader for workbooks could not be loaded. Try again');
  });
  const { name, rows } = await firstSheetOf(bytes);

  const roster = rosterOfCells(rows);
  return { roster: 'place' in roster ? { ...roster, place: `sheet “${name}”` } : roster, sheet: name };
}
