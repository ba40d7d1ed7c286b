/** The class list on the page. Only the teacher's choices of columns and of the decimal mark are stored. */
import { batch, computed, signal } from '@preact/signals';
import type { BadInput } from '../../engine/protocol/protocol';
import { tooLarge, UnknownEncoding } from '../../files/decoded';
import { decodedAs, type Encoding } from '../../files/encodings';
import {
  MAX_LIST_BYTES,
  readConvertedList,
  readPastedList,
  type ClassList,
} from '../../grading/class/class-list/class-list';
import { classListsInFile } from '../../grading/class/class-list/list-file';
import { isEmptyRow, TOP_ROWS } from '../../grading/class/class-list/cells';
import type { DecimalMark } from '../../grading/class/gradebook/gradebook';
import type { ColumnChoice } from '../../grading/class/class-list/layout';
import { uploadersOf } from '../../grading/class/submissions/uploaders';
import type { Dropped } from '../../panels/files/dropped';
import { digest } from '../../share/digest';
import { objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { readOnly } from '../../state/read-only';
import { forgetChoices } from '../assignment/grading-choices';

/** A file that is not in Unicode. */
export interface UndecodedClassList {
  name: string;
  bytes: Uint8Array<ArrayBuffer>;
}

interface ClassListFile {
  name: string;
  /** A workbook has one for each sheet. */
  classLists: ClassList[];
  /** Set if the teacher chose the sheet. */
  chosen?: ClassList;
  /** Set if the teacher chose the encoding. */
  converted?: { from: UndecodedClassList; encoding: Encoding };
}

const state = {
  /** At most one of these two is in use. */
  classListFile: signal<ClassListFile | null>(null),
  pastedClassList: signal(''),
  /** The file whose encoding the page is asking for. Meanwhile, the previous class list stays. */
  undecodedClassList: signal<UndecodedClassList | null>(null),
  /** The columns while the teacher changes them. */
  draftColumns: signal<ColumnChoice | null>(null),
  /** The doubts that the teacher saw when she confirmed this class list's columns. Remembered columns come with none. */
  confirmedDoubts: signal<readonly string[]>([]),
};

export const { classListFile, pastedClassList, undecodedClassList, draftColumns, confirmedDoubts } =
  readOnly(state);

const pasted = computed(() =>
  pastedClassList.value.trim() === '' ? null : readPastedList(pastedClassList.value),
);

/** The possible class lists, such as a workbook's sheets. The one that fits the submissions best is used. */
export const candidates = computed((): ClassList[] => {
  const file = classListFile.value;
  if (file) return file.chosen ? [file.chosen] : file.classLists;
  return pasted.value && 'rows' in pasted.value ? [pasted.value] : [];
});

export const classListError = computed(() => (pasted.value && 'place' in pasted.value ? pasted.value : null));

export function chooseSheet(name: string): void {
  const file = classListFile.value!;
  state.classListFile.value = {
    ...file,
    chosen: file.classLists.find(({ worksheet }) => worksheet?.name === name)!,
  };
}

export function setClassList(text: string, file: ClassListFile | null = null): void {
  batch(() => {
    state.pastedClassList.value = text;
    state.classListFile.value = file;
    state.undecodedClassList.value = null;
    forgetColumns();
  });
}

/** The choices for one list or sheet do not hold for another. */
export function forgetColumns(): void {
  state.draftColumns.value = null;
  state.confirmedDoubts.value = [];
  forgetChoices('column', 'outOf', 'replaced');
}

/** The confirmed columns are stored under a hash of the header row, or else of the first row. This lists the keys. */
const recordKeysOf = (rows: ClassList['rows']) =>
  rows
    .slice(0, TOP_ROWS)
    .map((row) => `raft-playground.student-columns ${digest(JSON.stringify(row))}` as const);

export function confirmedColumnsOf({ rows }: ClassList): ColumnChoice | undefined {
  for (const [row, key] of recordKeysOf(rows).entries()) {
    const { columns, hasHeadings } = objectIn(readWork(key));
    if (Array.isArray(columns) && columns.every(Number.isInteger))
      return { header: hasHeadings === true ? row : -1, columns: columns as number[] };
  }
  return undefined;
}

export function editColumns(choice: ColumnChoice): void {
  state.draftColumns.value = choice;
}

export function confirmColumns({ rows, header, studentColumns: columns, doubts }: ClassList): void {
  const keys = recordKeysOf(rows);
  const firstFilled = rows.slice(0, TOP_ROWS).findIndex((row) => !isEmptyRow(row));
  const own = Math.max(header, firstFilled, 0);
  const record = JSON.stringify({ columns, hasHeadings: header >= 0 });

  batch(() => {
    for (const key of keys.filter((one) => readWork(one) !== null)) writeWork(key, null);
    writeWork(keys[own]!, record, { asksBeforeClosing: false });
    state.draftColumns.value = null;
    state.confirmedDoubts.value = doubts;
  });
}

const DECIMAL_MARK_KEY = 'raft-playground.decimal-mark';

/** The teacher's choice of "." or ",". It depends on her spreadsheet, so it applies to every list without decimals. */
export const decimalMark = computed((): DecimalMark | undefined => {
  const stored = readWork(DECIMAL_MARK_KEY);
  return stored === '.' || stored === ',' ? stored : undefined;
});

export function setDecimalMark(mark: DecimalMark): void {
  writeWork(DECIMAL_MARK_KEY, mark, { asksBeforeClosing: false });
}

/** A table in a folder, or with an uploader in its name, is a student's file. */
export function classListsAmong(files: readonly Dropped[]): Dropped[] {
  const isAlone = files.length === 1;
  return files.filter(({ name }) => {
    if (name.includes('/') || /(salt|\.json)\.txt$/i.test(name)) return false;
    if (!/\.(csv|tsv|xlsx?|ods)$/i.test(name)) return isAlone && /\.txt$/i.test(name);
    return isAlone || uploadersOf([{ file: name, studentName: '' }]).flat().length === 0;
  });
}

/** Returns the errors. After one, the previous class list stays. */
export async function takeClassList(files: readonly Dropped[]): Promise<string[]> {
  if (files.length > 1)
    return [`${files.length} files could be the class list. Drop the right one by itself.`];
  const file = files[0]?.file;
  if (!file) return [];
  if (file.size > MAX_LIST_BYTES) return [`${file.name} ${tooLarge(MAX_LIST_BYTES)}.`];

  const { name } = file;
  const buffer = await file.arrayBuffer().catch(() => null);
  if (buffer === null) return [`${name}: it cannot be read.`];

  const bytes = new Uint8Array(buffer);
  try {
    return takeIfValid(await classListsInFile(bytes), { name });
  } catch (failure) {
    if (!(failure instanceof UnknownEncoding))
      return [`${name}: ${(failure as Error).message}. ${PASTE_INSTEAD}`];

    askForEncoding({ name, bytes });
    return [];
  }
}

const PASTE_INSTEAD = 'You can also copy its cells, and paste them as your class list.';

export function askForEncoding(file: UndecodedClassList): void {
  state.undecodedClassList.value = file;
}

export function cancelEncodingChoice(): void {
  state.undecodedClassList.value = null;
}

/** Returns the errors. The encoding must fit the file. */
export function chooseEncoding(from: UndecodedClassList, encoding: Encoding): string[] {
  const classList = readConvertedList(decodedAs(from.bytes, encoding)!);
  return takeIfValid('place' in classList ? classList : [classList], {
    name: from.name,
    converted: { from, encoding },
  });
}

function takeIfValid(classLists: ClassList[] | BadInput, file: Omit<ClassListFile, 'classLists'>): string[] {
  if ('place' in classLists) return [`${file.name}: ${classLists.place}: ${classLists.message}.`];

  setClassList('', { ...file, classLists });
  return [];
}
